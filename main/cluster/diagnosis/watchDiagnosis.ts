import { LiveView, type ViewDependencies } from '#main/cluster/live/index.ts'
import { type ClusterModel, combineLoadStatus, LiveModel, type Scope } from '#main/cluster/model/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import type { LoadStatus, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { Candidates } from './candidates.ts'
import { type EvidenceSources, LiveEvidence } from './liveEvidence.ts'
import { Diagnosis } from './rules/diagnosis.ts'

export interface DiagnosisDependencies extends ViewDependencies {
  readonly evidence: EvidenceSources
  /** The time of a snapshot in milliseconds since the epoch. Null for a live cluster. */
  readonly getSnapshotTime: (context: ContextId) => number | null
}

/** A projection of the diagnosis, such as a map or the problem list. */
export interface DiagnosisQuery<Value> {
  getScope(): Promise<Scope | null> | Scope | null
  /** Must yield to the event loop regularly. */
  compute(diagnosis: Diagnosis): Promise<Value>
}

interface WatchOptions<Value, Update> {
  readonly context: ContextId
  readonly notify: () => void
  /** The minimum time between two computations, once everything has loaded. */
  readonly intervalMs: number
  createQuery(liveModel: Pick<LiveModel, 'graph' | 'isComplete'>): DiagnosisQuery<Value>
  onUpdate?(update: Update): void
}

const loadingIntervalMs = 20
/** A grace period can expire without a watch event. */
const refreshMs = 10_000

/** Streams the result of a query. After an update, the next value is always sent, and reflects that update. */
export function watchDiagnosis<Value extends Partial<LoadStatus>, Update = unknown>(
  deps: DiagnosisDependencies,
  { context, notify, intervalMs, createQuery, onUpdate }: WatchOptions<Value, Update>,
): StreamSource<Update, Value & LoadStatus> {
  const { watches, clock } = deps
  const api = deps.contexts.get(context)
  let pauseMs = 0
  let updateCount = 0
  const view = new LiveView({ api, watches, clock, notify, refreshMs, getPauseMs: () => pauseMs })
  const liveModel = view.register(new LiveModel(view, clock))
  const evidence = view.register(new LiveEvidence(deps.evidence, api, view.onChange))
  const candidates = new Candidates(liveModel.graph)
  const query = createQuery(liveModel)

  const diagnose = async (model: ClusterModel): Promise<Value> => {
    const startedAt = clock.elapsed()
    const isScopeLoaded = liveModel.isComplete
    const now = deps.getSnapshotTime(context) ?? clock.now()
    evidence.update()
    const diagnosis = new Diagnosis({ model, evidence, now, candidates: candidates.resources })
    const value = await query.compute(diagnosis)
    for (const [resource, targetIds] of isScopeLoaded ? diagnosis.healthy : []) {
      candidates.markHealthy(resource, targetIds)
      if (backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
    }
    // Slow computations run less often.
    pauseMs = 4 * Math.min(500, clock.elapsed() - startedAt)
    return value
  }

  const stream = view.start(async sources => {
    const seenUpdates = updateCount
    do await backgroundSlicer.pause()
    while (evidence.openNext())
    const { value, status } = await liveModel.read(sources, await query.getScope(), diagnose)
    const coverage = combineLoadStatus([status, { complete: evidence.syncTraces() }, value])
    pauseMs = Math.max(pauseMs, coverage.complete ? intervalMs : loadingIntervalMs)
    return { seenUpdates, value: { ...value, ...coverage } }
  }, onUpdate)

  return {
    nextValue() {
      const next = stream.nextValue()
      return next?.seenUpdates === updateCount ? next.value : undefined
    },
    update(update) {
      updateCount++
      stream.update(update)
    },
    close: stream.close,
  }
}
