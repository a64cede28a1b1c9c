import type { Column } from '#shared/ipc/index.ts'

/** Columns that can be filtered in every list, even if they are hidden. */
const always: readonly string[] = ['name', 'namespace', 'context']
const mostNamed = 8

/**
 * Returns a hint if the filter uses an unknown column or an unsupported operator, or else null. The main
 * process treats such terms as plain text.
 */
export function filterHint(filter: string, columns: readonly Column[]): string | null {
  if (columns.length === 0) return null
  const known = new Set([...always, ...columns.map(({ name }) => columnKey(name))])
  for (const [word] of filter.matchAll(/(?:[^\s"]|"[^"]*"?)+/g)) {
    const hint = wordHint(word.replaceAll('"', ''), known, columns)
    if (hint !== null) return hint
  }
  return null
}

function wordHint(word: string, known: ReadonlySet<string>, columns: readonly Column[]): string | null {
  const parts = /^([A-Za-z][A-Za-z0-9_%./-]*)(=={1,2}|!==|=~|!~|>=|<=|!=|=|>|<|~|:)(.*)$/.exec(word)
  if (parts === null) return null
  const [, column = '', operator = '', value = ''] = parts
  const isColumn = known.has(columnKey(column))
  if (operator === '=' || operator === '!=') return isColumn ? null : columnHint(word, column, columns)
  if (!isColumn) return null
  const meant = operator.startsWith('!') ? `${column}!=${value}` : `${column}=${value}`
  return operator === '==' || operator === '!=='
    ? `The filter does not support “${operator}”. Use ${meant}.`
    : `The filter does not support “${operator}”. Use = or !=, for example ${meant}.`
}

function columnHint(word: string, column: string, columns: readonly Column[]): string {
  const names = columns.map(({ name }) => columnWord(name))
  const shown = names.slice(0, mostNamed).join(', ')
  const end = names.length > mostNamed ? ', …' : '.'
  return `No column is named “${column}”, so the filter searches for the text “${word}”. Columns: ${shown}${end}`
}

/** Normalizes a column name like the main process does: lowercase, without spaces or punctuation. */
function columnKey(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9%]/g, '')
}

/** Returns a column name as it must be typed in a filter. */
function columnWord(name: string): string {
  return /\s/.test(name) ? columnKey(name) : name
}
