import { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import type { PartialLists } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { SnapshotLoadProgress } from '../workerProtocol.ts'
import { checkArchiveLimits } from './archiveTotals.ts'
import { listFiles } from './files.ts'
import { finalizeSnapshot, type LoadedSnapshot } from './finalize.ts'
import { defaultLimits, type Limits } from './limits.ts'
import { LogFiles } from './logFiles.ts'
import { ObjectCollector } from './objectCollector.ts'
import type { Problems } from './problems.ts'
import { type ReadStats, SnapshotFileReader } from './snapshotFileReader.ts'

export interface ReadSnapshotOptions {
  readonly paths: readonly string[]
  readonly limits?: Limits
  /** Called at most ten times per second. */
  readonly onProgress?: (progress: SnapshotLoadProgress) => void
}

export interface ReadSnapshotResult extends LoadedSnapshot {
  readonly files: number
  /** The highest kubelet version of any Node, or empty. */
  readonly kubeletVersion: string
  /** The latest timestamp in any object, in milliseconds since the epoch, or 0. */
  readonly latestTimestamp: number
  readonly notes: readonly string[]
  /** The subset of `notes` about omissions that can affect admission results. */
  readonly warnings: readonly string[]
  readonly logs: LogFiles
  /** Lists of which a bundle has only a selection. */
  readonly selections: PartialLists
  /** Lists that a bundle's collector could not read. */
  readonly failedLists: PartialLists
}

const progressIntervalMs = 100

/**
 * Reads all objects under the paths, adding per-file errors to `problems`.
 * @throws LimitExceededError or SnapshotTooLargeError if the whole snapshot exceeds a limit
 */
export async function readSnapshot(
  { paths, limits = defaultLimits, onProgress = () => undefined }: ReadSnapshotOptions,
  problems: Problems,
): Promise<ReadSnapshotResult> {
  const builtInKinds = new BuiltInKinds()
  const collector = new ObjectCollector(problems, builtInKinds, limits.totalObjectBytes)
  const stats: ReadStats = { files: 0, bytes: 0, skippedLogs: 0, skippedFiles: 0, archiveEntries: 0 }
  let bytesTotal: number | null = null
  let lastReportedAt = 0
  const reportProgress = (): void => {
    const now = performance.now()
    if (now - lastReportedAt < progressIntervalMs) return
    lastReportedAt = now
    onProgress({ fileCount: stats.files, objectCount: collector.objectCount, bytes: stats.bytes, bytesTotal })
  }
  const files = await listFiles(paths, problems, limits)
  bytesTotal = files.reduce((sum, { bytes }) => sum + bytes, 0)
  const logs = new LogFiles()
  const archiveError = await checkArchiveLimits(files, limits)
  const reader = new SnapshotFileReader({
    collector,
    problems,
    limits,
    stats,
    logs,
    onProgress: reportProgress,
    archiveError,
  })
  for (const file of files) await reader.read(file)
  const { kubeletVersion, latestTimestamp, bundles } = collector
  problems.dismissNonObjects(file => bundles.isAuxiliary(file))
  const selections = bundles.findSelections(collector.kinds.values())
  const snapshot = finalizeSnapshot(collector, builtInKinds)
  const warnings = buildWarnings(collector.kustomizations.size)
  return {
    ...snapshot,
    files: stats.files,
    kubeletVersion,
    latestTimestamp,
    logs,
    selections,
    failedLists: bundles.failedLists,
    notes: buildNotes(stats, snapshot, logs, warnings),
    warnings,
  }
}

function buildWarnings(kustomizationCount: number): readonly string[] {
  if (kustomizationCount === 0) return []
  return [
    `${pluralize(kustomizationCount, 'kustomization file was', 'kustomization files were')} not applied. To include patches and generated objects, open the output of \`kubectl kustomize\`.`,
  ]
}

function buildNotes(
  { skippedLogs, skippedFiles }: ReadStats,
  { addedNamespaces }: LoadedSnapshot,
  logFiles: LogFiles,
  warnings: readonly string[],
): readonly string[] {
  const { size: logCount, truncatedCount, skippedCount } = logFiles
  return [
    logCount > 0 &&
      `${pluralize(logCount, 'container log can be viewed from its Pod', 'container logs can be viewed from their Pods')}.`,
    truncatedCount > 0 &&
      `Only the last 1 MB of ${pluralize(truncatedCount, 'archived log')} was loaded. Extract the archive to see the full logs.`,
    skippedCount > 0 &&
      `${pluralize(skippedCount, 'archived log was', 'archived logs were')} skipped to limit memory use. Extract the archive to see all logs.`,
    skippedLogs > 0 && `${pluralize(skippedLogs, 'log was', 'logs were')} skipped.`,
    skippedFiles > 0 &&
      `${pluralize(skippedFiles, 'other file contains', 'other files contain')} no objects.`,
    ...warnings,
    addedNamespaces > 0 &&
      `${pluralize(addedNamespaces, 'namespace was', 'namespaces were')} inferred from the metadata of other objects.`,
  ].filter(note => note !== false)
}
