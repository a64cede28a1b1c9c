import type { Json } from '#shared/kube/index.ts'

/** Recursion limit, far beyond any real object. Deeper values are skipped, or copied as null. */
export const maxJsonDepth = 1000

/** Returns the size in bytes of the value as compact JSON, encoded as Go does. */
export function jsonByteSize(value: Json): number {
  if (value === null) return 4
  if (typeof value === 'boolean') return value ? 4 : 5
  if (typeof value === 'string') return stringSize(value)
  if (typeof value === 'number' || typeof value === 'bigint') return String(value).length
  if (Array.isArray(value))
    return value.reduce(
      (sum: number, element: Json) => sum + jsonByteSize(element) + 1,
      value.length === 0 ? 2 : 1,
    )
  const entries = Object.entries(value)
  return entries.reduce(
    (sum, [name, field]) => sum + stringSize(name) + jsonByteSize(field) + 2,
    entries.length === 0 ? 2 : 1,
  )
}

/** Go escapes `<`, `>`, `&`, U+2028 and U+2029 as `\uXXXX`. */
const longEscapes: ReadonlySet<number> = new Set([0x3c, 0x3e, 0x26, 0x2028, 0x2029])
const shortEscapes: ReadonlySet<number> = new Set([0x22, 0x5c, 8, 9, 10, 12, 13])

function stringSize(text: string): number {
  let size = 2
  for (let index = 0; index < text.length; index += 1) size += unitSize(text.charCodeAt(index))
  return size
}

/** Encoded size of one UTF-16 code unit. Each half of a surrogate pair counts as two bytes. */
function unitSize(code: number): number {
  if (longEscapes.has(code)) return 6
  if (shortEscapes.has(code)) return 2
  if (code < 0x20) return 6
  if (code < 0x80) return 1
  return code < 0x800 || (code >= 0xd800 && code < 0xe000) ? 2 : 3
}
