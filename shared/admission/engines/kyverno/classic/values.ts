/** Reads and prints values as Kyverno's Go code does. A number stands for a float64, and a bigint for an int64. */
import { formatGoValue } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { parseDuration, printDouble } from '#shared/cel/index.ts'
import { maxJsonDepth } from '#shared/kube/index.ts'
import { parseQuantity } from '#shared/quantity/parse.ts'
import type { Quantity } from '#shared/quantity/quantity.ts'

/** Longer strings are not numbers, and are slow to parse. */
const maxNumberLength = 100

const mayBeNumber = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= maxNumberLength && value === value.trim()

/** Like `strconv.ParseFloat`, for decimal numbers. */
export const toFloat = (value: unknown): number | null =>
  mayBeNumber(value) && /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value) ? Number(value) : null

export const toQuantity = (value: unknown): Quantity | null =>
  mayBeNumber(value) ? parseQuantity(value) : null

export function toSeconds(value: unknown): number | null {
  const duration = mayBeNumber(value) ? parseDuration(value) : null
  return duration === null ? null : Number(duration.nanoseconds) / 1e9
}

/** Like `fmt.Sprint`, which prints a float64 of one million as `1e+06`. */
export const sprint = (value: unknown): string =>
  formatGoValue(mapLeaves(value, leaf => (typeof leaf === 'number' ? printDouble(leaf) : leaf)))

/** Copies only the lists and mappings that change, so that the others can still be found in the object. */
function mapLeaves(value: unknown, convert: (leaf: unknown) => unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null || depth > maxJsonDepth) return convert(value)
  const originals = Object.values(value)
  const items = originals.map(item => mapLeaves(item, convert, depth + 1))
  if (items.every((item, index) => item === originals[index])) return value
  return Array.isArray(value)
    ? items
    : Object.fromEntries(Object.keys(value).map((key, index) => [key, items[index]]))
}

const int64Copies = new WeakMap<object, unknown>()
const toInt64 = (leaf: unknown): unknown => (Number.isInteger(leaf) ? BigInt(leaf as number) : leaf)

/** Converts the integers in a list or mapping as Kubernetes decodes JSON. */
export const withInt64 = (value: unknown): unknown =>
  typeof value === 'object' && value
    ? getOrCreate(int64Copies, value, () => mapLeaves(value, toInt64))
    : value

/** Converts integers as Go decodes JSON. */
export const withFloats = (value: unknown): unknown =>
  mapLeaves(value, leaf => (typeof leaf === 'bigint' ? Number(leaf) : leaf))

/** Like `reflect.DeepEqual`: an int64 never equals a float64. */
export function isIdentical(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b
  const [entries, others] = [Object.entries(a), new Map(Object.entries(b))]
  return (
    Array.isArray(a) === Array.isArray(b) &&
    entries.length === others.size &&
    entries.every(([key, item]) => others.has(key) && isIdentical(item, others.get(key)))
  )
}
