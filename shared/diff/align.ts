import { diffArrays } from 'diff'

/** Limits the edit distance of one diff. Entries that exist on only one side are not counted. */
const maxEditLength = 2000

type IndexPair = readonly [before: number, after: number]

/** The lengths of the common prefix and suffix of two strings or lists. The two never overlap. */
export function measureCommonEnds(
  before: string | readonly string[],
  after: string | readonly string[],
): { readonly prefixLength: number; readonly suffixLength: number } {
  const minLength = Math.min(before.length, after.length)
  let prefixLength = 0
  while (prefixLength < minLength && before[prefixLength] === after[prefixLength]) prefixLength++
  let suffixLength = 0
  while (
    suffixLength < minLength - prefixLength &&
    before.at(-1 - suffixLength) === after.at(-1 - suffixLength)
  )
    suffixLength++
  return { prefixLength, suffixLength }
}

/** Index pairs of a longest common subsequence. Above the edit limit, pairs only the prefix and suffix. */
export function alignSequences(before: readonly string[], after: readonly string[]): readonly IndexPair[] {
  const { prefixLength, suffixLength } = measureCommonEnds(before, after)
  return [
    ...Array.from({ length: prefixLength }, (_, index): IndexPair => [index, index]),
    ...pairCommonEntries(
      before.slice(prefixLength, before.length - suffixLength),
      after.slice(prefixLength, after.length - suffixLength),
      prefixLength,
    ),
    ...Array.from(
      { length: suffixLength },
      (_, index): IndexPair => [before.length - suffixLength + index, after.length - suffixLength + index],
    ),
  ]
}

function pairCommonEntries(before: readonly string[], after: readonly string[], offset: number): IndexPair[] {
  if (before.length === 0 || after.length === 0) return []
  const [left, right] = [keepSharedEntries(before, after), keepSharedEntries(after, before)]
  const pairs: IndexPair[] = []
  let [leftIndex, rightIndex] = [0, 0]
  for (const { added, removed, count } of diffArrays(left.texts, right.texts, { maxEditLength }) ?? []) {
    for (let index = 0; index < count && !added && !removed; index++)
      pairs.push([
        offset + (left.indices[leftIndex + index] ?? 0),
        offset + (right.indices[rightIndex + index] ?? 0),
      ])
    if (!added) leftIndex += count
    if (!removed) rightIndex += count
  }
  return pairs
}

function keepSharedEntries(
  entries: readonly string[],
  other: readonly string[],
): { readonly texts: string[]; readonly indices: readonly number[] } {
  const otherSet = new Set(other)
  return {
    texts: entries.filter(text => otherSet.has(text)),
    indices: entries.flatMap((text, index) => (otherSet.has(text) ? index : [])),
  }
}
