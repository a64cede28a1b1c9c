/** One control plane for several `*.suite.ts` files. test/cluster/README.md has the rules. */
import { afterAll, beforeAll, describe } from 'vitest'
import { type Cluster, type ClusterOptions, startCluster } from '../cluster/harness/index.ts'

let cluster: Cluster | undefined

/** Runs the suites one after another, in the given order, on a new control plane. */
export function describeOnOneCluster(
  suites: Readonly<Record<string, () => Promise<unknown>>>,
  options: ClusterOptions = {},
): void {
  beforeAll(async () => {
    cluster = await startCluster(options)
  })
  afterAll(() => cluster?.stop())
  for (const [name, load] of Object.entries(suites)) {
    // biome-ignore lint/correctness/usePlaywrightValidDescribeCallback: Vitest collects the tests that the import declares.
    describe(name, async () => {
      await load()
    })
  }
}

/** Returns the running cluster. Call it only in hooks and tests, and do not stop or restart the cluster. */
export function sharedCluster(): Cluster {
  if (cluster === undefined)
    throw new Error('No cluster is running. Load this suite with describeOnOneCluster.')
  return cluster
}
