/** Starts a test cluster with the realistic fixture, prints its kubeconfigs, and runs until it is stopped. */
import { startCluster } from '../../cluster/harness/index.ts'
import { installRealistic } from './index.ts'

const cluster = await startCluster()
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => void cluster.stop().then(() => process.exit()))
const start = performance.now()
await installRealistic(cluster)
const installSeconds = Math.round((performance.now() - start) / 1000)
const kubeconfigs = { kubeconfig: cluster.kubeconfig, teamKubeconfig: cluster.userKubeconfig('team') }
process.stdout.write(`${JSON.stringify({ ...kubeconfigs, installSeconds })}\n`)
