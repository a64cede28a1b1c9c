/** The lines of a text, numbered from 1. */
export interface Lines {
  readonly count: number
  line(lineNumber: number): string
}

/** A line's position within its object. In `path`, `[]` represents a list item. */
export interface LineContext {
  readonly path: readonly string[]
  /** Keys already present in the same mapping. */
  readonly siblings: readonly string[]
  readonly apiVersion: string
  readonly kind: string
}

interface ParsedLine {
  /** Columns of the leading list dashes. */
  readonly dashes: readonly number[]
  /** The column where the content starts, or -1 if there is none. */
  readonly column: number
  readonly key: string | null
  /** The text after the colon, without comments. */
  readonly value: string
}

const fieldPattern = /^("(?:[^"\\]|\\.)*"|'[^']*'|[^\s#'"{[][^#]*?):(?:\s+(.*))?$/

export function parseLine(text: string): ParsedLine {
  const prefix = /^ *(?:- +)*/.exec(text)?.[0] ?? ''
  const rest = text
    .slice(prefix.length)
    .replace(/(^|\s)#.*$/, '')
    .trimEnd()
  const dashes = [...prefix.matchAll(/-/g)].map(match => match.index)
  if (rest === '-') return { dashes: [...dashes, prefix.length], column: -1, key: null, value: '' }
  if (rest === '') return { dashes, column: -1, key: null, value: '' }
  const match = fieldPattern.exec(rest)
  const key = match === null ? null : unquote(match[1] ?? '')
  return { dashes, column: prefix.length, key, value: match?.[2] ?? '' }
}

function unquote(key: string): string {
  return /^(['"]).*\1$/.test(key) ? key.slice(1, -1) : key
}

/**
 * Infers the path at a position from the indentation of preceding lines, so that it works on incomplete YAML.
 * Flow style is not supported. `lineNumber` is 1-based.
 */
export function getLineContext(lines: Lines, lineNumber: number, column: number): LineContext {
  const path: string[] = []
  const current = parseLine(lines.line(lineNumber))
  let keyColumnLimit = column
  let dashColumnLimit = column
  for (const dash of current.dashes.filter(dashColumn => dashColumn < column).reverse()) {
    path.unshift('[]')
    keyColumnLimit = dash + 1
    dashColumnLimit = dash
  }
  for (let i = lineNumber - 1; i >= 1 && (keyColumnLimit > 0 || dashColumnLimit > 0); i--) {
    const text = lines.line(i)
    if (isDocumentSeparator(text)) break
    const { dashes, column: start, key, value } = parseLine(text)
    if (key !== null && start < keyColumnLimit && opensBlock(value)) {
      path.unshift(key)
      keyColumnLimit = start
      dashColumnLimit = start
    }
    for (const dash of [...dashes].reverse()) {
      if (dash >= dashColumnLimit) continue
      path.unshift('[]')
      keyColumnLimit = dash + 1
      dashColumnLimit = dash
    }
  }
  return { path, siblings: findSiblings(lines, lineNumber, column), ...findKind(lines, lineNumber) }
}

/** A key starts a nested block if its value is empty, an anchor or a tag. */
function opensBlock(value: string): boolean {
  return value === '' || /^[&!]\S*$/.test(value)
}

function isDocumentSeparator(text: string): boolean {
  return /^(?:---|\.\.\.)(?:\s|$)/.test(text)
}

function findSiblings(lines: Lines, lineNumber: number, column: number): readonly string[] {
  const keys: string[] = []
  const current = parseLine(lines.line(lineNumber))
  const startsListItem = current.dashes.some(dash => dash < column)
  const scan = (step: -1 | 1): void => {
    for (let i = lineNumber + step; i >= 1 && i <= lines.count; i += step) {
      const text = lines.line(i)
      if (isDocumentSeparator(text)) return
      const { column: start, key, dashes } = parseLine(text)
      if (start < 0 && dashes.length === 0) continue
      const indent = dashes[0] ?? start
      const isItemStart = start === column && dashes.length > 0
      if (isItemStart && step === 1) return
      if (start === column && key !== null) keys.push(key)
      if (isItemStart || (indent < column && start !== column)) return
    }
  }
  if (!startsListItem) scan(-1)
  scan(1)
  return keys
}

/** Finds the apiVersion and kind of the document that contains a line. */
function findKind(lines: Lines, lineNumber: number): { readonly apiVersion: string; readonly kind: string } {
  const result = { apiVersion: '', kind: '' }
  const scanLine = (text: string): boolean => {
    const match = /^(apiVersion|kind):\s*["']?([^\s"'#]*)/.exec(text)
    if (match !== null) result[match[1] as 'apiVersion' | 'kind'] ||= match[2] ?? ''
    return result.apiVersion !== '' && result.kind !== ''
  }
  for (let i = lineNumber; i >= 1 && !isDocumentSeparator(lines.line(i)); i--)
    if (scanLine(lines.line(i))) return result
  for (let i = lineNumber + 1; i <= lines.count && !isDocumentSeparator(lines.line(i)); i++)
    if (scanLine(lines.line(i))) return result
  return result
}
