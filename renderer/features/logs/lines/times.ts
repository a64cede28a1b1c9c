import { formatDuration } from '#renderer/components/ui/index.ts'
import type { LogTimeFormat } from '#renderer/routing/index.ts'
import { assertNever } from '#shared/errors/index.ts'

/** The maximum width of each timestamp format, in characters. */
export const timeWidths: Readonly<Record<LogTimeFormat, number>> = { off: 0, time: 12, relative: 6, full: 24 }

/**
 * Formats a line's timestamp. Returns an empty string if it is missing or invalid.
 * @param time RFC 3339 with nanoseconds
 * @param now milliseconds since the epoch
 */
export function formatLogTime(time: string, format: LogTimeFormat, now: number): string {
  if (format === 'off' || time === '') return ''
  const timestamp = Date.parse(time)
  if (Number.isNaN(timestamp)) return ''
  switch (format) {
    case 'time':
      return formatClockTime(new Date(timestamp))
    case 'relative':
      return formatDuration(Math.max(0, now - timestamp))
    case 'full':
      return new Date(timestamp).toISOString()
    default:
      return assertNever(format)
  }
}

/** Formats the local time as `HH:mm:ss.SSS`. */
export function formatClockTime(date: Date): string {
  const pad = (value: number): string => String(value).padStart(2, '0')
  const milliseconds = String(date.getMilliseconds()).padStart(3, '0')
  return `${pad(date.getHours())}:${pad(date.getMinutes())}:${pad(date.getSeconds())}.${milliseconds}`
}
