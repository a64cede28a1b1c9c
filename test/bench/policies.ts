import { startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { openSection } from '../e2e/navigation.ts'
import { namespaces, policies } from '../support/realistic/platform.ts'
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

/** Times the Policies and Coverage views on a real API server with 300 bound policies and 200 namespaces. */
export async function benchPolicies(): Promise<void> {
  await using cluster = await startCluster()
  const input = [...namespaces, ...policies].map(object => JSON.stringify(object)).join('\n')
  const { code, stderr } = await cluster.kubectl(['create', '--validate=false', '-f', '-'], { input })
  if (code !== 0) throw new Error(`could not create the policies: ${stderr}`)
  const contextName = (await cluster.kubectl(['config', 'current-context'])).stdout.trim()
  await using browser = await launchBrowser()
  const app = await startApp({ kubeconfig: cluster.kubeconfig })
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    await openContext(page, cluster.kubeconfig, contextName)
    // The controller manager type-checks the new policies for a while.
    await pause(15_000)
    const tablePainted = waitForRows(page, 'Policies', 300)
    await kindLink(page, 'Policies').click()
    report('policies.first-paint', (await tablePainted) - (await getLastInputTime(page)), 'ms', '500')
    await pause(2000)
    const matrixPainted = page.evaluate(() =>
      window.bench.painted(
        () =>
          document.querySelector('[aria-label="Coverage"][aria-rowcount="302"] [role="gridcell"]') !== null,
      ),
    )
    await openSection(page, 'Coverage')
    report('coverage.first-paint', (await matrixPainted) - (await getLastInputTime(page)), 'ms', '500')
  } finally {
    await app.stop()
  }
}
