import { type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'
import {
  addQuantities,
  compareQuantities,
  integerQuantity,
  negateQuantity,
  parseExactQuantity,
  type Quantity,
} from './quantity.ts'

export type ResourceList = ReadonlyMap<string, Quantity>

/** Reads a ResourceList field, skipping invalid quantities. */
export function resourceListAt(object: JsonObject, name: string): ResourceList {
  const resources = new Map<string, Quantity>()
  for (const [resource, value] of Object.entries(objectOf(ownValue(object, name)))) {
    const quantity = toQuantity(value)
    if (quantity !== null) resources.set(resource, quantity)
  }
  return resources
}

/** Accepts strings and numbers. Returns null if invalid. */
export function toQuantity(value: unknown): Quantity | null {
  if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'bigint') return null
  const quantity = parseExactQuantity(String(value))
  return typeof quantity === 'string' ? null : quantity
}

export const quantityFromCount = (value: number): Quantity => ({
  ...integerQuantity(BigInt(value)),
  format: 'decimalSI',
})
const zero = quantityFromCount(0)

/** Falls back to the larger operand if the magnitudes are too far apart to add. */
function addOrMax(a: Quantity, b: Quantity): Quantity {
  const sum = addQuantities(a, b)
  if (typeof sum !== 'string') return sum
  return compareQuantities(a, b) > 0 ? a : b
}

export function addResources(a: ResourceList, b: ResourceList): ResourceList {
  const sums = new Map(a)
  for (const [name, quantity] of b) {
    const existing = sums.get(name)
    sums.set(name, existing === undefined ? quantity : addOrMax(existing, quantity))
  }
  return sums
}

export function maxResources(a: ResourceList, b: ResourceList): ResourceList {
  const result = new Map(a)
  for (const [name, quantity] of b) {
    const existing = result.get(name)
    if (existing === undefined || compareQuantities(quantity, existing) > 0) result.set(name, quantity)
  }
  return result
}

/** Subtracts `b` from `a` per resource, clamping at zero. */
export function subtractResources(a: ResourceList, b: ResourceList): ResourceList {
  const remainder = new Map<string, Quantity>()
  for (const [name, quantity] of a) {
    const subtrahend = b.get(name)
    const difference = subtrahend === undefined ? quantity : addOrMax(quantity, negateQuantity(subtrahend))
    remainder.set(name, difference.unscaled > 0n ? difference : zero)
  }
  return remainder
}

export function pickResources(resources: ResourceList, names: Iterable<string>): ResourceList {
  const nameSet = new Set(names)
  return new Map([...resources].filter(([name]) => nameSet.has(name)))
}

export function resourceListsEqual(a: ResourceList, b: ResourceList): boolean {
  return (
    a.size === b.size &&
    [...a].every(([name, quantity]) => {
      const match = b.get(name)
      return match !== undefined && compareQuantities(quantity, match) === 0
    })
  )
}

/** Returns the value in thousandths, rounded away from zero like `Quantity.MilliValue`. */
export function milliValue({ unscaled, exponent }: Quantity): number {
  const shift = exponent + 3
  if (shift >= 0) return Number(unscaled) * 10 ** shift
  const divisor = 10n ** BigInt(Math.min(-shift, 400)) // The cap bounds the cost of extreme exponents.
  const remainder = unscaled % divisor
  return Number(unscaled / divisor + (remainder > 0n ? 1n : remainder < 0n ? -1n : 0n))
}

/** Rounds away from zero to a whole number, as Kubernetes does for storage sizes. */
export function roundUpToInteger(quantity: Quantity): Quantity {
  if (quantity.exponent >= 0) return quantity
  const divisor = 10n ** BigInt(Math.min(-quantity.exponent, 400))
  const remainder = quantity.unscaled % divisor
  if (remainder === 0n) return quantity
  const { isBig, format } = quantity
  return { unscaled: quantity.unscaled / divisor + (remainder > 0n ? 1n : -1n), exponent: 0, isBig, format }
}
