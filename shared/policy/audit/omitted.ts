/** Returns a note if exports omit some findings; otherwise an empty array. */
export function describeOmittedFindings(totals: {
  readonly findings: number
  readonly omitted: number
}): readonly string[] {
  const { findings, omitted } = totals
  if (omitted === 0) return []
  const [included, excluded] = [findings - omitted, omitted].map(count => count.toLocaleString('en'))
  return [`Exports include only the first ${included} findings. ${excluded} more are counted but not listed.`]
}
