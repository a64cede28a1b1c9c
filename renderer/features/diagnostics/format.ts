import type { Tone } from '#renderer/components/ui/index.ts'
import type { RequestTiming } from '#shared/ipc/index.ts'

const decimalFormat = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 })

/** Formats a duration as `0.4 ms`, `12 ms` or `1.2 s`. */
export function formatMs(ms: number): string {
  if (ms >= 1000) return `${decimalFormat.format(ms / 1000)} s`
  return `${ms < 10 ? decimalFormat.format(ms) : Math.round(ms).toLocaleString()} ms`
}

/** Returns a request's status code, or a short label if it has none. */
export function getRequestOutcome(request: RequestTiming): {
  readonly text: string
  readonly tone: Tone | null
} {
  const { status, failure, totalMs, isStream } = request
  const text = status === null ? '' : String(status)
  if (failure === 'cancelled') return { text: text === '' ? 'cancelled' : text, tone: null }
  if (failure !== null) return { text: text === '' ? failure : text, tone: 'bad' }
  if (totalMs === null) return { text: text === '' ? 'waiting' : isStream ? 'open' : text, tone: null }
  return { text, tone: status !== null && status >= 400 ? 'bad' : null }
}
