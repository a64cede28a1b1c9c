import { syntaxMessages } from '#shared/manifest/syntax/errors.ts'
import { closingLine, LogSection, logStartMarker, truncatedLogMessage } from './logSection.ts'
import { type SplitSink, type Splitter, tooLargeMessage } from './splitSink.ts'
import { YamlPartBuffer } from './yamlPartBuffer.ts'

const newline = 0x0a
const space = 0x20
const dash = 0x2d
const hash = 0x23
const dot = 0x2e

/**
 * Splits a YAML stream into documents and List items without parsing it. A document starts with `---` in
 * column 0, and an item with a dash in the first item's column; neither can occur inside a value. Skips the
 * logs in `kubectl cluster-info dump` output. Lines are tracked as offsets, because a Buffer per line is ten
 * times slower.
 */
export class YamlSplitter implements Splitter {
  readonly #sink: SplitSink
  readonly #maxBytes: number
  readonly #document = new YamlPartBuffer()
  readonly #item = new YamlPartBuffer()
  /** Start of a line that continues in the next chunk. */
  #partialLine: Buffer[] = []
  #partialLineBytes = 0
  #line = 0
  #itemColumn = -1
  #state: 'document' | 'items' = 'document'
  /** The document's first top-level key with its colon. Null before the first content. */
  #firstKey: string | null = null
  /** The document has `items` or `metadata`, so a repeated first key starts the next document. */
  #hasBody = false
  /**
   * Whether the previous top-level key sorts before `apiVersion`, like `addressType`. kubectl sorts keys, so
   * an `apiVersion` line after such a key is not the start of an object.
   */
  #isBeforeApiVersion = false
  /** The item lines that were removed from the document's text. */
  #removedLines = { afterLine: 0, lines: 0 }
  #hadItems = false
  #isInItem = false
  /** The part that exceeded the limit. Its remaining lines are dropped. */
  readonly #tooLarge = { document: false, item: false }
  #isAfterEndMarker = false
  #log: LogSection | null = null

  constructor(sink: SplitSink, maxBytes: number) {
    this.#sink = sink
    this.#maxBytes = maxBytes
  }

  get isInLog(): boolean {
    return this.#log !== null
  }

