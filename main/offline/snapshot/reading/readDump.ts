import type { DumpProgress } from '../threads.ts'
import { findArchiveRefusal } from './archiveTotals.ts'
import { FileReader, type ReadFigures } from './fileReader.ts'
import { listFiles } from './files.ts'
import { type FinishedDump, finishDump } from './finish.ts'
import { Intake } from './intake.ts'
import { BuiltInKinds } from './kinds.ts'
import { defaultLimits, type Limits } from './limits.ts'
import { LogFiles } from './logFiles.ts'
import type { Problems } from './problems.ts'

export interface ReadDumpOptions {
  readonly paths: readonly string[]
  readonly limits?: Limits
  /** Called at most ten times per second. */
  readonly progress?: (progress: DumpProgress) => void
}

export interface ReadDump extends FinishedDump {
  readonly files: number
  /** The highest kubelet version of any Node, or empty. */
  readonly kubeletVersion: string
  /** The latest timestamp in any object, in milliseconds since the epoch, or 0. */
  readonly newest: number
  readonly notes: readonly string[]
  /** The notes that can change a verdict. */
  readonly warnings: readonly string[]
  readonly logs: LogFiles
}

const progressGap = 100

/**
 * Reads all objects under the paths, adding per-file errors to `problems`.
 * @throws LimitExceededError or SnapshotTooLargeError if the whole snapshot exceeds a limit
 */
export async function readDump(
  { paths, limits = defaultLimits, progress = () => undefined }: ReadDumpOptions,
  problems: Problems,
): Promise<ReadDump> {
  const builtIn = new BuiltInKinds()
  const intake = new Intake(problems, builtIn, limits.keptBytes)
  const figures: ReadFigures = { files: 0, bytes: 0, logs: 0, others: 0, inner: { count: 0 } }
  let bytesTotal: number | null = null
  let toldAt = 0
  const tick = (): void => {
    const now = performance.now()
    if (now - toldAt < progressGap) return
    toldAt = now
    progress({ files: figures.files, objects: intake.objects, bytes: figures.bytes, bytesTotal })
  }
  const files = await listFiles(paths, problems, limits)
  bytesTotal = files.reduce((sum, { bytes }) => sum + bytes, 0)
  const logs = new LogFiles()
  const archiveRefusal = await findArchiveRefusal(files, limits)
  const reader = new FileReader({ intake, problems, limits, figures, logs, tick, archiveRefusal })
  for (const file of files) await reader.read(file)
  const { kubeletVersion, newest } = intake
  const finished = finishDump(intake, builtIn)
  const warnings = warningsOf(intake.kustomizations.size)
  return {
    ...finished,
    files: figures.files,
    kubeletVersion,
    newest,
    logs,
    notes: notesOf(figures, finished, logs, warnings),
    warnings,
  }
}

const count = (number: number, one: string, many: string): string =>
  `${number.toLocaleString('en')} ${number === 1 ? one : many}`

function warningsOf(kustomizations: number): readonly string[] {
  if (kustomizations === 0) return []
  return [
    `${count(kustomizations, 'kustomization file was', 'kustomization files were')} not applied. To include patches and generated objects, open the output of \`kubectl kustomize\`.`,
  ]
}

function notesOf(
  { logs, others }: ReadFigures,
  { addedNamespaces }: FinishedDump,
  kept: LogFiles,
  warnings: readonly string[],
): readonly string[] {
  return [
    ...(kept.size === 0
      ? []
      : [
          `${count(kept.size, 'container log can be viewed from its Pod', 'container logs can be viewed from their Pods')}.`,
        ]),
    ...(kept.cut === 0
      ? []
      : [
          `Only the last 1 MB of ${count(kept.cut, 'archived log', 'archived logs')} was loaded. Extract the archive to see the full logs.`,
        ]),
    ...(kept.left === 0
      ? []
      : [
          `${count(kept.left, 'archived log was', 'archived logs were')} skipped to limit memory use. Extract the archive to see all logs.`,
        ]),
    ...(logs === 0 ? [] : [`${count(logs, 'log was', 'logs were')} skipped.`]),
    ...(others === 0 ? [] : [`${count(others, 'other file contains', 'other files contain')} no objects.`]),
    ...warnings,
    ...(addedNamespaces === 0
      ? []
      : [
          `${count(addedNamespaces, 'namespace was', 'namespaces were')} inferred from the metadata of other objects.`,
        ]),
  ]
}
