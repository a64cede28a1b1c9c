import type { LogFrame, LogLevel, LogLine } from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

/** The log lines received so far. */
export interface LogState {
  /** Sorted by ascending ID. */
  readonly lines: readonly LogLine[]
  /** The number of lines dropped before they could be delivered. */
  readonly missedCount: number
}

export const emptyLog: LogState = { lines: [], missedCount: 0 }

/** Appends a frame's new lines, skipping duplicates and trimming to the log's capacity. */
export function appendFrame(log: LogState, { lines, missedCount, capacity }: LogFrame): LogState {
  const lastId = log.lines.at(-1)?.id ?? 0
  const newLines = lines.filter(({ id }) => id > lastId)
  if (newLines.length === 0 && missedCount === 0) return log
  return { lines: [...log.lines, ...newLines].slice(-capacity), missedCount: log.missedCount + missedCount }
}

export interface LogFilter {
  readonly text: string
  /** The least severe level that is shown. */
  readonly level: LogLevel
  /** Empty matches all lines, including those without a context. */
  readonly context: string
}

const levels: readonly LogLevel[] = ['debug', 'info', 'warn', 'error']

/** Returns the lines that match the level, the context and every search term. */
export function filterLogLines(lines: readonly LogLine[], filter: LogFilter): readonly LogLine[] {
  const terms = splitFilterTerms(filter.text)
  const minLevel = levels.indexOf(filter.level)
  return lines.filter(line => {
    if (levels.indexOf(line.level) < minLevel) return false
    if (filter.context !== '' && line.context !== filter.context) return false
    const text = `${line.message} ${line.context} ${line.fields}`.toLowerCase()
    return terms.every(term => text.includes(term))
  })
}

/** Formats a line as plain text for the clipboard. */
export function formatLogLine({ time, level, message, context, fields }: LogLine): string {
  const parts = [new Date(time).toISOString(), level.toUpperCase().padEnd(5), message, context, fields]
  return parts.filter(part => part !== '').join(' ')
}
