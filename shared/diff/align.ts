import { diffArrays } from 'diff'

/** Limits the edit distance of one diff. Entries that exist on only one side are not counted. */
const maxEditLength = 2000

type IndexPair = readonly [before: number, after: number]

/**
 * The index pairs of a longest common subsequence. If the edit limit is exceeded, only the common prefix and suffix
 * are paired.
 */
export function alignSequences(before: readonly string[], after: readonly string[]): readonly IndexPair[] {
  const shorter = Math.min(before.length, after.length)
  let start = 0
  while (start < shorter && before[start] === after[start]) start++
  let end = 0
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++
  return [
    ...Array.from({ length: start }, (_, index): IndexPair => [index, index]),
    ...commonPairs(before.slice(start, before.length - end), after.slice(start, after.length - end), start),
    ...Array.from(
      { length: end },
      (_, index): IndexPair => [before.length - end + index, after.length - end + index],
    ),
  ]
}

function commonPairs(before: readonly string[], after: readonly string[], offset: number): IndexPair[] {
  if (before.length === 0 || after.length === 0) return []
  const [left, right] = [sharedEntries(before, after), sharedEntries(after, before)]
  const pairs: IndexPair[] = []
  let [from, to] = [0, 0]
  for (const { added, removed, count } of diffArrays(left.texts, right.texts, { maxEditLength }) ?? []) {
    for (let index = 0; index < count && !added && !removed; index++)
      pairs.push([offset + (left.indices[from + index] ?? 0), offset + (right.indices[to + index] ?? 0)])
    if (!added) from += count
    if (!removed) to += count
  }
  return pairs
}

function sharedEntries(
  entries: readonly string[],
  other: readonly string[],
): { readonly texts: string[]; readonly indices: readonly number[] } {
  const otherSet = new Set(other)
  return {
    texts: entries.filter(text => otherSet.has(text)),
    indices: entries.flatMap((text, index) => (otherSet.has(text) ? index : [])),
  }
}
