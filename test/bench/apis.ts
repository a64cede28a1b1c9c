import { startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { minimalCrd } from '../support/minimalCrd.ts'
import {
  getLastInputTime,
  kindLink,
  launchBrowser,
  openContext,
  openPage,
  pause,
  waitForRows,
} from './browser.ts'
import { report } from './figures.ts'

/** Times the APIs view on a real API server. Each CRD has two versions of 100 fields, and two APIServices. */
export async function benchApis(): Promise<void> {
  for (const count of [40, 400]) await measure(count)
}

async function measure(count: number): Promise<void> {
  await using cluster = await startCluster()
  const fields = Array.from({ length: 100 }, (_, index) => `field${index}`)
  const crds = Array.from({ length: count }, (_, index) =>
    minimalCrd(`group${index}.example.com`, fields, ['v1beta1', 'v1']),
  )
  const input = crds.map(crd => JSON.stringify(crd)).join('\n')
  const { code, stderr } = await cluster.kubectl(['create', '--validate=false', '-f', '-'], { input })
  if (code !== 0) throw new Error(`could not create the CRDs: ${stderr}`)
  // The control plane rebuilds discovery and starts a watch for each CRD.
  await pause(count * 100)
  const names = (await cluster.kubectl(['get', 'crds,apiservices', '-o=name'])).stdout.trim().split('\n')
  const contextName = (await cluster.kubectl(['config', 'current-context'])).stdout.trim()
  await using browser = await launchBrowser()
  const app = await startApp({ kubeconfig: cluster.kubeconfig })
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    await openContext(page, cluster.kubeconfig, contextName)
    await pause(5000)
    const painted = waitForRows(page, 'APIs', names.length)
    await kindLink(page, 'APIs').click()
    report(`apis.first-paint.${count}`, (await painted) - (await getLastInputTime(page)), 'ms', '500')
    const paintedAt = performance.now()
    await page.getByText(`${names.length} of ${names.length}`).waitFor({ timeout: 120_000 })
    report(`apis.counts.${count}`, performance.now() - paintedAt, 'ms')
  } finally {
    await app.stop()
  }
}
