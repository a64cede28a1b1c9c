import { truncatedLogMessage } from './logSection.ts'
import { type SplitSink, type Splitter, tooLargeMessage } from './splitSink.ts'
import { StrayTextScanner } from './strayText.ts'

const quote = 0x22
const backslash = 0x5c
const newline = 0x0a
const hash = 0x23
const comma = 0x2c
const colon = 0x3a
const openBrace = 0x7b
const closeBrace = 0x7d
const openBracket = 0x5b
const closeBracket = 0x5d

const isSpace = (byte: number): boolean => byte === 0x20 || byte === newline || byte === 0x0d || byte === 0x09

const isSignificant = new Uint8Array(256)
for (const byte of [quote, backslash, newline, hash, openBrace, closeBrace, openBracket, closeBracket])
  isSignificant[byte] = 1

/** The index of the next byte that matters inside a nested value, or of the last byte. */
function findNextSignificant(chunk: Buffer, from: number): number {
  let index = from
  while (index < chunk.length - 1 && isSignificant[chunk[index] ?? 0] === 0) index++
  return index
}

const emptyObject = Buffer.from('{}')
const notCapturing = -1

/**
 * Splits concatenated JSON values, and the elements of their `items` or of a top-level array, into separate
 * buffers without validating them. Also accepts flow-style YAML with comments, and the logs in `kubectl
 * cluster-info dump` output.
 */
export class JsonSplitter implements Splitter {
  readonly #sink: SplitSink
  readonly #maxBytes: number
  readonly #strayTextScanner: StrayTextScanner
  #line = 1
  #depth = 0
  #inString = false
  #isEscaped = false
  #inComment = false
  /** Start of the capture in the current chunk. */
  #captureFrom = notCapturing
  /** Bytes captured from earlier chunks. */
  #captured: Buffer[] = []
  #capturedBytes = 0
  #captureLine = 0
  #isTooLarge = false
  /** First line of the top-level value, and its text up to the opening bracket of `items`. */
  #valueLine = 0
  #listPrefix: Buffer[] = []
  /** Depth of the array being split, or 0 outside it. */
  #itemDepth = 0
  #hadItems = false
  #itemLineRange = { afterLine: 0, lines: 0 }
  /** The first 8 characters of the last top-level string, which is enough to recognize the key `items`. */
  #key = ''
  #isItemsKey = false

  constructor(sink: SplitSink, maxBytes: number) {
    this.#sink = sink
    this.#maxBytes = maxBytes
    this.#strayTextScanner = new StrayTextScanner(sink)
  }

  get isInLog(): boolean {
    return this.#strayTextScanner.log !== null
  }

