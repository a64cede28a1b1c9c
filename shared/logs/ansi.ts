import type { LogSpan } from '#shared/ipc/index.ts'
import { SequenceParser } from './sequences.ts'
import { applySgr, createSpan, plainStyle, type Style } from './style.ts'

/** A line with its escape sequences converted to style spans. */
export interface ParsedAnsiLine {
  readonly text: string
  /** Contiguous from the start of `text`. Any remaining text is unstyled. */
  readonly spans: readonly LogSpan[]
}

/** NUL and the control characters that a terminal interprets. Others, such as tab, are preserved. */
const controlPattern = /[\u0000\u0005\u0007\b\r\u000e\u000f\u001b\u0090\u0098\u009b-\u009f]/
/** Above this length, overwriting replaces the whole line instead of individual cells. */
const maxCells = 50_000
/** Text beyond this many spans is unstyled. */
const maxSpans = 2000

/**
 * Converts SGR sequences to spans and strips all others, including titles, hyperlinks, OSC 52 and cursor
 * movement. Carriage returns and backspaces overwrite as in a terminal, and NUL becomes U+FFFD. Runs in
 * linear time.
 */
export function parseAnsiLine(raw: string, isTruncated = false): ParsedAnsiLine {
  const line = raw.endsWith('\r') && !isTruncated ? raw.slice(0, -1) : raw
  if (!controlPattern.test(line)) return { text: line, spans: [] }
  const screen = new Screen()
  const parser = new SequenceParser(line, isTruncated)
  const controlRegex = new RegExp(controlPattern.source, 'g')
  let index = 0
  while (index < line.length) {
    controlRegex.lastIndex = index
    const next = controlRegex.exec(line)?.index ?? line.length
    if (next > index) screen.write(line.slice(index, next))
    index = next < line.length ? applyControl(line, next, parser, screen) : next
  }
  return screen.toLine()
}

/** Applies the control character or sequence at `index` and returns the index after it. */
function applyControl(line: string, index: number, parser: SequenceParser, screen: Screen): number {
  switch (line.charCodeAt(index)) {
    case 0x00:
      screen.write('\ufffd')
      return index + 1
    case 0x08:
      screen.backspace()
      return index + 1
    case 0x0d:
      screen.carriageReturn()
      return index + 1
    case 0x05:
    case 0x07:
    case 0x0e:
    case 0x0f:
      return index + 1
  }
  const { end, finalByte, parameters } = parser.parseAt(index)
  if (finalByte === 'm' && !/[<=>?]/.test(parameters)) screen.style = applySgr(screen.style, parameters)
  else if (finalByte === 'K') screen.erase(parameters)
  return end
}

interface Cell {
  readonly text: string
  readonly style: Style
}

/** A one-row terminal emulator. */
class Screen {
  style: Style = plainStyle
  /** Append-only text runs, used until the first overwrite. */
  #runs: Cell[] = []
  /** One cell per character, used after the first overwrite. Erased cells are undefined. */
  #cells: (Cell | undefined)[] | null = null
  #column = 0
  /** Cells before this index are already erased, which avoids repeated work. */
  #erasedUpTo = 0
  /** Characters written since the row was last empty. */
  #length = 0

  write(text: string): void {
    if (this.#cells !== null && text.length > maxCells) this.#clear()
    if (this.#cells === null) {
      this.#runs.push({ text, style: this.style })
      this.#length += text.length
      return
    }
    this.#erasedUpTo = Math.min(this.#erasedUpTo, this.#column)
    for (const character of text) this.#cells[this.#column++] = { text: character, style: this.style }
  }

  carriageReturn(): void {
    if (this.#length > maxCells) this.#clear()
    else this.#toCells()
    this.#column = 0
  }

  backspace(): void {
    if (this.#length > maxCells) return
    this.#toCells()
    this.#column = Math.max(0, this.#column - 1)
  }

  /** `CSI K`: erases to the end of the row (default), to the start (1) or the whole row (2). */
  erase(parameters: string): void {
    if (this.#length > maxCells) {
      if (parameters === '1' || parameters === '2') this.#clear()
      return
    }
    const cells = this.#toCells()
    if (parameters === '1' || parameters === '2') {
      cells.fill(undefined, this.#erasedUpTo, this.#column)
      this.#erasedUpTo = Math.max(this.#erasedUpTo, this.#column)
    }
    if (parameters !== '1') cells.length = Math.min(cells.length, this.#column)
  }

  toLine(): ParsedAnsiLine {
    const runs = this.#cells === null ? this.#runs : this.#fillGaps(this.#cells)
    let text = ''
    const spans: LogSpan[] = []
    let style = plainStyle
    let length = 0
    const flushSpan = (): void => {
      if (length > 0) spans.push(createSpan(length, style))
      length = 0
    }
    for (const run of runs) {
      text += run.text
      if (run.style !== style && spans.length < maxSpans) {
        flushSpan()
        style = run.style
      }
      length += spans.length < maxSpans ? run.text.length : 0
    }
    if (style !== plainStyle) flushSpan()
    return { text, spans }
  }

  #fillGaps(cells: readonly (Cell | undefined)[]): readonly Cell[] {
    let last = cells.length
    while (last > 0 && cells[last - 1] === undefined) last--
    return Array.from({ length: last }, (_, index) => cells[index] ?? { text: ' ', style: plainStyle })
  }

  #clear(): void {
    this.#cells = null
    this.#runs = []
    this.#length = 0
    this.#erasedUpTo = 0
  }

  #toCells(): (Cell | undefined)[] {
    if (this.#cells !== null) return this.#cells
    this.#cells = this.#runs.flatMap(({ text, style }) =>
      Array.from(text, character => ({ text: character, style })),
    )
    this.#column = this.#cells.length
    this.#runs = []
    return this.#cells
  }
}
