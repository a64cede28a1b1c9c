import type { ApiClient } from '#main/cluster/api/index.ts'
import type { StreamFactory } from '#main/cluster/live/index.ts'
import type { FailureReport, OpenState, StalledRequest, StalledTrace } from '#shared/ipc/index.ts'

/** Failure reports and traces that other features contribute to a diagnosis. */
export interface EvidenceSources {
  readonly reports: readonly StreamFactory<never, FailureReport>[]
  trace(api: ApiClient, request: StalledRequest, notify: () => void): OpenState<never, StalledTrace>
}

interface Subscription<Value> {
  readonly state: OpenState<never, Value>
  value?: Value | undefined
}

const loading: FailureReport = { failures: [], complete: false, unreadable: [], staleSince: null }
/** Each trace watches the admission objects of its namespace. */
const maxTraces = 20

/** The latest reports and traces. A computation calls `trace`, and `settle` then ends the unused traces. */
export class LiveEvidence {
  readonly #open: (request: StalledRequest) => OpenState<never, StalledTrace>
  readonly #unopened: (() => OpenState<never, FailureReport>)[]
  readonly #reports: Subscription<FailureReport>[] = []
  readonly #traces = new Map<string, Subscription<StalledTrace>>()
  readonly #used = new Set<string>()

  constructor(sources: EvidenceSources, api: ApiClient, onChange: () => void) {
    this.#open = request => sources.trace(api, request, onChange)
    this.#unopened = sources.reports.map(open => () => open(api, onChange))
  }

  /** Opens one report, because opening all takes too long for one task. False if all are open. */
  openNext(): boolean {
    const state = this.#unopened.shift()?.()
    if (state !== undefined) this.#reports.push({ state })
    return state !== undefined
  }

  /** Call before a computation, so that the values do not change during it. */
  update(): void {
    for (const subscription of [...this.#reports, ...this.#traces.values()])
      subscription.value = subscription.state.take() ?? subscription.value
  }

  get reports(): readonly FailureReport[] {
    return this.#reports.map(({ value }) => value ?? loading)
  }

  /** Requests with the same key share a trace. Undefined while loading and above the limit. */
  trace(key: string, request: StalledRequest): StalledTrace | undefined {
    if (this.#used.size >= maxTraces && !this.#used.has(key)) return undefined
    this.#used.add(key)
    if (!this.#traces.has(key)) this.#traces.set(key, { state: this.#open(request) })
    return this.#traces.get(key)?.value
  }

  /** Returns whether everything has loaded. */
  settle(): boolean {
    for (const [key, { state }] of this.#traces)
      if (!this.#used.has(key) && this.#traces.delete(key)) state.close()
    this.#used.clear()
    return (
      this.reports.every(({ complete }) => complete) && [...this.#traces.values()].every(({ value }) => value)
    )
  }

  close(): void {
    for (const { state } of [...this.#reports, ...this.#traces.values()]) state.close()
    this.#traces.clear()
  }
}
