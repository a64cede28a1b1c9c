import type { DiagnosisDependencies } from '#main/cluster/diagnosis/index.ts'
import { LiveView, type SnapshotChecks, type ViewDependencies } from '#main/cluster/live/index.ts'
import { describeLoadGaps, LiveModel } from '#main/cluster/model/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import type { Steps } from '#shared/async/index.ts'
import { pause } from '#shared/async/index.ts'
import { notInSnapshotReason } from '#shared/errors/index.ts'
import type { ForecastStatus, LoadStatus, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, getMinorOrNewest } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import type { OpenAdmissionSession } from './admissionSession.ts'
import type { ForecastInput, WithGaps } from './rules/context.ts'

export interface ForecastDependencies
  extends ViewDependencies,
    Pick<SnapshotChecks, 'sourcesFor'>,
    Pick<DiagnosisDependencies, 'getSnapshotTime'> {
  readonly openAdmission: OpenAdmissionSession
}

interface WatchOptions<Value> {
  readonly context: ContextId
  readonly notify: () => void
  readonly overlay?: Overlay
  /** Whether Pods without a certain prediction may be sent as dry runs. Default: false. */
  readonly sendsDryRuns?: boolean
  /** Sent until the first result is final, because a result from partly loaded objects can raise false alarms. */
  readonly initial: Value
  compute(input: ForecastInput): Steps<WithGaps<Value>>
}

const loadingPauseMs = 5
const pollMs = 10
const maxWaitMs = 5000
const minRefreshPauseMs = 2000
/** A final result is kept while a newer one loads, but no longer than this. */
const maxReloadMs = 30_000

const gapSummaries = new Map<string, (kinds: string) => string>([
  ['Forbidden', kinds => `Could not check these kinds everywhere, because you cannot list them: ${kinds}.`],
  [notInSnapshotReason, kinds => `The snapshot may not include every object of these kinds: ${kinds}.`],
])

/** Runs a forecast until everything that it asks for has loaded, and again when the cluster changes. */
export function watchForecast<Value>(
  deps: ForecastDependencies,
  { context, notify, overlay = new Overlay([]), sendsDryRuns, initial, compute }: WatchOptions<Value>,
): StreamSource<unknown, Value & ForecastStatus> {
  const { watches, clock } = deps
  const api = deps.contexts.get(context)
  const loading = { ...initial, complete: false, gaps: [] }
  let latest: Value & ForecastStatus = loading
  let loadingSince: number | null = null
  let pauseMs = loadingPauseMs
  const view = new LiveView({ api, watches, clock, notify, getPauseMs: () => pauseMs })
  const liveModel = view.register(new LiveModel(view, clock))
  const admission = view.register(deps.openAdmission(view, overlay, sendsDryRuns))
  const closing = new AbortController()
  const stream = view.start(async sources => {
    // A workload with half of its Pods loaded seems to need new ones, and placing those is costly.
    const deadline = clock.elapsed() + maxWaitMs
    while (!(await liveModel.catchUp()) && clock.elapsed() < deadline && !closing.signal.aborted)
      await pause(clock, pollMs, closing.signal)
    if (closing.signal.aborted) return latest
    let durationMs = 0
    const { value, status } = await liveModel.read(deps.sourcesFor(context, sources), null, async model => {
      const startedAt = clock.elapsed()
      const minor = getMinorOrNewest(api.session.state.get().serverVersion)
      const result = await backgroundSlicer.run(
        compute({ model, admission, minor, now: deps.getSnapshotTime(context) ?? clock.now() }),
      )
      durationMs = clock.elapsed() - startedAt
      return result
    })
    const complete = admission.sync() && status.complete
    pauseMs = complete
      ? Math.max(minRefreshPauseMs, 50 * durationMs)
      : Math.max(loadingPauseMs, durationMs / 4)
    loadingSince = complete ? null : (loadingSince ?? clock.elapsed())
    if (loadingSince === null) latest = toResult(value, status)
    else if (clock.elapsed() - loadingSince > maxReloadMs) latest = loading
    return latest
  })
  return {
    ...stream,
    close() {
      closing.abort()
      stream.close()
    },
  }
}

function toResult<Value>(
  { unneededKinds, ...value }: WithGaps<Value>,
  status: LoadStatus,
): Value & ForecastStatus {
  const unreadable = status.unreadable.filter(
    ({ kind, error }) => error.kind !== 'denied' || !unneededKinds?.has(kind),
  )
  // A policy can use an object of any kind as its parameter.
  const skipped = unreadable.length < status.unreadable.length && {
    notPredicted: [...(value.notPredicted ?? []), 'policies that you cannot read'],
  }
  return {
    ...(value as Value),
    ...skipped,
    complete: true,
    gaps: listGaps({ ...status, unreadable }, value.gaps),
  }
}

/** A user with one namespace, or a small snapshot, lacks a dozen kinds for one reason. */
function listGaps(status: LoadStatus, others: readonly string[]): readonly string[] {
  const gaps = new Set([...describeLoadGaps(status), ...others])
  const summaries = [...Map.groupBy(status.unreadable, ({ error }) => error.reason)].flatMap(
    ([reason = '', group]) => {
      const summarize = gapSummaries.get(reason)
      if (summarize === undefined || group.length < 2) return []
      for (const { error } of group) gaps.delete(error.message)
      return summarize(
        group
          .map(({ kind }) => kind)
          .sort()
          .join(', '),
      )
    },
  )
  return [...summaries, ...gaps]
}
