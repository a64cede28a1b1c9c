import { monitorEventLoopDelay } from 'node:perf_hooks'
import type { ProcessStats } from '#shared/ipc/index.ts'

const nsPerMs = 1e6
/** The sampling interval in milliseconds. Samples include it, so it is subtracted. */
const resolutionMs = 20

/** Reports memory use and event loop delay. The delay is measured only between `start` and `stop`. */
export class ProcessMonitor {
  readonly #openWatches: () => number
  #delay: ReturnType<typeof monitorEventLoopDelay> | null = null
  #refCount = 0

  constructor(openWatches: () => number) {
    this.#openWatches = openWatches
  }

  start(): void {
    this.#refCount++
    if (this.#delay !== null) return
    this.#delay = monitorEventLoopDelay({ resolution: resolutionMs })
    this.#delay.enable()
  }

  stop(): void {
    this.#refCount--
    if (this.#refCount > 0) return
    this.#delay?.disable()
    this.#delay = null
  }

  /** The delay statistics cover the time since the previous call. */
  read(): ProcessStats {
    const memory = process.memoryUsage()
    const delay = this.#delay
    const toDelayMs = (nanos: number | undefined): number =>
      nanos === undefined || !Number.isFinite(nanos) ? 0 : Math.max(0, nanos / nsPerMs - resolutionMs)
    const stats = {
      uptime: process.uptime(),
      residentBytes: memory.rss,
      heapUsedBytes: memory.heapUsed,
      heapTotalBytes: memory.heapTotal,
      externalBytes: memory.external,
      loopDelayP50: toDelayMs(delay?.percentile(50)),
      loopDelayP99: toDelayMs(delay?.percentile(99)),
      loopDelayMax: toDelayMs(delay?.count === 0 ? undefined : delay?.max),
      openWatches: this.#openWatches(),
    }
    delay?.reset()
    return stats
  }
}
