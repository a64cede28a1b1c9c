const maxListedKinds = 4

/** @param stale Maps each kind to the time it became stale, in milliseconds since the epoch. */
export function formatStaleWarning(stale: ReadonlyMap<string, number>): string {
  const kinds = [...stale.keys()].sort()
  const remaining = kinds.length - maxListedKinds
  const kindList = `${kinds.slice(0, maxListedKinds).join(', ')}${remaining > 0 ? ` and ${remaining} more kinds` : ''}`
  const since = Math.min(...stale.values())
  return `Connection lost. Data for ${kindList} is from ${formatUtc(since)} and may be out of date.`
}

/** Formats a time such as `2026-03-01 17:03:22 UTC`. */
function formatUtc(time: number): string {
  const date = new Date(time)
  if (Number.isNaN(date.getTime())) return 'an unknown time'
  return `${date.toISOString().slice(0, 19).replace('T', ' ')} UTC`
}
