import { budgetOf } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'

export type Next = 'soon' | 'later'

const soonMillis = 5000

/** Runs a task repeatedly until closed. Runs never overlap. */
export class Poll {
  readonly #ended = new AbortController()
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #every: number
  readonly #ask: (signal: AbortSignal) => Promise<Next>
  #timers: readonly Timer[] = []

  /**
   * @param intervalMs delay between the end of one run and the start of the next
   * @param task must handle expected errors itself
   */
  constructor(
    session: ClusterSession,
    clock: Clock,
    every: number,
    ask: (signal: AbortSignal) => Promise<Next>,
  ) {
    this.#session = session
    this.#clock = clock
    this.#every = every
    this.#ask = ask
    void this.#run()
  }

  close(): void {
    this.#ended.abort()
    for (const timer of this.#timers) timer.cancel()
  }

  async #run(): Promise<void> {
    for (const timer of this.#timers) timer.cancel()
    const next = await this.#ask(this.#ended.signal)
    if (this.#ended.signal.aborted) return
    const budget = budgetOf(this.#session, this.#clock)
    const delayMs = next === 'soon' ? soonMillis : this.#every
    // Run anyway if the request budget stays exhausted, so that outages are not hidden. The run is still
    // charged to the budget.
    const overdue = this.#clock.after(delayMs * 1.6, () => {
      void this.#run()
      budget.spend(1)
    })
    this.#timers = [overdue, budget.after(delayMs, 1, () => void this.#run())]
  }
}
