import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import type { StreamSource } from '#shared/ipc/index.ts'
import { type KindQuery, KindWatch, type KindWatchOptions } from './kindWatch.ts'
import { createSources, type Sources } from './sources.ts'
import { WatchSet } from './watchSet.ts'

export interface ViewDependencies {
  readonly contexts: OpenContexts
  readonly watches: LiveViewOptions['watches']
  readonly clock: Clock
}

export interface LiveViewOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  readonly notify: () => void
  readonly debounceMs?: number
  /**
   * Replaces debouncing for an asynchronous computation. A change is computed at once, unless the previous
   * computation ended less than this long ago.
   */
  readonly getPauseMs?: () => number
  /** Skips comparing each value with the previous one, which serializes it. */
  readonly emitsUnchanged?: boolean
  readonly refreshMs?: number
  /** Defers computation until `nextValue()`. Use only if all watches are opened before `start`. */
  readonly isLazy?: boolean
}

const defaultDebounceMs = 50
const initialDebounceMs = 60
/** Certificates expire without a watch event, so views are also recomputed periodically. */
const defaultRefreshMs = 60_000

/**
 * Recomputes a value when its watched inputs change. If the value differs, calls `notify` so that the
 * subscriber can fetch it with `nextValue()`.
 */
export class LiveView implements KindWatchOptions {
  readonly api: ApiClient
  readonly watches: LiveViewOptions['watches']
  readonly #options: LiveViewOptions
  readonly #inputs: { close(): void }[] = []
  readonly #openedAt: number
  #getValue: () => unknown = () => undefined
  #refreshTimer: Timer | null = null
  #debounceTimer: Timer | null = null
  #finishedAt = 0
  #isDirty = false
  #isRunning = false
  #isFirstRun = true
  #isClosed = false
  #lastJson = ''
  #pendingValue: unknown
  #error: unknown

  constructor(options: LiveViewOptions) {
    this.api = options.api
    this.watches = options.watches
    this.#options = options
    this.#openedAt = options.clock.now()
  }

  /** Closes `input` when the view closes. */
  register<Input extends { close(): void }>(input: Input): Input {
    this.#inputs.push(input)
    return input
  }

  /** Watches a kind until the view closes. Stores only a summary of each object, to save memory. */
  watchKind<Summary>(query: KindQuery<Summary>): KindWatch<Summary> {
    return this.register(new KindWatch(this, query))
  }

  /**
   * @param compute everything that it reads from `sources` is watched
   * @param onUpdate receives new parameters from the client, before the next computation
   */
  start<Value, Update = unknown>(
    compute: (sources: Sources) => Value | Promise<Value>,
    onUpdate?: (update: Update) => void,
  ): StreamSource<Update, Value> {
    const { api, watches, clock, isLazy } = this.#options
    const watchSet = this.register(new WatchSet(api, watches, this.onChange))
    this.register({ close: api.discovery.subscribe(this.onChange) })
    this.#getValue = () => {
      const value = compute(createSources(api, watchSet, clock.now()))
      if (value instanceof Promise) return value.finally(() => watchSet.releaseUnused())
      watchSet.releaseUnused()
      return value
    }
    this.#scheduleRefresh()
    if (isLazy) this.onChange()
    else this.#flush()
    return {
      nextValue: () => this.#nextValue() as Value | undefined,
      update: update => {
        onUpdate?.(update)
        this.onChange()
      },
      close: () => this.#close(),
    }
  }

  /** Schedules a recomputation. */
  readonly onChange = (): void => {
    if (this.#isClosed) return
    // A pause starts when the running computation ends.
    if (this.#isRunning && this.#options.getPauseMs) this.#isDirty = true
    else this.#debounceTimer ??= this.#options.clock.after(this.#getDelayMs(), () => this.#flush())
  }

  #getDelayMs(): number {
    const { clock, debounceMs = defaultDebounceMs, isLazy, getPauseMs } = this.#options
    if (getPauseMs) return Math.max(0, this.#finishedAt + getPauseMs() - clock.elapsed())
    // The first objects arrive just after a view opens, so the first debounces are short.
    const maxMs = isLazy ? Math.max(initialDebounceMs, (clock.now() - this.#openedAt) / 4) : debounceMs
    return this.#isFirstRun ? initialDebounceMs : Math.min(debounceMs, maxMs)
  }

  #scheduleRefresh(): void {
    this.#refreshTimer = this.#options.clock.after(this.#options.refreshMs ?? defaultRefreshMs, () => {
      this.#scheduleRefresh()
      this.onChange()
    })
  }

  #flush(): void {
    this.#debounceTimer?.cancel()
    this.#debounceTimer = null
    this.#isFirstRun = false
    this.#isDirty = true
    if (this.#options.isLazy || this.#compute()) this.#options.notify()
  }

  #nextValue(): unknown {
    if (this.#isDirty) this.#compute()
    if (this.#error !== undefined) throw this.#error
    const value = this.#pendingValue
    this.#pendingValue = undefined
    return value
  }

  #close(): void {
    this.#isClosed = true
    this.#debounceTimer?.cancel()
    this.#refreshTimer?.cancel()
    // A running computation can still start watches, so `#awaitResult` closes the inputs afterward.
    if (!this.#isRunning) for (const input of this.#inputs.splice(0)) input.close()
  }

  /** Returns true if a new value or error is available. */
  #compute(): boolean {
    if (this.#isClosed || this.#isRunning) return false
    this.#isDirty = false
    try {
      const value = this.#getValue()
      if (!(value instanceof Promise)) return this.#storeIfChanged(value)
      void this.#awaitResult(value)
      return false
    } catch (error) {
      // Rethrown by `nextValue()`, so that the IPC router reports it to the client.
      this.#error = error
      return true
    }
  }

  async #awaitResult(result: Promise<unknown>): Promise<void> {
    this.#isRunning = true
    try {
      this.#storeIfChanged(await result)
    } catch (error) {
      this.#error = error
    }
    this.#isRunning = false
    this.#finishedAt = this.#options.clock.elapsed()
    if (this.#isClosed) return this.#close()
    if (this.#isDirty) this.onChange()
    this.#isDirty = false
    if (this.#pendingValue !== undefined || this.#error !== undefined) this.#options.notify()
  }

  #storeIfChanged(value: unknown): boolean {
    if (!this.#options.emitsUnchanged) {
      const text = JSON.stringify(value)
      if (text === this.#lastJson) return false
      this.#lastJson = text
    }
    this.#pendingValue = value
    return true
  }
}
