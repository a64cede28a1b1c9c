import { closingLine, LogSection, logEndMarker, logStartMarker } from './logSection.ts'
import type { SplitSink } from './splitSink.ts'

const newline = 0x0a
const openBrace = 0x7b
const openBracket = 0x5b
const isSeparator = (byte: number): boolean =>
  byte === 0x20 || byte === 0x0d || byte === 0x09 || byte === 0x2c

/**
 * Scans the text between JSON values. Skips separators, finds the logs in `kubectl cluster-info dump` output,
 * and reports any other text at most once between two values.
 */
export class StrayTextScanner {
  readonly #sink: SplitSink
  /** The first 512 characters of the current line, which is enough to recognize a marker. */
  #linePrefix = ''
  #lineNumber = 0
  /** The log that begins after the last line. The splitter reads it, and then resets this field. */
  log: LogSection | null = null
  #hasReported = false

  constructor(sink: SplitSink) {
    this.#sink = sink
  }

  /** Consumes a byte and returns true if it starts a JSON value. */
  consume(byte: number, line: number): boolean {
    if (byte === newline) {
      this.endLine()
      return false
    }
    if (this.#linePrefix === '') {
      if (byte === openBrace || byte === openBracket) {
        this.#hasReported = false
        return true
      }
      if (isSeparator(byte)) return false
    }
    if (this.#linePrefix === '') this.#lineNumber = line
    if (this.#linePrefix.length < 512) this.#linePrefix += String.fromCharCode(byte)
    return false
  }

  endLine(): void {
    const text = this.#linePrefix
    this.#linePrefix = ''
    if (text === '') return
    if (/^(---|\.\.\.|#)/.test(text) || text.startsWith(logEndMarker) || text.startsWith(closingLine)) return
    if (text.startsWith(logStartMarker)) {
      this.log = new LogSection(this.#sink.onLog(text))
    } else if (!this.#hasReported) {
      this.#hasReported = true
      this.#sink.onProblem(this.#lineNumber, 'Invalid JSON: expected { or [.')
    }
  }
}
