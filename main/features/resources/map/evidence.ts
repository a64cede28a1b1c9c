import type { ApiClient } from '#main/cluster/api/index.ts'
import type { StreamFactory } from '#main/cluster/live/index.ts'
import type { FailureReport, StalledRequest, StalledTrace, StreamSource } from '#shared/ipc/index.ts'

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

/** Holds the latest failure reports and traces. Call `releaseUnused` after each diagnosis. */
export class LiveEvidence {
  readonly #openTrace: (request: StalledRequest) => StreamSource<never, StalledTrace>
  readonly #reportOpeners: (() => StreamSource<never, FailureReport>)[]
  readonly #reports: Subscription<FailureReport>[] = []
  readonly #traces = new Map<string, Subscription<StalledTrace>>()
  readonly #usedKeys = new Set<string>()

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
    if (this.#usedKeys.size >= maxTraces && !this.#usedKeys.has(key)) return undefined
    this.#usedKeys.add(key)
    if (!this.#traces.has(key)) this.#traces.set(key, { stream: this.#openTrace(request) })
    return this.#traces.get(key)?.value
  }

  /** Closes traces not requested since the last call. Returns whether everything has loaded. */
  releaseUnused(): boolean {
    for (const [key, { stream }] of this.#traces)
      if (!this.#usedKeys.has(key) && this.#traces.delete(key)) stream.close()
    this.#usedKeys.clear()
    return (
      this.reports.every(({ complete }) => complete) && [...this.#traces.values()].every(({ value }) => value)
    )
  }

  close(): void {
    for (const { stream } of [...this.#reports, ...this.#traces.values()]) stream.close()
    this.#traces.clear()
  }
}
