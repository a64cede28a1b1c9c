const second = 1000
const minute = 60 * second
const hour = 60 * minute
const day = 24 * hour
const year = 365 * day

/**
 * Port of HumanDuration in k8s.io/apimachinery/pkg/util/duration, e.g. `5s` or `3y41d`. Slightly negative
 * values are treated as zero to tolerate clock skew.
 */
export function humanDuration(milliseconds: number): string {
  const seconds = Math.trunc(milliseconds / second)
  if (seconds < -1) return '<invalid>'
  if (seconds < 0) return '0s'
  if (seconds < 120) return `${seconds}s`
  const minutes = Math.floor(milliseconds / minute)
  if (minutes < 10) return formatTwoUnits(minutes, 'm', Math.floor(milliseconds / second) % 60, 's')
  if (minutes < 180) return `${minutes}m`
  const hours = Math.floor(milliseconds / hour)
  if (hours < 8) return formatTwoUnits(hours, 'h', minutes % 60, 'm')
  if (hours < 48) return `${hours}h`
  if (hours < 192) return formatTwoUnits(Math.floor(hours / 24), 'd', hours % 24, 'h')
  const days = Math.floor(milliseconds / day)
  if (days < 730) return `${days}d`
  if (milliseconds < 8 * year) return formatTwoUnits(Math.floor(days / 365), 'y', days % 365, 'd')
  return `${Math.floor(days / 365)}y`
}

function formatTwoUnits(large: number, largeUnit: string, small: number, smallUnit: string): string {
  return small === 0 ? `${large}${largeUnit}` : `${large}${largeUnit}${small}${smallUnit}`
}

/** Returns `<unknown>` for a missing timestamp, like the API server. */
export function ageCell(timestamp: unknown, now: number): string {
  const time = typeof timestamp === 'string' ? Date.parse(timestamp) : Number.NaN
  return Number.isNaN(time) ? '<unknown>' : humanDuration(now - time)
}
