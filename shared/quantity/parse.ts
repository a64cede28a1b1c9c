import { type Amount, parseAmount, roundedUp } from './quantity.ts'

/** Real quantities are far shorter, and arithmetic on huge ones is slow. */
const longest = 1000

/** Returns null if the string is not a valid quantity. */
export function parseQuantity(given: string): Amount | null {
  const text = given.trim()
  if (text.length > longest) return null
  const amount = parseAmount(text)
  return typeof amount === 'string' ? null : amount
}

/** Rounds away from zero to milli precision. */
export function roundedToMilli(amount: Amount): Amount {
  return amount.exponent >= -3 ? amount : roundedUp(amount, -3)
}
