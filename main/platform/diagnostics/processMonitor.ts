import { monitorEventLoopDelay } from 'node:perf_hooks'
import type { ProcessStats } from '#shared/ipc/index.ts'

const nsPerMs = 1e6
/** The sampling interval in milliseconds. Samples include it, so it is subtracted. */
const resolutionMs = 20

/** Reports memory use and event loop delay. The delay is measured only between `start` and `stop`. */
export class ProcessMonitor {
  readonly #countWatches: () => number
  #histogram: ReturnType<typeof monitorEventLoopDelay> | null = null
  #refCount = 0

  constructor(countWatches: () => number) {
    this.#countWatches = countWatches
  }

  start(): void {
    this.#refCount++
    if (this.#histogram !== null) return
    this.#histogram = monitorEventLoopDelay({ resolution: resolutionMs })
    this.#histogram.enable()
  }

  stop(): void {
    this.#refCount--
    if (this.#refCount > 0) return
    this.#histogram?.disable()
    this.#histogram = null
  }

  /** The delay statistics cover the time since the previous call. */
  read(): ProcessStats {
    const memory = process.memoryUsage()
    const histogram = this.#histogram
    const toDelayMs = (nanos: number | undefined): number =>
      nanos === undefined || !Number.isFinite(nanos) ? 0 : Math.max(0, nanos / nsPerMs - resolutionMs)
    const stats = {
      uptime: process.uptime(),
      residentBytes: memory.rss,
      heapUsedBytes: memory.heapUsed,
      heapTotalBytes: memory.heapTotal,
      externalBytes: memory.external,
      loopDelayP50: toDelayMs(histogram?.percentile(50)),
      loopDelayP99: toDelayMs(histogram?.percentile(99)),
      loopDelayMax: toDelayMs(histogram?.count === 0 ? undefined : histogram?.max),
      openWatches: this.#countWatches(),
    }
    histogram?.reset()
    return stats
  }
}
