import { type Type, types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import type { Result, Value } from '../values/value.ts'
import { unitCost } from './costs.ts'
import { memberFunction } from './define.ts'

/** Returns a function that defines methods of one type with a cost of 1. `args` omits the receiver. */
export function methodsOf<Receiver extends Value>(type: Type) {
  return <Arguments extends readonly Value[]>(
    name: string,
    args: readonly Type[],
    result: Type,
    call: (receiver: Receiver, ...args: Arguments) => Result,
  ): FunctionDefinition => memberFunction(name, [type, ...args], result, call, unitCost)
}

/** Defines `isGreaterThan`, `isLessThan` and `compareTo`. */
export function orderingMethods<Receiver extends Value>(
  type: Type,
  compare: (a: Receiver, b: Receiver) => number,
): readonly FunctionDefinition[] {
  const define = (name: string, result: Type, convert: (order: number) => Value) =>
    methodsOf<Receiver>(type)(name, [type], result, (a, b: Receiver) => convert(compare(a, b)))
  return [
    define('isGreaterThan', types.bool, order => order > 0),
    define('isLessThan', types.bool, order => order < 0),
    define('compareTo', types.int, BigInt),
  ]
}