  push(chunk: Buffer): void {
    let from = this.#readLog(chunk, 0)
    for (let index = findLineEnd(chunk, from); index >= 0; index = findLineEnd(chunk, from)) {
      if (this.#partialLine.length === 0) this.#processLine(chunk, from, index + 1)
      else this.#completePartialLine(chunk.subarray(from, index + 1))
      from = this.#readLog(chunk, index + 1)
    }
    // Stop buffering a line once it exceeds the limit.
    if (from === chunk.length || this.#partialLineBytes > this.#maxBytes) return
    this.#partialLine.push(chunk.subarray(from))
    this.#partialLineBytes += chunk.length - from
  }

  end(): void {
    if (this.#partialLine.length > 0) this.#completePartialLine(Buffer.alloc(0))
    if (this.#log?.hasEndMarker === false) this.#sink.onProblem(this.#line + 1, truncatedLogMessage)
    this.#endDocument()
  }

  /** Returns the position after the current log, if there is one. */
  #readLog(chunk: Buffer, from: number): number {
    if (this.#log === null) return from
    const end = this.#log.consume(chunk, from)
    if (this.#log.isOpen) return end
    this.#line += this.#log.lineCount
    this.#log = null
    return end
  }

  #completePartialLine(piece: Buffer): void {
    const line = Buffer.concat([...this.#partialLine, piece])
    this.#partialLine = []
    this.#partialLineBytes = 0
    this.#processLine(line, 0, line.length)
  }

  #processLine(chunk: Buffer, from: number, to: number): void {
    this.#line++
    const column = columnOf(chunk, from)
    if (column === 0 && this.#consumeMarker(chunk, from, to)) return
    if (this.#isAfterEndMarker && column >= 0 && !startsWith(chunk, from, '%')) {
      this.#isAfterEndMarker = false
      this.#sink.onProblem(this.#line, syntaxMessages.afterEnd)
    }
    if (this.#state === 'items' && this.#consumeItemLine(chunk, from, to, column)) {
      this.#removedLines.lines++
      return
    }
    if (column === 0) this.#handleTopLevelKey(chunk, from, to)
    this.#add('document', chunk, from, to)
  }

  #handleTopLevelKey(chunk: Buffer, from: number, to: number): void {
    // `kubectl get -o yaml >> file` appends an object or a List without a separator.
    const canStartDocument = this.#hasBody && !this.#isBeforeApiVersion
    if (canStartDocument && this.#firstKey && startsWith(chunk, from, this.#firstKey)) this.#endDocument()
    if (chunk[from] !== dash) this.#isBeforeApiVersion = chunk[from] === 0x61 && (chunk[from + 1] ?? 0) < 0x70 // 'a', then < 'p'
    const isItems = startsWith(chunk, from, 'items:') || startsWith(chunk, from, '"items":')
    this.#hasBody ||= isItems || startsWith(chunk, from, 'metadata:')
    if (this.#firstKey !== null && !isItems) return
    const text = chunk.toString('latin1', from, Math.min(to, from + 200))
    this.#firstKey ??= /^(?:apiVersion|kind|items):/.exec(text)?.[0] ?? ''
    if (this.#hadItems || to - from >= 200 || !/^("items"|items):\s*(#.*)?$/.test(text.trimEnd())) return
    this.#state = 'items'
    this.#itemColumn = -1
    this.#removedLines = { afterLine: this.#line, lines: 0 }
  }

  /** Handles a document separator or a marker of `cluster-info dump`. Returns false for any other line. */
  #consumeMarker(chunk: Buffer, from: number, to: number): boolean {
    const first = chunk[from]
    const isTriple = chunk[from + 1] === first && chunk[from + 2] === first
    if (!isTriple) return startsWith(chunk, from, closingLine)
    const fourth = chunk[from + 3]
    if (first === dash && (isEndOrSpace(fourth) || fourth === hash)) {
      this.#endDocument()
      // `--- {a: 1}`: the document may begin on this line.
      let start = from + 3
      while (chunk[start] === space || chunk[start] === 0x09) start++
      if (columnOf(chunk, start) >= 0) this.#add('document', chunk, from + 3, to)
      return true
    }
    if (first === dot && isEndOrSpace(fourth)) {
      this.#endDocument()
      this.#isAfterEndMarker = true
      return true
    }
    if (!startsWith(chunk, from, logStartMarker)) return false
    this.#endDocument()
    this.#log = new LogSection(this.#sink.onLog(chunk.toString('latin1', from, Math.min(to, from + 512))))
    return true
  }

  /** Returns false if the line is past the end of `items`. */
  #consumeItemLine(chunk: Buffer, from: number, to: number, column: number): boolean {
    if (column >= 0) {
      const isDash = chunk[from + column] === dash && isEndOrSpace(chunk[from + column + 1])
      if (this.#itemColumn < 0 && isDash) this.#itemColumn = column
      if (isDash && column === this.#itemColumn) {
        this.#endItem()
        this.#isInItem = true
      } else if (!this.#isInItem || column <= this.#itemColumn) {
        this.#endItem()
        this.#state = 'document'
        return false
      }
    }
    if (this.#isInItem) this.#add('item', chunk, from, to)
    return true
  }

  #add(name: 'document' | 'item', chunk: Buffer, from: number, to: number): void {
    if (this.#tooLarge[name]) return
    const part = name === 'item' ? this.#item : this.#document
    part.add(chunk, from, to, this.#line)
    if (part.byteLength <= this.#maxBytes) return
    this.#tooLarge[name] = true
    part.clear()
    this.#sink.onProblem(part.firstLine, tooLargeMessage(this.#maxBytes))
  }

  #endItem(): void {
    if (!this.#isInItem) return
    if (!this.#tooLarge.item) this.#sink.onItem(this.#item.take(), this.#item.firstLine)
    this.#hadItems = true
    this.#isInItem = false
    this.#tooLarge.item = false
  }

  #endDocument(): void {
    this.#endItem()
    const document = this.#document
    if (document.byteLength > 0 && this.#hadItems)
      this.#sink.onListEnd(document.take(), document.firstLine, this.#removedLines)
    else if (document.byteLength > 0) this.#sink.onValue(document.take(), document.firstLine)
    this.#tooLarge.document = false
    this.#firstKey = null
    this.#hasBody = false
    this.#hadItems = false
    this.#isAfterEndMarker = false
    this.#state = 'document'
  }
}

/** Position of the next line feed, or -1. For a short line, a loop is much faster than `indexOf`. */
function findLineEnd(chunk: Buffer, from: number): number {
  const scanEnd = Math.min(from + 16, chunk.length)
  for (let index = from; index < scanEnd; index++) if (chunk[index] === newline) return index
  return chunk.indexOf(newline, scanEnd)
}

/** Column of the first character; -1 for a line that is empty or a comment. */
function columnOf(chunk: Buffer, from: number): number {
  let index = from
  while (chunk[index] === space) index++
  const first = chunk[index]
  return first === undefined || first === newline || first === 0x0d || first === hash ? -1 : index - from
}

function isEndOrSpace(byte: number | undefined): boolean {
  return byte === undefined || byte === space || byte === newline || byte === 0x0d || byte === 0x09
}

function startsWith(chunk: Buffer, from: number, text: string): boolean {
  for (let index = 0; index < text.length; index++)
    if (chunk[from + index] !== text.charCodeAt(index)) return false
  return true
}
