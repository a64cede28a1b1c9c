import { printYaml } from '#shared/diff/index.ts'
import { isMapping, listAt, tryParseJsonExact } from '#shared/kube/index.ts'

/** Longer bodies are truncated for display but can still be copied in full. */
export const maxDisplayLength = 400_000

/** Converts JSON to YAML. Returns null if the text is not JSON. */
export function jsonToYaml(text: string): string | null {
  const value = tryParseJsonExact(text)
  return value === undefined ? null : printYaml(value)
}

/** Pretty-prints JSON. Other text is returned unchanged. */
export function prettyPrintJson(text: string): string {
  const value = tryParseJsonExact(text)
  return value === undefined ? text : JSON.stringify(value, null, 2)
}

export interface ParsedTable {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** Parses a Kubernetes Table response. Returns null for any other body. */
export function parseTable(text: string): ParsedTable | null {
  const value = tryParseJsonExact(text)
  if (!isMapping(value) || value.kind !== 'Table' || !Array.isArray(value.columnDefinitions)) return null
  const columns = value.columnDefinitions.map(column => (isMapping(column) ? String(column.name) : ''))
  const rows = listAt(value, 'rows').map(row => listAt(row, 'cells').map(formatCell))
  return { columns, rows }
}

function formatCell(value: unknown): string {
  if (value === null || value === undefined) return ''
  return typeof value === 'string' ? value : JSON.stringify(value)
}

export function truncateForDisplay(text: string): { readonly text: string; readonly isTruncated: boolean } {
  return { text: text.slice(0, maxDisplayLength), isTruncated: text.length > maxDisplayLength }
}
