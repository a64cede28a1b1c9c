/** JSON helpers that reproduce how the API server compares, formats and decodes values. */
export { getBase64Error } from './base64.ts'
export { sameJson } from './deepEqual.ts'
export {
  compareUtf8,
  formatGoLiteral,
  formatGoNumber,
  formatGoType,
  formatGoValue,
  goJson,
  isInt64,
} from './goText.ts'
export { jsonByteSize, maxJsonDepth } from './json.ts'
