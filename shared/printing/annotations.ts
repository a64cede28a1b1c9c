import { escapeHidden } from '#shared/kube/index.ts'
import { type CheckReport, type CheckResult, formatResultObject, summarize } from './results.ts'

/** Formats GitHub Actions workflow commands. Gaps come first, because GitHub shows only ten of each level. */
export function formatAnnotations(report: CheckReport): string {
  const { summary, results, gaps, skipped, assumptions } = summarize(report)
  return [
    formatCommand('notice', { title: 'Gatehouse' }, [summary, ...assumptions].join('\n')),
    ...gaps.map(text => formatCommand('warning', { title: 'Incomplete' }, text)),
    ...results.map(formatResult),
    ...skipped.map(text => formatCommand('notice', { title: 'Not checked' }, text)),
  ].join('')
}

function formatResult({ level, label, rule, message, object, position }: CheckResult): string {
  const location = position && { file: position.file, line: String(position.line) }
  const text = `${formatResultObject(object)}: ${message}`
  return formatCommand(level === 'note' ? 'notice' : level, { ...location, title: `${label}: ${rule}` }, text)
}

/** The escapes are those of actions/toolkit, packages/core/src/command.ts. */
function formatCommand(name: string, properties: Readonly<Record<string, string>>, message: string): string {
  const encode = (text: string, reserved: RegExp): string =>
    escapeHidden(text).replace(reserved, encodeURIComponent)
  const pairs = Object.entries(properties).map(([key, value]) => `${key}=${encode(value, /[%\r\n:,]/g)}`)
  return `::${name} ${pairs.join(',')}::${encode(message, /[%\r\n]/g)}\n`
}
