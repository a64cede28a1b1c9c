import { CelError, DurationValue, TimestampValue } from './value.ts'

const nanosPerSecond = 1_000_000_000n
/** The start of year 1 and the end of year 9999, in seconds since the epoch. */
const [minSeconds, maxSeconds] = [-62_135_596_800n, 253_402_300_799n]

/** Returns an error if the time is outside the years 1 to 9999. */
export function createTimestamp(nanoseconds: bigint, offsetMinutes = 0): TimestampValue | CelError {
  const seconds = floorSeconds(nanoseconds)
  return seconds < minSeconds || seconds > maxSeconds
    ? new CelError('timestamp overflow')
    : new TimestampValue(nanoseconds, offsetMinutes)
}

/** Returns an error if the duration overflows int64 nanoseconds. */
export function createDuration(nanoseconds: bigint): DurationValue | CelError {
  return BigInt.asIntN(64, nanoseconds) === nanoseconds
    ? new DurationValue(nanoseconds)
    : new CelError('integer overflow')
}

export const addTime = (
  { nanoseconds, offsetMinutes }: TimestampValue,
  delta: bigint,
): TimestampValue | CelError => createTimestamp(nanoseconds + delta, offsetMinutes)

export const subtractTimes = (a: TimestampValue, b: TimestampValue): DurationValue | CelError =>
  createDuration(a.nanoseconds - b.nanoseconds)

export function floorSeconds(nanoseconds: bigint): bigint {
  return (nanoseconds - subsecondNanos(nanoseconds)) / nanosPerSecond
}

const subsecondNanos = (nanoseconds: bigint): bigint =>
  ((nanoseconds % nanosPerSecond) + nanosPerSecond) % nanosPerSecond

/** Formats as RFC 3339 with the original offset and no trailing zeros: `2026-01-02T03:04:05.678Z`. */
export function formatTimestamp({ nanoseconds, offsetMinutes }: TimestampValue): string {
  const { date, time } = formatLocalTime(nanoseconds, offsetMinutes)
  const zone = offsetMinutes === 0 ? 'Z' : formatOffset(offsetMinutes, ':')
  return `${date}T${time}${zone}`
}

function formatLocalTime(
  nanoseconds: bigint,
  offsetMinutes: number,
): { readonly date: string; readonly time: string } {
  const local = new Date((Number(floorSeconds(nanoseconds)) + offsetMinutes * 60) * 1000)
  const text = local.toISOString()
  const year = local.getUTCFullYear()
  // An offset can push the year past 9999, where `toISOString` adds a sign.
  const date = text.startsWith('+') ? `${year}${text.slice(7, 13)}` : text.slice(0, 10)
  const time = text.slice(-13, -5)
  return { date, time: `${time}${formatFraction(subsecondNanos(nanoseconds))}` }
}

function formatOffset(minutes: number, separator: ':' | ''): string {
  const magnitude = Math.abs(minutes)
  const pad = (value: number): string => String(value).padStart(2, '0')
  return `${minutes < 0 ? '-' : '+'}${pad(Math.floor(magnitude / 60))}${separator}${pad(magnitude % 60)}`
}

/** Formats as in API server messages: `2026-01-02 03:04:05 +0000 UTC`. */
export function formatGoTimestamp({ nanoseconds, offsetMinutes }: TimestampValue): string {
  const { date, time } = formatLocalTime(nanoseconds, offsetMinutes)
  const zone = formatOffset(offsetMinutes, '')
  return `${date} ${time} ${zone} ${offsetMinutes === 0 ? 'UTC' : zone}`
}

