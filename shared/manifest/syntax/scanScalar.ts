import { type Cursor, isBlank, isBreak } from './cursor.ts'

/** Joins pieces in batches: with `+=`, millions of short pieces take 32 bytes each. */
class TextBuffer {
  #text = ''
  #pieces: string[] = []

  add(piece: string): void {
    if (this.#pieces.push(piece) < 4096) return
    this.#text += this.#pieces.join('')
    this.#pieces = []
  }

  toString(): string {
    return this.#text + this.#pieces.join('')
  }
}

/** Moves past line breaks and the blanks around them. */
function skipEmptyLines(cursor: Cursor): void {
  cursor.skipBlanks()
  while (!cursor.isAtEnd && isBreak(cursor.codeAt(cursor.offset))) {
    cursor.readBreak()
    cursor.skipBlanks()
  }
}

/** The normalized line breaks in a run of whitespace. */
function extractBreaks(whitespace: string): string {
  if (whitespace === '') return ''
  const breaks = new TextBuffer()
  for (const char of whitespace) if (!' \t\r'.includes(char)) breaks.add(char === '\u0085' ? '\n' : char)
  return breaks.toString()
}

/** YAML line folding: a single line feed becomes a space, and a longer run loses its first line feed. */
function fold(breaks: string): string {
  return breaks.startsWith('\n') ? breaks.slice(1) || ' ' : breaks
}

const flowIndicators: ReadonlySet<number> = new Set([...',?[]{}'].map(char => char.charCodeAt(0)))

/** The part of a plain scalar that is on the current line. */
function scanPlainLine(cursor: Cursor, isFlow: boolean): string {
  const { text, offset: start } = cursor
  let end = start
  for (let index = start; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (isBlank(code)) continue
    const isComment = code === 0x23 && (index === start || index > end)
    const isColon = code === 0x3a && cursor.isSeparator(index + 1)
    if (isComment || isColon || isBreak(code) || (isFlow && flowIndicators.has(code))) break
    end = index + 1
  }
  cursor.offset = end
  return text.slice(start, end)
}

/** @param indent column of the enclosing block collection, ignored in flow context */
export function scanPlain(cursor: Cursor, indent: number, isFlow: boolean): string {
  const firstLine = scanPlainLine(cursor, isFlow)
  let rest: TextBuffer | undefined
  for (;;) {
    const { offset, lineStart } = cursor
    skipEmptyLines(cursor)
    const nextLineOffset = cursor.offset
    const continues =
      cursor.lineStart > lineStart && (isFlow || cursor.column > indent) && !cursor.isAtEndMarker
    const line = continues ? scanPlainLine(cursor, isFlow) : ''
    if (line === '') {
      cursor.offset = offset
      cursor.lineStart = lineStart
      return rest === undefined ? firstLine : firstLine + rest.toString()
    }
    const tabColumn = cursor.text.slice(cursor.lineStart, nextLineOffset).indexOf('\t')
    if (tabColumn >= 0 && tabColumn <= indent) throw cursor.error('tab', cursor.lineStart + tabColumn)
    rest ??= new TextBuffer()
    rest.add(fold(extractBreaks(cursor.text.slice(offset, nextLineOffset))) + line)
  }
}

const literalTextPatterns = {
  single: /[^'\n\r\u0085\u2028\u2029]*/y,
  double: /[^"\\\n\r\u0085\u2028\u2029]*/y,
  json: /[^"\\\n\r]*/y,
} as const

/** Continuation lines may have any indentation. The YAML specification forbids that, but kubectl allows it. */
export function scanQuoted(cursor: Cursor, style: keyof typeof literalTextPatterns): string {
  const { text, char: quote } = cursor
  const openQuoteOffset = cursor.offset++
  const value = new TextBuffer()
  for (;;) {
    const start = cursor.offset
    cursor.advance(literalTextPatterns[style])
    if (cursor.isAtEnd) throw cursor.error('openQuote', openQuoteOffset)
    let end = cursor.offset
    if (cursor.char === quote) {
      cursor.offset++
      if (style !== 'single' || cursor.char !== quote) return value.toString() + text.slice(start, end)
      value.add(text.slice(start, cursor.offset++))
    } else if (cursor.char === '\\') value.add(text.slice(start, end) + scanEscape(cursor))
    else {
      while (end > start && isBlank(text.charCodeAt(end - 1))) end--
      skipEmptyLines(cursor)
      value.add(text.slice(start, end) + fold(extractBreaks(text.slice(end, cursor.offset))))
    }
  }
}

const escapeNames = '0abt\tnvfre "\'\\/N_LP'
const escapeValues = '\0\x07\b\t\t\n\v\f\r\x1b "\'\\/\u0085\u00a0\u2028\u2029'
const hexEscape = /x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}/y

function scanEscape(cursor: Cursor): string {
  const start = ++cursor.offset
  if (isBreak(cursor.codeAt(start))) {
    skipEmptyLines(cursor)
    return extractBreaks(cursor.text.slice(start, cursor.offset)).slice(1)
  }
  if (cursor.advance(hexEscape))
    return String.fromCodePoint(Number.parseInt(cursor.text.slice(start + 1, cursor.offset), 16))
  const value = escapeValues[escapeNames.indexOf(cursor.char)]
  if (value === undefined) throw cursor.error('escape', start - 1)
  cursor.offset++
  return value
}

const blockHeader = /^[|>]([-+][1-9]?|[1-9][-+]?|)[ \t]*(?:#|$)/

/** Reads a `|` or `>` scalar, and stops at the end of the last line that belongs to its value. */
export function scanBlock(cursor: Cursor, parentIndent: number): string {
  const { offset: start, char: indicator } = cursor
  const modifiers = blockHeader.exec(cursor.readRestOfLine())?.[1]
  if (modifiers === undefined) throw cursor.error('blockHeader', start)
  const explicitIndent = Number(modifiers.replace(/[-+]/, ''))
  const indent =
    explicitIndent > 0 ? Math.max(parentIndent, 0) + explicitIndent : detectIndent(cursor, parentIndent)
  const value = new TextBuffer()
  let previousLine: string | null = null
  for (;;) {
    const { offset, lineStart } = cursor
    const skipped = scanBlockBreaks(cursor, indent)
    // The line break after the header is not content.
    const breaks = previousLine === null ? skipped.breaks.slice(1) : skipped.breaks
    if (cursor.isAtEnd || cursor.column < indent) {
      const keepsBreaks = modifiers.includes('+')
      cursor.offset = keepsBreaks ? skipped.lastBreak : offset
      cursor.lineStart = lineStart
      const trailingBreak = previousLine === null || modifiers.includes('-') ? '' : breaks.charAt(0)
      return value.toString() + (keepsBreaks ? breaks : trailingBreak)
    }
    const line = cursor.readRestOfLine()
    value.add(indicator === '>' && isFoldable(previousLine) && isFoldable(line) ? fold(breaks) : breaks)
    value.add(line)
    previousLine = line
  }
}

function isFoldable(line: string | null): boolean {
  return line !== null && !isBlank(line.charCodeAt(0))
}

/** The widest indentation up to and including the first line with content. */
function detectIndent(cursor: Cursor, parentIndent: number): number {
  let indent = Math.max(parentIndent + 1, 1)
  for (let index = cursor.offset, column = 0; index < cursor.text.length; index++) {
    const code = cursor.codeAt(index)
    if (code === 0x20) indent = Math.max(indent, ++column)
    else if (isBreak(code)) column = 0
    else if (code === 0x09) throw cursor.error('tab', index)
    else break
  }
  return indent
}

/** Moves from the end of a line past empty lines and the next line's indentation. */
function scanBlockBreaks(
  cursor: Cursor,
  indent: number,
): { readonly breaks: string; readonly lastBreak: number } {
  let lastBreak = cursor.offset
  const firstBreak = cursor.readBreak()
  let rest: TextBuffer | undefined
  const contentEnd = cursor.text.length - (cursor.text.endsWith('\n') ? 1 : 0)
  while (lastBreak < contentEnd && cursor.offset <= contentEnd) {
    while (cursor.column < indent && cursor.codeAt(cursor.offset) === 0x20) cursor.offset++
    if (cursor.column < indent && cursor.char === '\t') throw cursor.error('tab')
    if (!isBreak(cursor.codeAt(cursor.offset))) break
    lastBreak = cursor.offset
    rest ??= new TextBuffer()
    rest.add(cursor.readBreak())
  }
  return { breaks: firstBreak + (rest?.toString() ?? ''), lastBreak }
}