  push(chunk: Buffer): void {
    if (this.#captureFrom !== notCapturing) this.#captureFrom = 0
    for (let index = this.#readLog(chunk, 0); index < chunk.length; index++) {
      if (this.#depth > 1 && !this.#isEscaped) index = findNextSignificant(chunk, index)
      const byte = chunk[index] ?? 0
      if (byte === newline) {
        this.#line++
        this.#inComment = false
      }
      if (this.#inString) this.#scanString(byte)
      else if (this.#inComment) continue
      else if (this.#depth > 0) this.#scanStructure(chunk, index, byte)
      else if (this.#strayTextScanner.consume(byte, this.#line)) this.#beginValue(byte, index)
      else index = this.#readLog(chunk, index + 1) - 1
    }
    if (this.#captureFrom !== notCapturing) this.#appendCapture(chunk.subarray(this.#captureFrom))
  }

  end(): void {
    this.#strayTextScanner.endLine()
    if (this.#strayTextScanner.log?.hasEndMarker === false)
      this.#sink.onProblem(this.#line, truncatedLogMessage)
    if (this.#depth === 0) return
    const isInItem = this.#itemDepth > 0 && this.#depth > this.#itemDepth
    const line = isInItem ? this.#captureLine : this.#valueLine
    this.#sink.onProblem(
      line,
      'The JSON value that starts on this line is incomplete. The file is truncated, or a bracket is missing.',
    )
    // The earlier items are still valid.
    if (this.#itemDepth > 0 || this.#hadItems) this.#sink.onListEnd(emptyObject, this.#valueLine)
  }

  /** Returns the position after the current log, if there is one. */
  #readLog(chunk: Buffer, from: number): number {
    const { log } = this.#strayTextScanner
    if (log === null) return from
    const end = log.consume(chunk, from)
    if (log.isOpen) return end
    this.#line += log.lineCount
    this.#strayTextScanner.log = null
    return end
  }

  #scanString(byte: number): void {
    if (this.#isEscaped) this.#isEscaped = false
    else if (byte === backslash) this.#isEscaped = true
    else if (byte === quote) this.#inString = false
    else if (this.#depth === 1 && this.#key.length < 8) this.#key += String.fromCharCode(byte)
  }

  #beginValue(byte: number, index: number): void {
    this.#depth = 1
    this.#valueLine = this.#line
    this.#hadItems = false
    this.#isItemsKey = false
    this.#itemDepth = byte === openBracket ? 1 : 0
    if (this.#itemDepth === 0) this.#startCapture(index)
  }

  /** Handles a byte that is inside a value but not inside a string. */
  #scanStructure(chunk: Buffer, index: number, byte: number): void {
    switch (byte) {
      case quote:
        this.#inString = true
        if (this.#depth === 1) this.#key = ''
        return
      case hash:
        this.#inComment = index === 0 || isSpace(chunk[index - 1] ?? 0)
        return
      case colon:
        if (this.#depth === 1) this.#isItemsKey = this.#key === 'items'
        return
      case comma:
        if (this.#depth === 1) this.#isItemsKey = false
        return
      case openBrace:
      case openBracket:
        this.#enterContainer(chunk, index, byte)
        return
      case closeBrace:
      case closeBracket:
        this.#exitContainer(chunk, index)
    }
  }

  #enterContainer(chunk: Buffer, index: number, byte: number): void {
    this.#depth++
    if (this.#itemDepth > 0) {
      if (this.#depth === this.#itemDepth + 1) this.#startCapture(index)
      return
    }
    if (this.#depth === 2 && byte === openBracket && this.#isItemsKey && !this.#hadItems) {
      this.#endCapture(chunk, index)
      this.#listPrefix = this.#captured
      this.#itemLineRange = { afterLine: this.#line, lines: 0 }
      this.#itemDepth = 2
    }
  }

  #exitContainer(chunk: Buffer, index: number): void {
    this.#depth--
    if (this.#itemDepth === 0) {
      if (this.#depth > 0) return
      this.#endCapture(chunk, index)
      const line = this.#valueLine
      if (this.#hadItems) this.#emit(text => this.#sink.onListEnd(text, line, this.#itemLineRange))
      else this.#emit(text => this.#sink.onValue(text, line))
    } else if (this.#depth === this.#itemDepth) {
      this.#endCapture(chunk, index)
      const line = this.#captureLine
      this.#emit(text => this.#sink.onItem(text, line))
    } else if (this.#depth < this.#itemDepth) this.#endItems(index)
  }

  #endItems(index: number): void {
    this.#itemDepth = 0
    this.#hadItems = true
    this.#isItemsKey = false
    if (this.#depth === 0) {
      this.#sink.onListEnd(emptyObject, this.#valueLine)
      return
    }
    this.#itemLineRange.lines = this.#line - this.#itemLineRange.afterLine
    this.#startCapture(index)
    this.#captured = this.#listPrefix
    this.#listPrefix = []
  }

  #startCapture(index: number): void {
    this.#captureFrom = index
    this.#captureLine = this.#line
    this.#captured = []
    this.#capturedBytes = 0
    this.#isTooLarge = false
  }

  #endCapture(chunk: Buffer, index: number): void {
    this.#appendCapture(chunk.subarray(this.#captureFrom, index + 1))
    this.#captureFrom = notCapturing
  }

  #appendCapture(piece: Buffer): void {
    this.#capturedBytes += piece.length
    if (this.#capturedBytes <= this.#maxBytes) this.#captured.push(piece)
    else if (!this.#isTooLarge) {
      this.#isTooLarge = true
      this.#captured = []
      const line = this.#itemDepth > 0 ? this.#captureLine : this.#valueLine
      this.#sink.onProblem(line, tooLargeMessage(this.#maxBytes))
    }
  }

  #emit(callback: (text: Buffer) => void): void {
    const [first, second] = this.#captured
    if (first !== undefined) callback(second === undefined ? first : Buffer.concat(this.#captured))
    this.#captured = []
  }
}
