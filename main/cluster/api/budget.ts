import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { getOrCreate } from '#shared/async/index.ts'

/** Average interval between background requests. Allows at most 12 per minute, even if sent in pairs. */
const spacingMs = 5500
/** A burst, such as reconnecting every watch, delays background requests by no more than this. */
const maxDelayMs = 30_000

interface Task {
  readonly cost: number
  readonly run: () => void
  readonly group: string | undefined
}

/** Spaces out the periodic requests of one context, so that their total does not depend on the open views. */
export class RequestBudget {
  readonly #clock: Clock
  readonly #queue = new Set<Task>()
  #timer: Timer | null = null
  #availableAt = Number.NEGATIVE_INFINITY

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Runs a task after `delayMs`, or later if the rate limit requires it.
   * @param cost the number of requests that the task sends
   * @param group after a task runs, others in its group move to the back of the queue, so one group cannot
   * starve the rest
   */
  after(delayMs: number, cost: number, run: () => void, group?: string): Timer {
    const task = { cost, run, group }
    const delayTimer = this.#clock.after(delayMs, () => {
      this.#queue.add(task)
      this.#drain()
    })
    return {
      cancel: () => {
        delayTimer.cancel()
        this.#queue.delete(task)
        if (this.#queue.size === 0) this.#timer?.cancel()
      },
    }
  }

  /** Records requests that bypassed the queue, which delays the queued ones. */
  spend(cost: number): void {
    const now = this.#clock.elapsed()
    this.#availableAt = Math.min(Math.max(this.#availableAt, now) + cost * spacingMs, now + maxDelayMs)
  }

  #drain(): void {
    for (const task of this.#queue) {
      const waitMs = this.#availableAt - this.#clock.elapsed()
      this.#timer?.cancel()
      if (waitMs > 0) {
        this.#timer = this.#clock.after(waitMs, () => this.#drain())
        return
      }
      this.#queue.delete(task)
      this.spend(task.cost)
      if (task.group !== undefined) this.#moveToBack(task.group)
      task.run()
    }
  }

  #moveToBack(group: string): void {
    for (const task of [...this.#queue].filter(queued => queued.group === group)) {
      this.#queue.delete(task)
      this.#queue.add(task)
    }
  }
}

const budgets = new WeakMap<ClusterSession, RequestBudget>()

/** The budget shared by all background requests of a session. */
export function getRequestBudget(session: ClusterSession, clock: Clock): RequestBudget {
  return getOrCreate(budgets, session, () => new RequestBudget(clock))
}
