import { escapeHidden } from '#shared/kube/index.ts'

/**
 * Escapes text so that Markdown shows it literally, on one line, without web links, mentions or HTML. GitHub finds
 * mentions and issue numbers after it removes backslashes, so an empty comment splits them.
 */
export function escapeMarkdown(text: string): string {
  return escapeHidden(text)
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[\\`*_[\]{}<>|&~#$!]/g, '\\$&')
    .replace(/^(\d*)([-+.)=])/, '$1\\$2')
    .replace(/:(?=\/\/|\w+:)|(?<=www)\.|@/gi, '\\$&')
    .replace(/(?<![a-z\d])\\@(?=\w)|\\#(?=\d)/gi, '$&<!-- -->')
}

/** A GitHub Flavored Markdown table. The first row is the header. */
export function markdownTable([header = [], ...rows]: readonly (readonly string[])[]): string {
  const toLine = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`
  const toRow = (cells: readonly string[]): string => toLine(cells.map(escapeMarkdown))
  return toRow(header) + toLine(header.map(() => '---')) + rows.map(toRow).join('')
}
