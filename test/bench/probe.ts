/**
 * Preloaded into the engine process with `--import`. Reports memory and event loop statistics on the
 * GATEHOUSE_BENCH_PROBE socket, and is idle until queried.
 */
import { createServer } from 'node:net'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { isMainThread } from 'node:worker_threads'

/** The response to `memory`, in bytes. */
export interface MemoryAnswer {
  readonly rss: number
  /** Heap and buffers in use after garbage collection. */
  readonly live: number
}

/** The response to `loop`, covering the time since `watch`. */
export interface LoopAnswer {
  /** Event loop turns that used more than 20 ms of CPU time. */
  readonly tasks: number
  /** Turns delayed by more than 20 ms of wall time, including by other processes. */
  readonly delays: number
  readonly longestTask: number
  readonly longestDelay: number
  /** Process CPU usage as a fraction of one core. */
  readonly processor: number
}

const long = 20
const every = 5

class LoopWatch {
  readonly #wallAtStart = performance.now()
  readonly #usageAtStart = process.cpuUsage()
  #wall = performance.now()
  #thread = threadMilliseconds()
  #answer = { tasks: 0, delays: 0, longestTask: 0, longestDelay: 0 }
  readonly #timer = setInterval(() => this.#turn(), every).unref()

  #turn(): void {
    const wall = performance.now()
    const thread = threadMilliseconds()
    const delay = wall - this.#wall - every
    const task = thread - this.#thread
    const { tasks, delays, longestTask, longestDelay } = this.#answer
    this.#answer = {
      tasks: tasks + (task > long ? 1 : 0),
      delays: delays + (delay > long ? 1 : 0),
      longestTask: Math.max(longestTask, task),
      longestDelay: Math.max(longestDelay, delay),
    }
    this.#wall = wall
    this.#thread = thread
  }

  end(): LoopAnswer {
    clearInterval(this.#timer)
    const { user, system } = process.cpuUsage(this.#usageAtStart)
    return { ...this.#answer, processor: (user + system) / 1000 / (performance.now() - this.#wallAtStart) }
  }
}

function threadMilliseconds(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

let watch: LoopWatch | null = null

function memory(): MemoryAnswer {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  collect()
  const { rss, heapUsed, external } = process.memoryUsage()
  return { rss, live: heapUsed + external }
}

function answer(question: string): unknown {
  if (question === 'memory') return memory()
  const ended = watch?.end() ?? null
  watch = question === 'watch' ? new LoopWatch() : null
  return ended
}

const socketPath = process.env.GATEHOUSE_BENCH_PROBE
if (isMainThread && socketPath !== undefined) {
  createServer(socket => {
    socket.on('data', question => socket.write(`${JSON.stringify(answer(question.toString().trim()))}\n`))
    // The benchmark can exit before the engine does.
    socket.on('error', () => socket.destroy())
  })
    .listen(socketPath)
    .unref()
}
