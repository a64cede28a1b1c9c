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
export function applyMergePatch(base: unknown, patch: unknown): unknown {
  if (!isFields(patch)) return patch
  const result = new Map(Object.entries(fieldsOf(base)))
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) result.delete(key)
    else result.set(key, applyMergePatch(result.get(key), value))
  }
  return Object.fromEntries(result)
}

/**
 * Lists the paths where `actual` does not match `expected`. Objects match as subsets, lists need equal
 * lengths, and `<absent>` and `<present>` check only for existence.
 */
export function findMismatches(expected: unknown, actual: unknown, path = ''): readonly string[] {
  if (expected === '<absent>')
    return actual === undefined ? [] : [`${path}: ${JSON.stringify(actual)} should be absent`]
  if (expected === '<present>') return actual === undefined ? [`${path}: should be present`] : []
  if (Array.isArray(expected)) {
    if (!Array.isArray(actual) || actual.length !== expected.length)
      return [`${path}: ${JSON.stringify(actual)} is not a list of length ${expected.length}`]
    return expected.flatMap((item, index) => findMismatches(item, actual[index], `${path}[${index}]`))
  }
  if (isFields(expected)) {
    if (!isFields(actual)) return [`${path}: ${JSON.stringify(actual)} is not an object`]
    return Object.entries(expected).flatMap(([key, value]) =>
      findMismatches(value, actual[key], `${path}.${key}`),
    )
  }
  return expected === actual
    ? []
    : [`${path}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`]
}