/** Formats as in API server messages: `1h30m0s`. */
export function formatGoDuration({ nanoseconds }: DurationValue): string {
  if (nanoseconds === 0n) return '0s'
  const sign = nanoseconds < 0n ? '-' : ''
  const magnitude = nanoseconds < 0n ? -nanoseconds : nanoseconds
  if (magnitude < nanosPerSecond) {
    const [unit, digits, suffix] =
      magnitude < 1000n ? [1n, 0, 'ns'] : magnitude < 1_000_000n ? [1000n, 3, 'µs'] : [1_000_000n, 6, 'ms']
    const fraction = String(magnitude % (unit as bigint))
      .padStart(digits as number, '0')
      .replace(/0+$/, '')
    return `${sign}${magnitude / (unit as bigint)}${digits !== 0 && fraction !== '' ? `.${fraction}` : ''}${suffix}`
  }
  const seconds = magnitude / nanosPerSecond
  const [h, m, s] = [seconds / 3600n, (seconds / 60n) % 60n, seconds % 60n]
  const secondsText = `${s}${formatFraction(magnitude % nanosPerSecond)}s`
  return `${sign}${h > 0n ? `${h}h${m}m` : m > 0n ? `${m}m` : ''}${secondsText}`
}

/** Formats in seconds, like CEL's `string(duration)`: `90s`, `1.5s`. */
export function formatCelDuration({ nanoseconds }: DurationValue): string {
  // As in cel-go, the sum is a double, so long durations lose precision.
  const seconds = Number(nanoseconds / nanosPerSecond) + Number(nanoseconds % nanosPerSecond) / 1e9
  return `${formatDecimal(seconds)}s`
}

/** Returns the shortest round-trip representation without an exponent. */
function formatDecimal(value: number): string {
  const text = String(value)
  const [digits = '', exponent] = text.split('e')
  if (exponent === undefined) return text
  const decimals = -Number(exponent)
  const sign = digits.startsWith('-') ? '-' : ''
  return `${sign}0.${'0'.repeat(decimals - 1)}${digits.replace(/[-.]/g, '')}`
}

function formatFraction(nanoseconds: bigint): string {
  if (nanoseconds === 0n) return ''
  return `.${nanoseconds.toString().padStart(9, '0').replace(/0+$/, '')}`
}

const rfc3339 = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})(?:[.,](\d+))?(Z|[+-]\d{2}:\d{2})$/

/** Parses an RFC 3339 timestamp. Returns null if malformed, or an error if out of range. */
export function parseTimestamp(text: string): TimestampValue | CelError | null {
  const match = rfc3339.exec(text)
  if (match === null) return null
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, seconds = 0] = match.slice(1, 7).map(Number)
  const date = new Date(0)
  date.setUTCFullYear(year, month - 1, day)
  date.setUTCHours(hour, minute, seconds, 0)
  const isValidDate = date.getUTCMonth() === month - 1 && date.getUTCDate() === day
  if (!isValidDate || month < 1 || hour > 23 || minute > 59 || seconds > 59) return null
  const offset = parseRfc3339Offset(match[8] ?? 'Z')
  if (offset === null) return null
  const fraction = BigInt((match[7] ?? '').padEnd(9, '0').slice(0, 9))
  const epochSeconds = BigInt(date.getTime() / 1000) - BigInt(offset * 60)
  return createTimestamp(epochSeconds * nanosPerSecond + fraction, offset)
}

function parseRfc3339Offset(zone: string): number | null {
  if (zone === 'Z') return 0
  const [hours = 0, minutes = 0] = zone.slice(1).split(':').map(Number)
  // The API server accepts offsets of 24 hours and 60 minutes.
  if (hours > 24 || minutes > 60) return null
  return (zone.startsWith('-') ? -1 : 1) * (hours * 60 + minutes)
}

const nanosPerUnit: ReadonlyMap<string, bigint> = new Map([
  ['ns', 1n],
  ['us', 1000n],
  ['µs', 1000n],
  ['μs', 1000n],
  ['ms', 1_000_000n],
  ['s', nanosPerSecond],
  ['m', 60n * nanosPerSecond],
  ['h', 3600n * nanosPerSecond],
])

