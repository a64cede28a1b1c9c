/** Encodes a field path for URLs and tree rows. The root is `(kind)`, and dots in a name are doubled. */
export function toFieldKey(path: readonly string[]): string {
  return path.length === 0 ? '(kind)' : path.map(segment => segment.replaceAll('.', '..')).join('.')
}

/** The inverse of `toFieldKey`. */
export function parseFieldKey(key: string): readonly string[] {
  if (key === '' || key === '(kind)') return []
  return key.split(/(?<!\.)\.(?!\.)/).map(segment => segment.replaceAll('..', '.'))
}
