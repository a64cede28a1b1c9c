/** JSON helpers that reproduce how the API server compares, formats and decodes values. */
export { base64Fault } from './base64.ts'
export { sameJson } from './deepEqual.ts'
export { byBytes, goJson, isInt64, literal, numberText, plain, typeName } from './goText.ts'
export { deepest, sizeOf } from './json.ts'