const durationPattern = /^[+-]?(?:(?:\d+\.?\d*|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+$/
const durationPartPattern = /(\d*)(?:\.(\d*))?(ns|us|µs|μs|ms|s|m|h)/g

/** Parses a Go duration such as `1h30m` or `-1.5s`. Returns null if invalid. */
export function parseDuration(text: string): DurationValue | null {
  if (text === '0' || text === '+0' || text === '-0') return new DurationValue(0n)
  if (!durationPattern.test(text)) return null
  let total = 0n
  for (const [, integer = '', fraction = '', suffix = ''] of text.matchAll(durationPartPattern)) {
    const unit = nanosPerUnit.get(suffix) ?? 0n
    total += BigInt(integer || '0') * unit
    // Digits below a nanosecond are dropped.
    if (fraction !== '') total += (BigInt(fraction) * unit) / 10n ** BigInt(fraction.length)
  }
  const signed = text.startsWith('-') ? -total : total
  return BigInt.asIntN(64, signed) === signed ? new DurationValue(signed) : null
}

/** A wall-clock time. Months and days are 1-based; `dayOfWeek` is 0 for Sunday. */
export interface CalendarTime {
  readonly year: number
  readonly month: number
  readonly day: number
  readonly dayOfYear: number
  readonly dayOfWeek: number
  readonly hours: number
  readonly minutes: number
  readonly seconds: number
  readonly milliseconds: number
}

/** `zone` is a name such as `America/New_York` or an offset such as `-02:00`. */
export function toCalendarTime(time: TimestampValue, zone: string): CalendarTime | CelError {
  const minutes = zone.includes(':') ? parseZoneOffset(zone) : getZoneOffset(time, zone)
  if (minutes instanceof CelError) return minutes
  const local = new Date(Number(floorSeconds(time.nanoseconds)) * 1000 + minutes * 60_000)
  const startOfYear = new Date(local)
  startOfYear.setUTCMonth(0, 1)
  return {
    year: local.getUTCFullYear(),
    month: local.getUTCMonth() + 1,
    day: local.getUTCDate(),
    dayOfYear: Math.round((local.getTime() - startOfYear.getTime()) / 86_400_000) + 1,
    dayOfWeek: local.getUTCDay(),
    hours: local.getUTCHours(),
    minutes: local.getUTCMinutes(),
    seconds: local.getUTCSeconds(),
    milliseconds: Number(subsecondNanos(time.nanoseconds) / 1_000_000n),
  }
}

function parseZoneOffset(zone: string): number | CelError {
  const [hours = '', minutes = ''] = [zone.slice(0, zone.indexOf(':')), zone.slice(zone.indexOf(':') + 1)]
  for (const part of [hours, minutes])
    if (!/^[+-]?\d+$/.test(part)) return new CelError(`strconv.Atoi: parsing "${part}": invalid syntax`)
  const [h, m] = [Number(hours), Number(minutes)]
  return zone.startsWith('-') ? h * 60 - m : h * 60 + m
}

/** Returns the zone's UTC offset in minutes at the given time. */
function getZoneOffset(time: TimestampValue, zone: string): number | CelError {
  // Assume the API server runs in UTC.
  if (zone === '' || zone === 'UTC' || zone === 'Local') return 0
  const epochMs = Number(floorSeconds(time.nanoseconds)) * 1000
  try {
    const parts = new Intl.DateTimeFormat('en-US', {
      timeZone: zone,
      hourCycle: 'h23',
      era: 'short',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    }).formatToParts(epochMs)
    const getPart = (type: string): string => parts.find(part => part.type === type)?.value ?? '0'
    const getNumber = (type: string): number => Number(getPart(type))
    const local = new Date(0)
    // Intl formats year 0 as 1 BC.
    const year = getPart('era').startsWith('B') ? 1 - getNumber('year') : getNumber('year')
    local.setUTCFullYear(year, getNumber('month') - 1, getNumber('day'))
    local.setUTCHours(getNumber('hour'), getNumber('minute'), getNumber('second'))
    return (local.getTime() - epochMs) / 60_000
  } catch {
    return new CelError(`unknown time zone ${zone}`)
  }
}
