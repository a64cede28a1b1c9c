/** Returns the smallest single edit between two texts, which preserves the scroll position. */
export function computeReplacement(
  before: string,
  after: string,
): { readonly from: number; readonly to: number; readonly insert: string } | null {
  if (before === after) return null
  const minLength = Math.min(before.length, after.length)
  let start = 0
  while (start < minLength && before[start] === after[start]) start++
  let suffixLength = 0
  while (
    suffixLength < minLength - start &&
    before[before.length - 1 - suffixLength] === after[after.length - 1 - suffixLength]
  )
    suffixLength++
  return {
    from: start,
    to: before.length - suffixLength,
    insert: after.slice(start, after.length - suffixLength),
  }
}
