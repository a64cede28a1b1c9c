/** The valid range of a cron field. Error messages match the API server's cron parser. */

interface Bounds {
  readonly min: number
  readonly max: number
  /** Names of the values, starting at `min`. */
  readonly names?: readonly string[]
}

const fieldBounds: readonly Bounds[] = [
  { min: 0, max: 59 },
  { min: 0, max: 23 },
  { min: 1, max: 31 },
  { min: 1, max: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ') },
  { min: 0, max: 6, names: 'sun mon tue wed thu fri sat'.split(' ') },
]

/** Returns the parsed number, or an error message. */
function parseValue(text: string, { min, names = [] }: Bounds): number | string {
  const index = names.indexOf(text.toLowerCase())
  if (index >= 0) return min + index
  if (!/^[+-]?\d+$/.test(text))
    return `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`
  return Number(text) < 0 ? `negative number (${Number(text)}) not allowed: ${text}` : Number(text)
}

function getRangeError(text: string, bounds: Bounds): string | null {
  const [range = '', stepText, ...extraSteps] = text.split('/')
  const [low = '', high, ...extraEnds] = range.split('-')
  const isWildcard = low === '*' || low === '?'
  const start = isWildcard ? bounds.min : parseValue(low, bounds)
  if (typeof start === 'string') return start
  if (!isWildcard && extraEnds.length > 0) return `too many hyphens: ${text}`
  const isOpenEnded = isWildcard || (high === undefined && stepText !== undefined)
  const end = isOpenEnded ? bounds.max : parseValue(high ?? low, bounds)
  if (typeof end === 'string') return end
  if (extraSteps.length > 0) return `too many slashes: ${text}`
  const step = parseValue(stepText ?? '1', { min: 0, max: 0 })
  if (typeof step === 'string') return step
  if (start < bounds.min) return `beginning of range (${start}) below minimum (${bounds.min}): ${text}`
  if (end > bounds.max) return `end of range (${end}) above maximum (${bounds.max}): ${text}`
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${text}`
  return step === 0 ? `step of range should be a positive number: ${text}` : null
}

/** Null for a valid schedule. A time zone prefix and the duration of `@every` are not checked. */
export function getScheduleError(text: string): string | null {
  const schedule = text.replace(/^(CRON_)?TZ=\S* +/, '')
  if (schedule.startsWith('@'))
    return /^@(yearly|annually|monthly|weekly|daily|midnight|hourly|every .+)$/.test(schedule)
      ? null
      : `unrecognized descriptor: ${schedule}`
  const parts = schedule.match(/\S+/g) ?? []
  if (parts.length !== fieldBounds.length)
    return `expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`
  const errors = fieldBounds.flatMap((bounds, index) =>
    (parts[index]?.match(/[^,]+/g) ?? []).map(range => getRangeError(range, bounds)),
  )
  return errors.find(error => error !== null) ?? null
}
