import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import type { CelError, ListValue } from '../values/value.ts'
import { shallowSize } from './costs.ts'
import { globalFunction } from './define.ts'
import { ValueSet } from './valueSet.ts'

const listType = types.list(types.param('T'))

function contains(values: ListValue, subset: ListValue): boolean | CelError {
  const set = new ValueSet(values)
  for (const value of subset) {
    const isMember = set.has(value)
    if (isMember !== true) return isMember
  }
  return true
}

function intersects(a: ListValue, b: ListValue): boolean | CelError {
  const set = new ValueSet(b)
  for (const value of a) {
    const isMember = set.has(value)
    if (isMember !== false) return isMember
  }
  return false
}

function equivalent(a: ListValue, b: ListValue): boolean | CelError {
  const isCovered = contains(a, b)
  return isCovered === true ? contains(b, a) : isCovered
}

/** As upstream, the cost applies only if the overload is known at compile time. Other calls cost 1. */
const pairwiseCost =
  (factor: number): CostFunction =>
  ([a, b]) =>
    1 + shallowSize(a) * shallowSize(b) * factor

export const setFunctions: readonly FunctionDefinition[] = [
  globalFunction('sets.contains', [listType, listType], types.bool, contains, {
    cost: pairwiseCost(1),
  }),
  globalFunction('sets.equivalent', [listType, listType], types.bool, equivalent, {
    cost: pairwiseCost(2),
  }),
  globalFunction('sets.intersects', [listType, listType], types.bool, intersects, {
    cost: pairwiseCost(1),
  }),
]
