import { fieldsOf } from '#shared/kube/index.ts'

export function text(value: unknown, fallback = ''): string {
  if (typeof value === 'string') return value === '' ? fallback : value
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : fallback
}

export function integer(value: unknown, fallback = 0): number {
  return typeof value === 'number' ? value : fallback
}

export function count(value: unknown): number {
  return Object.keys(fieldsOf(value)).length
}

/** Joins the first `limit` items and appends `+ N more...`. */
export function shortened(
  texts: readonly string[],
  limit: number,
  separator: string,
  total = texts.length,
): string {
  const shown = texts.slice(0, limit).join(separator)
  return texts.length > limit ? `${shown} + ${total - limit} more...` : shown
}
