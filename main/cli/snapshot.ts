import type { Engine } from '#main/engine/engine.ts'
import type { RepositorySelection } from '#main/offline/snapshot/workerProtocol.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContextEntry, SnapshotProblem } from '#shared/ipc/index.ts'
import type { CheckReport } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { UsageError } from './exit.ts'
import { type Coverage, coverageToJson } from './repository/coverage.ts'

/**
 * Registers the paths as a temporary snapshot context.
 * @throws UsageError if a path does not exist
 */
export async function addSnapshot(
  engine: Engine,
  paths: readonly string[],
  {
    assumeComplete,
    cluster,
    root,
    checkedInput,
  }: RepositorySelection & { readonly assumeComplete?: boolean },
): Promise<ContextEntry> {
  try {
    const context = await engine.snapshots.add(paths, { persist: false, cluster, root, checkedInput })
    if (assumeComplete !== undefined)
      engine.snapshots.setComplete(context, assumeComplete, { persist: false })
    const entry = engine.kubeconfig.find(context)
    if (entry === null) throw new Error('the added snapshot is not in the context list')
    return entry
  } catch (error) {
    if (isAppError(error) && error.body.kind === 'invalid') throw new UsageError(error.body.message)
    throw error
  }
}

const maxListedProblems = 10

/** What a snapshot built and left out, followed by its first few read errors. Empty for other contexts. */
export function formatSnapshotProblems(engine: Engine, entry: ContextEntry): readonly string[] {
  const snapshot = engine.snapshots.list.get().find(({ context }) => context === entry.id)
  if (snapshot === undefined) return []
  const coverage = getSnapshotCoverage({ engine, entry })
  const gaps = coverage ? (snapshot.repository?.gaps ?? []) : []
  const omittedCount = snapshot.problemCount - maxListedProblems
  return [
    ...(coverage ? [`Snapshot ${snapshot.name}: ${formatCounts(coverage)}.`] : []),
    ...gaps.slice(0, maxListedProblems).map(gap => `not checked: ${formatProblem(gap)}`),
    ...(gaps.length > maxListedProblems
      ? [`… and ${pluralize(gaps.length - maxListedProblems, 'more part')} not checked.`]
      : []),
    ...(coverage?.assumptions ?? []).map(assumption => `assumption: ${assumption}`),
    ...snapshot.problems.slice(0, maxListedProblems).map(formatProblem),
    ...(omittedCount > 0 ? [`… and ${omittedCount.toLocaleString('en')} more problems.`] : []),
  ]
}

const formatProblem = ({ file, line, message }: SnapshotProblem): string =>
  `${file}${line === undefined ? '' : `:${line}`}: ${message}`

const formatCounts = ({ checkedCount, notChecked, skipped }: Coverage): string =>
  `${pluralize(checkedCount, 'object')} built, ${notChecked.length} not checked, ${pluralize(skipped.length, 'file')} skipped`

interface Source {
  readonly engine: Engine
  readonly entry: ContextEntry
}

/** Undefined unless the source is a snapshot of a repository. */
function getSnapshotCoverage({ engine, entry }: Source): Coverage | undefined {
  const coverage = engine.snapshots.getBuild(entry.id)?.coverage
  if (!coverage?.notChecked.length || !engine.snapshots.isComplete(entry.id)) return coverage
  return {
    ...coverage,
    notChecked: coverage.notChecked.map(item => ({ ...item, isNote: item.code !== 'unknownValue' })),
    assumptions: [
      ...coverage.assumptions,
      'The parts of the snapshot that were not built do not affect the result.',
    ],
  }
}

/** Adds the field `snapshot`, which has the form of `input`. */
export function addSnapshotToJson(json: string, source: Source): string {
  const { input: snapshot } = coverageToJson(getSnapshotCoverage(source))
  return snapshot ? JSON.stringify({ ...JSON.parse(json), snapshot }, null, 2) : json
}

export function addSnapshotToReport(report: CheckReport, source: Source): CheckReport {
  const coverage = getSnapshotCoverage(source)
  if (coverage === undefined) return report
  return {
    ...report,
    summary: `${report.summary} · Snapshot: ${formatCounts(coverage)}`,
    assumptions: [...report.assumptions, ...coverage.assumptions],
  }
}
