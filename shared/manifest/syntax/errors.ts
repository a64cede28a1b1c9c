import { tooDeepMessage } from '../limits.ts'
import type { LineIndex } from '../lines.ts'
import type { ManifestProblem, ProblemList, TextEdit } from '../problems.ts'

/** These never quote the input, which may be a Secret value. */
export const syntaxMessages = {
  tab: 'YAML does not allow tabs in indentation. Use spaces.',
  indentation: 'Syntax error: this line is not aligned with the keys or list items around it.',
  missingColon: 'Syntax error: expected "key: value". Check for a missing colon or a missing space after it.',
  extraColon: 'Syntax error: unexpected colon. Check the indentation, and quote values that contain a colon.',
  dash: 'Syntax error: unexpected list item. Check the indentation, or quote a value that starts with a dash.',
  character: 'Syntax error: a value cannot start with this character. Quote the value.',
  trailing: 'Syntax error: unexpected text after the value. Check the quotes and brackets.',
  comma: 'Syntax error: expected a comma or a closing bracket. Quote values that contain punctuation.',
  openBracket: 'Syntax error: this bracket is never closed.',
  openQuote: 'Syntax error: this quote is never closed.',
  escape: 'Syntax error: unknown escape sequence. Write a backslash as \\\\, or use single quotes.',
  blockHeader:
    'Syntax error: the text after | or > must start on the next line. If | or > is part of the value, quote the value.',
  property: 'Syntax error: malformed anchor, alias or tag. Quote values that start with &, * or !.',
  unknownAlias: 'No anchor is defined for this alias. Quote values that start with *.',
  recursiveAlias: 'This alias refers to an anchor that contains itself.',
  directive: 'Kubernetes reads only YAML 1.1. Remove this directive.',
  afterEnd:
    'This text follows the end of the document, and kubectl would ignore it. Check the indentation, or start a new document with ---.',
  carriageReturn:
    'A line ends with a carriage return (CR) alone. Save the file with LF or CRLF line endings.',
  encoding: 'The text is not valid UTF-8 or UTF-16. Save the file as UTF-8.',
  control: 'YAML does not allow this control character. Remove it, or escape it inside double quotes.',
  byteOrderMark: 'This key starts with an invisible byte order mark (U+FEFF). Remove it.',
  template:
    'This is a template that has not been rendered. Render it first, for example with `helm template`.',
  noBreakSpace: 'This line contains a no-break space (U+00A0). Replace it with a regular space.',
  fence: 'This is a Markdown code fence. Remove the ``` lines.',
  slashComment: 'Syntax error: a comment begins with #, not with //.',
  tooDeep: tooDeepMessage,
} as const

export type SyntaxCode = keyof typeof syntaxMessages

export class YamlSyntaxError extends Error {
  readonly code: SyntaxCode
  readonly offset: number

  constructor(code: SyntaxCode, offset: number) {
    super(syntaxMessages[code])
    this.code = code
    this.offset = offset
  }
}

/**
 * Matches `{{` at the start of a line or value. Braces inside a string, as in Prometheus rules, are not a
 * template.
 */
const templatePattern = /^[ -]*(?:[\w./][\w./-]*: +)?\{\{/
const unambiguousCodes: ReadonlySet<SyntaxCode> = new Set([
  'tab',
  'carriageReturn',
  'encoding',
  'control',
  'tooDeep',
])
const maxTabEdits = 10_000

/** Reports a syntax error, or its likely cause if the surrounding lines suggest one. */
export function reportSyntaxError(
  { code, offset }: YamlSyntaxError,
  document: { readonly text: string; readonly from: number },
  lines: LineIndex,
  problems: ProblemList,
): void {
  const cause = unambiguousCodes.has(code) ? null : findLikelyCause(offset, document.from, lines)
  const from = cause?.offset ?? offset
  const to = Math.min(from + 1, document.text.length)
  const fix = code === 'tab' ? createTabFix(document.text, document.from, offset) : undefined
  problems.add('error', syntaxMessages[cause?.code ?? code], { from, to }, fix)
}

/** The parser often detects an error one line late, so the previous line is checked too. */
function findLikelyCause(
  offset: number,
  documentStart: number,
  lines: LineIndex,
): Pick<YamlSyntaxError, 'code' | 'offset'> | null {
  const lineStart = lines.lineStart(offset)
  for (const start of lineStart > documentStart ? [lineStart, lines.lineStart(lineStart - 1)] : [lineStart]) {
    const line = lines.lineText(start)
    if (templatePattern.test(line)) return { code: 'template', offset: start + line.indexOf('{{') }
    if (line.startsWith('```')) return { code: 'fence', offset: start }
    if (line.includes('\u00a0')) return { code: 'noBreakSpace', offset: start + line.indexOf('\u00a0') }
    const comment = /(?<!\S)\/\/ /.exec(line)
    if (comment !== null) return { code: 'slashComment', offset: start + comment.index }
  }
  return null
}

/**
 * Builds a fix for the offending tab and all leading tabs. Other tabs may be content, as in an embedded
 * Makefile.
 */
function createTabFix(text: string, from: number, errorOffset: number): ManifestProblem['fix'] {
  const edits: TextEdit[] = []
  const tabPattern = /\t[ \t]*/g
  tabPattern.lastIndex = from
  for (const { 0: whitespace, index } of text.matchAll(tabPattern)) {
    if (index !== errorOffset && text[index - 1] !== '\n') continue
    const insert = text[index - 1] === '-' ? ' ' : whitespace.replaceAll('\t', '  ')
    if (edits.push({ from: index, to: index + whitespace.length, insert }) >= maxTabEdits) break
  }
  return { title: 'Replace tabs with spaces', edits: edits.reverse() }
}
