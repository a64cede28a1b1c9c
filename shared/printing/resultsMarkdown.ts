import { pluralize, truncate } from '#shared/text/index.ts'
import { escapeMarkdown, markdownTable } from './markdown.ts'
import { type CheckReport, type CheckResult, formatResultObject, summarize } from './results.ts'

/** One table and three lists of these sizes fit into a GitHub comment, which holds 65,536 characters. */
const maxTableLength = 45_000
const maxListLength = 6000
const maxTextLength = 1000
const foldedTitle = '<details><summary>Assumptions</summary>'
const header = ['Result', 'Object', 'Rule', 'Message', 'File']

/** Formats a report for a job summary or a pull request comment. */
export function formatResultsMarkdown(report: CheckReport): string {
  const { summary, results, gaps, skipped, assumptions } = summarize(report)
  const table = markdownTable([header, ...results.map(toRow)]).trimEnd()
  const blocks = [
    `### ${escapeMarkdown(summary)}`,
    formatList('**Incomplete**', gaps),
    results.length === 0 ? '' : limitLines(table, maxTableLength),
    formatList('**Not checked**', skipped),
    assumptions.length === 0 ? '' : `${formatList(foldedTitle, assumptions)}\n\n</details>`,
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

function toRow({ label, rule, message, object, position }: CheckResult): readonly string[] {
  const file = position ? `${position.file}:${position.line}` : ''
  return [label, formatResultObject(object), rule, truncate(message, maxTextLength), file]
}

function formatList(title: string, texts: readonly string[]): string {
  const items = texts.map(text => `- ${escapeMarkdown(truncate(text, maxTextLength))}`)
  return items.length === 0 ? '' : limitLines([title, '', ...items].join('\n'), maxListLength)
}

/** Keeps the whole lines that fit, and says how many do not. */
function limitLines(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  const end = text.lastIndexOf('\n', maxLength)
  const omitted = pluralize(text.slice(end + 1).split('\n').length, 'more line')
  return `${text.slice(0, end)}\n\n${omitted} not shown. Use \`-o json\` to see all.`
}
