const mostNamed = 4

/** @param stale Maps each kind to the time it became stale, in milliseconds since the epoch. */
export function staleText(stale: ReadonlyMap<string, number>): string {
  const kinds = [...stale.keys()].sort()
  const more = kinds.length - mostNamed
  const named = `${kinds.slice(0, mostNamed).join(', ')}${more > 0 ? ` and ${more} more kinds` : ''}`
  const since = Math.min(...stale.values())
  return `Connection lost. Data for ${named} is from ${clockText(since)} and may be out of date.`
}

/** Formats a time such as `2026-03-01 17:03:22 UTC`. */
function clockText(time: number): string {
  const date = new Date(time)
  if (Number.isNaN(date.getTime())) return 'an unknown time'
  return `${date.toISOString().slice(0, 19).replace('T', ' ')} UTC`
}
