import { isAppError } from '#shared/errors/index.ts'
import type { DriftReport, KindComparison } from '#shared/ipc/index.ts'

/** A comparison that streams its progress and result. */
export abstract class ComparisonRun<State extends DriftReport | KindComparison> {
  state: State
  readonly #notify: () => void
  readonly #abortController = new AbortController()
  protected readonly signal = this.#abortController.signal
  #hasUpdate = true

  constructor(state: State, notify: () => void) {
    this.state = state
    this.#notify = notify
  }

  protected abstract run(): Promise<void>

  /** Records failures in the state. Rejects only for unexpected errors. */
  async start(): Promise<void> {
    try {
      await this.run()
    } catch (error) {
      if (this.signal.aborted) return
      this.close()
      const message = 'The comparison failed because of an internal error. See the log in Diagnostics.'
      const body = isAppError(error) ? error.body : { kind: 'serverFault', message }
      this.publish({ phase: 'failed', error: body } as Partial<State>)
      if (!isAppError(error)) throw error
    }
  }

  nextValue(): State | undefined {
    if (!this.#hasUpdate) return undefined
    this.#hasUpdate = false
    return this.state
  }

  close(): void {
    this.#abortController.abort()
  }

  protected publish(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
    this.#hasUpdate = true
    this.#notify()
  }
}
