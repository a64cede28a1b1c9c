import {
  getLastInputTime,
  kindLink,
  launchBrowser,
  openContext,
  openPage,
  pause,
  waitForRows,
} from './browser.ts'
import { reportSpread } from './figures.ts'
import { type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const switchCount = 30
const podCounts = [2000, 10_000] as const

/** Measures switching between two open contexts' pod lists with keyboard shortcuts. */
export function benchSwitching(): Promise<void> {
  return withFolder(folder => switchContexts(folder))
}

async function switchContexts(folder: Folder): Promise<void> {
  const clusters = await Promise.all(podCounts.map(count => startFakeCluster(count)))
  const contexts = clusters.map(({ server }, index) => ({ name: `context-${index}`, server }))
  const kubeconfig = await folder.kubeconfig('switch', contexts)
  const app = await startMeasuredApp({ kubeconfig })
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    for (const [index, count] of podCounts.entries()) {
      if (index > 0) await page.getByRole('button', { name: 'All contexts' }).first().click()
      await openContext(page, kubeconfig, `context-${index}`)
      const rowsPainted = waitForRows(page, 'Pods', count)
      await kindLink(page, 'Pods').click()
      await rowsPainted
    }
    await pause(1000)
    const times: number[] = []
    for (let index = 0; index < switchCount; index++) {
      const next = index % 2
      const rowsPainted = waitForRows(page, 'Pods', podCounts[next] ?? 0)
      await page.keyboard.press(`ControlOrMeta+${next + 1}`)
      const paintedAt = await rowsPainted
      times.push(paintedAt - (await getLastInputTime(page)))
      await pause(150)
    }
    reportSpread('switch.input-to-painted', times, '100')
  } finally {
    await browser.close()
    await app.stop()
    for (const cluster of clusters) await cluster.stop()
  }
}
