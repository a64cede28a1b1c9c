import type { SplitSink } from './splitSink.ts'

const newline = 0x0a
const openBrace = 0x7b
const openBracket = 0x5b
const isSeparator = (byte: number): boolean =>
  byte === 0x20 || byte === 0x0d || byte === 0x09 || byte === 0x2c

export const logStartMarker = '==== START logs'
export const logEndMarker = '==== END logs'

/**
 * Scans the text between JSON values. Skips separators and the logs in `kubectl cluster-info dump` output,
 * and reports any other text at most once between two values.
 */
export class StrayTextScanner {
  readonly #sink: SplitSink
  /** The first 64 characters of the current line, which is enough to recognize a marker. */
  #linePrefix = ''
  #lineNumber = 0
  #inLog = false
  #hasReported = false

  constructor(sink: SplitSink) {
    this.#sink = sink
  }

  get isInLog(): boolean {
    return this.#inLog
  }

  /** Consumes a byte and returns true if it starts a JSON value. */
  consume(byte: number, line: number): boolean {
    if (byte === newline) {
      this.endLine()
      return false
    }
    if (this.#linePrefix === '' && !this.#inLog) {
      if (byte === openBrace || byte === openBracket) {
        this.#hasReported = false
        return true
      }
      if (isSeparator(byte)) return false
    }
    if (this.#linePrefix === '') this.#lineNumber = line
    if (this.#linePrefix.length < 64) this.#linePrefix += String.fromCharCode(byte)
    return false
  }

  endLine(): void {
    const text = this.#linePrefix
    this.#linePrefix = ''
    if (text === '') return
    if (this.#inLog) {
      this.#inLog = !text.startsWith(logEndMarker)
      return
    }
    if (/^(---|\.\.\.|#)/.test(text) || text.startsWith(logEndMarker)) return
    if (text.startsWith(logStartMarker)) {
      this.#inLog = true
      this.#sink.onLog()
    } else if (!this.#hasReported) {
      this.#hasReported = true
      this.#sink.onProblem(this.#lineNumber, 'Invalid JSON: expected { or [.')
    }
  }
}
