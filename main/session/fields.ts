/** The string at a path in parsed JSON, or an empty string. */
export function textAt(value: unknown, path: readonly string[]): string {
  let at = value
  for (const name of path) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, name)) return ''
    at = (at as Readonly<Record<string, unknown>>)[name]
  }
  return typeof at === 'string' ? at : ''
}
