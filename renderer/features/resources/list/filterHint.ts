import { type Column, columnKey } from '#shared/ipc/index.ts'

/** Columns that can be filtered in every list, even if they are hidden. */
const builtInColumns: readonly string[] = ['name', 'namespace', 'context']
const maxListedColumns = 8

/**
 * Returns a hint if the filter uses an unknown column or an unsupported operator, or else null. The main
 * process treats such terms as plain text.
 */
export function getFilterHint(filter: string, columns: readonly Column[]): string | null {
  if (columns.length === 0) return null
  const knownColumns = new Set([...builtInColumns, ...columns.map(({ name }) => columnKey(name))])
  for (const [term] of filter.matchAll(/(?:[^\s"]|"[^"]*"?)+/g)) {
    const hint = getTermHint(term.replaceAll('"', ''), knownColumns, columns)
    if (hint !== null) return hint
  }
  return null
}

function getTermHint(
  term: string,
  knownColumns: ReadonlySet<string>,
  columns: readonly Column[],
): string | null {
  const parts = /^([A-Za-z][A-Za-z0-9_%./-]*)(=={1,2}|!==|=~|!~|>=|<=|!=|=|>|<|~|:)(.*)$/.exec(term)
  if (parts === null) return null
  const [, column = '', operator = '', value = ''] = parts
  const isColumn = knownColumns.has(columnKey(column))
  if (operator === '=' || operator === '!=')
    return isColumn ? null : getUnknownColumnHint(term, column, columns)
  if (!isColumn) return null
  const suggestion = operator.startsWith('!') ? `${column}!=${value}` : `${column}=${value}`
  return operator === '==' || operator === '!=='
    ? `The filter does not support “${operator}”. Use ${suggestion}.`
    : `The filter does not support “${operator}”. Use = or !=, for example ${suggestion}.`
}

function getUnknownColumnHint(term: string, column: string, columns: readonly Column[]): string {
  const names = columns.map(({ name }) => toFilterName(name))
  const nameList = names.slice(0, maxListedColumns).join(', ')
  const suffix = names.length > maxListedColumns ? ', …' : '.'
  return `No column is named “${column}”, so the filter searches for the text “${term}”. Columns: ${nameList}${suffix}`
}

/** Returns a column name as it must be typed in a filter. */
function toFilterName(name: string): string {
  return /\s/.test(name) ? columnKey(name) : name
}
