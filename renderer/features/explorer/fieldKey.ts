/** Encodes a field path as a key for URLs and tree rows. */
export function fieldKey(path: readonly string[]): string {
  return path.length === 0 ? '(kind)' : path.map(step => step.replaceAll('.', '..')).join('.')
}

/** The inverse of `toFieldKey`. */
export function fieldPath(key: string): readonly string[] {
  if (key === '' || key === '(kind)') return []
  return key.split(/(?<!\.)\.(?!\.)/).map(step => step.replaceAll('..', '.'))
}
