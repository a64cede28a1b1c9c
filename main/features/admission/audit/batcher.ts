import { formatNameList } from '#shared/admission/model/format.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { batchTimeoutReason } from './batchDeadline.ts'

interface BatcherOptions {
  readonly maxSize: number
  readonly signal: AbortSignal
  /** Returns the duration in milliseconds. */
  evaluate(batch: readonly KubeObject[]): Promise<number>
  onGap(gap: AppErrorBody): void
}

/** Target batch duration. The batch size halves above `max` and doubles below `min`. */
const batchDurationMs = { min: 100, max: 300 }
/** A policy that is slow for every object would otherwise keep the audit running for hours. */
const maxTimeoutsPerKind = 3

/** Uses small batches so that cancellation is checked several times per second. Skips objects that time out. */
export class Batcher {
  readonly #options: BatcherOptions
  readonly #timeoutsByKind = new Map<string, number>()
  #size: number

  constructor(options: BatcherOptions) {
    this.#options = options
    this.#size = options.maxSize
  }

  async evaluate(kind: string, objects: readonly KubeObject[]): Promise<void> {
    const { signal, onGap } = this.#options
    for (let offset = 0; offset < objects.length; ) {
      if (this.#timeoutsByKind.get(kind) === maxTimeoutsPerKind) {
        onGap({
          kind: 'invalid',
          message: `Skipped the remaining ${kind} objects after ${maxTimeoutsPerKind} timeouts.`,
        })
        return
      }
      offset += await this.#evaluateBatch(kind, objects.slice(offset, offset + this.#size))
      signal.throwIfAborted()
    }
  }

  /** Returns the number of objects that need no further attempt. */
  async #evaluateBatch(kind: string, batch: readonly KubeObject[]): Promise<number> {
    try {
      this.#adjustSize(await this.#options.evaluate(batch))
    } catch (error) {
      if (!isAppError(error) || error.body.kind !== 'invalid') throw error
      const names = batch.map(({ metadata }) => [metadata.namespace, metadata.name].filter(Boolean).join('/'))
      const body: AppErrorBody = {
        ...error.body,
        message: `Could not check ${kind} ${formatNameList(names)}. ${error.message}`,
      }
      if (body.reason !== batchTimeoutReason) throw new AppError(body)
      this.#size = 1
      if (batch.length > 1) return 0
      this.#timeoutsByKind.set(kind, (this.#timeoutsByKind.get(kind) ?? 0) + 1)
      this.#options.onGap(body)
    }
    return batch.length
  }

  #adjustSize(durationMs: number): void {
    if (durationMs > batchDurationMs.max) this.#size = Math.max(1, Math.floor(this.#size / 2))
    else if (durationMs < batchDurationMs.min) this.#size = Math.min(this.#options.maxSize, this.#size * 2)
  }
}
