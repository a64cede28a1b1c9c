/**
 * What the API server's schemas say about an object: those that it publishes of built-in kinds
 * (`validateAgainst`), and those of CustomResourceDefinitions with pruning, defaults, validation and
 * rules (`readDefinition`). Problems are worded as the server words them; `statusOf` and `warningsOf`
 * make its answer of them.
 */
export { isAddress, isNetwork } from './addresses.ts'
export { type ValidateOptions, validateAgainst } from './builtIn.ts'
export type { CustomKind } from './customKind.ts'
export { convertible, readDefinition } from './definition.ts'
export { annotationProblems, builtInMetadataProblems, labelProblems } from './metadata.ts'

export {
  duplicate,
  type FieldProblem,
  type FieldValidation,
  forbidden,
  internal,
  invalid,
  notFound,
  notSupported,
  omitted,
  required,
  statusOf,
  tooLong,
  tooMany,
  warningsOf,
} from './problem.ts'
export { prepareWrite } from './strategy.ts'
