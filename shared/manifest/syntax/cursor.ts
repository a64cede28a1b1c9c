import { type SyntaxCode, YamlSyntaxError } from './errors.ts'

const space = 0x20
const tab = 0x09
const hash = 0x23
const restOfLine = /[^\n\r\u0085\u2028\u2029]*/y

/** YAML 1.1 also ends lines at NEL and at the Unicode line and paragraph separators. */
export function isBreak(code: number): boolean {
  return code === 0x0a || code === 0x0d || code === 0x85 || code === 0x2028 || code === 0x2029
}

export function isBlank(code: number): boolean {
  return code === space || code === tab
}

/** A scanner position. `text` is cut off at the end of the current document. */
export class Cursor {
  readonly text: string
  offset: number
  lineStart: number
  /** Whether no other token precedes the current one on its line. */
  isFirstOnLine = true
  /** Offset of the first tab in the whitespace before the current token, or -1. */
  #tabOffset = -1
  #skippedTo = -1

  constructor(text: string, offset: number) {
    this.text = text
    this.offset = offset
    this.lineStart = offset
  }

  get char(): string {
    return this.text.charAt(this.offset)
  }

  get column(): number {
    return this.offset - this.lineStart
  }

  get isAtEnd(): boolean {
    return this.offset >= this.text.length
  }

  get isAtEndMarker(): boolean {
    return this.column === 0 && this.text.startsWith('...', this.offset) && this.isSeparator(this.offset + 3)
  }

  get isAtDocumentEnd(): boolean {
    return this.isAtEnd || this.isAtEndMarker || (this.column === 0 && this.char === '%')
  }

  /** The end of the text reads as a line feed, because kubectl appends one. */
  codeAt(offset: number): number {
    return offset < this.text.length ? this.text.charCodeAt(offset) : 0x0a
  }

  isSeparator(offset: number): boolean {
    const code = this.codeAt(offset)
    return isBlank(code) || isBreak(code)
  }

  isAtIndicator(char: '-' | '?' | ':'): boolean {
    return this.char === char && this.isSeparator(this.offset + 1)
  }

  /** Moves past whitespace and comments to the next token. */
  skipToToken(): void {
    if (this.offset === this.#skippedTo) return
    this.isFirstOnLine = this.column === 0
    this.#tabOffset = -1
    while (!this.isAtEnd) {
      const code = this.text.charCodeAt(this.offset)
      if (isBlank(code)) {
        if (code === tab && this.#tabOffset < 0) this.#tabOffset = this.offset
        this.offset++
      } else if (code === hash) this.advance(restOfLine)
      else if (isBreak(code)) {
        this.readBreak()
        this.isFirstOnLine = true
        this.#tabOffset = -1
      } else break
    }
    this.#skippedTo = this.offset
  }

  skipBlanks(): void {
    while (isBlank(this.codeAt(this.offset))) this.offset++
  }

  readRestOfLine(): string {
    const start = this.offset
    this.advance(restOfLine)
    return this.text.slice(start, this.offset)
  }

  /** Consumes a line break and returns its normalized form. */
  readBreak(): string {
    const code = this.codeAt(this.offset)
    const length = code === 0x0d && this.codeAt(this.offset + 1) === 0x0a ? 2 : 1
    this.offset = Math.min(this.offset + length, this.text.length)
    this.lineStart = this.offset
    return code > 0xff ? String.fromCharCode(code) : '\n'
  }

  /** Moves past a match of a sticky pattern, if there is one. */
  advance(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset
    if (!pattern.test(this.text)) return false
    this.offset = pattern.lastIndex
    return true
  }

  rejectTab(): void {
    if (this.#tabOffset >= 0) throw this.error('tab', this.#tabOffset)
  }

  error(code: SyntaxCode, offset: number = this.offset): YamlSyntaxError {
    return new YamlSyntaxError(code, offset)
  }
}
