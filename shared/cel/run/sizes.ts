import { isError, ListValue, MapValue, OpaqueValue, OptionalValue, type Result } from '../values/value.ts'

/** The cost per character traversed. */
export const traversalFactor = 0.1
/** The cost per regex character, multiplied by the cost of traversing the text. */
export const patternFactor = 0.25

/** The number of characters, bytes, elements or entries. Other values have size 1. */
export function sizeOf(value: Result | undefined): number {
  if (value === undefined || isError(value)) return 1
  if (typeof value === 'string') return countCodePoints(value)
  if (value instanceof Uint8Array) return value.length
  if (value instanceof ListValue || value instanceof MapValue || value instanceof OpaqueValue)
    return value.size
  if (value instanceof OptionalValue && value.value !== undefined) return sizeOf(value.value)
  return 1
}

export const traversalCost = (size: number): number => Math.ceil(size * traversalFactor)

export const firstArgumentCost = ([first]: readonly Result[]): number => traversalCost(sizeOf(first))

/** The cost of traversing the smaller of two values. */
export const shorterOperandCost = ([a, b]: readonly Result[]): number =>
  traversalCost(Math.min(sizeOf(a), sizeOf(b)))

const highSurrogate = /[\ud800-\udbff]/

export function countCodePoints(text: string): number {
  let count = text.length
  if (!highSurrogate.test(text)) return count
  for (let index = 0; index < text.length - 1; index++) {
    const unit = text.charCodeAt(index)
    if (unit < 0xd800 || unit > 0xdbff) continue
    const next = text.charCodeAt(index + 1)
    if (next >= 0xdc00 && next <= 0xdfff) {
      count -= 1
      index += 1
    }
  }
  return count
}
