/**
 * The validation rules of built-in kinds that are not in their OpenAPI schemas, with the API server's field
 * paths and messages. `rules.ts` has the combinators, and docs/validation.md lists what is covered.
 */
export { validateKind } from './kinds.ts'
