export function countLineFeeds(text: string): number {
  let count = 0
  for (let offset = text.indexOf('\n'); offset >= 0; offset = text.indexOf('\n', offset + 1)) count++
  return count
}

/** A range of lines omitted from the text. Lines after it keep their original line numbers. */
export interface LineGap {
  readonly afterLine: number
  readonly lines: number
}

/** Maps offsets to lines in logarithmic time. Supports `\n` and `\r\n`. */
export class LineIndex {
  readonly #text: string
  readonly #firstLine: number
  readonly #gap: LineGap
  #cachedStarts: Uint32Array | undefined

  constructor(text: string, firstLine = 1, gap: LineGap = { afterLine: 0, lines: 0 }) {
    this.#gap = gap
    this.#firstLine = firstLine
    this.#text = text
  }

  /** Offset of the first character of each line. Computed on first use: most valid input never needs it. */
  get #starts(): Uint32Array {
    if (this.#cachedStarts !== undefined) return this.#cachedStarts
    const starts = new Uint32Array(countLineFeeds(this.#text) + 1)
    for (let line = 1; line < starts.length; line++)
      starts[line] = this.#text.indexOf('\n', starts[line - 1]) + 1
    this.#cachedStarts = starts
    return starts
  }

  /** Returns the 1-based line and column. Columns count UTF-16 code units. */
  at(offset: number): { readonly line: number; readonly column: number } {
    const index = this.#indexOf(offset)
    const line = index + this.#firstLine
    return {
      line: line > this.#gap.afterLine ? line + this.#gap.lines : line,
      column: offset - (this.#starts[index] ?? 0) + 1,
    }
  }

  lineStart(offset: number): number {
    return this.#starts[this.#indexOf(offset)] ?? 0
  }

  /** Excludes the line terminator. */
  lineEnd(offset: number): number {
    const next = this.#starts[this.#indexOf(offset) + 1]
    if (next === undefined) return this.#text.length
    return this.#text[next - 2] === '\r' ? next - 2 : next - 1
  }

  /** Returns the text length on the last line. */
  nextLineStart(offset: number): number {
    return this.#starts[this.#indexOf(offset) + 1] ?? this.#text.length
  }

  /** Like `lineEnd`, but includes any following comment lines indented past `column`. */
  entryEnd(offset: number, column: number): number {
    let end = this.lineEnd(offset)
    for (let next = this.nextLineStart(offset); next < this.#text.length; next = this.nextLineStart(next)) {
      const line = this.lineText(next)
      const indent = line.length - line.trimStart().length
      if (line.trim() === '') continue
      if (line[indent] !== '#' || indent <= column) break
      end = this.lineEnd(next)
    }
    return end
  }

  lineText(offset: number): string {
    return this.#text.slice(this.lineStart(offset), this.lineEnd(offset))
  }

  #indexOf(offset: number): number {
    let low = 0
    let high = this.#starts.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if ((this.#starts[middle] ?? 0) <= offset) low = middle
      else high = middle - 1
    }
    return low
  }
}
