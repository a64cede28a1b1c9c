import { pluralize, truncate } from '#shared/text/index.ts'
import { escapeMarkdown, markdownTable } from './markdown.ts'
import {
  type CheckReport,
  type CheckResult,
  formatResultObject,
  sortByLevel,
  summarizeResults,
} from './results.ts'

/** One table and three lists of these sizes fit into a GitHub comment, which holds 65,536 characters. */
const maxTableLength = 45_000
const maxListLength = 6000
const maxTextLength = 1000

/** Formats a report for a job summary or a pull request comment. */
export function formatResultsMarkdown(report: CheckReport): string {
  const rows = takeFitting(sortByLevel(report.results).map(toRow), maxTableLength)
  const blocks = [
    `### ${escapeMarkdown(summarizeResults(report))}`,
    ...formatList('Incomplete', report.gaps),
    ...(rows.length === 0
      ? []
      : [markdownTable([['Result', 'Object', 'Rule', 'Message', 'File'], ...rows]).trimEnd()]),
    ...formatOverflow(report.results.length - rows.length),
    ...formatList('Not checked', report.skipped),
    ...formatList('Assumptions', report.assumptions),
  ]
  return `${blocks.join('\n\n')}\n`
}

function toRow({ label, rule, message, locations: [first] }: CheckResult): readonly string[] {
  const file = first?.position ? `${first.position.file}:${first.position.line}` : ''
  return [
    label,
    first ? formatResultObject(first.object) : '',
    rule.id,
    truncate(message, maxTextLength),
    file,
  ]
}

function formatList(title: string, texts: readonly string[]): readonly string[] {
  if (texts.length === 0) return []
  const rows = takeFitting(
    texts.map(text => [truncate(text, maxTextLength)]),
    maxListLength,
  )
  const items = rows.map(([text = '']) => `- ${escapeMarkdown(text)}`)
  return [`**${title}**`, items.join('\n'), ...formatOverflow(texts.length - rows.length)]
}

function formatOverflow(count: number): readonly string[] {
  return count === 0
    ? []
    : [`${pluralize(count, 'more entry', 'more entries')} not shown. Use \`-o json\` to see all.`]
}

/** The leading rows that fit after escaping. */
function takeFitting(
  rows: readonly (readonly string[])[],
  maxLength: number,
): readonly (readonly string[])[] {
  let length = 0
  const end = rows.findIndex(cells => {
    length += `| ${cells.map(escapeMarkdown).join(' | ')} |\n`.length
    return length > maxLength
  })
  return end === -1 ? rows : rows.slice(0, end)
}
