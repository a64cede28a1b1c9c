import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { AppError, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import type { CopyRequest, ProgressCallbacks } from './copies/copy.ts'

const initialProgress = {
  bytes: 0,
  totalBytes: null,
  bytesPerSecond: 0,
  fileCount: 0,
  skipped: [],
  skippedCount: 0,
}

export type TransferInit = Omit<Transfer, keyof typeof initialProgress | 'phase'>

export interface TransferOptions {
  readonly clock: Clock
  readonly session: ClusterSession
  /** Performs the copy. Must stop when the signal aborts. */
  readonly copy: (controls: Pick<CopyRequest, 'signal' | 'progress'>) => Promise<void>
  readonly onChange: () => void
  readonly onInternalError: (error: unknown) => void
}

const maxSkippedEntries = 200
const maxTextLength = 1000
const progressIntervalMs = 250
/** A short window, so that a stall shows quickly in the rate. */
const rateWindowMs = 3000

/** Runs one transfer and publishes its progress. */
export class RunningTransfer {
  readonly done: Promise<void>
  readonly #options: TransferOptions
  readonly #abortController = new AbortController()
  readonly #skipped: { readonly path: string; readonly reason: string }[] = []
  readonly #samples: { readonly time: number; readonly bytes: number }[] = []
  #state: Transfer
  #bytes = 0
  #totalBytes: number | null = null
  #fileCount = 0
  #skippedCount = 0
  #timer: Timer

  constructor(init: TransferInit, options: TransferOptions) {
    this.#options = options
    this.#state = { ...init, ...initialProgress, phase: 'running' }
    this.#timer = options.clock.after(progressIntervalMs, () => this.#tick())
    this.done = this.#run()
  }

  get state(): Transfer {
    return this.#state
  }

  cancel(message = 'The transfer was canceled.'): void {
    this.#abortController.abort(new AppError({ kind: 'cancelled', context: this.#state.context, message }))
  }

  async #run(): Promise<void> {
    const { session, copy, onInternalError } = this.#options
    const unsubscribe = session.state.subscribe(({ phase }) => {
      if (phase === 'closed') this.cancel('The transfer was canceled because the context was closed.')
    })
    try {
      await copy({ signal: this.#abortController.signal, progress: this.#progress })
      this.#finish({ phase: 'done' })
    } catch (error) {
      const isExpected = isAppError(error) || isCanceled(error)
      if (!isExpected) onInternalError(error)
      this.#finish(this.#toFailure(error))
    } finally {
      unsubscribe()
    }
  }

  #toFailure(error: unknown): Pick<Transfer, 'phase' | 'reason'> {
    const { signal } = this.#abortController
    if (!signal.aborted) return { phase: 'failed', reason: toErrorBody(error) }
    const reason = toErrorBody(signal.reason)
    const causes = isAppError(error) ? error.body.causes : undefined
    return { phase: 'cancelled', reason: causes === undefined ? reason : { ...reason, causes } }
  }

  readonly #progress: ProgressCallbacks = {
    onPaths: paths => {
      this.#state = { ...this.#state, ...paths }
    },
    onTotal: bytes => {
      this.#totalBytes = bytes
    },
    onBytes: bytes => {
      this.#bytes += bytes
    },
    onEntry: () => {
      this.#fileCount++
    },
    onSkipped: (path, reason) => {
      this.#skippedCount++
      if (this.#skipped.length < maxSkippedEntries)
        this.#skipped.push({ path: path.slice(0, maxTextLength), reason: reason.slice(0, maxTextLength) })
    },
  }

  #tick(): void {
    this.#timer = this.#options.clock.after(progressIntervalMs, () => this.#tick())
    const now = this.#options.clock.elapsed()
    this.#samples.push({ time: now, bytes: this.#bytes })
    while (this.#samples.length > 2 && (this.#samples[0]?.time ?? now) < now - rateWindowMs)
      this.#samples.shift()
    this.#publish({ bytesPerSecond: this.#computeRate() })
  }

  #computeRate(): number {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)]
    if (first === undefined || last === undefined || last.time === first.time) return 0
    return Math.round((1000 * (last.bytes - first.bytes)) / (last.time - first.time))
  }

  #finish(outcome: Pick<Transfer, 'phase' | 'reason'>): void {
    this.#timer.cancel()
    this.#publish({ ...outcome, bytesPerSecond: 0, endedAt: this.#options.clock.now() })
  }

  #publish(change: Partial<Transfer>): void {
    const counts = { bytes: this.#bytes, totalBytes: this.#totalBytes, fileCount: this.#fileCount }
    const isSkippedUnchanged = this.#state.skippedCount === this.#skippedCount
    const skipped = isSkippedUnchanged ? this.#state.skipped : [...this.#skipped]
    this.#state = { ...this.#state, ...counts, skipped, skippedCount: this.#skippedCount, ...change }
    this.#options.onChange()
  }
}

function toErrorBody(error: unknown) {
  if (isAppError(error)) return error.body
  const message = 'The transfer failed because of an internal error. See the log in Diagnostics.'
  return { kind: 'internal', message } as const
}
