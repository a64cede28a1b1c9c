import { LiveView, type SnapshotChecks, type ViewDependencies } from '#main/cluster/live/index.ts'
import { CachingJobWorker } from '#main/platform/workers/cachingJobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { NetworkQuery, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, isEqual, type SourceLoadState } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { NetworkReader, type NetworkSnapshot } from './inputs.ts'

export type NetworkRequest =
  | NetworkQuery
  | Readonly<Record<'changes' | 'backendChanges', readonly ObjectChange[]>>

export interface NetworkJob {
  /** Null if the worker already has the current inputs, so that they are not copied again. */
  readonly inputs: NetworkSnapshot | null
  readonly query: NetworkRequest
}

export type NetworkOptions = ViewDependencies & Pick<SnapshotChecks, 'sourcesFor'>

const debounceMs = 400

/** Watches the inputs and reruns the query in a dedicated worker whenever the inputs or query change. */
export function openNetworkStream<Result>(
  { contexts, watches, clock, sourcesFor }: NetworkOptions,
  context: ContextId,
  initialQuery: NetworkRequest,
  notify: () => void,
): StreamSource<
  NetworkRequest,
  { readonly sources: readonly SourceLoadState[]; readonly result: Result | null }
> {
  const api = contexts.get(context)
  const worker = new CachingJobWorker<NetworkJob, Result>({
    url: workerUrl(import.meta.url, 'network-worker'),
    memoryMb: 1024,
    youngGenerationMb: 12,
    timeoutMs: 120_000,
    idleMs: null,
  })
  const liveView = new LiveView({ api, watches, clock, notify, debounceMs })
  const reader = new NetworkReader(liveView)
  let [query, isClosed, hasNewResult] = [initialQuery, false, false]
  let inputs: NetworkSnapshot | null = null
  const runIfChanged = (): void => {
    const lastJob = worker.last?.job
    if (inputs === null || (lastJob?.inputs === inputs && lastJob.query === query)) return
    const changedInputs = lastJob?.inputs === inputs ? null : inputs
    void worker.start({ inputs, query }, onDone, { inputs: changedInputs, query })
  }
  const onDone = (): void => {
    hasNewResult = true
    notify()
  }
  const stream = liveView.start(sources => {
    const current = reader.read(sourcesFor(context, sources))
    // Most Pod updates do not affect reachability.
    if (current.inputs !== null && !isEqual(current.inputs, inputs)) inputs = current.inputs
    runIfChanged()
    return current.loadStates
  })
  let statuses: readonly SourceLoadState[] = []
  return {
    nextValue() {
      if (isClosed) return undefined
      runIfChanged()
      const nextStatuses = stream.nextValue()
      if (nextStatuses === undefined && !hasNewResult) return undefined
      statuses = nextStatuses ?? statuses
      hasNewResult = false
      return { sources: statuses, result: worker.last?.job.query === query ? worker.last.result : null }
    },
    update(next) {
      query = next
      runIfChanged()
    },
    close() {
      isClosed = true
      stream.close()
      worker.close()
    },
  }
}
