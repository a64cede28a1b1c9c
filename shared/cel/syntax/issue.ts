/** A compile error. */
export interface Issue {
  readonly message: string
  /** The offset in UTF-16 code units, or -1 if there is no position. */
  readonly offset: number
}

export class CelSyntaxError extends Error {
  readonly issues: readonly Issue[]

  constructor(issues: readonly Issue[]) {
    super(issues.map(({ message }) => message).join('; '))
    this.name = 'CelSyntaxError'
    this.issues = issues
  }
}

export interface SourcePosition {
  /** 1-based. */
  readonly line: number
  /** 1-based, in code points. */
  readonly column: number
}

export function getSourcePosition(source: string, offset: number): SourcePosition {
  const before = source.slice(0, offset)
  const lineStart = before.lastIndexOf('\n') + 1
  return {
    line: before.split('\n').length,
    column: [...before.slice(lineStart)].length + 1,
  }
}

/**
 * Formats issues like the API server, sorted by position: `ERROR: <input>:1:5: …`, the source line and a
 * caret.
 */
export function formatIssues(source: string, issues: readonly Issue[]): string {
  const lines = source.split('\n')
  const formatted: string[] = []
  let size = 0
  for (const issue of issues.slice(0, maxIssues).sort((a, b) => a.offset - b.offset)) {
    if (size > maxOutputLength) break
    const text = formatIssue(source, lines, issue)
    size += text.length
    formatted.push(text)
  }
  const omitted = issues.length - formatted.length
  if (omitted > 0) formatted.push(`${omitted} more errors were truncated`)
  return formatted.join('\n')
}

/** Each issue repeats its source line, so limit the output size. The API server has no such limit. */
const maxOutputLength = 1_000_000

/** The API server keeps only the first 100 issues. */
const maxIssues = 100

function formatIssue(source: string, lines: readonly string[], { message, offset }: Issue): string {
  if (offset < 0) return `ERROR: <input>:-1:0: ${message}`
  // An empty source has no line to show.
  if (source === '') return `ERROR: <input>:1:0: ${message}`
  const { line, column } = getSourcePosition(source, offset)
  const text = (lines[line - 1] ?? '').replaceAll('\t', ' ')
  const characters = [...text]
  const padding = characters
    .slice(0, column - 1)
    .map(character => (isWide(character) ? '．' : '.'))
    .join('')
  const markedCharacter = characters[column - 1]
  const caret = markedCharacter !== undefined && isWide(markedCharacter) ? '＾' : '^'
  return `ERROR: <input>:${line}:${column}: ${message}\n | ${text}\n | ${padding}${caret}`
}

/** The API server uses full-width markers under multibyte characters. */
function isWide(character: string): boolean {
  return (character.codePointAt(0) ?? 0) > 0x7f
}
