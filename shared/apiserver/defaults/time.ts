/** Times as k8s.io/apimachinery/pkg/apis/meta/v1 reads and writes them. */

const rfc3339Pattern =
  /^(\d{4})-(\d{2})-(\d{2})T(\d{1,2}):(\d{2}):(\d{2})(?:[.,](\d+))?(?:Z|([+-])(\d{2}):(\d{2}))$/

/**
 * Normalizes an RFC 3339 time to UTC, with second precision, or microseconds for a MicroTime. Returns null
 * for Go's zero time and undefined for invalid input.
 */
export function canonicalTime(text: string, isMicroTime: boolean): string | null | undefined {
  const match = rfc3339Pattern.exec(text)
  if (match === null) return undefined
  const [year, month, day, hour, minute, second, fraction, sign, offsetHours, offsetMinutes] = match.slice(1)
  if (isMicroTime && fraction?.length !== 6) return undefined
  if (Number(hour) > 23 || Number(minute) > 59 || Number(second) > 59) return undefined
  if (Number(offsetHours ?? 0) > 24 || Number(offsetMinutes ?? 0) > 60) return undefined
  const date = new Date(0)
  date.setUTCFullYear(Number(year), Number(month) - 1, Number(day))
  if (date.getUTCMonth() !== Number(month) - 1 || date.getUTCDate() !== Number(day)) return undefined
  const offset = (Number(offsetHours ?? 0) * 60 + Number(offsetMinutes ?? 0)) * (sign === '-' ? -1 : 1)
  date.setUTCHours(Number(hour), Number(minute) - offset, Number(second))
  const dateTime = date.toISOString().replace(/\.000Z$/, '')
  if (/^[+-]/.test(dateTime)) return undefined
  const fractionSuffix = isMicroTime ? `.${fraction}` : ''
  const isZero = dateTime === '0001-01-01T00:00:00' && Number(fraction ?? 0) === 0
  return isZero ? null : `${dateTime}${fractionSuffix}Z`
}
