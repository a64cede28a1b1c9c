import { formatDuration } from '#renderer/components/ui/index.ts'
import type { LogTime } from '#renderer/routing/index.ts'
import { assertNever } from '#shared/errors/index.ts'

/** The maximum width of each timestamp format, in characters. */
export const timeWidths: Readonly<Record<LogTime, number>> = { off: 0, time: 12, relative: 6, full: 24 }

/**
 * Formats a line's timestamp. Returns an empty string if it is missing or invalid.
 * @param time RFC 3339 with nanoseconds
 * @param now milliseconds since the epoch
 */
export function timeText(time: string, form: LogTime, now: number): string {
  if (form === 'off' || time === '') return ''
  const moment = Date.parse(time)
  if (Number.isNaN(moment)) return ''
  switch (form) {
    case 'time':
      return clockText(new Date(moment))
    case 'relative':
      return formatDuration(Math.max(0, now - moment))
    case 'full':
      return new Date(moment).toISOString()
    default:
      return assertNever(form)
  }
}

/** Formats the local time as `HH:mm:ss.SSS`. */
export function clockText(date: Date): string {
  const two = (value: number): string => String(value).padStart(2, '0')
  const milliseconds = String(date.getMilliseconds()).padStart(3, '0')
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}.${milliseconds}`
}
