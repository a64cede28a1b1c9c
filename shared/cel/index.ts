/**
 * The expression language of Kubernetes (CEL) as its API server has it: `Environment` compiles an
 * expression for a server of some release and evaluates it under the server’s cost limits, with the
 * server’s words for what is wrong; `explain` tells which values decided. The libraries and variables of
 * policies are in `kubernetes/`.
 */
export { types, typeText } from './check/types.ts'
export { type Compiled, Environment, perExpressionLimit } from './environment.ts'
export { explain } from './run/explain.ts'
export type { Observed } from './run/frame.ts'
export { childrenOf, type Expr } from './syntax/ast.ts'
export { placeOf } from './syntax/issue.ts'
export { describeValue } from './values/describe.ts'
export { fromJson } from './values/json.ts'
export { compilePattern } from './values/patterns.ts'
export { showValue } from './values/show.ts'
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
