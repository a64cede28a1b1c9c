import type { Snapshot, SnapshotProblem } from '#shared/ipc/index.ts'
import { filterWords } from '#shared/text/index.ts'

const one = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 })
const whole = new Intl.NumberFormat()

/** Formats a size in decimal units, as most file managers do: `12.4 MB`, `830 kB`. */
export function megabytes(bytes: number): string {
  if (bytes < 1000) return `${whole.format(bytes)} bytes`
  return bytes < 1_000_000 ? `${one.format(bytes / 1000)} kB` : `${one.format(bytes / 1_000_000)} MB`
}

/** Summarizes a snapshot's problems in one sentence. Returns null if there are none. */
export function problemSentence({ status, problems, problemCount }: Snapshot): string | null {
  if (problemCount === 0) return null
  const unread = problems.filter(({ isDuplicate }) => !isDuplicate)
  if (problems.length === problemCount && unread.length === 0)
    return problemCount === 1
      ? '1 object appears more than once with different content'
      : `${whole.format(problemCount)} objects appear more than once with different content`
  const files = new Set(unread.map(problem => problem.file)).size
  // If the list is truncated, the number of affected files is unknown.
  if (problems.length < problemCount)
    return `${whole.format(problemCount)} problems occurred while loading the snapshot`
  const read = status.phase === 'ready' ? ` of ${whole.format(Math.max(files, status.files))}` : ''
  const noun = read === '' && files === 1 ? 'file' : 'files'
  return `${whole.format(files)}${read} ${noun} could not be read completely`
}

export function isOnlyTwice({ problems, problemCount }: Snapshot): boolean {
  return problems.length === problemCount && problems.every(({ isDuplicate }) => isDuplicate)
}

/** Formats a location such as `cluster.tar.gz » pods.yaml:12`. */
export function placeOf({ file, line }: SnapshotProblem): string {
  return line === undefined ? file : `${file}:${line}`
}

/** Returns the problems that contain every filter term. */
export function matchingProblems(
  problems: readonly SnapshotProblem[],
  filter: string,
): readonly SnapshotProblem[] {
  const words = filterWords(filter)
  return problems.filter(problem => {
    const text = `${placeOf(problem)} ${problem.message}`.toLowerCase()
    return words.every(word => text.includes(word))
  })
}
