import { getRequestBudget, readServerMetrics } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { AdmissionMetrics, addCounts, resolveCanceledCalls } from '#shared/admission/health/metrics.ts'
import type { MetricsStatus, Observation } from '#shared/admission/health/types.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { type AppErrorKind, isAppError, isCanceled } from '#shared/errors/index.ts'
import { Poller } from './poller.ts'

/** Short enough to detect a failure within 70 s, including rate limiting and a follow-up scrape. */
const intervalMs = 35_000
/** Delay before a second scrape if the initial totals contain failures. CLI commands wait for it. */
const confirmDelayMs = 1000
const maxResetsPerInterval = 4
const maxObservations = 30
const maxServerProcesses = 8

const transientErrorKinds: ReadonlySet<AppErrorKind> = new Set(['unreachable', 'loginNeeded', 'throttled'])

/** Scrapes the API server's metrics periodically and records the webhook calls between scrapes. */
export class MetricsPoller {
  status: MetricsStatus = { state: 'notRead', reason: 'Loading metrics…' }
  metrics: AdmissionMetrics | null = null
  /** By series, oldest first. Intervals without calls are omitted. */
  readonly observations = new Map<string, readonly Observation[]>()
  /** The last scrape of each API server process. A load balancer can switch between replicas. */
  readonly #lastScrapes = new Map<number, { readonly at: number; readonly metrics: AdmissionMetrics }>()
  readonly #abortController = new AbortController()
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #poll: Poller
  #queue: Promise<unknown> = Promise.resolve()
  #resetCount = 0
  #isResetPending = false

  constructor(session: ClusterSession, clock: Clock, onChange: () => void) {
    this.#session = session
    this.#clock = clock
    this.#onChange = onChange
    let isFollowUp = false
    this.#poll = new Poller(session, clock, intervalMs, async () => {
      this.#resetCount = 0
      const added = [...(await this.scrape()).values()]
      // If an interval has both successes and failures, scrape again soon to learn the current state.
      isFollowUp =
        !isFollowUp && added.some(({ counts: { calls = 0, failed = 0 } }) => failed > 0 && failed < calls)
      const shouldRetry =
        this.status.state === 'unreadable' && transientErrorKinds.has(this.status.error.kind)
      return isFollowUp || shouldRetry ? 'shortInterval' : 'normalInterval'
    })
  }

  /** Scrapes the metrics now and returns the new observations by series. */
  scrape(): Promise<ReadonlyMap<string, Observation>> {
    const result = this.#queue.then(() => this.#scrape())
    this.#queue = result
    return result
  }

  /** Starts a new interval, to separate the calls before a configuration change from those after it. */
  resetBaseline(): void {
    if (this.#isResetPending || this.status.state !== 'read' || this.#resetCount++ >= maxResetsPerInterval)
      return
    this.#isResetPending = true
    getRequestBudget(this.#session, this.#clock).spend(1)
    void this.scrape()
  }

  close(): void {
    this.#poll.close()
    this.#abortController.abort()
  }

  async #scrape(): Promise<ReadonlyMap<string, Observation>> {
    const { signal } = this.#abortController
    let added = new Map<string, Observation>()
    this.#isResetPending = false
    try {
      added = this.#record(this.#clock.now(), await fetchAdmissionMetrics(this.#session, signal))
      if (this.status.state === 'notRead' && [...added.values()].some(({ counts }) => counts.failed)) {
        await pause(this.#clock, confirmDelayMs, signal)
        added = this.#record(this.#clock.now(), await fetchAdmissionMetrics(this.#session, signal))
      }
      this.status = { state: 'read', sampledAt: this.#clock.now() }
    } catch (error) {
      if (signal.aborted || isCanceled(error)) return added
      if (!isAppError(error)) throw error
      this.status = { state: 'unreadable', error: error.body }
    }
    this.#onChange()
    return added
  }

  #record(at: number, metrics: AdmissionMetrics): Map<string, Observation> {
    const previous = this.#lastScrapes.get(metrics.startedAt)
    if (previous === undefined && this.#lastScrapes.size >= maxServerProcesses) this.#lastScrapes.clear()
    this.#lastScrapes.set(metrics.startedAt, { at, metrics })
    this.metrics = metrics
    const { clockSkewMs = 0 } = this.#session.state.get()
    const from = previous?.at ?? Math.min(metrics.startedAt - clockSkewMs, at)
    const added = new Map<string, Observation>()
    for (const [series, totals] of metrics.series) {
      if (series.startsWith('policy/')) continue
      const counts = resolveCanceledCalls(addCounts(totals, previous?.metrics.series.get(series) ?? {}, -1))
      if (!(counts.calls || counts.failed) || Object.values(counts).some(count => count < 0)) continue
      const source = previous ? 'metrics' : 'totals'
      const observation: Observation = { source, from, at, counts }
      added.set(series, observation)
      const history = this.observations.get(series) ?? []
      this.observations.set(series, [...history, observation].slice(-maxObservations))
    }
    return added
  }
}

/**
 * Streams `/metrics` and keeps only the admission series.
 * @throws AppError
 */
export async function fetchAdmissionMetrics(
  session: ClusterSession,
  signal: AbortSignal,
): Promise<AdmissionMetrics> {
  const metrics = new AdmissionMetrics()
  await readServerMetrics(session, signal, line => metrics.addLine(line))
  return metrics
}
