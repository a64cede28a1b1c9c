import { type Type, types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import type { Result, Value } from '../values/value.ts'
import { unitCost } from './costs.ts'
import { memberFunction } from './define.ts'

/** Returns a function that defines methods of one type with a cost of 1. `args` omits the receiver. */
export function methodsOf<Receiver extends Value>(type: Type) {
  return <Arguments extends readonly Value[]>(
    name: string,
    overloadId: string,
    args: readonly Type[],
    result: Type,
    call: (receiver: Receiver, ...args: Arguments) => Result,
  ): FunctionDefinition => memberFunction(name, overloadId, [type, ...args], result, call, unitCost)
}

/** Defines `isGreaterThan`, `isLessThan` and `compareTo`. */
export function orderingMethods<Receiver extends Value>(
  prefix: string,
  type: Type,
  compare: (a: Receiver, b: Receiver) => number,
): readonly FunctionDefinition[] {
  const define = (name: string, overloadId: string, result: Type, convert: (order: number) => Value) =>
    methodsOf<Receiver>(type)(name, `${prefix}_${overloadId}`, [type], result, (a, b: Receiver) =>
      convert(compare(a, b)),
    )
  return [
    define('isGreaterThan', 'is_greater_than', types.bool, order => order > 0),
    define('isLessThan', 'is_less_than', types.bool, order => order < 0),
    define('compareTo', 'compare_to', types.int, BigInt),
  ]
}
