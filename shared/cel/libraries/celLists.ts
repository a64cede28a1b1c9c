import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { ArrayList, PlainList } from '../values/containers.ts'
import { CelError, ListValue, type Result, typeNameOf, type Value } from '../values/value.ts'
import { shallowSize } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import { comparableTypes, compareValues, isComparable } from './order.ts'
import { missingTraitError } from './traits.ts'
import { ValueSet } from './valueSet.ts'

/** The internal function that the `sortBy` macro expands to. Expressions cannot call it directly. */
export const sortByAssociatedKeys = '@sortByAssociatedKeys'

const listType = types.list(types.param('T'))
const dynListType = types.list(types.dyn)

/** A lazy range, so a huge size reaches the cost limit without allocating. */
class RangeList extends PlainList {
  readonly size: number

  constructor(size: number) {
    super()
    this.size = size
  }

  at(index: number): Value {
    return BigInt(index)
  }
}

function slice(values: ListValue, start: bigint, end: bigint): Result {
  const sliceError = (detail: string): CelError => new CelError(`cannot slice(${start}, ${end}), ${detail}`)
  if (start < 0n || end < 0n) return sliceError('negative indexes not supported')
  if (start > end) return sliceError('start index must be less than or equal to end index')
  if (values.size < end) return sliceError(`list is length ${values.size}`)
  return new ArrayList([...values].slice(Number(start), Number(end)))
}

function flatten(values: ListValue, depth = 1n): Result {
  if (depth < 0n) return new CelError('level must be non-negative')
  const flat: Value[] = []
  flattenInto(values, depth, flat)
  return new ArrayList(flat)
}

/** Handles dynamic arguments. Elements that are not lists are kept unchanged. */
function flattenDynamic(args: readonly Value[]): Result {
  const [values = null, depth] = args
  if (values instanceof ListValue && (depth === undefined || typeof depth === 'bigint'))
    return flatten(values, depth)
  const [type = '', ...rest] = args.map(typeNameOf)
  return new CelError(`no such overload: ${type}.flatten(${rest.join(', ')})`)
}

function flattenInto(values: ListValue, depth: bigint, result: Value[]): void {
  for (const value of values)
    if (value instanceof ListValue && depth > 0n) flattenInto(value, depth - 1n, result)
    else result.push(value)
}

/** Keeps the first occurrence of each value. */
function distinct(values: ListValue): Result {
  const seen = new ValueSet()
  const unique: Value[] = []
  for (const value of values) {
    const isDuplicate = seen.has(value)
    if (isDuplicate instanceof CelError) return isDuplicate
    if (isDuplicate) continue
    seen.add(value)
    unique.push(value)
  }
  return new ArrayList(unique)
}

function sortBy(values: ListValue, keys: ListValue): Result {
  if (values.size !== keys.size)
    return new CelError(
      `@sortByAssociatedKeys() expected a list of the same size as the associated keys list, but got ${values.size} and ${keys.size} elements respectively`,
    )
  if (values.size === 0) return values
  const keyValues = [...keys]
  const [first = null] = keyValues
  if (!isComparable(first)) return new CelError('list elements must be comparable')
  if (keyValues.some(key => typeNameOf(key) !== typeNameOf(first)))
    return new CelError('list elements must have the same type')
  const indices = keyValues.map((_, index) => index)
  indices.sort((a, b) => compareValues(keyValues[a] ?? null, keyValues[b] ?? null) || 0)
  return new ArrayList(indices.map(index => values.at(index)))
}

const sort = (values: ListValue): Result => sortBy(values, values)

/** Handles dynamic arguments, whose element types are checked at run time. */
const sortDynamic =
  (name: string) =>
  (args: readonly Value[]): Result => {
    const [values = null, keys = values] = args
    if (values instanceof ListValue && keys instanceof ListValue) return sortBy(values, keys)
    return missingTraitError(name, values)
  }

/** The cost of building a list of `size` elements at `factor` per element, plus cel-go's fixed cost of 11. */
const allocationCost = (factor: number, size: number): number =>
  Number(BigInt.asUintN(64, BigInt(Math.trunc(size * factor)) + 11n))

const resultSizeCost: CostFunction = (_, result) => allocationCost(1, shallowSize(result))

const flattenCost: CostFunction = ([values, depth]) =>
  allocationCost(typeof depth === 'bigint' ? Number(depth) : 1, shallowSize(values))

const flattenOptions = { cost: flattenCost, singletonBinding: flattenDynamic }

function pairwiseCost(values: Result | undefined): number {
  const size = shallowSize(values)
  const first = values instanceof ListValue && values.size > 0 ? values.at(0) : null
  const isVariableLength = typeof first === 'string' || first instanceof Uint8Array
  return allocationCost(isVariableLength ? 2.1 : 2, size * size)
}

/** cel-go's lists extension, version 3. Costs are per overload. */
export const celListFunctions: readonly FunctionDefinition[] = [
  globalFunction(
    'lists.range',
    [types.int],
    types.list(types.int),
    (size: bigint) => new RangeList(Math.max(0, Number(size))),
    { cost: resultSizeCost },
  ),
  memberFunction('slice', [listType, types.int, types.int], listType, slice, {
    cost: resultSizeCost,
  }),
  memberFunction('flatten', [types.list(listType)], listType, flatten, flattenOptions),
  memberFunction('flatten', [dynListType, types.int], dynListType, flatten, flattenOptions),
  memberFunction('distinct', [listType], listType, distinct, {
    cost: ([values]) => pairwiseCost(values),
  }),
  memberFunction(
    'reverse',
    [listType],
    listType,
    (values: ListValue) => new ArrayList([...values].reverse()),
    { cost: resultSizeCost },
  ),
  ...comparableTypes.map(type =>
    memberFunction('sort', [types.list(type)], types.list(type), sort, {
      cost: ([values]) => pairwiseCost(values),
      singletonBinding: sortDynamic('sort'),
    }),
  ),
  ...comparableTypes.map(type =>
    memberFunction(sortByAssociatedKeys, [listType, types.list(type)], listType, sortBy, {
      cost: ([, keys]) => pairwiseCost(keys),
      singletonBinding: sortDynamic(sortByAssociatedKeys),
    }),
  ),
]
