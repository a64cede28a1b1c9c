import type { LogWriter } from './splitSink.ts'

export const logStartMarker = '==== START logs'
export const logEndMarker = '==== END logs'
/** Older versions of kubectl end the output with this line. */
export const closingLine = 'Cluster info dumped to '

export const truncatedLogMessage = 'The container log has no end marker. The file is truncated.'

const newline = 0x0a

/** Reads one container log in the output of `kubectl cluster-info dump`, up to the end of its closing marker. */
export class LogSection {
  isOpen = true
  lineCount = 0
  readonly #writer: LogWriter | undefined
  /** The last bytes of the previous chunk, in which the marker may begin. */
  #pending: Buffer = Buffer.alloc(0)
  #isInMarker = false

  constructor(writer: LogWriter | undefined) {
    this.#writer = writer
  }

  get hasEndMarker(): boolean {
    return this.#isInMarker
  }

  /** Returns the position of the first byte after the section, or the chunk's length. */
  consume(chunk: Buffer, from: number): number {
    const logEnd = this.#isInMarker ? from : this.#readLog(chunk, from)
    const lineEnd = chunk.indexOf(newline, logEnd)
    this.isOpen = lineEnd < 0
    const end = this.isOpen ? chunk.length : lineEnd + 1
    for (let index = from; index < end; index++) if (chunk[index] === newline) this.lineCount++
    return end
  }

  /** The marker is in the middle of a line if the log does not end with a line feed. */
  #readLog(chunk: Buffer, from: number): number {
    const carried = this.#pending.length
    const text = carried === 0 ? chunk.subarray(from) : Buffer.concat([this.#pending, chunk.subarray(from)])
    const index = text.indexOf(logEndMarker)
    this.#isInMarker = index >= 0
    const partialIndex = text.indexOf('=', Math.max(0, text.length - logEndMarker.length))
    const end = this.#isInMarker ? index : partialIndex < 0 ? text.length : partialIndex
    this.#writer?.write(text.subarray(0, end))
    this.#pending = text.subarray(end)
    if (!this.#isInMarker) return chunk.length
    this.#writer?.end()
    return from + Math.max(0, index - carried)
  }
}
