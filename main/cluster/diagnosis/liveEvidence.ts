import type { ApiClient } from '#main/cluster/api/index.ts'
import type { StreamFactory } from '#main/cluster/live/index.ts'
import type { FailureReport, StalledRequest, StalledTrace, StreamSource } from '#shared/ipc/index.ts'
import type { ExternalEvidence } from './rules/causes.ts'

/**
 * Diagnosis inputs from other features: failure reports (admission, Helm, control plane) and simulated
 * admission traces.
 */
export interface EvidenceSources {
  readonly reports: readonly StreamFactory<never, FailureReport>[]
  trace(api: ApiClient, request: StalledRequest, notify: () => void): StreamSource<never, StalledTrace>
}

interface Subscription<Value> {
  readonly stream: StreamSource<never, Value>
  value?: Value | undefined
}

const loadingReport: FailureReport = { failures: [], complete: false, unreadable: [], staleSince: null }
/** Limits concurrent traces, because each one opens watches on admission objects. */
const maxTraces = 20

/** Holds the latest failure reports and traces. Call `syncTraces` after each diagnosis. */
export class LiveEvidence implements ExternalEvidence {
  readonly #openTrace: (request: StalledRequest) => StreamSource<never, StalledTrace>
  readonly #reportOpeners: (() => StreamSource<never, FailureReport>)[]
  readonly #reports: Subscription<FailureReport>[] = []
  readonly #traces = new Map<string, Subscription<StalledTrace>>()
  readonly #requests = new Map<string, StalledRequest>()

  constructor(sources: EvidenceSources, api: ApiClient, onChange: () => void) {
    this.#openTrace = request => sources.trace(api, request, onChange)
    this.#reportOpeners = sources.reports.map(open => () => open(api, onChange))
  }

  /** Opens the next report stream, one per call to avoid blocking. Returns false if none is left. */
  openNext(): boolean {
    const stream = this.#reportOpeners.shift()?.()
    if (stream !== undefined) this.#reports.push({ stream })
    return stream !== undefined
  }

  /** Reads the latest value of each stream. Call before each diagnosis. */
  update(): void {
    for (const subscription of [...this.#reports, ...this.#traces.values()])
      subscription.value = subscription.stream.nextValue() ?? subscription.value
  }

  get reports(): readonly FailureReport[] {
    return this.#reports.map(({ value }) => value ?? loadingReport)
  }

  /** Returns the trace for `key`, or undefined while it loads or if `maxTraces` is reached. */
  trace(key: string, request: StalledRequest): StalledTrace | undefined {
    const limit = request.isOptional ? maxTraces / 2 : maxTraces
    if (this.#requests.size >= limit && !this.#requests.has(key)) return undefined
    if (!this.#requests.has(key)) this.#requests.set(key, request)
    return this.#traces.get(key)?.value
  }

  /** Opens the requested traces and closes the others. Returns whether everything has loaded. */
  syncTraces(): boolean {
    for (const [key, { stream }] of this.#traces)
      if (!this.#requests.has(key) && this.#traces.delete(key)) stream.close()
    for (const [key, request] of this.#requests)
      if (!this.#traces.has(key)) this.#traces.set(key, { stream: this.#openTrace(request) })
    this.#requests.clear()
    return (
      this.reports.every(({ complete }) => complete) && [...this.#traces.values()].every(({ value }) => value)
    )
  }

  close(): void {
    for (const { stream } of [...this.#reports, ...this.#traces.values()]) stream.close()
    this.#traces.clear()
  }
}
