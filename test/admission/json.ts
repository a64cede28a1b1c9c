/** Returns an empty record if the value is not an object. */
export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Readonly<Record<string, unknown>>)
    : {}
}

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

const isFields = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Applies a JSON merge patch (RFC 7386). */
export function merged(base: unknown, patch: unknown): unknown {
  if (!isFields(patch)) return patch
  const result = new Map(Object.entries(fieldsOf(base)))
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) result.delete(key)
    else result.set(key, merged(result.get(key), value))
  }
  return Object.fromEntries(result)
}

/**
 * Lists the paths where `actual` does not match `expected`. Objects match as subsets, lists need equal
 * lengths, and `<absent>` and `<present>` check only for existence.
 */
export function missing(wanted: unknown, actual: unknown, path = ''): readonly string[] {
  if (wanted === '<absent>')
    return actual === undefined ? [] : [`${path}: ${JSON.stringify(actual)} should be absent`]
  if (wanted === '<present>') return actual === undefined ? [`${path}: should be present`] : []
  if (Array.isArray(wanted)) {
    if (!Array.isArray(actual) || actual.length !== wanted.length)
      return [`${path}: ${JSON.stringify(actual)} is no list of ${wanted.length}`]
    return wanted.flatMap((item, at) => missing(item, actual[at], `${path}[${at}]`))
  }
  if (isFields(wanted)) {
    if (!isFields(actual)) return [`${path}: ${JSON.stringify(actual)} is not an object`]
    return Object.entries(wanted).flatMap(([key, value]) => missing(value, actual[key], `${path}.${key}`))
  }
  return wanted === actual ? [] : [`${path}: ${JSON.stringify(actual)}, not ${JSON.stringify(wanted)}`]
}
