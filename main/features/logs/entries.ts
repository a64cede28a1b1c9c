import type { LogEntry, LogSpan, PodLogLine } from '#shared/ipc/index.ts'
import type { ParsedAnsiLine } from '#shared/logs/ansi.ts'
import { parseJsonFields } from '#shared/logs/fields.ts'
import { cutText } from '#shared/text/index.ts'
import { type Block, levelName, noticeCode } from './block.ts'
import { decodeLine, maxSearchBytes, toSearchText } from './decodeLine.ts'
import { type LineStore, maxLineBytes } from './lineStore.ts'

/** Display limit per line, in UTF-16 code units. `logs.line` returns the full line. */
const maxLineLength = 4000
/** Text limit per frame (one update sent to the UI). Further lines are truncated to `shortLineLength`. */
const maxFrameLength = 300_000
const shortLineLength = 400
/** Bytes of long lines to parse per frame. The rest is deferred to the next frame. */
const parseBytesPerFrame = 512 * 1024

export interface EntryOptions {
  /** Whether the line is shown only as context around a match, as with `grep -C`. */
  readonly isContext: boolean
  /** Whether an entry matches the search. Null if there is no search. */
  readonly isMatch: ((seq: number, visibleText: string) => boolean) | null
}

interface RenderedLine {
  readonly visible: ParsedAnsiLine
  /** The limit that `visible` was truncated to. */
  readonly maxLength: number
  /** Length of the full line. Null until computed, which is expensive. */
  fullLength: number | null
  /** Undefined until parsed. */
  fields: PodLogLine['fields'] | undefined
}

/**
 * Renders one session's log entries. Caches the previous frame's lines and spreads expensive parsing across
 * frames.
 */
export class EntryRenderer {
  readonly #store: LineStore
  #previousFrame = new Map<number, RenderedLine>()
  #currentFrame = new Map<number, RenderedLine>()
  #remainingLength = maxFrameLength
  #remainingBytes = parseBytesPerFrame
  #isComplete = true

  constructor(store: LineStore) {
    this.#store = store
  }

  beginFrame(): void {
    this.#previousFrame = this.#currentFrame
    this.#currentFrame = new Map()
    this.#remainingLength = maxFrameLength
    this.#remainingBytes = parseBytesPerFrame
    this.#isComplete = true
  }

  /** False if some work was deferred to the next frame. */
  get isComplete(): boolean {
    return this.#isComplete
  }

  render(seq: number, options: EntryOptions): LogEntry {
    const block = this.#store.blockAt(seq)
    if (block.levelCode(seq) !== noticeCode) return this.#toLogLine(block, seq, options)
    const { source, text, tone } = this.#store.noticeAt(seq) ?? {
      source: null,
      text: '',
      tone: 'unknown',
    }
    return { type: 'notice', seq, source, text, tone }
  }

  #toLogLine(block: Block, seq: number, { isContext, isMatch }: EntryOptions): PodLogLine {
    const bytes = block.text(seq)
    const maxLength = this.#remainingLength > 0 ? maxLineLength : shortLineLength
    const line = this.#getRenderedLine(seq, bytes, maxLength)
    const text = cutText(line.visible.text, maxLength)
    this.#remainingLength -= text.length
    const fields = maxLength === maxLineLength ? this.#getFields(line, bytes) : null
    return {
      type: 'line',
      seq,
      source: block.source(seq),
      time: block.time(seq),
      text,
      spans: truncateSpans(line.visible.spans, text.length),
      level: levelName(block.levelCode(seq)),
      fields,
      truncatedLength: this.#getFullLength(line, bytes) - text.length + this.#store.truncatedBytesAt(seq),
      isMatch: !isContext && isMatch?.(seq, text) === true,
      isContext,
    }
  }

  #getRenderedLine(seq: number, bytes: Buffer, maxLength: number): RenderedLine {
    const cached = this.#previousFrame.get(seq)
    const line = cached !== undefined && cached.maxLength >= maxLength ? cached : renderLine(bytes, maxLength)
    this.#currentFrame.set(seq, line)
    return line
  }

  #getFields(line: RenderedLine, bytes: Buffer): PodLogLine['fields'] {
    if (line.fields !== undefined) return line.fields
    if (!this.#tryReserve(Math.min(bytes.length, maxSearchBytes))) return null
    const { text } = line.visible
    line.fields = parseJsonFields(line.fullLength === text.length ? text : toSearchText(bytes))
    return line.fields
  }

  /** Uses the byte count as an upper bound until the length is computed. */
  #getFullLength(line: RenderedLine, bytes: Buffer): number {
    if (line.fullLength !== null) return line.fullLength
    if (!this.#tryReserve(bytes.length)) return bytes.length
    line.fullLength = decodeLine(bytes, maxLineBytes).text.length
    return line.fullLength
  }

  /** Reserves part of the frame's parsing budget. Always succeeds for short lines. */
  #tryReserve(bytes: number): boolean {
    if (bytes <= maxBytesForLength(shortLineLength)) return true
    if (this.#remainingBytes <= 0) {
      this.#isComplete = false
      return false
    }
    this.#remainingBytes -= bytes
    return true
  }
}

function renderLine(bytes: Buffer, maxLength: number): RenderedLine {
  const maxBytes = maxBytesForLength(maxLength)
  const { text, spans } = decodeLine(bytes, maxBytes)
  const visibleText = cutText(text, maxLength)
  return {
    visible: { text: visibleText, spans: truncateSpans(spans, visibleText.length) },
    maxLength,
    fullLength: bytes.length <= maxBytes ? text.length : null,
    fields: undefined,
  }
}

/** Bytes to decode for `maxLength` characters, allowing for UTF-8 and escape sequences. */
function maxBytesForLength(maxLength: number): number {
  return 4 * maxLength + 4096
}

function truncateSpans(spans: readonly LogSpan[], maxLength: number): readonly LogSpan[] {
  const result: LogSpan[] = []
  let remaining = maxLength
  for (const span of spans) {
    if (remaining <= 0) break
    result.push(span.length <= remaining ? span : { ...span, length: remaining })
    remaining -= span.length
  }
  return result
}
