import { existsSync, readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { getLastInputTime, launchBrowser, openContext, openPage, pause } from './browser.ts'
import { largeCrdPath } from './corpus.ts'
import { reportSpread } from './figures.ts'

const runs = 5
const crdRoute = 'o/apiextensions.k8s.io/v1/customresourcedefinitions/_/applicationsets.argoproj.io/summary'

/** Measures opening, typing in, diffing and dry-running a 1.4 MB CRD against a real API server. */
export async function benchEdit(): Promise<void> {
  const file = largeCrdPath()
  if (!existsSync(file)) {
    console.log(`edit: skipped, because ${file} does not exist. Set GATEHOUSE_SHARED to the corpus's parent.`)
    return
  }
  await using cluster = await startCluster()
  await cluster.apply(readFileSync(file, 'utf8'))
  const name = (await cluster.kubectl(['config', 'current-context'])).stdout.trim()
  await using browser = await launchBrowser()
  const app = await startApp({ kubeconfig: cluster.kubeconfig })
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    await openContext(page, cluster.kubeconfig, name)
    const url = page.url().replace(/l\/core.*/, crdRoute)
    const results = []
    for (let run = 0; run < runs; run++) {
      await page.goto(url)
      const times = await measureEdit(page)
      const start = performance.now()
      await cluster.kubectl(['diff', '--server-side', '-f', file])
      results.push({ ...times, kubectl: performance.now() - start })
    }
    reportSpread(
      'edit.open',
      results.map(({ open }) => open),
      '500',
    )
    reportSpread(
      'edit.diff',
      results.map(({ diff }) => diff),
      '1000',
    )
    reportSpread(
      'edit.key',
      results.flatMap(({ keys }) => keys),
      'report',
    )
    reportSpread(
      'edit.dryRun',
      results.map(({ dryRun }) => dryRun),
      'report',
    )
    reportSpread(
      'edit.kubectlDiff',
      results.map(({ kubectl }) => kubectl),
      'report',
    )
  } finally {
    await app.stop()
  }
}

/** Returns the key-to-paint latency of each editing step, in milliseconds. */
async function measureEdit(page: Page) {
  const view = page.locator('[data-view-active]')
  await view.getByRole('button', { name: /^Edit/ }).waitFor()
  await pause(2000)
  const open = await timeKeyPress(page, 'e', '[aria-label="Manifest"] .cm-line')
  await view.getByText('app.kubernetes.io/part-of').first().click()
  await page.keyboard.press('End')
  await pause(2000)
  const diff = await timeKeyPress(page, 'x', '[aria-label="Differences"] mark')
  await page.keyboard.type('typed-at-a-usual-pace', { delay: 120 })
  await pause(2000)
  const keys = await page.evaluate(() => window.bench.keys.slice(-21))
  const dryRun = await timeKeyPress(page, 'Control+Enter', '[aria-label="Preview"] ins')
  await view.getByRole('button', { name: /^Discard/ }).click()
  await page.getByRole('button', { name: 'Discard draft' }).click()
  return { open, diff, keys, dryRun }
}

async function timeKeyPress(page: Page, key: string, expectedSelector: string): Promise<number> {
  const painted = page.evaluate(
    selector => window.bench.painted(() => document.querySelector(selector) !== null),
    `[data-view-active] ${expectedSelector}`,
  )
  await page.keyboard.press(key)
  return (await painted) - (await getLastInputTime(page))
}
