import type { ContextId } from '#shared/kube/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import { escapeMarkdown, markdownTable } from '#shared/printing/markdown.ts'
import { summarizeDrift, toDriftTable } from './table.ts'
import type { DriftMatrix } from './types.ts'

type Names = ReadonlyMap<ContextId, string>

/** One line for each thing that could not be read, with the name of its cluster. */
export function listIncomplete({ incomplete, isLoading }: DriftMatrix, names: Names): readonly string[] {
  return [
    ...incomplete.map(({ context, message }) => `${names.get(context) ?? context}: ${message}`),
    ...(isLoading ? ['Some objects did not finish loading.'] : []),
  ]
}

/** @param names starts with the reference */
export function formatDrift(
  matrix: DriftMatrix,
  names: Names,
  format: 'csv' | 'markdown',
  now: number,
): string {
  const table = toDriftTable(matrix, [...names.values()])
  const incomplete = listIncomplete(matrix, names)
  if (format === 'csv') {
    const gaps = incomplete.map(message => [
      'Incomplete',
      '',
      '',
      message,
      ...Array<string>(names.size - 1).fill('Unknown'),
    ])
    return [...table, ...gaps].map(csvLine).join('')
  }
  const [reference = ''] = names.values()
  return [
    `# Drift from ${escapeMarkdown(reference)}\n`,
    `${summarizeDrift(matrix).headline}. Compared at ${new Date(now).toISOString()}.\n`,
    ...(matrix.items.length > 0 ? [markdownTable(table)] : []),
    ...(incomplete.length > 0
      ? ['## Incomplete\n', incomplete.map(line => `- ${escapeMarkdown(line)}\n`).join('')]
      : []),
  ].join('\n')
}
