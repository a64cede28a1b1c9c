/** JSON helpers that reproduce how the API server compares, formats and decodes values. */
export { getBase64Error } from './base64.ts'
export * from './goText.ts'
