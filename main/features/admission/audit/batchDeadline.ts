import { AppError } from '#shared/errors/index.ts'

export const batchTimeoutReason = 'BatchTimeout'

/** Ends a slow evaluation from the inside. A job timeout would stop the worker, and lose all findings with it. */
export class BatchDeadline {
  readonly #timeoutMs: number
  #startedAt = Number.POSITIVE_INFINITY
  #policy = 'the policies'

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs
  }

  start(): void {
    this.#startedAt = performance.now()
  }

  get isExpired(): boolean {
    return performance.now() - this.#startedAt > this.#timeoutMs
  }

  /** @throws AppError if the time ran out during the previous policy */
  readonly beforePolicy = (name: string): void => {
    this.throwIfExpired()
    this.#policy = name
  }

  throwIfExpired(): void {
    if (!this.isExpired) return
    const message = `Timed out after ${this.#timeoutMs / 1000} s while evaluating ${this.#policy}.`
    throw new AppError({ kind: 'invalid', reason: batchTimeoutReason, message })
  }
}
