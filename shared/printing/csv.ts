import { escapeHidden } from '#shared/kube/index.ts'

/** Spreadsheets run a cell that starts with one of these as a formula (OWASP, CSV injection). */
const formulaStart = /^[=+\-@＝＋－＠\t\r\n]/
/** Some spreadsheets also split cells at semicolons and tabs. */
const needsQuotes = /[",;\t\r\n]/

/** One RFC 4180 record, including its CRLF. No cell can run as a formula, and hidden characters become visible. */
export function csvLine(cells: readonly (string | number)[]): string {
  return `${cells.map(csvCell).join(',')}\r\n`
}

function csvCell(value: string | number): string {
  if (typeof value === 'number') return String(value)
  const escaped = escapeHidden(value).replaceAll('"', '""')
  if (formulaStart.test(value)) return `"'${escaped}"`
  return needsQuotes.test(value) ? `"${escaped}"` : escaped
}

export interface TextTable {
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[]
  /** What could not be read or checked. */
  readonly gaps: readonly string[]
  readonly notes?: readonly string[]
}

/** Gaps and notes become the last rows. */
export function csvTable({ rows, gaps, notes = [] }: TextTable): string {
  const padding = rows[0]?.slice(2).fill('') ?? []
  const gapRows = [...new Set(gaps)].map(gap => ['Incomplete', gap, ...padding])
  const noteRows = notes.map(note => ['Note', note, ...padding])
  return [...rows, ...gapRows, ...noteRows].map(csvLine).join('')
}
