/**
 * A CEL implementation that matches the Kubernetes API server, including its cost limits and error messages.
 * `Environment` compiles and evaluates expressions, and `explain` shows which values determined a result.
 */
export { formatRuntimeType } from './check/types.ts'
export { type CompiledExpression, expressionCostLimit } from './environment.ts'
export { compareSemver } from './libraries/semver.ts'
export { explain } from './run/explain.ts'
export type { NodeObservation } from './run/frame.ts'
export { childrenOf, type Expr } from './syntax/ast.ts'
export { reservedWords } from './syntax/grammar.ts'
export { getSourcePosition } from './syntax/issue.ts'
export { describeValue } from './values/describe.ts'
export { printDouble } from './values/numbers.ts'
export { compilePattern } from './values/patterns.ts'
export { formatGoDuration, parseDuration } from './values/time.ts'
export {
  CelError,
  isError,
  ListValue,
  MapValue,
  type Result,
  ServerPanic,
  UintValue,
  type Value,
} from './values/value.ts'
