import { type Type, types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { equal } from '../values/equality.ts'
import {
  CelError,
  DurationValue,
  type ListValue,
  type Result,
  TimestampValue,
  UintValue,
  type Value,
} from '../values/value.ts'
import { deepTraversalCost } from './costs.ts'
import { A, memberFunction } from './define.ts'
import { add } from './operators.ts'
import { comparableTypes, compareValues, isComparable } from './order.ts'
import { noSuchOverload } from './traits.ts'

const summableTypes: readonly (readonly [type: Type, zero: Value])[] = [
  [types.int, 0n],
  [types.uint, new UintValue(0n)],
  [types.double, 0],
  [types.duration, new DurationValue(0n)],
]

function isSorted(list: ListValue): Result {
  let previous: Value | undefined
  for (const element of list) {
    if (!isComparable(element)) return noSuchOverload()
    if (previous !== undefined && compareValues(previous, element) === 1) return false
    previous = element
  }
  return true
}

/** Implements `min` (`order` is 1) and `max` (`order` is -1). */
function extremum(name: string, order: 1 | -1): (list: ListValue) => Result {
  return list => {
    let best: Value | undefined
    for (const element of list) {
      if (!isComparable(element)) return noSuchOverload()
      if (best === undefined || compareValues(best, element) === order) best = element
    }
    return best === undefined ? new CelError(`${name} called on empty list`) : best
  }
}

function sum(zero: Value): (list: ListValue) => Result {
  return list => {
    let total = zero
    for (const element of list) {
      // Unlike `+`, `sum` does not add a timestamp to a duration.
      const next = element instanceof TimestampValue ? noSuchOverload() : add(total, element)
      if (next instanceof CelError) return next
      total = next
    }
    return total
  }
}

function indexOf(list: ListValue, value: Value): Result {
  for (let index = 0; index < list.size; index++) if (equal(list.at(index), value)) return BigInt(index)
  return -1n
}

function lastIndexOf(list: ListValue, value: Value): Result {
  for (let index = list.size - 1; index >= 0; index--) if (equal(list.at(index), value)) return BigInt(index)
  return -1n
}

const extremumOverloads = (name: string, order: 1 | -1): readonly FunctionDefinition[] =>
  comparableTypes.map(type =>
    memberFunction(name, [types.list(type)], type, extremum(name, order), deepTraversalCost),
  )

/** The Kubernetes list library. Source: `library/lists.go`. */
export const listFunctions: readonly FunctionDefinition[] = [
  ...comparableTypes.map(type =>
    memberFunction('isSorted', [types.list(type)], types.bool, isSorted, deepTraversalCost),
  ),
  ...summableTypes.map(([type, zero]) =>
    memberFunction('sum', [types.list(type)], type, sum(zero), deepTraversalCost),
  ),
  ...extremumOverloads('max', -1),
  ...extremumOverloads('min', 1),
  memberFunction('indexOf', [types.list(A), A], types.int, indexOf, deepTraversalCost),
  memberFunction('lastIndexOf', [types.list(A), A], types.int, lastIndexOf, deepTraversalCost),
]
