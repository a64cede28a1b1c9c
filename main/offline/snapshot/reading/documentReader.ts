import { isUtf8 } from 'node:buffer'
import { fieldsOf, isMapping, parseExact, stringOf } from '#shared/kube/index.ts'
import { manifestLimits, tooDeep } from '#shared/manifest/limits.ts'
import type { LineGap } from '#shared/manifest/lines.ts'
import { readObjects, readValues } from '#shared/manifest/objects.ts'
import { syntaxMessages } from '#shared/manifest/syntax/errors.ts'
import type { Anchors } from '#shared/manifest/syntax/nodes.ts'
import { findOversized } from '#shared/manifest/syntax/stream.ts'
import { Refused } from './files.ts'
import type { Intake } from './intake.ts'
import type { Limits } from './limits.ts'
import type { PathHint } from './pathHint.ts'
import type { Problems } from './problems.ts'
import { Slabs } from './slabs.ts'
import type { SplitSink } from './splitSink.ts'

interface Unnamed {
  readonly bytes: Buffer
  readonly line: number
}

export interface DocumentReaderOptions {
  readonly file: string
  readonly hint: PathHint | null
  readonly format: 'json' | 'yaml'
  readonly intake: Intake
  readonly problems: Problems
  readonly limits: Limits
  /** Called for each log section found between objects. */
  readonly log: () => void
  readonly tick: () => void
}

/** Parses the documents that a splitter finds in one file and passes the objects to the collector. */
export class DocumentReader implements SplitSink {
  readonly #options: DocumentReaderOptions
  /** Items without a kind, buffered until the list's kind is known. */
  #unnamed: Unnamed[] = []
  #slabs = new Slabs()
  /** An item of a List may refer to an anchor in an earlier item. */
  readonly #anchors: Anchors = new Map()
  readonly #withoutObject = { bytes: 0, documents: 0 }

  constructor(options: DocumentReaderOptions) {
    this.#options = options
  }

  /** Reads a whole file exactly as `-f` does. If it has an error, reads nothing and returns false. */
  tryWholeFile(text: string): boolean {
    const read = readObjects(text)
    if (!read.ok) return false
    const { intake, tick } = this.#options
    // A List without a kind may be truncated: the splitter recovers its items.
    if (read.objects.some(({ object }) => object.kind === undefined)) return false
    for (const { object, line } of read.objects) intake.document(object, this.#place(line))
    for (const value of read.values) intake.listEnded(fieldsOf(value))
    tick()
    return true
  }

  /**
   * Counts bytes that the splitter is about to read.
   * @throws LimitExceededError after too many bytes without an object
   */
  countBytes(bytes: number): void {
    const limit = this.#options.limits.bytesWithoutObject
    if (this.#withoutObject.bytes > limit) throw noObjectIn(`${Math.round(limit / 2 ** 20)} MB`)
    this.#withoutObject.bytes += bytes
  }

  value(text: Buffer, line: number): void {
    this.#withinStack(line, () => {
      for (const value of this.#parse(text, line))
        this.#options.intake.document(value, this.#place(this.#lineOf(text, line)))
      this.#options.tick()
    })
    this.#anchors.clear()
  }

  item(text: Buffer, line: number): void {
    this.#withinStack(line, () => this.#item(text, line))
  }

  head(text: Buffer, line: number, gap?: LineGap): void {
    this.#withinStack(line, () => this.#head(text, line, gap))
    this.#anchors.clear()
  }

  problem(line: number, message: string): void {
    this.#options.problems.add(this.#options.file, line, message)
  }

  log(): void {
    this.#options.log()
  }

  /** Reports a stack overflow as a problem with this document, so that the others are still read. */
  #withinStack(line: number, take: () => void): void {
    try {
      take()
    } catch (error) {
      if (!(error instanceof RangeError && error.message.includes('call stack size'))) throw error
      this.problem(line, tooDeep)
    }
  }

