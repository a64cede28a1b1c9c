import { isUtf8 } from 'node:buffer'
import { fieldsOf, isMapping, parseJsonExact, stringOf } from '#shared/kube/index.ts'
import { manifestLimits, tooDeepMessage } from '#shared/manifest/limits.ts'
import type { LineGap } from '#shared/manifest/lines.ts'
import { readObjects, readValues } from '#shared/manifest/objects.ts'
import { syntaxMessages } from '#shared/manifest/syntax/errors.ts'
import type { Anchors } from '#shared/manifest/syntax/nodes.ts'
import { findOversizedFile } from '#shared/manifest/syntax/stream.ts'
import { LimitExceededError } from './files.ts'
import type { LayoutFile } from './layouts.ts'
import type { Limits } from './limits.ts'
import { isUnrelatedValue, type ObjectCollector, type SourceLocation } from './objectCollector.ts'
import type { PathHint } from './pathHint.ts'
import type { Problems } from './problems.ts'
import { SlabAllocator } from './slabs.ts'
import type { LogWriter, SplitSink } from './splitSink.ts'

interface KindlessItem {
  readonly bytes: Buffer
  readonly line: number
}

export interface DocumentReaderOptions {
  readonly file: string
  readonly hint: PathHint | null
  readonly layout: LayoutFile | null
  /** The file is read only because its first lines resemble a manifest. */
  readonly isGuess: boolean
  readonly format: 'json' | 'yaml'
  readonly collector: ObjectCollector
  readonly problems: Problems
  readonly limits: Limits
  /** Called for each log section found between objects. */
  readonly onLog: SplitSink['onLog']
  readonly onProgress: () => void
}

/** Parses the documents that the JSON or YAML splitter finds in one file and collects their objects. */
export class DocumentReader implements SplitSink {
  readonly #options: DocumentReaderOptions
  /** Items without a kind, buffered until the list's kind is known. */
  #kindlessItems: KindlessItem[] = []
  #hasItems = false
  #slabs = new SlabAllocator()
  /** An item of a List may refer to an anchor in an earlier item. */
  readonly #anchors: Anchors = new Map()
  readonly #sinceLastObject = { bytes: 0, documents: 0 }

  constructor(options: DocumentReaderOptions) {
    this.#options = options
  }

  /** Parses a whole file like the CLI's `-f` option. On any error, adds nothing and returns false. */
  tryWholeFile(text: string): boolean {
    const result = readObjects(text)
    if (!result.ok) return false
    const { collector, onProgress } = this.#options
    // A List without a kind may be truncated: the splitter recovers its items.
    if (result.objects.some(({ object }) => object.kind === undefined)) return false
    for (const { object, line } of result.objects) collector.addDocument(object, this.#locationAt(line))
    for (const value of result.values) collector.recordListKind(fieldsOf(value))
    onProgress()
    return true
  }

  /**
   * Counts bytes that the splitter is about to read.
   * @throws LimitExceededError after too many bytes without an object
   */
  countBytes(bytes: number): void {
    const limit = this.#options.limits.bytesWithoutObject
    if (this.#sinceLastObject.bytes > limit) throw noObjectError(`${Math.round(limit / 2 ** 20)} MB`)
    this.#sinceLastObject.bytes += bytes
  }

  onValue(text: Buffer, line: number): void {
    this.#catchStackOverflow(line, () => {
      for (const value of this.#parse(text, line))
        this.#options.collector.addDocument(value, this.#locationAt(this.#findFirstContentLine(text, line)))
      this.#options.onProgress()
    })
    this.#anchors.clear()
  }

  onItem(text: Buffer, line: number): void {
    this.#hasItems = true
    this.#catchStackOverflow(line, () => this.#readItem(text, line))
  }

  onListEnd(text: Buffer, line: number, gap?: LineGap): void {
    this.#catchStackOverflow(line, () => this.#finishList(text, line, gap))
    this.#hasItems = false
    this.#anchors.clear()
  }

  onProblem(line: number, message: string): void {
    const { collector, problems, file, isGuess } = this.#options
    if (isGuess) collector.reportNonObject(this.#locationAt(line), message)
    else problems.add(file, line, message)
  }

  onLog(header: string): LogWriter | undefined {
    return this.#options.onLog(header)
  }

  /** Reports a stack overflow as a problem with this document, so that the others are still read. */
  #catchStackOverflow(line: number, action: () => void): void {
    try {
      action()
    } catch (error) {
      if (!(error instanceof RangeError && error.message.includes('call stack size'))) throw error
      this.onProblem(line, tooDeepMessage)
    }
  }

  #readItem(text: Buffer, line: number): void {
    const [parsed] = this.#parse(text, line)
    this.#options.onProgress()
    if (parsed === undefined) return
    const value = this.#options.format === 'yaml' && Array.isArray(parsed) ? parsed[0] : parsed
    if (isMapping(value) && stringOf(value.kind) === '')
      this.#kindlessItems.push({ bytes: this.#slabs.store(JSON.stringify(value)), line })
    else this.#options.collector.addDocument(value, this.#locationAt(line))
  }

