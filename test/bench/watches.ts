import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { serveMetrics } from '../live/fakeMetrics.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from '../live/runningApp.ts'
import { bufferBody, dropBookmarks, passThrough, type Relay, startGateway } from '../support/gateways.ts'
import { findTool } from '../support/tools.ts'
import { kindLink, launchBrowser, openContext, openPage, pause } from './browser.ts'
import { report } from './figures.ts'

const namespaces = { group: '', version: 'v1', resource: 'namespaces' }
const idleMs = 130_000

/** Measures time to first list behind proxies, and idle traffic. recovery.ts covers stalled servers. */
export async function benchWatches(): Promise<void> {
  await using cluster = await startCluster()
  if (findTool('nginx') !== undefined) await measureFirstList(cluster, 'nginx', 'nginx')
  await measureFirstList(cluster, 'buffered', bufferBody)
  await measureFirstList(cluster, 'no-bookmarks', dropBookmarks)
  await serveMetrics(cluster)
  await measureIdle(cluster)
}

async function measureFirstList(cluster: Cluster, name: string, relay: Relay | 'nginx'): Promise<void> {
  await using cleanup = new AsyncDisposableStack()
  const gateway = await startGateway(cluster, relay)
  cleanup.defer(gateway.stop)
  const gatehouse: RunningApp = await startGatehouse({ kubeconfig: gateway.kubeconfig })
  cleanup.defer(gatehouse.stop)
  const start = performance.now()
  const { id } = await gatehouse.openContext()
  await gatehouse.client
    .open('tables.view', tableViewParams(id, namespaces))
    .until(frame => isLive(frame) && frame.total > 0)
  report(`watches.${name}.rows`, performance.now() - start, 'ms', '3000')
}

async function measureIdle(cluster: Cluster): Promise<void> {
  await using cleanup = new AsyncDisposableStack()
  const requestTimes: number[] = []
  const gateway = await startGateway(cluster, (upstream, response, url) => {
    requestTimes.push(performance.now())
    passThrough(upstream, response, url)
  })
  cleanup.defer(gateway.stop)
  const app = await startApp({ kubeconfig: gateway.kubeconfig })
  cleanup.defer(() => app.stop())
  const page = await openPage(cleanup.use(await launchBrowser()))
  await page.goto(app.url)
  const name = (await cluster.kubectl(['--kubeconfig', gateway.kubeconfig, 'config', 'current-context']))
    .stdout
  await openContext(page, gateway.kubeconfig, name.trim())
  await kindLink(page, 'Overview').click()
  await reportIdle('overview', requestTimes)
  await page.getByRole('navigation', { name: 'Section' }).getByRole('link', { name: 'Usage' }).click()
  await reportIdle('usage', requestTimes)
}

async function reportIdle(view: string, requestTimes: number[]): Promise<void> {
  await pause(10_000)
  requestTimes.length = 0
  await pause(idleMs)
  const perMinute = requestTimes.map(
    start => requestTimes.filter(time => time >= start && time < start + 60_000).length,
  )
  report(`watches.idle.${view}.busiest-minute`, Math.max(...perMinute), 'requests', '12')
  report(`watches.idle.${view}.mean-minute`, (requestTimes.length * 60_000) / idleMs, 'requests', '12')
}
