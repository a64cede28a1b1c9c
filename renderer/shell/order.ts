/** Returns the saved elements in order, followed by any new elements, without duplicates. */
export function keptOrder<T>(kept: readonly T[], present: readonly T[]): readonly T[] {
  return [...new Set([...kept, ...present])]
}

/** Moves an element to a new index. Returns the same array if nothing moves. */
export function moved<T>(list: readonly T[], from: number, to: number): readonly T[] {
  const place = Math.min(list.length - 1, Math.max(0, to))
  const element = list[from]
  if (element === undefined || place === from) return list
  return list.toSpliced(from, 1).toSpliced(place, 0, element)
}

/**
 * Applies the additions and removals between `previous` and `current` to the saved order. Only the difference
 * is applied, because a removed element may linger in `current`, and a saved element may never have been in
 * it.
 */
export function afterChange<T>(
  kept: readonly T[],
  before: ReadonlySet<T>,
  present: readonly T[],
): readonly T[] {
  const added = present.filter(element => !before.has(element) && !kept.includes(element))
  const left = kept.filter(element => !before.has(element) || present.includes(element))
  return added.length === 0 && left.length === kept.length ? kept : [...left, ...added]
}
