import { parseExactQuantity, type Quantity, roundQuantityUp } from './quantity.ts'

/** Real quantities are far shorter, and arithmetic on huge ones is slow. */
const maxLength = 1000

/** Returns null if the string is not a valid quantity. */
export function parseQuantity(input: string): Quantity | null {
  const text = input.trim()
  if (text.length > maxLength) return null
  const quantity = parseExactQuantity(text)
  return typeof quantity === 'string' ? null : quantity
}

/** Rounds away from zero to milli precision. */
export function roundToMilli(quantity: Quantity): Quantity {
  return quantity.exponent >= -3 ? quantity : roundQuantityUp(quantity, -3)
}
