import type { Signature } from '../check/declarations.ts'
import type { Result, Value } from '../values/value.ts'

/** Computes the cost of a call. */
export type CostFunction = (args: readonly Result[], result: Result) => number

/** A function overload and its implementation. */
export interface FunctionDefinition extends Signature {
  readonly name: string
  /** Receives arguments that match the signature. Returns errors instead of throwing them. */
  readonly call: (args: readonly Value[]) => Result
  /** Defaults to 1. */
  readonly cost?: CostFunction
  /** If true, `cost` also applies to dynamically dispatched calls, which otherwise cost 1. */
  readonly hasDynamicCost?: boolean
  /** As in cel-go, one implementation for all overloads. It checks types itself and overrides `call`. */
  readonly singletonBinding?: (args: readonly Value[]) => Result
  /** As with cel-go's `DisableTypeGuards`, a "no such overload" error omits the argument types. */
  readonly omitTypesInError?: boolean
  /** The index of a regex argument. An invalid constant regex fails at plan time. */
  readonly patternIndex?: number
}

/** Overloads by function name, in resolution order. */
export type FunctionTable = ReadonlyMap<string, readonly FunctionDefinition[]>
