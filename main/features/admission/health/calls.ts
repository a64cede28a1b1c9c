import { LRUCache } from 'lru-cache'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { EventIndex } from '#shared/admission/health/events.ts'
import type { CallEvidence, CallTarget, Observation } from '#shared/admission/health/types.ts'
import { failedWebhook } from '#shared/admission/health/verdict.ts'
import { type Clock, Observable, type Unsubscribe } from '#shared/async/index.ts'
import { Measures } from './measures.ts'
import { Warnings } from './warnings.ts'

/** A controller that keeps failing retries at least every 1,000 s. */
const maxEventAgeMs = 1_200_000
const max = 5000

type Revision = Pick<CallTarget, 'fingerprint'> & Omit<CallEvidence, 'observations'>

const open = new WeakMap<ApiClient, ObservedCalls>()

/** Collects evidence about a context's webhook calls. Instances are shared and reference-counted. */
export class ObservedCalls {
  readonly measures: Measures
  readonly warnings: Warnings
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #version = new Observable(0)
  /** The last error by webhook name, and the last test by `CallTarget.id`. */
  readonly #results = new LRUCache<string, Observation>({ max })
  readonly #revisions = new LRUCache<string, Revision>({ max })
  readonly #unsubscribe: Unsubscribe
  readonly #changed = (): void => this.#version.set(this.#version.get() + 1)
  #users = 0

  static acquire(
    api: ApiClient,
    clock: Clock,
    changed: () => void,
  ): { calls: ObservedCalls; release: Unsubscribe } {
    const calls = open.get(api) ?? new ObservedCalls(api, clock)
    open.set(api, calls)
    calls.#users++
    const unsubscribe = calls.#version.subscribe(changed)
    const release = (): void => {
      unsubscribe()
      if (--calls.#users > 0) return
      open.delete(api)
      calls.measures.close()
      calls.warnings.close()
      calls.#unsubscribe()
    }
    return { calls, release }
  }

  /** Refreshes the metrics early if `error` names a failed webhook, since the error may be outdated. */
  static recheck(api: ApiClient, error: string): void {
    if (failedWebhook(error) !== undefined) open.get(api)?.measures.baseline()
  }

  private constructor(api: ApiClient, clock: Clock) {
    this.#api = api
    this.#clock = clock
    this.measures = new Measures(api.session, clock, this.#changed)
    this.warnings = new Warnings(api, clock, this.#changed)
    this.#unsubscribe = api.session.lastError.subscribe(() => {
      const message = api.session.lastError.get()?.message ?? ''
      const name = failedWebhook(message)
      if (name !== undefined) this.record(name, singleCall('error', clock.now(), message))
    })
  }

  get events(): EventIndex {
    return this.warnings.events
  }

  record(key: string, observation: Observation): void {
    this.#results.set(key, observation)
    this.#changed()
  }

  /** Also detects whether the target has changed since the previous call. */
  of({ id, series, name, fingerprint, modifiedAt }: CallTarget): CallEvidence {
    const now = this.#clock.now()
    const { clockSkew = 0 } = this.#api.session.state.get()
    const changedAt = Math.min(modifiedAt - clockSkew, now)
    let revision = this.#revisions.get(id) ?? { fingerprint, changedAt, isChangeObserved: false }
    if (fingerprint !== null && fingerprint !== revision.fingerprint) {
      revision = { fingerprint, changedAt: now, isChangeObserved: true }
      this.measures.baseline()
    }
    if (fingerprint !== null) this.#revisions.set(id, revision)
    const events = (this.events.get(name) ?? [])
      .filter(({ message }) => failedWebhook(message) === name)
      .map(({ at, message }) => singleCall('error', at - clockSkew, message))
      .filter(({ at }) => now - at < maxEventAgeMs || at < revision.changedAt)
    const results = [name, id].flatMap(key => this.#results.get(key) ?? [])
    return {
      ...revision,
      observations: [...events, ...results, ...(this.measures.observations.get(series) ?? [])],
    }
  }
}

export function singleCall(source: 'error' | 'test', at: number, error?: string): Observation {
  return { source, from: at, at, counts: { calls: 1, failed: error ? 1 : 0 }, ...(error && { error }) }
}
