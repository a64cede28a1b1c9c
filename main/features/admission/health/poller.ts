import { getRequestBudget } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'

export type PollInterval = 'shortInterval' | 'normalInterval'

const shortIntervalMs = 5000

/** Runs a task repeatedly until closed. Runs never overlap. */
export class Poller {
  readonly #abortController = new AbortController()
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #intervalMs: number
  readonly #task: (signal: AbortSignal) => Promise<PollInterval>
  #timers: readonly Timer[] = []

  /**
   * @param intervalMs delay between the end of one run and the start of the next
   * @param task must handle expected errors itself
   */
  constructor(
    session: ClusterSession,
    clock: Clock,
    intervalMs: number,
    task: (signal: AbortSignal) => Promise<PollInterval>,
  ) {
    this.#session = session
    this.#clock = clock
    this.#intervalMs = intervalMs
    this.#task = task
    void this.#run()
  }

  close(): void {
    this.#abortController.abort()
    for (const timer of this.#timers) timer.cancel()
  }

  async #run(): Promise<void> {
    for (const timer of this.#timers) timer.cancel()
    const next = await this.#task(this.#abortController.signal)
    if (this.#abortController.signal.aborted) return
    const requestBudget = getRequestBudget(this.#session, this.#clock)
    const delayMs = next === 'shortInterval' ? shortIntervalMs : this.#intervalMs
    // Once 60% overdue, run even if the request budget is exhausted, so that outages are not hidden. The run
    // is still charged to the budget.
    const overdueTimer = this.#clock.after(delayMs * 1.6, () => {
      void this.#run()
      requestBudget.spend(1)
    })
    this.#timers = [overdueTimer, requestBudget.after(delayMs, 1, () => void this.#run())]
  }
}
