import type { LiveViewOptions } from '#main/cluster/live/index.ts'
import { backgroundSlicer, type TimeSlicer } from '#main/cluster/watch/index.ts'
import type { Timer, Unsubscribe } from '#shared/async/index.ts'
import type { LoadStatus } from '#shared/ipc/index.ts'
import type { EvidenceSources } from './evidence.ts'
import { ClusterReader } from './reader.ts'

export interface LiveGraphOptions extends LiveViewOptions {
  readonly evidence: EvidenceSources
  /** The current time, or the time of a snapshot. */
  readonly now: () => number
}

/** Computes a value from the graph. Must use `slicer` to yield to the event loop regularly. */
export type GraphQuery<Value> = (reader: ClusterReader, now: number, slicer: TimeSlicer) => Promise<Value>

const loadingIntervalMs = 20
/** Recompute periodically, because a grace period can expire without a watch event. */
const refreshIntervalMs = 10_000

/** A stream that recomputes its value after changes, at most once per interval, and sends it if it differs. */
export class LiveGraph<Value extends Partial<LoadStatus>> {
  readonly #options: LiveGraphOptions
  readonly #intervalMs: number
  readonly #compute: GraphQuery<Value>
  readonly #reader: ClusterReader
  readonly #unsubscribe: Unsubscribe
  #timer: Timer | null = null
  #isDirty = true
  #isBusy = false
  #isClosed = false
  #lastSentJson = ''
  #generation = 0
  #pendingValue: (Value & LoadStatus) | undefined
  #failure: unknown

  constructor(options: LiveGraphOptions, intervalMs: number, compute: GraphQuery<Value>) {
    const { api, watches, clock, evidence } = options
    this.#options = options
    this.#intervalMs = intervalMs
    this.#compute = compute
    this.#reader = new ClusterReader({ api, watches, onChange: () => this.invalidate() }, clock, evidence)
    this.#unsubscribe = api.discovery.subscribe(() => this.invalidate())
    this.invalidate()
  }

  invalidate(): void {
    this.#isDirty = true
    if (this.#isBusy || this.#isClosed) return
    this.#isBusy = true
    this.#timer?.cancel()
    setImmediate(() => void this.#run())
  }

  /** Call when the options change. Always resends the value, because the renderer discards its copy. */
  update(): void {
    this.#generation++
    this.#lastSentJson = ''
    this.#pendingValue = undefined
    this.invalidate()
  }

  nextValue(): (Value & LoadStatus) | undefined {
    if (this.#failure !== undefined) throw this.#failure
    const value = this.#pendingValue
    this.#pendingValue = undefined
    return value
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    this.#unsubscribe()
    this.#reader.close()
  }

  async #run(): Promise<void> {
    const { clock, notify } = this.#options
    try {
      const pauseMs = this.#isClosed ? 0 : await this.#recompute()
      // A running computation may have started watches after `close`.
      if (this.#isClosed) return this.#reader.close()
      if (this.#pendingValue !== undefined) notify()
      this.#timer = clock.after(pauseMs, () => {
        this.#isBusy = false
        if (this.#isDirty) this.invalidate()
        else this.#timer = clock.after(refreshIntervalMs, () => this.invalidate())
      })
    } catch (error) {
      // Rethrown by nextValue(), where the router reports it.
      this.#failure = error
      if (this.#isClosed) this.#reader.close()
      else notify()
    }
  }

  /** Returns how long to wait before the next computation. Slow computations run less often. */
  async #recompute(): Promise<number> {
    const { clock, now } = this.#options
    while (this.#reader.evidence.openNext()) await backgroundSlicer.pause()
    await this.#reader.loader.update(backgroundSlicer)
    this.#isDirty = false
    this.#reader.evidence.update()
    const start = clock.elapsed()
    const generation = this.#generation
    const computed = await this.#compute(this.#reader, now(), backgroundSlicer)
    const value = { ...computed, ...combineLoadStatus([this.#reader.releaseUnused(), computed]) }
    if (generation !== this.#generation) return 0
    const json = JSON.stringify(value)
    if (json !== this.#lastSentJson) this.#pendingValue = value
    this.#lastSentJson = json
    const minPauseMs = value.complete ? this.#intervalMs : loadingIntervalMs
    return Math.max(minPauseMs, 4 * Math.min(500, clock.elapsed() - start))
  }
}

export function combineLoadStatus(parts: readonly Partial<LoadStatus>[]): LoadStatus {
  const unreadableKinds = parts.flatMap(({ unreadable = [] }) => unreadable)
  return {
    complete: parts.every(({ complete }) => complete !== false),
    unreadable: [...new Map(unreadableKinds.map(entry => [entry.kind, entry])).values()],
    staleSince: parts.find(({ staleSince }) => typeof staleSince === 'number')?.staleSince ?? null,
  }
}
