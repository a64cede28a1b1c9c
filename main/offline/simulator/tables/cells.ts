import { fieldsOf } from '#shared/kube/index.ts'

export function toText(value: unknown, fallback = ''): string {
  if (typeof value === 'string') return value === '' ? fallback : value
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : fallback
}

export function toInteger(value: unknown, fallback = 0): number {
  return typeof value === 'number' ? value : fallback
}

export function countKeys(value: unknown): number {
  return Object.keys(fieldsOf(value)).length
}

/** Joins the first `limit` items and appends `+ N more...`. */
export function joinTruncated(
  items: readonly string[],
  limit: number,
  separator: string,
  total = items.length,
): string {
  const joined = items.slice(0, limit).join(separator)
  return items.length > limit ? `${joined} + ${total - limit} more...` : joined
}
