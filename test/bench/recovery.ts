import { type Cluster, type FaultProxy, startCluster, startProxy } from '../cluster/harness/index.ts'
import { isLive, startGatehouse, tableViewParams } from '../live/runningApp.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'

const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const maxRecoveryMs = '5000'
/** Long enough for the connection to be considered unresponsive. */
const suspendMs = 12_000

/** Measures how quickly a watch reports and recovers from faults injected by a proxy. */
export async function benchRecovery(): Promise<void> {
  const cluster = await startCluster()
  try {
    const proxy = await startProxy(cluster)
    try {
      await measure(cluster, proxy)
    } finally {
      await proxy.stop()
    }
  } finally {
    await cluster.stop()
  }
}

async function measure(cluster: Cluster, proxy: FaultProxy): Promise<void> {
  await cluster.load({ kind: 'configmaps', count: 1000, namespace: 'recovery' })
  const product = await startGatehouse({ kubeconfig: proxy.kubeconfig })
  try {
    const { id } = await product.openContext()
    const view = product.client.open('tables.view', tableViewParams(id, configMaps))
    await view.until(isLive)
    let createdCount = 0
    const change = async (): Promise<void> => {
      const name = `made-${++createdCount}`
      const { code, stderr } = await cluster.kubectl(['create', 'configmap', name, '-n', 'recovery'])
      if (code !== 0) throw new Error(stderr)
    }
    const total = view.value?.total ?? 0
    /** Waits until the view is live and includes every object created so far. */
    const timeRecovery = async (since: number): Promise<number> => {
      await view.until(frame => isLive(frame) && frame.total === total + createdCount, 60_000)
      return performance.now() - since
    }
    let since = performance.now()
    await proxy.cut()
    await change()
    report('recovery.cut.live-again', await timeRecovery(since), 'ms', maxRecoveryMs)

    const path = '^/api/v1/configmaps'
    const unavailable = await proxy.addFault({ action: 'status', status: 503, match: { path } })
    await proxy.cut()
    since = performance.now()
    await view.until(frame => frame.sources[0]?.status.phase === 'stale', 30_000)
    report('recovery.cut.shown-as-stale', performance.now() - since, 'ms', '2000')
    await proxy.clearFaults(unavailable)
    await view.until(isLive, 60_000)

    await pause(1000)
    since = performance.now()
    const gone = await proxy.addFault({
      action: 'gone-event',
      match: { path, watch: true },
      open: true,
      count: 1,
    })
    await change()
    report('recovery.expired.live-again', await timeRecovery(since), 'ms', maxRecoveryMs)
    await proxy.clearFaults(gone)

    await pause(1000)
    since = performance.now()
    await proxy.stall()
    await view.until(frame => frame.sources[0]?.status.phase === 'stale', 30_000)
    report('recovery.silence.shown-as-stale', performance.now() - since, 'ms', '12000')
    await change()
    await proxy.resume()
    since = performance.now()
    report('recovery.silence.live-again', await timeRecovery(since), 'ms', maxRecoveryMs)

    await pause(1000)
    process.kill(product.app.pid, 'SIGSTOP')
    await pause(suspendMs)
    await proxy.cut()
    await change()
    process.kill(product.app.pid, 'SIGCONT')
    since = performance.now()
    report('recovery.sleep.live-again', await timeRecovery(since), 'ms', maxRecoveryMs)
  } finally {
    await product.stop()
  }
}
