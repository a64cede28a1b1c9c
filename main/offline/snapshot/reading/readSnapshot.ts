import { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import type { PartialLists } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { BuiltFolders } from '../building/builtFolders.ts'
import type { OpenedFolders } from '../building/renderFolders.ts'
import { findSourceFolders, isMostlyExported, isWithin, listBuildFiles } from '../building/sourceFolders.ts'
import type { BuildOptions, SnapshotLoadProgress } from '../workerProtocol.ts'
import { checkArchiveLimits } from './archiveTotals.ts'
import { type DiskFile, listFiles } from './files.ts'
import { finalizeSnapshot, type LoadedSnapshot } from './finalize.ts'
import { defaultLimits, type Limits } from './limits.ts'
import { LogFiles } from './logFiles.ts'
import { ObjectCollector } from './objectCollector.ts'
import type { Problems } from './problems.ts'
import { type ReadStats, SnapshotFileReader } from './snapshotFileReader.ts'

export interface ReadSnapshotOptions {
  readonly paths: readonly string[]
  readonly limits?: Limits
  readonly build?: BuildOptions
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
  readonly logs: LogFiles
  readonly built: BuiltFolders | undefined
  /** Lists of which a bundle has only a selection. */
  readonly selections: PartialLists
  /** Lists that a bundle's collector could not read. */
  readonly failedLists: PartialLists
}

const progressIntervalMs = 100
const notAppliedMessage =
  'The kustomization was not applied, so its patches are missing. Open its own folder, extracted from any archive, or the output of `kubectl kustomize`.'

/**
 * Reads all objects under the paths, adding per-file errors to `problems`.
 * @throws LimitExceededError or SnapshotTooLargeError if the whole snapshot exceeds a limit
 */
export async function readSnapshot(
  options: ReadSnapshotOptions,
  problems: Problems,
): Promise<ReadSnapshotResult> {
  const { paths, limits = defaultLimits, build = {} } = options
  const kinds = new BuiltInKinds()
  const open = async (folders: readonly string[]): Promise<readonly OpenedFolders[]> =>
    folders.length === 0 ? [] : (await import('../building/renderFolders.ts')).openFolders(folders, build)
  const files = await listFiles(paths, problems, limits)
  const listingProblems = [...problems.items]
  let opened = await open(await findSourceFolders(paths, listBuildFiles(files), files, kinds))
  const named = opened.flatMap(({ folders }) => folders)
  const plainFiles =
    named.length === 0 ? files : files.filter(({ path }) => !named.some(folder => isWithin(path, folder)))
  const plain = createReading(options, problems, kinds)
  await plain.read(plainFiles)
  // A folder with deliveries and no kustomization is recognized only by its objects.
  const found = (await findSourceFolders(paths, [...plain.collector.sourceFiles], files, kinds)).filter(
    folder => !isMostlyExported(folder, plain.collector),
  )
  if (found.length > 0) opened = await open([...named, ...found])
  if (opened.length === 0) return toResult(plain, problems, kinds, undefined)

  // The builds can use files that were just read as they are, so start again.
  plain.collector.kinds.clear()
  problems.clear()
  for (const { file, message } of listingProblems) problems.add(file, 0, message)
  const { renderFolders } = await import('../building/renderFolders.ts')
  const { addRenderings } = await import('../building/builtFolders.ts')
  const reading = createReading(options, problems, kinds)
  reading.reportProgress({ done: 0, total: 0 })
  const renderings = await renderFolders(opened, build, (done, total) =>
    reading.reportProgress({ done, total }),
  )
  const built = addRenderings(
    opened.flatMap(({ folders }) => folders),
    renderings,
    reading.collector,
    problems,
    kinds,
  )
  await reading.read(files.filter(({ path }) => paths.includes(path) || !built.covers(path)))
  return toResult(reading, problems, kinds, built)
}

interface Reading {
  readonly collector: ObjectCollector
  readonly stats: ReadStats
  readonly logs: LogFiles
  reportProgress(builds?: SnapshotLoadProgress['builds']): void
  read(files: readonly DiskFile[]): Promise<void>
}

function createReading(
  { limits = defaultLimits, onProgress }: ReadSnapshotOptions,
  problems: Problems,
  kinds: BuiltInKinds,
): Reading {
  const collector = new ObjectCollector(problems, kinds, limits.totalObjectBytes)
  const stats: ReadStats = { files: 0, bytes: 0, skippedLogs: 0, skippedFiles: 0, archiveEntries: 0 }
  const logs = new LogFiles()
  let bytesTotal: number | null = null
  let lastReportedAt = 0
  const reportProgress: Reading['reportProgress'] = builds => {
    const now = performance.now()
    if (now - lastReportedAt < progressIntervalMs) return
    lastReportedAt = now
    onProgress?.({
      fileCount: stats.files,
      objectCount: collector.objectCount,
      bytes: stats.bytes,
      bytesTotal,
      ...(builds && { builds }),
    })
  }
  const read: Reading['read'] = async files => {
    bytesTotal = files.reduce((sum, { bytes }) => sum + bytes, 0)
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
  }
  return { collector, stats, logs, reportProgress, read }
}

function toResult(
  { collector, stats, logs }: Reading,
  problems: Problems,
  builtInKinds: BuiltInKinds,
  built: BuiltFolders | undefined,
): ReadSnapshotResult {
  const { kubeletVersion, latestTimestamp, bundles } = collector
  problems.dismissNonObjects(file => bundles.isAuxiliary(file))
  const selections = bundles.findSelections(collector.kinds.values())
  const snapshot = finalizeSnapshot(collector, builtInKinds)
  for (const file of collector.kustomizations) problems.add(file, 0, notAppliedMessage)
  return {
    ...snapshot,
    built,
    files: stats.files + (built?.fileCount ?? 0),
    kubeletVersion,
    latestTimestamp,
    logs,
    selections: { ...selections, ...built?.selections },
    failedLists: { ...bundles.failedLists, ...built?.failedLists },
    notes: buildNotes(stats, snapshot, logs),
  }
}

function buildNotes(
  { skippedLogs, skippedFiles }: ReadStats,
  { addedNamespaces }: LoadedSnapshot,
  logFiles: LogFiles,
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
    addedNamespaces > 0 &&
      `${pluralize(addedNamespaces, 'namespace was', 'namespaces were')} inferred from the metadata of other objects.`,
  ].filter(note => note !== false)
}
