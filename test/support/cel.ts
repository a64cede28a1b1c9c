import { types } from '#shared/cel/check/types.ts'
import {
  type CompiledExpression,
  Environment,
  type EvaluateOptions,
  type Evaluation,
} from '#shared/cel/environment.ts'
import { fromJson } from '#shared/cel/values/json.ts'
import { formatValue } from '#shared/cel/values/show.ts'
import { isError } from '#shared/cel/values/value.ts'

/** An environment with no Kubernetes libraries and one dynamic variable, `object`. */
export const createTestEnvironment = (minor = 36): Environment =>
  new Environment({
    minor,
    variables: new Map([['object', types.dyn]]),
    libraries: [],
    provider: { findStruct: () => undefined, findField: () => undefined },
  })

export function evaluateOn(
  compiled: CompiledExpression,
  object: unknown,
  options: Partial<EvaluateOptions> = {},
): Evaluation {
  const value = fromJson(object)
  return compiled.evaluate({
    activation: { resolve: name => (name === 'object' ? value : undefined) },
    ...options,
  })
}

/** Returns the formatted value, or the error message prefixed with `!`. */
export function evaluateToString(source: string, object: unknown = null, minor = 36): string {
  const compiled = createTestEnvironment(minor).compile(source)
  if (compiled.issues.length > 0) return `!${compiled.message}`
  const { result } = evaluateOn(compiled, object)
  return isError(result) ? `!${result.message}` : formatValue(result)
}
