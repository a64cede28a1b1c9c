import { formatFileError } from '#main/features/writes/text/filePlan.ts'
import { printYaml, stripIgnoredFields, unifiedDiff } from '#shared/diff/index.ts'
import type { DriftRow } from '#shared/ipc/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import type { DriftRun } from './drift.ts'

type Format = 'csv' | 'json' | 'patch'

/** Exports a drift comparison as CSV, JSON or a patch in the format of `kubectl diff`. */
export function exportDrift(run: DriftRun, format: Format): { readonly name: string; readonly text: string } {
  const { rows, counts } = run.state
  const name = `drift.${format}`
  switch (format) {
    case 'csv':
      return { name, text: [csvHeader, ...rows.map(csvCells)].map(csvLine).join('') }
    case 'json':
      return { name, text: `${JSON.stringify({ counts, documents: rows }, null, 2)}\n` }
    case 'patch': {
      const patches = rows.filter(({ state }) => state !== 'same').map(row => formatPatch(run, row))
      return { name, text: patches.join('') }
    }
  }
}

const csvHeader = ['file', 'line', 'kind', 'namespace', 'name', 'state', 'changes', 'fields', 'message']

function csvCells({ file, line, kind, ref, state, changes, fields, message }: DriftRow): (string | number)[] {
  return [file, line, kind, ref?.namespace ?? '', ref?.name ?? '', state, changes, fields.join(' '), message]
}

/** A row that cannot be diffed becomes a comment, since an empty patch would imply no differences. */
function formatPatch(run: DriftRun, row: DriftRow): string {
  const { index, title, file, state, message } = row
  const { live, result } = run.getObjects(index)
  if (result === null)
    return `# ${formatFileError({ ...row, message: `${title}: ${message || state}` }).replace(/\s+/g, ' ')}\n`
  const [before = '', after = ''] = [live, result].map(side =>
    side === null ? '' : printYaml(stripIgnoredFields(side, run.ignoreOptionsFor(row))),
  )
  return `${unifiedDiff(before, after, [`${title} (live)`, `${title} (${file})`]).join('\n')}\n`
}