  #finishList(text: Buffer, line: number, gap: LineGap | undefined): void {
    const { collector, format, onProgress } = this.#options
    const kindlessItems = this.#kindlessItems
    this.#kindlessItems = []
    this.#slabs = new SlabAllocator()
    const [parsed] = this.#parse(text, line, gap)
    // `#parse` already reported the error. Drop the items, since their kind is unknown.
    if (parsed === undefined) return
    const listFields = fieldsOf(parsed)
    const kind = stringOf(listFields.kind)
    // kubectl writes `kind` after `items`.
    if (kind === '' && format === 'yaml')
      collector.reportNonObject(
        this.#locationAt(line),
        'The list that starts on this line has no kind field. The file may be truncated.',
      )
    collector.recordListKind(
      this.#hasItems ? listFields : collector.inferType({ ...listFields, items: [] }, this.#locationAt(line)),
    )
    if (kindlessItems.length === 0) return
    if (kind.endsWith('List'))
      for (const item of kindlessItems) {
        collector.addDocument({ ...listFields, items: [parseItem(item)] }, this.#locationAt(item.line))
        onProgress()
      }
    // Not a List, but an object with an `items` field.
    else if (kind !== '')
      collector.addDocument({ ...listFields, items: kindlessItems.map(parseItem) }, this.#locationAt(line))
    else this.#addUntypedItems(kindlessItems)
  }

  #addUntypedItems(items: readonly KindlessItem[]): void {
    const { collector, file } = this.#options
    let firstSkipped: SourceLocation | undefined
    let isUnrelated = true
    for (const item of items) {
      const location = this.#locationAt(item.line)
      const value = collector.inferType(fieldsOf(parseItem(item)), location)
      if (stringOf(value.kind) !== '') collector.addDocument(value, location)
      else {
        collector.bundles.addSettings(value, file)
        firstSkipped ??= location
        isUnrelated &&= isUnrelatedValue(value)
      }
    }
    if (firstSkipped)
      collector.reportNonObject(
        firstSkipped,
        'Neither the list nor its items have a kind field.',
        isUnrelated,
      )
  }

  #locationAt(line: number): SourceLocation {
    const { file, hint, layout } = this.#options
    return { file, line, hint, layout }
  }

  /** Returns the first line that is not blank or a comment. */
  #findFirstContentLine(text: Buffer, line: number): number {
    if (this.#options.format === 'json') return line
    const firstLines = text.subarray(0, 4000).toString('latin1').split('\n')
    const index = firstLines.findIndex(content => !/^\s*(#.*)?$/.test(content))
    return line + Math.max(0, index)
  }

  /**
   * Reports a problem and returns no values if the text is invalid.
   * @throws LimitExceededError
   */
  #parse(bytes: Buffer, line: number, gap?: LineGap): readonly unknown[] {
    const limit = this.#options.limits.documentsWithoutObject
    if (++this.#sinceLastObject.documents > limit)
      throw noObjectError(`${limit.toLocaleString('en')} documents`)
    const values = this.#parseValues(bytes, line, gap)
    // An item of a YAML List is parsed as a one-element array.
    if (values.some(value => (Array.isArray(value) ? value.some(looksLikeObject) : looksLikeObject(value))))
      Object.assign(this.#sinceLastObject, { bytes: 0, documents: 0 })
    return values
  }

  #parseValues(bytes: Buffer, line: number, gap: LineGap | undefined): readonly unknown[] {
    if (!isUtf8(bytes)) {
      this.onProblem(line, syntaxMessages.encoding)
      return []
    }
    const text = bytes.toString('utf8')
    if (this.#options.format === 'json' && text.length <= maxNativeJsonLength) {
      try {
        return [parseJsonExact(text)]
      } catch (error) {
        // Fall through to the YAML parser, which accepts flow-style YAML and reports the error's line.
        if (!(error instanceof SyntaxError)) throw error
      }
    }
    // Count nodes before parsing, because the tree would use 200 MB before reaching the limit.
    const oversized = text.length > maxNativeJsonLength ? findOversizedFile([{ text }]) : undefined
    if (oversized !== undefined) {
      this.onProblem(line, oversized.message)
      return []
    }
    const result = readValues(text, { firstLine: line, gap, anchors: this.#anchors })
    if (result.ok) return result.values
    this.onProblem(result.line, result.message)
    return []
  }
}

function parseItem({ bytes }: KindlessItem): unknown {
  return parseJsonExact(bytes.toString('utf8'))
}

function looksLikeObject(value: unknown): boolean {
  return isMapping(value) && ('kind' in value || 'metadata' in value)
}

function noObjectError(limit: string): LimitExceededError {
  return new LimitExceededError(
    `Skipped the rest of the file after more than ${limit} without a readable object. Remove that part, or split the file.`,
  )
}

/** JSON.parse is faster but has no node limit. A node takes at least two characters. */
const maxNativeJsonLength = 2 * manifestLimits.nodes
