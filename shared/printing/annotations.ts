import { escapeHidden } from '#shared/kube/index.ts'
import {
  type CheckReport,
  type CheckResult,
  formatResultObject,
  sortByLevel,
  summarizeResults,
} from './results.ts'

/**
 * Formats a report as GitHub Actions workflow commands. GitHub shows only the first ten annotations of each
 * level, so the summary and the gaps come first.
 */
export function formatAnnotations(report: CheckReport): string {
  return [
    formatCommand('notice', { title: 'Gatehouse' }, summarizeResults(report)),
    ...report.gaps.map(gap => formatCommand('warning', { title: 'Incomplete' }, gap)),
    ...sortByLevel(report.results).map(formatResult),
    ...report.skipped.map(text => formatCommand('notice', { title: 'Not checked' }, text)),
    ...report.assumptions.map(text => formatCommand('notice', { title: 'Assumption' }, text)),
  ].join('')
}

function formatResult({ level, label, rule, message, locations: [first] }: CheckResult): string {
  const position = first?.position && { file: first.position.file, line: String(first.position.line) }
  const text = first ? `${formatResultObject(first.object)}: ${message}` : message
  return formatCommand(
    level === 'note' ? 'notice' : level,
    { ...position, title: `${label} (${rule.id})` },
    text,
  )
}

/** The escapes are those of actions/toolkit, packages/core/src/command.ts. */
function formatCommand(name: string, properties: Readonly<Record<string, string>>, message: string): string {
  const encode = (text: string, reserved: RegExp): string =>
    escapeHidden(text).replace(reserved, encodeURIComponent)
  const pairs = Object.entries(properties).map(([key, value]) => `${key}=${encode(value, /[%\r\n:,]/g)}`)
  return `::${name} ${pairs.join(',')}::${encode(message, /[%\r\n]/g)}\n`
}
