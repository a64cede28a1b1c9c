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
  const gatehouse = await startGatehouse({ kubeconfig: proxy.kubeconfig })
  try {
    const { id } = await gatehouse.openContext()
    const view = gatehouse.client.open('tables.view', tableViewParams(id, configMaps))
    await view.until(isLive)
    let createdCount = 0
    const createConfigMap = async (): Promise<void> => {
      const name = `made-${++createdCount}`
      const { code, stderr } = await cluster.kubectl(['create', 'configmap', name, '-n', 'recovery'])
      if (code !== 0) throw new Error(stderr)
    }
    const initialTotal = view.value?.total ?? 0
    /** Waits until the view is live and includes every object created so far. */
    const timeRecovery = async (startedAt: number): Promise<number> => {
      await view.until(frame => isLive(frame) && frame.total === initialTotal + createdCount, 60_000)
      return performance.now() - startedAt
    }
    let startedAt = performance.now()
    await proxy.cut()
    await createConfigMap()
    report('recovery.cut.live-again', await timeRecovery(startedAt), 'ms', maxRecoveryMs)

    const path = '^/api/v1/configmaps'
    const unavailableFault = await proxy.addFault({ action: 'status', status: 503, match: { path } })
    await proxy.cut()
    startedAt = performance.now()
    await view.until(frame => frame.sources[0]?.status.phase === 'stale', 30_000)
    report('recovery.cut.shown-as-stale', performance.now() - startedAt, 'ms', '2000')
    await proxy.clearFaults(unavailableFault)
    await view.until(isLive, 60_000)

    await pause(1000)
    startedAt = performance.now()
    const goneFault = await proxy.addFault({
      action: 'gone-event',
      match: { path, watch: true },
      open: true,
      count: 1,
    })
    await createConfigMap()
    report('recovery.expired.live-again', await timeRecovery(startedAt), 'ms', maxRecoveryMs)
    await proxy.clearFaults(goneFault)

    await pause(1000)
    startedAt = performance.now()
    await proxy.stall()
    await view.until(frame => frame.sources[0]?.status.phase === 'stale', 30_000)
    report('recovery.silence.shown-as-stale', performance.now() - startedAt, 'ms', '12000')
    await createConfigMap()
    await proxy.resume()
    startedAt = performance.now()
    report('recovery.silence.live-again', await timeRecovery(startedAt), 'ms', maxRecoveryMs)

    await pause(1000)
    process.kill(gatehouse.app.pid, 'SIGSTOP')
    await pause(suspendMs)
    await proxy.cut()
    await createConfigMap()
    process.kill(gatehouse.app.pid, 'SIGCONT')
    startedAt = performance.now()
    report('recovery.sleep.live-again', await timeRecovery(startedAt), 'ms', maxRecoveryMs)
  } finally {
    await gatehouse.stop()
  }
}
