import type { LogFrame, LogLevel, LogLine } from '#shared/ipc/index.ts'
import { filterWords } from '#shared/text/index.ts'

/** The log lines received so far. */
export interface KnownLog {
  /** Sorted by ascending ID. */
  readonly lines: readonly LogLine[]
  /** The number of lines dropped before they could be delivered. */
  readonly missed: number
}

export const nothingKnown: KnownLog = { lines: [], missed: 0 }

/** Appends a frame's new lines, skipping duplicates and trimming to the log's capacity. */
export function joined(known: KnownLog, { lines, missed, capacity }: LogFrame): KnownLog {
  const last = known.lines.at(-1)?.id ?? 0
  const fresh = lines.filter(({ id }) => id > last)
  if (fresh.length === 0 && missed === 0) return known
  return { lines: [...known.lines, ...fresh].slice(-capacity), missed: known.missed + missed }
}

export interface LogFilter {
  readonly text: string
  /** The least severe level that is shown. */
  readonly level: LogLevel
  /** Empty matches all lines, including those without a context. */
  readonly context: string
}

const order: readonly LogLevel[] = ['debug', 'info', 'warn', 'error']

/** Returns the lines that match the level, the context and every search term. */
export function fitting(lines: readonly LogLine[], filter: LogFilter): readonly LogLine[] {
  const words = filterWords(filter.text)
  const least = order.indexOf(filter.level)
  return lines.filter(line => {
    if (order.indexOf(line.level) < least) return false
    if (filter.context !== '' && line.context !== filter.context) return false
    const text = `${line.message} ${line.context} ${line.fields}`.toLowerCase()
    return words.every(word => text.includes(word))
  })
}

/** Formats a line as plain text for the clipboard. */
export function plainLine({ time, level, message, context, fields }: LogLine): string {
  const parts = [new Date(time).toISOString(), level.toUpperCase().padEnd(5), message, context, fields]
  return parts.filter(part => part !== '').join(' ')
}
