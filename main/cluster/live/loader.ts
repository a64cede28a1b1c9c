import type { Clock, Timer } from '#shared/async/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'

export type LoadResult<Value> = { readonly value: Value } | { readonly error: AppErrorBody }

type LoadFn<Value> = (signal: AbortSignal) => Promise<Value>

const concurrency = 4
const retryMs = 5000
const transientErrors: readonly AppErrorBody['kind'][] = [
  'unreachable',
  'throttled',
  'serverFault',
  'loginNeeded',
]

/** Loads values in the background with limited concurrency, and reloads one when its version changes. */
export class Loader<Value> {
  readonly #clock: Clock
  readonly #results = new Map<string, LoadResult<Value>>()
  readonly #versions = new Map<string, string>()
  readonly #queue = new Map<string, LoadFn<Value>>()
  readonly #running = new Set<string>()
  readonly #retryTimers = new Set<Timer>()
  readonly #abortController = new AbortController()
  readonly #onChange: () => void

  constructor(clock: Clock, onChange: () => void) {
    this.#clock = clock
    this.#onChange = onChange
  }

  close(): void {
    this.#queue.clear()
    this.#abortController.abort()
    for (const timer of this.#retryTimers) timer.cancel()
  }

  /** Starts loading if `version` is new. Returns the previous result until that load finishes. */
  read(key: string, version: string, load: LoadFn<Value>): LoadResult<Value> | undefined {
    if (this.#versions.get(key) !== version) {
      this.#versions.set(key, version)
      this.#queue.set(key, load)
      this.#startNext()
    }
    return this.#results.get(key)
  }

  #startNext(): void {
    for (const [key, load] of this.#queue) {
      if (this.#running.size >= concurrency) return
      if (this.#running.has(key)) continue
      this.#queue.delete(key)
      this.#running.add(key)
      load(this.#abortController.signal).then(
        value => this.#finish(key, { value }),
        (error: unknown) => this.#finish(key, { error: errorBody(error) }),
      )
    }
  }

  #finish(key: string, result: LoadResult<Value>): void {
    if (this.#abortController.signal.aborted) return
    this.#running.delete(key)
    this.#results.set(key, result)
    if ('error' in result && transientErrors.includes(result.error.kind)) {
      const timer = this.#clock.after(retryMs, () => {
        this.#retryTimers.delete(timer)
        this.#versions.delete(key)
        this.#onChange()
      })
      this.#retryTimers.add(timer)
    }
    this.#onChange()
    this.#startNext()
  }
}
