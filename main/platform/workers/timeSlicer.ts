import { performance } from 'node:perf_hooks'
import type { Steps } from '#shared/async/index.ts'

/**
 * Cooperative time slicing for the main thread. Work runs for a few milliseconds per event loop iteration,
 * one task at a time, so that input stays responsive while large lists load.
 */
export class TimeSlicer {
  readonly #budgetMs: number
  #sliceStartedAt: number | null = null
  readonly #waiters: (() => void)[] = []

  /** @param budgetMs length of a time slice */
  constructor(budgetMs = 6) {
    this.#budgetMs = budgetMs
  }

  /** True if the current slice is used up and the caller should `await pause()`. */
  shouldYield(): boolean {
    const now = performance.now()
    if (this.#sliceStartedAt === null) {
      this.#sliceStartedAt = now
      setImmediate(() => {
        this.#sliceStartedAt = null
      })
      return false
    }
    return now - this.#sliceStartedAt > this.#budgetMs
  }

  /** Resolves in a later event loop iteration. Each iteration resumes one caller. */
  pause(): Promise<void> {
    return new Promise(resolve => {
      this.#waiters.push(resolve)
      if (this.#waiters.length === 1) setImmediate(() => this.#resumeNext())
    })
  }

  /** Runs a computation, yielding whenever the time slice is used up. */
  async run<Result>(steps: Steps<Result>): Promise<Result> {
    for (;;) {
      while (this.shouldYield()) await this.pause()
      const step = steps.next()
      if (step.done) return step.value
    }
  }

  #resumeNext(): void {
    const next = this.#waiters.shift()
    if (this.#waiters.length > 0) setImmediate(() => this.#resumeNext())
    next?.()
  }
}

/** Shared by all long computations, so that together they use one slice per iteration. */
export const backgroundSlicer = new TimeSlicer(3)
