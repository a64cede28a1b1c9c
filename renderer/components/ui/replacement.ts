import type { TextEdit } from '#shared/manifest/problems.ts'

/** Returns the smallest single edit between two texts, which preserves the scroll position. */
export function computeReplacement(before: string, after: string): TextEdit | null {
  if (before === after) return null
  const minLength = Math.min(before.length, after.length)
  let start = 0
  while (start < minLength && before[start] === after[start]) start++
  let suffixLength = 0
  while (suffixLength < minLength - start && before.at(-1 - suffixLength) === after.at(-1 - suffixLength))
    suffixLength++
  const insert = after.slice(start, after.length - suffixLength)
  return { from: start, to: before.length - suffixLength, insert }
}
