import { formatNameList } from '#shared/admission/model/format.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import { escapeMarkdown, markdownTable } from '#shared/printing/markdown.ts'
import { notComparedNote, summarizeDrift, toDriftTable } from './table.ts'
import type { DriftMatrix } from './types.ts'

type Names = ReadonlyMap<ContextId, string>

/** One line for each thing that could not be read, with the name of its cluster. */
export function listIncomplete({ incomplete, pending }: DriftMatrix, names: Names): readonly string[] {
  const timeouts = pending.map(({ context, kinds }) => ({
    context,
    message: kinds.length === 0 ? 'Timed out connecting.' : `Timed out loading ${kinds.join(', ')}.`,
  }))
  return [...incomplete, ...timeouts].map(
    ({ context, message }) => `${names.get(context) ?? context}: ${message}`,
  )
}

/** The headline of output that is not updated again, for which loading has timed out. */
export function getFinalHeadline(matrix: DriftMatrix, names: Names): string {
  if (!matrix.isLoading) return summarizeDrift(matrix).headline
  const clusters = formatNameList(matrix.pending.map(({ context }) => names.get(context) ?? context))
  const kinds = formatNameList([...new Set(matrix.pending.flatMap(item => item.kinds))])
  return `Incomplete: timed out loading ${kinds || 'objects'} from ${clusters}`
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
      ...(table[0] ?? []).slice(names.size + 3).map(() => ''),
    ])
    return [...table, ...gaps].map(csvLine).join('')
  }
  const [reference = ''] = names.values()
  return [
    `# Drift from ${escapeMarkdown(reference)}\n`,
    `${getFinalHeadline(matrix, names)}. Compared at ${new Date(now).toISOString()}.\n`,
    ...(matrix.items.length > 0 ? [markdownTable(table)] : []),
    ...(matrix.items.some(({ versions }) => versions) ? [`${notComparedNote}\n`] : []),
    ...(incomplete.length > 0
      ? ['## Incomplete\n', incomplete.map(line => `- ${escapeMarkdown(line)}\n`).join('')]
      : []),
  ].join('\n')
}
