/** Returns a note if exports omit some findings; otherwise an empty array. */
export function omittedWords(totals: {
  readonly findings: number
  readonly omitted: number
}): readonly string[] {
  const { findings, omitted } = totals
  if (omitted === 0) return []
  const [kept, left] = [findings - omitted, omitted].map(each => each.toLocaleString('en'))
  return [`Exports include only the first ${kept} findings. ${left} more are counted but not listed.`]
}
