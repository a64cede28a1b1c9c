import type { TextEdit } from './problems.ts'

/**
 * Applies edits given in any order. Edits at the same offset keep their order in the list, except that a list
 * sorted from the end of the text to its start is reversed as a whole.
 */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  const isDescending = edits.every((edit, index) => index === 0 || edit.from <= (edits[index - 1]?.from ?? 0))
  const ordered = isDescending ? [...edits].reverse() : [...edits]
  ordered.sort((a, b) => a.from - b.from)
  let result = ''
  let offset = 0
  for (const { from, to, insert } of ordered) {
    result += text.slice(offset, from) + insert
    offset = to
  }
  return result + text.slice(offset)
}
