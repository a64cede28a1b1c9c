import { createSnapshotServer } from '#main/offline/simulator/server/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { memoryShare } from '../memory.ts'
import type { DumpProgress, DumpReport, FromWorker, WorkerStart } from '../threads.ts'
import { dumpPodLogs } from './dumpLogs.ts'
import { Refused } from './files.ts'
import { DumpTooLarge } from './intake.ts'
import { defaultLimits } from './limits.ts'
import { Problems } from './problems.ts'
import { type ReadDump, readDump } from './readDump.ts'

/** Reads a snapshot, reports the result and serves it until the worker is terminated. */
export async function serveDump(
  { paths, name, socketPath, assumeComplete = false }: Extract<WorkerStart, { readonly serves: 'dump' }>,
  tell: (message: FromWorker) => void,
): Promise<void> {
  const problems = new Problems()
  const report = (dump?: ReadDump): DumpReport => ({
    problems: problems.kept,
    problemCount: problems.count,
    notes: dump?.notes ?? [],
    ...(dump?.warnings.length ? { warnings: dump.warnings } : {}),
  })
  try {
    const limits = { ...defaultLimits, keptBytes: Math.min(defaultLimits.keptBytes, memoryShare()) }
    const tellProgress = (progress: DumpProgress): void => tell({ kind: 'progress', progress })
    const dump = await readDump({ paths, limits, progress: tellProgress }, problems)
    const { files, objects, kindCount, held, newest } = dump
    if (objects === 0) {
      tell({ kind: 'failed', error: nothingFound(name, problems), report: report(dump) })
      return
    }
    if (assumeComplete && problems.count > 0) {
      tell({ kind: 'failed', error: notComplete(name, problems), report: report(dump) })
      return
    }
    // Loaded on demand, because it needs the admission code.
    if (assumeComplete) (await import('./complete.ts')).completeStore(dump.store)
    const server = createSnapshotServer(dump.store, {
      kinds: dump.kinds,
      holds: ({ group, resource }) =>
        assumeComplete || held.has(`${group}/${resource}`) || resource === 'namespaces',
      versionAnswer: versionOf(dump),
      logs: dumpPodLogs(dump.logs),
      user: { username: '', groups: [] },
      readOnlyReason: `${name} is an offline snapshot and cannot be changed`,
      noDryRunReason: `dry run is unavailable because ${name} is an offline snapshot`,
      log: text => tell({ kind: 'log', text }),
    })
    await server.listen(socketPath)
    tell({
      kind: 'read',
      files,
      objects,
      kinds: kindCount,
      held: [...held],
      newest,
      isDamaged: problems.mayHideObjects,
      report: report(dump),
    })
  } catch (error) {
    const words = wordsFor(error, name)
    if (words === null) throw error
    tell({ kind: 'failed', error: words, report: report() })
  }
}

function nothingFound(name: string, problems: Problems): AppErrorBody {
  const why =
    problems.count === 0
      ? 'The files contain no Kubernetes objects. Open the output of `kubectl get -o yaml`, a must-gather, or manifests.'
      : 'The files could not be parsed. See the list of problems.'
  return {
    kind: 'badConfig',
    message: `No objects found in ${name}. ${why}`,
    causes: firstProblems(problems),
  }
}

/** The unreadable part may be the policy that changes a verdict. */
function notComplete(name: string, problems: Problems): AppErrorBody {
  return {
    kind: 'badConfig',
    message: `Cannot assume that ${name} is complete, because part of it could not be read. Fix the files, or open them without that option.`,
    causes: firstProblems(problems),
  }
}

function firstProblems({ kept }: Problems): readonly string[] {
  return kept
    .slice(0, 3)
    .map(({ file, line, message }) => `${file}${line === undefined ? '' : `:${line}`}: ${message}`)
}

function wordsFor(error: unknown, name: string): AppErrorBody | null {
  if (error instanceof Refused) return { kind: 'badConfig', message: `Cannot open ${name}. ${error.message}` }
  if (!(error instanceof DumpTooLarge)) return null
  return {
    kind: 'badConfig',
    message: `Not enough memory to open the snapshot ${name}. Open a subfolder or fewer files.`,
  }
}

/** Snapshots do not record the server version, so use the kubelet version as a lower bound. */
function versionOf({ kubeletVersion }: ReadDump): object {
  const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(kubeletVersion) ?? []
  if (kubeletVersion === '') return { major, minor, gitVersion: 'dump' }
  return { major, minor, gitVersion: `nodes ${kubeletVersion}`, kubeletVersion }
}
