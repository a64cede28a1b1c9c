import type { CostFunction } from '../run/functions.ts'
import { patternFactor, sizeOf, traversalCost, traversalFactor } from '../run/sizes.ts'
import { isError, ListValue, MapValue, OptionalValue, type Result, UintValue } from '../values/value.ts'

/**
 * Costs of the Kubernetes library functions, which are charged by name regardless of the overload. Source:
 * `k8s.io/apiserver/pkg/cel/library/cost.go`.
 */

/** Like `sizeOf`, but an optional always has size 1. */
export function shallowSize(value: Result | undefined): number {
  return value instanceof OptionalValue ? 1 : sizeOf(value)
}

export const unitCost = { cost: (): number => 1, hasDynamicCost: true } as const

/** The cost of reading the first argument. */
export const oneTraversalCost = {
  cost: ([first]: readonly Result[]): number => traversalCost(shallowSize(first)),
  hasDynamicCost: true,
} as const

/** The cost of reading the first argument and writing a result of the same size. */
export const twoTraversalsCost = {
  cost: ([first]: readonly Result[]): number => traversalCost(shallowSize(first) * 2),
  hasDynamicCost: true,
} as const

/** The cost of building the result. */
export const resultSizeCost = {
  cost: (_: readonly Result[], result: Result): number => traversalCost(shallowSize(result) * 2),
  hasDynamicCost: true,
} as const

/** The cost of a regex match. The added 1 keeps it nonzero for an empty string. */
export function patternCost(textSize: number, patternSize: number): number {
  return traversalCost(1 + textSize) * Math.ceil(patternSize * patternFactor)
}

export const regexCost = {
  cost: ([text, pattern]: readonly Result[]): number => patternCost(shallowSize(text), shallowSize(pattern)),
  hasDynamicCost: true,
} as const

/** The cost of a recursive traversal. Strings count by bytes, and other scalars cost 1. */
export const deepTraversalCost: { readonly cost: CostFunction; readonly hasDynamicCost: true } = {
  cost: ([value]) => recursiveCost(value),
  hasDynamicCost: true,
}

const encoder = new TextEncoder()

function recursiveCost(value: Result | undefined): number {
  if (value === undefined || isError(value) || value === null) return 1
  if (typeof value === 'string') return Math.trunc(encoder.encode(value).length * traversalFactor)
  if (typeof value !== 'object' || value instanceof UintValue) return 1
  if (value instanceof Uint8Array) return Math.trunc(value.length * traversalFactor)
  if (value instanceof ListValue) {
    let sum = 0
    for (const element of value) sum += recursiveCost(element)
    return sum
  }
  if (!(value instanceof MapValue)) return 1
  let sum = 0
  for (const key of value.keys()) sum += recursiveCost(key) + recursiveCost(value.get(key))
  return sum
}
