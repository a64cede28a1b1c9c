import { type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'
import {
  type Amount,
  addAmounts,
  compareScaled as compareAmounts,
  integerAmount,
  negated,
  parseAmount,
} from './quantity.ts'

export type Amounts = ReadonlyMap<string, Amount>

/** Reads a ResourceList field, skipping invalid quantities. */
export function amountsAt(object: JsonObject, name: string): Amounts {
  const amounts = new Map<string, Amount>()
  for (const [resource, value] of Object.entries(objectOf(ownValue(object, name)))) {
    const amount = amountOf(value)
    if (amount !== null) amounts.set(resource, amount)
  }
  return amounts
}

/** Accepts strings and numbers. Returns null if invalid. */
export function amountOf(value: unknown): Amount | null {
  if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'bigint') return null
  const amount = parseAmount(String(value))
  return typeof amount === 'string' ? null : amount
}

export const count = (value: number): Amount => ({ ...integerAmount(BigInt(value)), format: 'decimalSI' })
const nothing = count(0)

/** Falls back to the larger operand if the magnitudes are too far apart to add. */
function added(one: Amount, other: Amount): Amount {
  const sum = addAmounts(one, other)
  if (typeof sum !== 'string') return sum
  return compareAmounts(one, other) > 0 ? one : other
}

export function addLists(one: Amounts, other: Amounts): Amounts {
  const sums = new Map(one)
  for (const [name, amount] of other) {
    const before = sums.get(name)
    sums.set(name, before === undefined ? amount : added(before, amount))
  }
  return sums
}

export function maxLists(one: Amounts, other: Amounts): Amounts {
  const greatest = new Map(one)
  for (const [name, amount] of other) {
    const before = greatest.get(name)
    if (before === undefined || compareAmounts(amount, before) > 0) greatest.set(name, amount)
  }
  return greatest
}

/** Subtracts `b` from `a` per resource, clamping at zero. */
export function moreThan(one: Amounts, other: Amounts): Amounts {
  const rest = new Map<string, Amount>()
  for (const [name, amount] of one) {
    const before = other.get(name)
    const difference = before === undefined ? amount : added(amount, negated(before))
    rest.set(name, difference.unscaled > 0n ? difference : nothing)
  }
  return rest
}

export function masked(amounts: Amounts, names: Iterable<string>): Amounts {
  const wanted = new Set(names)
  return new Map([...amounts].filter(([name]) => wanted.has(name)))
}

export function sameAmounts(one: Amounts, other: Amounts): boolean {
  return (
    one.size === other.size &&
    [...one].every(([name, amount]) => {
      const match = other.get(name)
      return match !== undefined && compareAmounts(amount, match) === 0
    })
  )
}

/** Returns the value in thousandths, rounded away from zero like `Quantity.MilliValue`. */
export function milliValue({ unscaled, exponent }: Amount): number {
  const shift = exponent + 3
  if (shift >= 0) return Number(unscaled) * 10 ** shift
  const divisor = 10n ** BigInt(Math.min(-shift, 400))
  const rest = unscaled % divisor
  return Number(unscaled / divisor + (rest > 0n ? 1n : rest < 0n ? -1n : 0n))
}

/** Rounds away from zero to a whole number, as is done for storage. */
export function roundedUp(amount: Amount): Amount {
  if (amount.exponent >= 0) return amount
  const divisor = 10n ** BigInt(Math.min(-amount.exponent, 400))
  const rest = amount.unscaled % divisor
  if (rest === 0n) return amount
  const { isBig, format } = amount
  return { unscaled: amount.unscaled / divisor + (rest > 0n ? 1n : -1n), exponent: 0, isBig, format }
}
