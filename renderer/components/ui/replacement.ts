import { measureCommonEnds } from '#shared/diff/index.ts'
import type { TextEdit } from '#shared/manifest/problems.ts'

/** Returns the smallest single edit between two texts, which preserves the scroll position. */
export function computeReplacement(before: string, after: string): TextEdit | null {
  if (before === after) return null
  const { prefixLength: from, suffixLength } = measureCommonEnds(before, after)
  const insert = after.slice(from, after.length - suffixLength)
  return { from, to: before.length - suffixLength, insert }
}
