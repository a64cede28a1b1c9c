import type { Unsubscribe } from '#shared/async/index.ts'
import type { LogFrame, LogLevel, LogLine } from '#shared/ipc/index.ts'
import { tryParseJson } from '#shared/kube/index.ts'
import type { LineSink } from './rotation.ts'

/** The number of lines kept after trimming. They use a few hundred kilobytes. */
const capacity = 2000

/** Buffers the most recent log lines. They are parsed only when read. */
export class LogBuffer implements LineSink {
  readonly #lines: string[] = []
  readonly #listeners = new Set<() => void>()
  #nextId = 1

  write(line: string): void {
    this.#lines.push(line)
    this.#nextId++
    // Trim in batches, because shifting the array for every line would be slow.
    if (this.#lines.length >= capacity * 1.5) this.#lines.splice(0, this.#lines.length - capacity)
    for (const listener of this.#listeners) listener()
  }

  subscribe(listener: () => void): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Returns up to `capacity` of the latest lines after `id`. Pass 0 for all buffered lines. */
  since(id: number): LogFrame & { readonly lastId: number } {
    const oldestId = Math.max(1, this.#nextId - Math.min(this.#lines.length, capacity))
    const startId = Math.max(id + 1, oldestId)
    const lines = this.#lines.slice(this.#lines.length - (this.#nextId - startId))
    return {
      lines: this.#nextId === startId ? [] : lines.map((line, index) => parseLogLine(startId + index, line)),
      missedCount: id === 0 ? 0 : Math.max(0, oldestId - id - 1),
      capacity,
      lastId: this.#nextId - 1,
    }
  }
}

const pinoLevels: ReadonlyMap<unknown, LogLevel> = new Map([
  [20, 'debug'],
  [30, 'info'],
  [40, 'warn'],
  [50, 'error'],
])

/** A line that is not JSON becomes a plain message. */
export function parseLogLine(id: number, text: string): LogLine {
  const parsed = tryParseJson(text)
  if (typeof parsed !== 'object' || parsed === null)
    return { id, time: 0, level: 'info', message: text.trimEnd(), context: '', fields: '' }
  const { level, time, msg, context, ...rest } = parsed as Readonly<Record<string, unknown>>
  return {
    id,
    time: Date.parse(String(time)) || 0,
    level: pinoLevels.get(level) ?? 'info',
    message: typeof msg === 'string' ? msg : '',
    context: typeof context === 'string' ? context : '',
    fields: Object.keys(rest).length === 0 ? '' : JSON.stringify(rest),
  }
}
