import type { Page } from '@playwright/test'
import { startApp } from '../e2e/app.ts'
import { launchBrowser, openPage, waitForRows } from './browser.ts'
import { reportSpread } from './figures.ts'
import { type Folder, withFolder } from './product.ts'

const runs = 5

/**
 * Measures from process start to painted rows, using a fresh profile in a running browser. Runs with no
 * kubeconfig (the sample cluster) and with 500 contexts.
 */
export function benchStart(): Promise<void> {
  return withFolder(folder => measureStartup(folder))
}

async function measureStartup(folder: Folder): Promise<void> {
  const contexts = Array.from({ length: 500 }, (_, index) => ({
    name: `context-${index}`,
    server: `https://127.0.0.1:1/${index}`,
  }))
  const largeKubeconfig = await folder.kubeconfig('many', contexts)
  for (const [id, kubeconfig] of [
    ['start', undefined],
    ['start.500-contexts', largeKubeconfig],
  ] as const) {
    const results: StartupTimes[] = []
    for (let run = 0; run < runs; run++) results.push(await startOnce(kubeconfig))
    reportSpread(
      `${id}.engine`,
      results.map(({ engineMs }) => engineMs),
    )
    reportSpread(
      `${id}.usable`,
      results.map(({ usableMs }) => usableMs),
      '1200',
    )
  }
}

/** Milliseconds until the URL is printed and until rows are painted. */
interface StartupTimes {
  readonly engineMs: number
  readonly usableMs: number
}

async function startOnce(kubeconfig: string | undefined): Promise<StartupTimes> {
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    const start = Date.now()
    const app = await startApp(kubeconfig === undefined ? {} : { kubeconfig })
    const engineMs = Date.now() - start
    await page.goto(app.url, { waitUntil: 'commit' })
    const paintedAt = await (kubeconfig === undefined ? waitForOverview(page) : waitForRows(page, '', null))
    const timeOrigin = await page.evaluate(() => performance.timeOrigin)
    await app.stop()
    return { engineMs, usableMs: timeOrigin + paintedAt - start }
  } finally {
    await browser.close()
  }
}

/** Resolves when the landing page shows the state of the Pods. */
function waitForOverview(page: Page): Promise<number> {
  return page.evaluate(() =>
    window.bench.painted(() =>
      /Running/.test(document.querySelector('[data-view-active]')?.textContent ?? ''),
    ),
  )
}
