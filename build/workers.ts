import { availableParallelism, totalmem } from 'node:os'

interface WorkerCost {
  /** Above 1 for tests that mostly wait for sockets and timers. */
  readonly perCore: number
  /** The memory to allow for one worker and the programs that it starts. */
  readonly gigabytes: number
}

const costs = {
  unit: { perCore: 1, gigabytes: 1 },
  process: { perCore: 2, gigabytes: 1.5 },
  live: { perCore: 2, gigabytes: 3 },
  browser: { perCore: 1, gigabytes: 3 },
} satisfies Record<string, WorkerCost>

/** How many test files run at once on this machine. `GATEHOUSE_WORKERS` overrides it. */
export function workerCount(suite: keyof typeof costs): number {
  const { perCore, gigabytes } = costs[suite]
  const limit = Math.min(availableParallelism() * perCore, totalmem() / 1e9 / gigabytes)
  return Math.max(1, Math.floor(Number(process.env.GATEHOUSE_WORKERS) || limit))
}
