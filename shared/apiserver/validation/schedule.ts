/** The valid range of a cron field. Error messages match the API server's cron parser. */

interface Bounds {
  readonly min: number
  readonly max: number
  /** Names of the values, starting at `min`. */
  readonly names?: readonly string[]
}

const bounds: readonly Bounds[] = [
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

function getRangeError(text: string, limits: Bounds): string | null {
  const [range = '', stepText, ...slashes] = text.split('/')
  const [low = '', high, ...hyphens] = range.split('-')
  const isWildcard = low === '*' || low === '?'
  const start = isWildcard ? limits.min : parseValue(low, limits)
  if (typeof start === 'string') return start
  if (!isWildcard && hyphens.length > 0) return `too many hyphens: ${text}`
  const isOpenEnded = isWildcard || (high === undefined && stepText !== undefined)
  const end = isOpenEnded ? limits.max : parseValue(high ?? low, limits)
  if (typeof end === 'string') return end
  if (slashes.length > 0) return `too many slashes: ${text}`
  const step = parseValue(stepText ?? '1', { min: 0, max: 0 })
  if (typeof step === 'string') return step
  if (start < limits.min) return `beginning of range (${start}) below minimum (${limits.min}): ${text}`
  if (end > limits.max) return `end of range (${end}) above maximum (${limits.max}): ${text}`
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
  if (parts.length !== bounds.length)
    return `expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`
  const errors = bounds.flatMap((limits, index) =>
    (parts[index]?.match(/[^,]+/g) ?? []).map(range => getRangeError(range, limits)),
  )
  return errors.find(error => error !== null) ?? null
}
