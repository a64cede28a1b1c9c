const second = 1000
const minute = 60 * second
const hour = 60 * minute
const day = 24 * hour
const year = 365 * day

/**
 * Formats an age like kubectl: `45s`, `3m12s`, `5d3h`, `2y40d`. Follows `HumanDuration` in
 * k8s.io/apimachinery/pkg/util/duration. Tolerates two seconds of clock skew; more negative ages are
 * `<invalid>`.
 */
export function formatAge(milliseconds: number): string {
  if (!Number.isFinite(milliseconds) || milliseconds <= -2 * second) return '<invalid>'
  const ageMs = Math.max(0, milliseconds)
  if (ageMs < 2 * minute) return `${Math.floor(ageMs / second)}s`
  if (ageMs < 10 * minute) return formatTwoUnits(ageMs, minute, 'm', second, 's')
  if (ageMs < 3 * hour) return `${Math.floor(ageMs / minute)}m`
  if (ageMs < 8 * hour) return formatTwoUnits(ageMs, hour, 'h', minute, 'm')
  if (ageMs < 2 * day) return `${Math.floor(ageMs / hour)}h`
  if (ageMs < 8 * day) return formatTwoUnits(ageMs, day, 'd', hour, 'h')
  if (ageMs < 2 * year) return `${Math.floor(ageMs / day)}d`
  if (ageMs < 8 * year) return formatTwoUnits(ageMs, year, 'y', day, 'd')
  return `${Math.floor(ageMs / year)}y`
}

function formatTwoUnits(
  ageMs: number,
  largeUnit: number,
  largeName: string,
  smallUnit: number,
  smallName: string,
): string {
  const smallCount = Math.floor((ageMs % largeUnit) / smallUnit)
  const largePart = `${Math.floor(ageMs / largeUnit)}${largeName}`
  return smallCount === 0 ? largePart : `${largePart}${smallCount}${smallName}`
}

const agePattern = /^(?:(\d+)y)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/

/** Parses a kubectl age into milliseconds. Returns null for other text, such as `<unknown>`. */
export function parseAge(text: string): number | null {
  const match = text === '' ? null : agePattern.exec(text)
  if (match === null) return null
  const [, years = 0, days = 0, hours = 0, minutes = 0, seconds = 0] = match
  return (
    Number(years) * year +
    Number(days) * day +
    Number(hours) * hour +
    Number(minutes) * minute +
    Number(seconds) * second
  )
}

/** An age embedded in text: `3 (5m ago)` has the prefix `3 (` and the suffix ` ago)`. */
export interface AgeInText {
  readonly prefix: string
  readonly ageMs: number
  readonly suffix: string
}

const agoPattern = /^(.*?)(\d[\dydhms]*)( ago\)?)$/

/** Parses a cell that ends in `… ago`, as in the Restarts column. Returns null otherwise. */
export function parseAgo(text: string): AgeInText | null {
  // Fast path: this runs for every cell, and few match.
  if (!text.endsWith(' ago)') && !text.endsWith(' ago')) return null
  const match = agoPattern.exec(text)
  const ageMs = match?.[2] === undefined ? null : parseAge(match[2])
  if (match === null || ageMs === null) return null
  return { prefix: match[1] ?? '', ageMs, suffix: match[3] ?? '' }
}