  #item(text: Buffer, line: number): void {
    const [parsed] = this.#parse(text, line)
    this.#options.tick()
    if (parsed === undefined) return
    const value = this.#options.format === 'yaml' && Array.isArray(parsed) ? parsed[0] : parsed
    if (isMapping(value) && stringOf(value.kind) === '')
      this.#unnamed.push({ bytes: this.#slabs.keep(JSON.stringify(value)), line })
    else this.#options.intake.document(value, this.#place(line))
  }

  #head(text: Buffer, line: number, gap: LineGap | undefined): void {
    const unnamed = this.#unnamed
    this.#unnamed = []
    this.#slabs = new Slabs()
    const [parsed] = this.#parse(text, line, gap)
    // The error is reported, and without the list's kind these items cannot be read.
    if (parsed === undefined) return
    const head = fieldsOf(parsed)
    const kind = stringOf(head.kind)
    // kubectl writes `kind` after `items`.
    if (kind === '' && this.#options.format === 'yaml')
      this.problem(line, 'The list that starts on this line has no kind field. The file may be truncated.')
    this.#options.intake.listEnded(head)
    if (unnamed.length === 0) return
    const itemOf = ({ bytes }: Unnamed): unknown => parseExact(bytes.toString('utf8'))
    if (kind.endsWith('List'))
      for (const one of unnamed) {
        this.#options.intake.document({ ...head, items: [itemOf(one)] }, this.#place(one.line))
        this.#options.tick()
      }
    // Not a List, but an object with an `items` field.
    else if (kind !== '')
      this.#options.intake.document({ ...head, items: unnamed.map(itemOf) }, this.#place(line))
    else this.problem(unnamed[0]?.line ?? line, 'Neither the list nor its items have a kind field.')
  }

  #place(line: number) {
    return { file: this.#options.file, line, hint: this.#options.hint }
  }

  /** Returns the first line that is not blank or a comment. */
  #lineOf(text: Buffer, line: number): number {
    if (this.#options.format === 'json') return line
    const begin = text.subarray(0, 4000).toString('latin1').split('\n')
    const index = begin.findIndex(one => !/^\s*(#.*)?$/.test(one))
    return line + Math.max(0, index)
  }

  /**
   * Reports a problem and returns no values if the text is invalid.
   * @throws LimitExceededError
   */
  #parse(bytes: Buffer, line: number, gap?: LineGap): readonly unknown[] {
    const limit = this.#options.limits.documentsWithoutObject
    if (++this.#withoutObject.documents > limit) throw noObjectIn(`${limit.toLocaleString('en')} documents`)
    const values = this.#values(bytes, line, gap)
    // A YAML item is parsed as a list of one.
    if (values.some(value => (Array.isArray(value) ? value.some(looksLikeObject) : looksLikeObject(value))))
      Object.assign(this.#withoutObject, { bytes: 0, documents: 0 })
    return values
  }

  #values(bytes: Buffer, line: number, gap: LineGap | undefined): readonly unknown[] {
    if (!isUtf8(bytes)) {
      this.problem(line, syntaxMessages.encoding)
      return []
    }
    const text = bytes.toString('utf8')
    if (this.#options.format === 'json' && text.length <= maxNativeJsonLength) {
      try {
        return [parseExact(text)]
      } catch (error) {
        // The manifest reader accepts flow-style YAML, or else locates the error.
        if (!(error instanceof SyntaxError)) throw error
      }
    }
    // Count nodes before parsing, because the tree would use 200 MB before reaching the limit.
    const oversized = text.length > maxNativeJsonLength ? findOversized([{ text }]) : undefined
    if (oversized !== undefined) {
      this.problem(line, oversized.message)
      return []
    }
    const read = readValues(text, { firstLine: line, gap, anchors: this.#anchors })
    if (read.ok) return read.values
    this.problem(read.line, read.message)
    return []
  }
}

function looksLikeObject(value: unknown): boolean {
  return isMapping(value) && ('kind' in value || 'metadata' in value)
}

function noObjectIn(amount: string): Refused {
  return new Refused(
    `Skipped the rest of the file after more than ${amount} without a readable object. Remove that part, or split the file.`,
  )
}

/** JSON.parse is faster but has no node limit. A node takes at least two characters. */
const maxNativeJsonLength = 2 * manifestLimits.nodes
