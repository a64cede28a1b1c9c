import { LRUCache } from 'lru-cache'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { EventIndex } from '#shared/admission/health/events.ts'
import type { CallHistory, CallTarget, Observation } from '#shared/admission/health/types.ts'
import { parseFailedWebhookName } from '#shared/admission/health/verdict.ts'
import { type Clock, getOrCreate, Observable, type Unsubscribe } from '#shared/async/index.ts'
import { isMissingParameterError, type ObservedError } from '../staleParameters.ts'
import { MetricsPoller } from './metricsPoller.ts'
import { WarningEventPoller } from './warningEventPoller.ts'

/** Controllers retry at least every 1,000 s, so an older event means that the failure has ended. */
const maxEventAgeMs = 1_200_000
const maxEntries = 5000

type ConfigRevision = Pick<CallTarget, 'fingerprint'> & Omit<CallHistory, 'observations'>

const instances = new WeakMap<ApiClient, ObservedCalls>()

/**
 * Tracks webhook call outcomes from API server metrics, Warning events, request errors and manual webhook
 * tests. One reference-counted instance exists per context.
 */
export class ObservedCalls {
  readonly metricsPoller: MetricsPoller
  readonly eventPoller: WarningEventPoller
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #version = new Observable(0)
  /** The last error by webhook name, and the last test by `CallTarget.id`. */
  readonly #results = new LRUCache<string, Observation>({ max: maxEntries })
  readonly #revisions = new LRUCache<string, ConfigRevision>({ max: maxEntries })
  readonly #unsubscribe: Unsubscribe
  readonly #notifyChanged = (): void => this.#version.set(this.#version.get() + 1)
  #refCount = 0
  #parameterError: ObservedError | undefined

  static acquire(
    api: ApiClient,
    clock: Clock,
    onChange: () => void,
  ): { calls: ObservedCalls; release: Unsubscribe } {
    const calls = getOrCreate(instances, api, () => new ObservedCalls(api, clock))
    calls.#refCount++
    const unsubscribe = calls.#version.subscribe(onChange)
    const release = (): void => {
      unsubscribe()
      if (--calls.#refCount > 0) return
      instances.delete(api)
      calls.metricsPoller.close()
      calls.eventPoller.close()
      calls.#unsubscribe()
    }
    return { calls, release }
  }

  /** Refreshes the metrics early if `error` names a failed webhook, since the error may be outdated. */
  static recheck(api: ApiClient, error: string): void {
    if (parseFailedWebhookName(error) !== undefined) instances.get(api)?.metricsPoller.resetBaseline()
  }

  private constructor(api: ApiClient, clock: Clock) {
    this.#api = api
    this.#clock = clock
    this.metricsPoller = new MetricsPoller(api.session, clock, this.#notifyChanged)
    this.eventPoller = new WarningEventPoller(api, clock, this.#notifyChanged)
    this.#unsubscribe = api.session.lastError.subscribe(() => {
      const message = api.session.lastError.get()?.message ?? ''
      if (isMissingParameterError(message)) {
        this.#parameterError = { message, at: this.#serverTime, namespace: '' }
        this.#notifyChanged()
      }
      const name = parseFailedWebhookName(message)
      if (name !== undefined) this.record(name, createObservation('error', clock.now(), message))
    })
  }

  get events(): EventIndex {
    return this.eventPoller.events
  }

  get #serverTime(): number {
    return this.#clock.now() + (this.#api.session.state.get().clockSkewMs ?? 0)
  }

  /** Recent "no params found" errors of controllers and of Gatehouse's own requests. */
  get parameterErrors(): readonly ObservedError[] {
    const events = (this.events.get('/') ?? [])
      .filter(({ message }) => isMissingParameterError(message))
      .map(({ message, at, involvedObject }) => ({ message, at, namespace: involvedObject.ref.namespace }))
    return [this.#parameterError ?? [], events]
      .flat()
      .filter(({ at }) => this.#serverTime - at < maxEventAgeMs)
  }

  record(key: string, observation: Observation): void {
    this.#results.set(key, observation)
    this.#notifyChanged()
  }

  /** Returns the observed calls for a webhook, and records when its configuration last changed. */
  getEvidence({ id, series, name, fingerprint, modifiedAt }: CallTarget): CallHistory {
    const now = this.#clock.now()
    const { clockSkewMs = 0 } = this.#api.session.state.get()
    const changedAt = Math.min(modifiedAt - clockSkewMs, now)
    let revision = this.#revisions.get(id) ?? { fingerprint, changedAt, isChangeObserved: false }
    if (fingerprint !== null && fingerprint !== revision.fingerprint) {
      revision = { fingerprint, changedAt: now, isChangeObserved: true }
      this.metricsPoller.resetBaseline()
    }
    if (fingerprint !== null) this.#revisions.set(id, revision)
    const events = (this.events.get(name) ?? [])
      .filter(({ message }) => parseFailedWebhookName(message) === name)
      .map(({ at, message }) => createObservation('error', at - clockSkewMs, message))
      .filter(({ at }) => now - at < maxEventAgeMs || at < revision.changedAt)
    const results = [name, id].flatMap(key => this.#results.get(key) ?? [])
    return {
      ...revision,
      observations: [...events, ...results, ...(this.metricsPoller.observations.get(series) ?? [])],
    }
  }
}

export function createObservation(source: 'error' | 'test', at: number, error?: string): Observation {
  return { source, from: at, at, counts: { calls: 1, failed: error ? 1 : 0 }, ...(error && { error }) }
}
