import type { LogEntry, LogSpan, PodLogLine } from '#shared/ipc/index.ts'
import type { PlainLine } from '#shared/logs/ansi.ts'
import { jsonFields } from '#shared/logs/fields.ts'
import { type Block, levelName, markCode } from './block.ts'
import { type LineStore, longestLine } from './lineStore.ts'
import { searchedBytes, searchedText, shownLine } from './text.ts'

/** Display limit per line, in UTF-16 code units. `logs.line` returns the full line. */
const shownUnits = 4000
/** Once a frame exceeds this length, further lines are truncated to `shortLineLength`. */
const frameUnits = 300_000
const shortUnits = 400
/** Bytes of long lines to parse per frame. The rest is deferred to the next frame. */
const frameBytes = 512 * 1024

export interface EntryOptions {
  readonly isContext: boolean
  /** Whether an entry matches the search. Null if there is no search. */
  readonly meets: ((number: number, shown: string) => boolean) | null
}

/** Cached rendering of a line. */
interface MadeLine {
  readonly shown: PlainLine
  /** The limit that `visible` was truncated to. */
  readonly units: number
  /** Length of the full line. Null until computed, which is expensive. */
  length: number | null
  /** Undefined until parsed. */
  fields: PodLogLine['fields'] | undefined
}

/**
 * Renders one session's log entries. Caches the previous frame's lines and spreads expensive parsing across
 * frames.
 */
export class EntryMaker {
  readonly #store: LineStore
  #before = new Map<number, MadeLine>()
  #made = new Map<number, MadeLine>()
  #unitsLeft = frameUnits
  #bytesLeft = frameBytes
  #isWhole = true

  constructor(store: LineStore) {
    this.#store = store
  }

  begin(): void {
    this.#before = this.#made
    this.#made = new Map()
    this.#unitsLeft = frameUnits
    this.#bytesLeft = frameBytes
    this.#isWhole = true
  }

  /** False if some work was deferred to the next frame. */
  get isWhole(): boolean {
    return this.#isWhole
  }

  entry(number: number, options: EntryOptions): LogEntry {
    const block = this.#store.block(number)
    if (block.code(number) !== markCode) return this.#line(block, number, options)
    const { source, text, meaning } = this.#store.markAt(number) ?? {
      source: null,
      text: '',
      meaning: 'unknown',
    }
    return { type: 'mark', number, source, text, meaning }
  }

  #line(block: Block, number: number, { isContext, meets }: EntryOptions): PodLogLine {
    const bytes = block.text(number)
    const units = this.#unitsLeft > 0 ? shownUnits : shortUnits
    const line = this.#lineOf(number, bytes, units)
    const text = cutAt(line.shown.text, units)
    this.#unitsLeft -= text.length
    const fields = units === shownUnits ? this.#fields(line, bytes) : null
    return {
      type: 'line',
      number,
      source: block.source(number),
      time: block.time(number),
      text,
      spans: spansWithin(line.shown.spans, text.length),
      level: levelName(block.code(number)),
      fields,
      cut: this.#length(line, bytes) - text.length + this.#store.cutAt(number),
      isHit: !isContext && meets?.(number, text) === true,
      isContext,
    }
  }

  #lineOf(number: number, bytes: Buffer, units: number): MadeLine {
    const known = this.#before.get(number)
    const line = known !== undefined && known.units >= units ? known : madeLine(bytes, units)
    this.#made.set(number, line)
    return line
  }

  #fields(line: MadeLine, bytes: Buffer): PodLogLine['fields'] {
    if (line.fields !== undefined) return line.fields
    if (!this.#mayLookAt(Math.min(bytes.length, searchedBytes))) return null
    const { text } = line.shown
    line.fields = jsonFields(line.length === text.length ? text : searchedText(bytes))
    return line.fields
  }

  /** Uses the byte count as an upper bound until the length is computed. */
  #length(line: MadeLine, bytes: Buffer): number {
    if (line.length !== null) return line.length
    if (!this.#mayLookAt(bytes.length)) return bytes.length
    line.length = shownLine(bytes, longestLine).text.length
    return line.length
  }

  /** Short lines are always parsed. Long ones use the frame's budget, which allows at least one. */
  #mayLookAt(bytes: number): boolean {
    if (bytes <= bytesOf(shortUnits)) return true
    if (this.#bytesLeft <= 0) {
      this.#isWhole = false
      return false
    }
    this.#bytesLeft -= bytes
    return true
  }
}

function madeLine(bytes: Buffer, units: number): MadeLine {
  const most = bytesOf(units)
  const { text, spans } = shownLine(bytes, most)
  const shown = cutAt(text, units)
  return {
    shown: { text: shown, spans: spansWithin(spans, shown.length) },
    units,
    length: bytes.length <= most ? text.length : null,
    fields: undefined,
  }
}

/** Allows for multi-byte characters and escape sequences. */
function bytesOf(units: number): number {
  return 4 * units + 4096
}

/** Avoids splitting a surrogate pair. */
function cutAt(text: string, units: number): string {
  if (text.length <= units) return text
  const last = text.charCodeAt(units - 1)
  return text.slice(0, last >= 0xd800 && last <= 0xdbff ? units - 1 : units)
}

function spansWithin(spans: readonly LogSpan[], units: number): readonly LogSpan[] {
  const within: LogSpan[] = []
  let left = units
  for (const span of spans) {
    if (left <= 0) break
    within.push(span.length <= left ? span : { ...span, length: left })
    left -= span.length
  }
  return within
}
