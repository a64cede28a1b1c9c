/** `tables.view` truncates longer filters. */
const longestFilter = 900

/**
 * Builds a table filter that matches any of the values in a column. Returns null if a value contains a
 * delimiter or the filter would be too long.
 */
export function equalFilter(column: string, ...values: readonly string[]): string | null {
  if (values.length === 0 || values.some(value => /[|"]/.test(value))) return null
  const word = `${column}=${values.join('|')}`
  const text = /\s/.test(word) ? `"${word}"` : word
  return text.length > longestFilter ? null : text
}
