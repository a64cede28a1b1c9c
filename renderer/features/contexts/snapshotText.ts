import type { Snapshot, SnapshotProblem } from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

const decimalFormat = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 })

/** Formats a size in decimal units, as most file managers do: `12.4 MB`, `830 kB`. */
export function formatFileSize(bytes: number): string {
  if (bytes < 1000) return `${bytes.toLocaleString()} bytes`
  return bytes < 1_000_000
    ? `${decimalFormat.format(bytes / 1000)} kB`
    : `${decimalFormat.format(bytes / 1_000_000)} MB`
}

/** Summarizes a snapshot's problems in one sentence. Returns null if there are none. */
export function summarizeProblems({ status, problems, problemCount }: Snapshot): string | null {
  if (problemCount === 0) return null
  const readErrors = problems.filter(({ isDuplicate }) => !isDuplicate)
  if (problems.length === problemCount && readErrors.length === 0)
    return problemCount === 1
      ? '1 object appears more than once with different content'
      : `${problemCount.toLocaleString()} objects appear more than once with different content`
  const fileCount = new Set(readErrors.map(problem => problem.file)).size
  // If the list is truncated, the number of affected files is unknown.
  if (problems.length < problemCount)
    return `${problemCount.toLocaleString()} problems occurred while loading the snapshot`
  const totalSuffix =
    status.phase === 'ready' ? ` of ${Math.max(fileCount, status.fileCount).toLocaleString()}` : ''
  const noun = totalSuffix === '' && fileCount === 1 ? 'file' : 'files'
  return `${fileCount.toLocaleString()}${totalSuffix} ${noun} could not be read completely`
}

export function hasOnlyDuplicates({ problems, problemCount }: Snapshot): boolean {
  return problems.length === problemCount && problems.every(({ isDuplicate }) => isDuplicate)
}

/** Formats a location such as `cluster.tar.gz » pods.yaml:12`. */
export function formatProblemLocation({ file, line }: SnapshotProblem): string {
  return line === undefined ? file : `${file}:${line}`
}

/** Returns the problems that contain every filter term. */
export function filterProblems(
  problems: readonly SnapshotProblem[],
  filter: string,
): readonly SnapshotProblem[] {
  const terms = splitFilterTerms(filter)
  return problems.filter(problem => {
    const text = `${formatProblemLocation(problem)} ${problem.message}`.toLowerCase()
    return terms.every(term => text.includes(term))
  })
}
