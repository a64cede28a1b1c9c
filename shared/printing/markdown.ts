/** Escapes text so that Markdown shows it literally, on one line, without links, mentions or HTML. */
export function escapeMarkdown(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/[\\`*_[\]<>|&~#$!]/g, '\\$&')
    .replace(/^(\d*)([-+.)=])/, '$1\\$2')
    .replace(/:(?=\/\/|\w+:)|(?<=www)\.|@/gi, '\\$&')
}

/** A GitHub Flavored Markdown table. The first row is the header. */
export function markdownTable([header = [], ...rows]: readonly (readonly string[])[]): string {
  const toLine = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`
  const toRow = (cells: readonly string[]): string => toLine(cells.map(escapeMarkdown))
  return toRow(header) + toLine(header.map(() => '---')) + rows.map(toRow).join('')
}
