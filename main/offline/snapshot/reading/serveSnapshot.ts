import { parentPort } from 'node:worker_threads'
import { createSnapshotServer } from '#main/offline/simulator/server/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { BuiltFolders } from '../building/builtFolders.ts'
import { getMemoryLimit, outOfMemoryError } from '../memory.ts'
import type {
  SnapshotLoadProgress,
  SnapshotLoadReport,
  SnapshotWorkerMessage,
  SnapshotWorkerOptions,
  SnapshotWorkerRequest,
} from '../workerProtocol.ts'
import { LimitExceededError } from './files.ts'
import { defaultLimits } from './limits.ts'
import { SnapshotTooLargeError } from './objectCollector.ts'
import { Problems } from './problems.ts'
import { type ReadSnapshotResult, readSnapshot } from './readSnapshot.ts'
import { createSnapshotPodLogs } from './snapshotLogs.ts'

/** Reads a snapshot, reports the result and serves it until the worker is terminated. */
export async function serveSnapshot(
  { paths, name, socketPath, assumeComplete = false, build = {} }: SnapshotWorkerOptions,
  postMessage: (message: SnapshotWorkerMessage) => void,
): Promise<void> {
  const problems = new Problems()
  const buildReport = (snapshot?: ReadSnapshotResult): SnapshotLoadReport => ({
    problems: problems.items,
    problemCount: problems.count,
    notes: snapshot?.notes ?? [],
    ...(snapshot?.built && { repository: snapshot.built.summary }),
  })
  try {
    const limits = {
      ...defaultLimits,
      totalObjectBytes: Math.min(defaultLimits.totalObjectBytes, getMemoryLimit()),
    }
    const onProgress = (progress: SnapshotLoadProgress): void => postMessage({ kind: 'progress', progress })
    const snapshot = await readSnapshot({ paths, limits, onProgress, build }, problems)
    const { files: fileCount, objectCount, kindCount, includedKinds, latestTimestamp } = snapshot
    if (objectCount === 0) {
      postMessage({
        kind: 'failed',
        error: noObjectsError(name, problems, snapshot.built),
        report: buildReport(snapshot),
      })
      return
    }
    if (assumeComplete && problems.count > 0) {
      postMessage({ kind: 'failed', error: incompleteError(name, problems), report: buildReport(snapshot) })
      return
    }
    // Loaded on demand, because it needs the admission code.
    if (assumeComplete) (await import('./complete.ts')).addControlPlaneDefaults(snapshot.store)
    const server = createSnapshotServer(snapshot.store, {
      extraKinds: snapshot.extraKinds,
      hasKind: ({ group, resource }) =>
        assumeComplete || includedKinds.has(`${group}/${resource}`) || resource === 'namespaces',
      versionInfo: inferVersionInfo(snapshot),
      logs: createSnapshotPodLogs(snapshot.logs),
      user: { username: '', groups: [] },
      readOnlyReason: `${name} is an offline snapshot and cannot be changed`,
      noDryRunReason: `dry run is unavailable because ${name} is an offline snapshot`,
      log: text => postMessage({ kind: 'log', text }),
    })
    await server.listen(socketPath)
    if (snapshot.built) servePositions(snapshot.built)
    postMessage({
      kind: 'read',
      fileCount,
      objectCount,
      kindCount,
      includedKinds: [...includedKinds],
      latestTimestamp,
      partialLists: { ...(!assumeComplete && snapshot.selections), ...snapshot.failedLists },
      coverage: snapshot.built?.coverage,
      hasDataLoss: problems.hasDataLoss,
      report: buildReport(snapshot),
    })
  } catch (error) {
    const errorBody = toErrorBody(error, name)
    if (errorBody === null) throw error
    postMessage({ kind: 'failed', error: errorBody, report: buildReport() })
  }
}

function servePositions({ locate }: BuiltFolders): void {
  parentPort?.on('message', (request: SnapshotWorkerRequest) => {
    if (request.kind === 'locate') request.replyPort.postMessage(request.objects.map(locate))
  })
}

function noObjectsError(name: string, problems: Problems, built: BuiltFolders | undefined): AppErrorBody {
  if (built !== undefined)
    return {
      kind: 'badConfig',
      message: `No objects could be built from ${name}.`,
      causes: formatFirstProblems({ items: [...problems.items, ...built.summary.gaps] }),
    }
  const reason =
    problems.count === 0
      ? 'The files contain no Kubernetes objects. Open the output of `kubectl get -o yaml`, a must-gather, or manifests.'
      : 'The files could not be parsed. See the list of problems.'
  return {
    kind: 'badConfig',
    message: `No objects found in ${name}. ${reason}`,
    causes: formatFirstProblems(problems),
  }
}

/** Unreadable files are fatal with `assumeComplete`, since they may contain an admission policy. */
function incompleteError(name: string, problems: Problems): AppErrorBody {
  return {
    kind: 'badConfig',
    message: `Cannot assume that ${name} is complete, because part of it could not be read. Fix the files, or open them without that option.`,
    causes: formatFirstProblems(problems),
  }
}

function formatFirstProblems({ items }: Pick<Problems, 'items'>): readonly string[] {
  return items
    .slice(0, 3)
    .map(({ file, line, message }) => `${file}${line === undefined ? '' : `:${line}`}: ${message}`)
}

function toErrorBody(error: unknown, name: string): AppErrorBody | null {
  if (isAppError(error)) return error.body
  if (error instanceof LimitExceededError)
    return { kind: 'badConfig', message: `Cannot open ${name}. ${error.message}` }
  if (!(error instanceof SnapshotTooLargeError)) return null
  return outOfMemoryError(name)
}

/** Snapshots do not record the server version, so use the kubelet version as a lower bound. */
function inferVersionInfo({ kubeletVersion }: ReadSnapshotResult): object {
  const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(kubeletVersion) ?? []
  if (kubeletVersion === '') return { major, minor, gitVersion: 'dump' } // Marks an unknown version.
  return { major, minor, gitVersion: `nodes ${kubeletVersion}`, kubeletVersion }
}
