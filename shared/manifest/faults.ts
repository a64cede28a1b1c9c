import type { YAMLError } from 'yaml'
import { tooDeep } from './limits.ts'
import type { LineIndex } from './lines.ts'
import type { ProblemList, TextEdit } from './problems.ts'

/** Braces where a line or a value begins; inside a text they are that text's own, as in rules of Prometheus. */
const template = /^[ -]*(?:[\w./][\w./-]*: +)?\{\{/m
/** The words of V8 for a recursion that ran out of stack. */
const outOfStack = /call stack size/

/** What the reader of YAML refuses, in plain words at the right place. */
export function tellFault(text: string, lines: LineIndex, error: YAMLError, problems: ProblemList): void {
  const [from, end] = error.pos
  const to = Math.max(from, Math.min(end, lines.endOf(from)))
  const quote = /^Missing closing (.)quote/.exec(error.message)?.[1]
  if (quote !== undefined) {
    // The reader notices it where it gives up, which may be pages later.
    const opened = text.lastIndexOf(quote, from - 1)
    problems.add('error', 'This quote is never closed.', { from: opened, to: opened + 1 })
    return
  }
  const tab = tabAt(text, lines, from)
  if (tab !== null) {
    problems.add('error', tabWords, { from: tab, to: tab + 1 }, spacesForTabs(text, tab))
    return
  }
  problems.add('error', wordsOf(error, text, lines.textOf(from)), { from, to: Math.max(to, from) })
}

export const tabWords = 'A tab stands here, and YAML is indented by spaces only.'

/** A tab in the indentation of the line of an offset, or of the line after it. */
function tabAt(text: string, lines: LineIndex, offset: number): number | null {
  for (const start of [lines.startOf(offset), lines.nextOf(offset)]) {
    const lead = /^[ ]*(?:- +)*\t/.exec(text.slice(start, start + 200))
    if (lead !== null) return start + lead[0].length - 1
  }
  return null
}

/** Two spaces for the tab of a fault and for those that lines begin with. Others may be text: a Makefile in a block. */
function spacesForTabs(
  text: string,
  fault: number,
): { readonly title: string; readonly edits: readonly TextEdit[] } {
  const edits: TextEdit[] = []
  for (const match of text.matchAll(/\t[ \t]*/g)) {
    if (match.index !== fault && text[match.index - 1] !== '\n') continue
    const [lead] = match
    edits.push({ from: match.index, to: match.index + lead.length, insert: lead.replaceAll('\t', '  ') })
    if (edits.length >= 10_000) break
  }
  return { title: 'Replace tabs by spaces', edits: edits.reverse() }
}

function wordsOf({ code, message }: YAMLError, text: string, line: string): string {
  if (template.test(line) || template.test(text.slice(0, 4000)))
    return 'This is a template, not YAML: render it first, with `helm template` for instance.'
  if (line.includes('\u00a0')) return 'This line holds a no-break space (U+00A0), which is no space to YAML.'
  if (line.startsWith('```')) return 'This is a fence of Markdown: leave its lines out.'
  if (/flow-map-start at node end/.test(message))
    return 'A second object begins here: put a line of --- between them.'
  if (outOfStack.test(message)) return tooDeep
  if (code === 'BAD_INDENT' && /must start at the same column/.test(message))
    return 'This line is indented otherwise than the fields beside it.'
  if (code === 'BLOCK_AS_IMPLICIT_KEY')
    return 'A second `key:` stands on this line: put a text that holds a colon in quotes.'
  if (code === 'UNEXPECTED_TOKEN' && /^\s*\/\/|\s\/\/ /.test(line))
    return 'Nothing may follow here; a comment begins with #, not with //.'
  const [first = '', ...rest] = message
  return `This is not valid YAML: ${first.toLowerCase()}${rest.join('').replace(/\.$/, '')}.`
}
