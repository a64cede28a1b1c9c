import { type Type, types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import type { Expr } from '../syntax/ast.ts'
import type { Issue } from '../syntax/issue.ts'
import type { MacroFamily } from '../syntax/macros.ts'
import type { Result, Value } from '../values/value.ts'

/** An additional check that runs after type checking. */
export type Validator = (expr: Expr, types: ReadonlyMap<number, Type>) => readonly Issue[]

/** A versioned set of functions and types. */
export interface Library {
  /** The Kubernetes minor version that added the library, or 0 if it was always available. */
  readonly since: number
  /** The minor version that replaced it. */
  readonly until?: number
  readonly functions?: readonly FunctionDefinition[]
  /** Types that expressions can refer to by name. */
  readonly types?: ReadonlyMap<string, Type>
  readonly validate?: Validator
  readonly macros?: readonly MacroFamily[]
  /** Allows list and map literals whose entries have different types. */
  readonly allowsMixedLiterals?: boolean
}

/** Type parameters for generic signatures. */
export const A = types.param('A')
export const B = types.param('B')

export type OverloadOptions = Pick<
  FunctionDefinition,
  'cost' | 'hasDynamicCost' | 'singletonBinding' | 'omitTypesInError' | 'patternIndex'
>

/** Defines a global function. The evaluator checks argument types before invoking `call`. */
export function globalFunction<Arguments extends readonly (Value | undefined)[]>(
  name: string,
  args: readonly Type[],
  result: Type,
  call: (...args: Arguments) => Result,
  options: OverloadOptions = {},
): FunctionDefinition {
  return {
    name,
    member: false,
    args,
    result,
    call: values => call(...(values as readonly unknown[] as Arguments)),
    ...options,
  }
}

/** Defines a function called `receiver.name(…)`; the receiver is the first of `args`. */
export function memberFunction<Arguments extends readonly (Value | undefined)[]>(
  name: string,
  args: readonly Type[],
  result: Type,
  call: (...args: Arguments) => Result,
  options: OverloadOptions = {},
): FunctionDefinition {
  return { ...globalFunction(name, args, result, call, options), member: true }
}
