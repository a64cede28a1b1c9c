import { kindLink, lastInput, launchBrowser, openContext, openPage, pause, waitForRows } from './browser.ts'
import { reportSpread } from './figures.ts'
import { type Folder, startFakeCluster, startMeasured, withFolder } from './product.ts'

const switches = 30
const counts = [2000, 10_000] as const

/** Measures switching between two open contexts' pod lists with keyboard shortcuts. */
export function benchSwitching(): Promise<void> {
  return withFolder(folder => switchContexts(folder))
}

async function switchContexts(folder: Folder): Promise<void> {
  const clusters = await Promise.all(counts.map(count => startFakeCluster(count)))
  const contexts = clusters.map(({ server }, index) => ({ name: `context-${index}`, server }))
  const kubeconfig = await folder.kubeconfig('switch', contexts)
  const app = await startMeasured({ kubeconfig })
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    for (const [index, count] of counts.entries()) {
      if (index > 0) await page.getByRole('button', { name: 'All contexts' }).first().click()
      await openContext(page, kubeconfig, `context-${index}`)
      const rowsPainted = waitForRows(page, 'Pods', count)
      await kindLink(page, 'Pods').click()
      await rowsPainted
    }
    await pause(1000)
    const times: number[] = []
    for (let index = 0; index < switches; index++) {
      const next = index % 2
      const rowsPainted = waitForRows(page, 'Pods', counts[next] ?? 0)
      await page.keyboard.press(`ControlOrMeta+${next + 1}`)
      const painted = await rowsPainted
      times.push(painted - (await lastInput(page)))
      await pause(150)
    }
    reportSpread('switch.input-to-painted', times, '100')
  } finally {
    await browser.close()
    await app.stop()
    for (const cluster of clusters) await cluster.stop()
  }
}
