/** Returns the saved elements in order, followed by any new elements, without duplicates. */
export function mergeOrder<T>(saved: readonly T[], current: readonly T[]): readonly T[] {
  return [...new Set([...saved, ...current])]
}

/** Moves an element to a new index. Returns the same array if nothing moves. */
export function moveItem<T>(list: readonly T[], from: number, to: number): readonly T[] {
  const index = Math.min(list.length - 1, Math.max(0, to))
  const element = list[from]
  if (element === undefined || index === from) return list
  return list.toSpliced(from, 1).toSpliced(index, 0, element)
}

/**
 * Applies the additions and removals between `previous` and `current` to the saved order. Only the difference
 * is applied, because a removed element may linger in `current`, and a saved element may never have been in
 * it.
 */
export function reconcileOrder<T>(
  saved: readonly T[],
  previous: ReadonlySet<T>,
  current: readonly T[],
): readonly T[] {
  const added = current.filter(element => !previous.has(element) && !saved.includes(element))
  const remaining = saved.filter(element => !previous.has(element) || current.includes(element))
  return added.length === 0 && remaining.length === saved.length ? saved : [...remaining, ...added]
}
