import { printYaml } from '#shared/diff/index.ts'
import { isMapping, tryParseExact } from '#shared/kube/index.ts'

/** Longer bodies are truncated for display but can still be copied in full. */
export const mostDrawn = 400_000

/** Converts JSON to YAML. Returns null if the text is not JSON. */
export function yamlOf(text: string): string | null {
  const value = tryParseExact(text)
  return value === undefined ? null : printYaml(value)
}

/** Pretty-prints JSON. Other text is returned unchanged. */
export function jsonOf(text: string): string {
  const value = tryParseExact(text)
  return value === undefined ? text : JSON.stringify(value, null, 2)
}

export interface AnswerTable {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** Parses a Kubernetes Table response. Returns null for any other body. */
export function tableOf(text: string): AnswerTable | null {
  const value = tryParseExact(text)
  if (!isMapping(value) || value.kind !== 'Table' || !Array.isArray(value.columnDefinitions)) return null
  const columns = value.columnDefinitions.map(column => (isMapping(column) ? String(column.name) : ''))
  const rows = (Array.isArray(value.rows) ? value.rows : []).map(row =>
    isMapping(row) && Array.isArray(row.cells) ? row.cells.map(cellText) : [],
  )
  return { columns, rows }
}

function cellText(value: unknown): string {
  return value === null || value === undefined
    ? ''
    : typeof value === 'string'
      ? value
      : JSON.stringify(value)
}

export function drawn(text: string): { readonly text: string; readonly isCut: boolean } {
  return text.length <= mostDrawn ? { text, isCut: false } : { text: text.slice(0, mostDrawn), isCut: true }
}
