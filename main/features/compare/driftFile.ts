import { faultText } from '#main/features/writes/text/filePlan.ts'
import { comparedPart, printYaml, unifiedDiff } from '#shared/diff/index.ts'
import type { DriftRow } from '#shared/ipc/index.ts'
import { csvLine } from '#shared/printing/csv.ts'
import type { DriftRun } from './drift.ts'

type Format = 'csv' | 'json' | 'patch'

/** All rows of a comparison as a file: a line a document, everything, or the differences as kubectl diff prints them. */
export function driftFile(run: DriftRun, format: Format): { readonly name: string; readonly text: string } {
  const { rows, counts } = run.state
  const name = `drift.${format}`
  switch (format) {
    case 'csv':
      return { name, text: [header, ...rows.map(csvCells)].map(csvLine).join('') }
    case 'json':
      return { name, text: `${JSON.stringify({ counts, documents: rows }, null, 2)}\n` }
    case 'patch':
      return {
        name,
        text: rows
          .filter(({ state }) => state !== 'same')
          .map(row => patchOf(run, row))
          .join(''),
      }
  }
}

const header = ['file', 'line', 'kind', 'namespace', 'name', 'state', 'changes', 'fields', 'message']

function csvCells({ file, line, kind, ref, state, changes, fields, message }: DriftRow): (string | number)[] {
  return [file, line, kind, ref?.namespace ?? '', ref?.name ?? '', state, changes, fields.join(' '), message]
}

/** What has no two sides stands as a comment: a patch that is empty says that nothing differs. */
function patchOf(run: DriftRun, row: DriftRow): string {
  const { index, title, file, state, message } = row
  const { live, result } = run.objects(index)
  if (result === null)
    return `# ${faultText({ ...row, message: `${title}: ${message || state}` }).replace(/\s+/g, ' ')}\n`
  const [before = '', after = ''] = [live, result].map(side =>
    side === null ? '' : printYaml(comparedPart(side, run.overlookedOf(row))),
  )
  return `${unifiedDiff(before, after, [`${title} (live)`, `${title} (${file})`]).join('\n')}\n`
}
