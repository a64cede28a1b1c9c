/**
 * Preloaded into the engine process with `--import`. Reports memory and event loop statistics on the
 * GATEHOUSE_BENCH_PROBE socket, and is idle until queried.
 */
import { createServer } from 'node:net'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { isMainThread } from 'node:worker_threads'

/** The response to `memory`, in bytes. */
export interface MemoryStats {
  readonly rss: number
  /** Heap and buffers in use after garbage collection. */
  readonly live: number
}

/** The response to `loop`, covering the time since `watch`. */
export interface LoopStats {
  /** Event loop turns that used more than 20 ms of CPU time. */
  readonly tasks: number
  /** Turns delayed by more than 20 ms of wall time, including by other processes. */
  readonly delays: number
  readonly longestTask: number
  readonly longestDelay: number
  /** Process CPU usage as a fraction of one core. */
  readonly cpu: number
}

const longTaskMs = 20
const intervalMs = 5

class LoopMonitor {
  readonly #wallAtStart = performance.now()
  readonly #usageAtStart = process.cpuUsage()
  #lastWallMs = performance.now()
  #lastCpuMs = threadCpuMs()
  #stats = { tasks: 0, delays: 0, longestTask: 0, longestDelay: 0 }
  readonly #timer = setInterval(() => this.#sample(), intervalMs).unref()

  #sample(): void {
    const wallMs = performance.now()
    const cpuMs = threadCpuMs()
    const delayMs = wallMs - this.#lastWallMs - intervalMs
    const taskMs = cpuMs - this.#lastCpuMs
    const { tasks, delays, longestTask, longestDelay } = this.#stats
    this.#stats = {
      tasks: tasks + (taskMs > longTaskMs ? 1 : 0),
      delays: delays + (delayMs > longTaskMs ? 1 : 0),
      longestTask: Math.max(longestTask, taskMs),
      longestDelay: Math.max(longestDelay, delayMs),
    }
    this.#lastWallMs = wallMs
    this.#lastCpuMs = cpuMs
  }

  end(): LoopStats {
    clearInterval(this.#timer)
    const { user, system } = process.cpuUsage(this.#usageAtStart)
    return { ...this.#stats, cpu: (user + system) / 1000 / (performance.now() - this.#wallAtStart) }
  }
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

let monitor: LoopMonitor | null = null

function measureMemory(): MemoryStats {
  setFlagsFromString('--expose-gc')
  const collectGarbage = runInNewContext('gc') as () => void
  collectGarbage()
  const { rss, heapUsed, external } = process.memoryUsage()
  return { rss, live: heapUsed + external }
}

function handleCommand(command: string): unknown {
  if (command === 'memory') return measureMemory()
  const stats = monitor?.end() ?? null
  monitor = command === 'watch' ? new LoopMonitor() : null
  return stats
}

const socketPath = process.env.GATEHOUSE_BENCH_PROBE
if (isMainThread && socketPath !== undefined) {
  createServer(socket => {
    socket.on('data', command =>
      socket.write(`${JSON.stringify(handleCommand(command.toString().trim()))}\n`),
    )
    // The benchmark can exit before the engine does.
    socket.on('error', () => socket.destroy())
  })
    .listen(socketPath)
    .unref()
}
