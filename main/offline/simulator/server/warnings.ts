/** Warning limits per response, in characters. Source: apiserver/pkg/endpoints/filters/warning.go. */
const maxTotalLength = 4 * 1024
const maxWarningLength = 256

export function formatWarningHeaders(warnings: readonly string[]): readonly string[] {
  const total = warnings.reduce((sum, warning) => sum + warning.length, 0)
  const headers: string[] = []
  let used = 0
  for (const warning of warnings) {
    const text = total > maxTotalLength ? warning.slice(0, maxWarningLength) : warning
    used += text.length
    if (used > maxTotalLength) break
    headers.push(`299 - "${escapeHeaderText(text)}"`)
  }
  return headers
}

/** Replaces control characters, which are invalid in headers, and encodes the text as UTF-8 bytes. */
function escapeHeaderText(text: string): string {
  const escaped = text.replace(/[\u0000-\u001f\u007f]+/g, ' ').replace(/["\\]/g, '\\$&')
  return Buffer.from(escaped, 'utf8').toString('latin1')
}
