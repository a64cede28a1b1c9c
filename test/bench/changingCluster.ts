/**
 * Serves a cluster with many changing Pods, for benchmarks and soak tests:
 * node test/bench/changingCluster.ts --pods 10000 --churn 1000
 * Prints the socket path as a line of JSON when ready. Exits on SIGTERM, SIGINT or end of stdin.
 */
import { tmpdir } from 'node:os'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { createSnapshotServer } from '#main/offline/simulator/server/index.ts'
import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import { createPrivateAddress } from '#main/offline/snapshot/address.ts'
import { systemClock } from '#shared/async/index.ts'
import { Churn, createLargeStore } from '../support/simulator/largeCluster.ts'

export interface BenchOptions {
  readonly pods: number
  readonly changesPerSecond: number
  /** Changes kept for watches that reconnect. */
  readonly historyLimit?: number
  readonly seed?: number
  readonly folder?: string
  /** Adds objects before the server starts. */
  readonly prepare?: (store: SnapshotStore) => void
}

export interface RunningBench {
  readonly socketPath: string
  /** Changes made so far. */
  changes(): number
  /** Makes every watch from an earlier version fail with 410. */
  compact(): void
  stop(): Promise<void>
}

/** Serves `pods` pods in this process and changes them at the given rate. */
export async function startBench(options: BenchOptions): Promise<RunningBench> {
  const { pods, changesPerSecond, historyLimit = 50_000, seed = 1, folder = tmpdir() } = options
  const store = createLargeStore(pods, systemClock.now(), historyLimit)
  options.prepare?.(store)
  const server = createSnapshotServer(store, { versionSuffix: 'bench', log: text => console.error(text) })
  const address = await createPrivateAddress(folder)
  await server.listen(address.socketPath)
  const churn = new Churn(store, seed)
  churn.start(changesPerSecond)
  return {
    socketPath: address.socketPath,
    changes: () => churn.changes,
    compact: () => store.compact(),
    stop: async () => {
      churn.stop()
      await server.close()
      await address.remove()
    },
  }
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      pods: { type: 'string', default: '10000' },
      churn: { type: 'string', default: '0' },
      history: { type: 'string', default: '50000' },
      seed: { type: 'string', default: '1' },
    },
  })
  const startedAt = performance.now()
  const bench = await startBench({
    pods: Number(values.pods),
    changesPerSecond: Number(values.churn),
    historyLimit: Number(values.history),
    seed: Number(values.seed),
  })
  const readyMilliseconds = Math.round(performance.now() - startedAt)
  console.log(JSON.stringify({ socketPath: bench.socketPath, pods: Number(values.pods), readyMilliseconds }))
  const shutDown = (): void => void bench.stop().then(() => process.exit(0))
  process.once('SIGTERM', shutDown)
  process.once('SIGINT', shutDown)
  process.stdin.on('end', shutDown)
  process.stdin.resume()
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main()
