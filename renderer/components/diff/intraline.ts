import { diffWordsWithSpace } from 'diff'

/** Consecutive pieces of a line. */
export type LineParts = readonly { readonly value: string; readonly isChanged: boolean }[]

/** Splits two versions of a line by word. Null if they have too little in common for highlighting to help. */
export function diffLineParts(
  before: string,
  after: string,
): { readonly before: LineParts; readonly after: LineParts } | null {
  const changes = diffWordsWithSpace(before, after, { maxEditLength: 100 }) ?? []
  if (changes.every(({ added, removed, value }) => added || removed || value.trim() === '')) return null
  return {
    before: changes.flatMap(({ value, added, removed }) => (added ? [] : { value, isChanged: removed })),
    after: changes.flatMap(({ value, added, removed }) => (removed ? [] : { value, isChanged: added })),
  }
}
