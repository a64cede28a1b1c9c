import type { Cost } from '../run/functions.ts'
import { patternFactor, sizeOf, traversalFactor } from '../run/sizes.ts'
import { isError, ListValue, MapValue, OptionalValue, type Result, UintValue } from '../values/value.ts'

/**
 * Costs of the Kubernetes library functions, which are charged by name regardless of the overload. Source:
 * `k8s.io/apiserver/pkg/cel/library/cost.go`.
 */

/** Like `sizeOf`, but an optional always has size 1. */
export function plainSize(value: Result | undefined): number {
  return value instanceof OptionalValue ? 1 : sizeOf(value)
}

const traversalCost = (size: number): number => Math.ceil(size * traversalFactor)

export const unitCost = { cost: (): number => 1, costByName: true } as const

/** The cost of reading the first argument. */
export const oneTraversal = {
  cost: ([first]: readonly Result[]): number => traversalCost(plainSize(first)),
  costByName: true,
} as const

/** The cost of reading the first argument and writing a result of the same size. */
export const twoTraversals = {
  cost: ([first]: readonly Result[]): number => traversalCost(plainSize(first) * 2),
  costByName: true,
} as const

/** The cost of building the result. */
export const resultTraversal = {
  cost: (_: readonly Result[], result: Result): number => traversalCost(plainSize(result) * 2),
  costByName: true,
} as const

/** The cost of a regex match. The added 1 keeps it nonzero for an empty string. */
export function patternCost(textSize: number, patternSize: number): number {
  return traversalCost(1 + textSize) * Math.ceil(patternSize * patternFactor)
}

export const patternSearch = {
  cost: ([text, pattern]: readonly Result[]): number => patternCost(plainSize(text), plainSize(pattern)),
  costByName: true,
} as const

/** The cost of a recursive traversal. Strings count by bytes, and other scalars cost 1. */
export const deepTraversal: { readonly cost: Cost; readonly costByName: true } = {
  cost: ([value]) => deepSize(value),
  costByName: true,
}

const encoder = new TextEncoder()

function deepSize(value: Result | undefined): number {
  if (value === undefined || isError(value) || value === null) return 1
  if (typeof value === 'string') return Math.trunc(encoder.encode(value).length * traversalFactor)
  if (typeof value !== 'object' || value instanceof UintValue) return 1
  if (value instanceof Uint8Array) return Math.trunc(value.length * traversalFactor)
  if (value instanceof ListValue) {
    let sum = 0
    for (const element of value) sum += deepSize(element)
    return sum
  }
  if (!(value instanceof MapValue)) return 1
  let sum = 0
  for (const key of value.keys()) sum += deepSize(key) + deepSize(value.get(key))
  return sum
}
