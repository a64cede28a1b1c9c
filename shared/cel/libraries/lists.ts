import { type Type, types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { equal } from '../values/equality.ts'
import { createDuration } from '../values/time.ts'
import {
  CelError,
  DurationValue,
  type ListValue,
  type Result,
  UintValue,
  type Value,
} from '../values/value.ts'
import { deepTraversalCost } from './costs.ts'
import { A, memberFunction } from './define.ts'
import { comparableTypes, compareValues, isComparable } from './order.ts'

const summableTypes: readonly (readonly [type: Type, zero: Value])[] = [
  [types.int, 0n],
  [types.uint, new UintValue(0n)],
  [types.double, 0],
  [types.duration, new DurationValue(0n)],
]

const noOverloadError = (): CelError => new CelError('no such overload')

function isSorted(list: ListValue): Result {
  let previous: Value | undefined
  for (const element of list) {
    if (!isComparable(element)) return noOverloadError()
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
      if (!isComparable(element)) return noOverloadError()
      if (best === undefined || compareValues(best, element) === order) best = element
    }
    return best === undefined ? new CelError(`${name} called on empty list`) : best
  }
}

function add(a: Value, b: Value): Result {
  if (typeof a === 'bigint' && typeof b === 'bigint') {
    const sum = a + b
    return BigInt.asIntN(64, sum) === sum ? sum : new CelError('integer overflow')
  }
  if (typeof a === 'number' && typeof b === 'number') return a + b
  if (a instanceof UintValue && b instanceof UintValue) {
    const sum = a.value + b.value
    return BigInt.asUintN(64, sum) === sum ? new UintValue(sum) : new CelError('unsigned integer overflow')
  }
  if (a instanceof DurationValue && b instanceof DurationValue)
    return createDuration(a.nanoseconds + b.nanoseconds)
  return noOverloadError()
}

function sum(zero: Value): (list: ListValue) => Result {
  return list => {
    let total = zero
    for (const element of list) {
      const next = add(total, element)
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
