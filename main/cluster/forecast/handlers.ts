import { mapStream, shareStream, waitForSettled } from '#main/cluster/live/index.ts'
import { toPlaceholderName } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type {
  AdviceSubject,
  Forecast,
  ForecastStatus,
  HandlersOf,
  OutageForecast,
  Risks,
  StreamSource,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { forecastChange } from './rules/change.ts'
import { type ForecastInput, notPredicted, type WithGaps } from './rules/context.ts'
import { type DrainReport, findBlockingPdbs } from './rules/drainBudgets.ts'
import { findBlockingWebhooks, type ObservedWebhook } from './rules/drainWebhooks.ts'
import { type FixForecast, forecastFix } from './rules/fix.ts'
import { forecastOutage } from './rules/outage.ts'
import { isUndoneDeletion } from './rules/removals.ts'
import { forecastRisks } from './rules/risks.ts'
import { type ForecastDependencies, watchForecast } from './watchForecast.ts'

const noOutage: Omit<OutageForecast, keyof ForecastStatus> = {
  podCount: 0,
  during: [],
  lasting: [],
  recovery: 'unknown',
  notes: [],
  notPredicted,
}
const noForecast: Forecast = { breaks: [], resolves: [], notes: [], notPredicted }

export function createForecastHandlers(deps: ForecastDependencies): HandlersOf<'forecast'> {
  const initial: Omit<Risks, keyof ForecastStatus> = { risks: [], notPredicted }
  const watchRisks = shareStream(({ context }, notify) =>
    watchForecast(deps, { context, notify, initial, compute: forecastRisks }),
  )
  return {
    'forecast.risks': ({ context }, notify) => watchRisks(deps.contexts.get(context), notify),
    'forecast.outage': ({ context, target }, notify) =>
      mapStream(
        watchForecast(deps, {
          context,
          notify,
          initial: noOutage,
          compute: input => forecastOutage(input, target),
        }),
        (outage): OutageForecast =>
          outage.recovery === 'recovers' && outage.gaps.length > 0
            ? { ...outage, recovery: 'unknown' }
            : outage,
      ),
  }
}

/** The forecast for planned writes. */
export function watchChangeForecast(
  deps: ForecastDependencies,
  context: ContextId,
  planned: Overlay,
  sendsDryRuns: boolean,
  notify: () => void,
): StreamSource<unknown, Forecast & ForecastStatus> {
  const overlay = new Overlay(
    planned.changes.filter(change => !isUndoneDeletion(change)).map(withGeneratedName),
  )
  const stream = watchForecast(deps, {
    context,
    notify,
    overlay,
    sendsDryRuns,
    initial: noForecast,
    compute: input => forecastChange(input, overlay.changes),
  })
  // What could not be checked may keep a problem alive.
  return mapStream(stream, forecast => (forecast.gaps.length > 0 ? { ...forecast, resolves: [] } : forecast))
}

interface FixQuery {
  readonly context: ContextId
  readonly problem: AdviceSubject
  readonly change: ObjectChange
}

/** What one write does to a problem. Sends no dry runs. */
export function checkFix(
  deps: ForecastDependencies,
  { context, problem, change }: FixQuery,
  signal: AbortSignal,
): Promise<FixForecast & ForecastStatus> {
  const initial: FixForecast = { effect: 'unseen', obstacle: '', breaks: [] }
  const options = { context, initial, overlay: new Overlay([change]) }
  return waitForSettled(
    notify =>
      watchForecast(deps, { ...options, notify, compute: input => forecastFix(input, change, problem) }),
    ({ complete }) => complete,
    signal,
  )
}

function withGeneratedName(change: ObjectChange, index: number): ObjectChange {
  const { after } = change
  if (after === null || after.metadata.name) return change
  return {
    ...change,
    after: { ...after, metadata: { ...after.metadata, name: toPlaceholderName(after, index) } },
  }
}

interface DrainQuery {
  readonly context: ContextId
  /** Limits the PodDisruptionBudgets. Empty for all namespaces. */
  readonly namespace: string
  readonly webhooks: readonly ObservedWebhook[]
  readonly metricsError: string | undefined
}

type DrainBlockers = Readonly<Record<'pdbs' | 'webhooks', DrainReport>>

/** What the drains of all nodes, one at a time, would run into. */
export function forecastDrains(
  deps: ForecastDependencies,
  { context, namespace, webhooks, metricsError }: DrainQuery,
  signal: AbortSignal,
): Promise<DrainBlockers & ForecastStatus> {
  const empty: DrainReport = { blockers: [], gaps: [] }
  function* compute(input: ForecastInput): Steps<WithGaps<DrainBlockers>> {
    return {
      pdbs: yield* findBlockingPdbs(input, namespace),
      webhooks: yield* findBlockingWebhooks(input, webhooks, metricsError),
      gaps: [],
    }
  }
  return waitForSettled(
    notify => watchForecast(deps, { context, notify, initial: { pdbs: empty, webhooks: empty }, compute }),
    ({ complete }) => complete,
    signal,
  )
}
