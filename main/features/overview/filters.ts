/** `tables.view` truncates longer filters. */
const maxFilterLength = 900

/**
 * Builds a table filter that matches any of the values in a column. Returns null if a value contains a
 * delimiter or the filter would be too long.
 */
export function buildColumnFilter(column: string, ...values: readonly string[]): string | null {
  if (values.length === 0 || values.some(value => /[|"]/.test(value))) return null
  const term = `${column}=${values.join('|')}`
  const text = /\s/.test(term) ? `"${term}"` : term
  return text.length > maxFilterLength ? null : text
}
