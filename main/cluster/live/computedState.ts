import type { Clock, Timer } from '#shared/async/index.ts'
import type { OpenState } from '#shared/ipc/index.ts'

interface Options<Value> {
  readonly clock: Clock
  readonly notify: () => void
  readonly compute: () => Value | Promise<Value>
  readonly release: () => void
  readonly debounceMs: number
  /** Compute after every change instead of on `take`. Needed when `compute` starts watches. */
  readonly isEager?: boolean
}

const initialDebounceMs = 60

/** A stream whose value is recomputed after changes and sent only when it differs. */
export class ComputedState<Value> implements OpenState<unknown, Value> {
  readonly #options: Options<Value>
  readonly #openedAt: number
  #timer: Timer | null = null
  #isDirty = false
  #isRunning = false
  #isFirst = true
  #isClosed = false
  #lastJson = ''
  #next: Value | undefined
  #failure: unknown

  constructor(options: Options<Value>) {
    this.#options = options
    this.#openedAt = options.clock.now()
  }

  /** Schedules a recomputation. */
  invalidate(): void {
    if (this.#isClosed) return
    const { clock, debounceMs, isEager } = this.#options
    // The first objects arrive just after a view opens, so the debounce starts short and grows.
    const limit = isEager ? debounceMs : Math.max(initialDebounceMs, (clock.now() - this.#openedAt) / 4)
    this.#timer ??= clock.after(this.#isFirst ? initialDebounceMs : Math.min(debounceMs, limit), () =>
      this.flush(),
    )
  }

  /** Skips the debounce. */
  flush(): void {
    this.#timer?.cancel()
    this.#timer = null
    this.#isFirst = false
    this.#isDirty = true
    if (!this.#options.isEager || this.#compute()) this.#options.notify()
  }

  take(): Value | undefined {
    if (this.#isDirty) this.#compute()
    if (this.#failure !== undefined) throw this.#failure
    const value = this.#next
    this.#next = undefined
    return value
  }

  update(): void {
    // The stream has no parameters.
  }

  close(): void {
    this.#isClosed = true
    this.#timer?.cancel()
    if (!this.#isRunning) this.#options.release()
  }

  /** Returns true if a new value or error is available. */
  #compute(): boolean {
    if (this.#isClosed || this.#isRunning) return false
    this.#isDirty = false
    try {
      const value = this.#options.compute()
      if (!(value instanceof Promise)) return this.#store(value)
      void this.#finish(value)
      return false
    } catch (error) {
      // Rethrown by take(), where the router reports it.
      this.#failure = error
      return true
    }
  }

  async #finish(running: Promise<Value>): Promise<void> {
    this.#isRunning = true
    try {
      this.#store(await running)
    } catch (error) {
      this.#failure = error
    }
    this.#isRunning = false
    if (this.#isClosed) return this.#options.release()
    if (this.#isDirty) this.invalidate()
    this.#isDirty = false
    if (this.#next !== undefined || this.#failure !== undefined) this.#options.notify()
  }

  #store(value: Value): boolean {
    const text = JSON.stringify(value)
    if (text === this.#lastJson) return false
    this.#lastJson = text
    this.#next = value
    return true
  }
}
