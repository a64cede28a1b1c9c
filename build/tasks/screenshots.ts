// Takes the screenshots in docs/screenshots from the sample cluster, and from two snapshots for Drift.
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { type AppOptions, startApp } from '#test/e2e/app.ts'
import { writeExampleClusters } from '#test/e2e/exampleClusters.ts'
import { goTo, runCommand } from '#test/e2e/navigation.ts'
import { dialogForecast } from '#test/e2e/review.ts'
import { catalogPodManifest } from '#test/e2e/traceExamples.ts'
import { ensureBrowser } from '../browser.ts'
import { bundleIfStale } from '../bundle.ts'
import { launchOptions } from '../chromium.ts'
import { root } from '../root.ts'

interface Screenshot {
  readonly name: string
  readonly path: string
  readonly prepare?: (page: Page) => Promise<void>
}

const screenshots: readonly Screenshot[] = [
  {
    name: 'overview',
    path: 'overview',
    prepare: page =>
      page
        .getByRole('button', { name: /^Roll back/ })
        .first()
        .waitFor(),
  },
  { name: 'map', path: 'map?namespace=shop' },
  {
    name: 'list',
    path: 'l/core/v1/pods',
    prepare: page => page.getByRole('row', { name: /CrashLoopBackOff/ }).click(),
  },
  {
    name: 'policies',
    path: 'policies?policy=validating/replica-limits',
    prepare: page => page.getByText(/objects audited/).waitFor(),
  },
  { name: 'coverage', path: 'coverage' },
  { name: 'webhooks', path: 'webhooks' },
  { name: 'findings', path: 'findings' },
  {
    name: 'trace',
    path: `whatif?${new URLSearchParams({ object: 'yaml', yaml: catalogPodManifest })}`,
    prepare: page => page.getByRole('status', { name: 'Verdict' }).waitFor(),
  },
  { name: 'access', path: 'access?verb=get&resource=configmaps&namespace=shop' },
  { name: 'network', path: 'network?from=shop/Deployment/catalog&to=shop/StatefulSet/search' },
  { name: 'edit', path: 'o/apps/v1/deployments/shop/web/yaml', prepare: editReplicas },
  { name: 'review', path: 'o/core/v1/services/platform/policy-guard/summary', prepare: reviewSelectorTypo },
]

async function editReplicas(page: Page): Promise<void> {
  const view = page.locator('[data-view-active]')
  await view.locator('.cm-content').waitFor()
  await page.keyboard.press('e')
  await view.getByRole('button', { name: /^Dry run/ }).waitFor()
  await view
    .locator('.cm-line', { hasText: /^\s+replicas: \d+$/ })
    .first()
    .click()
  for (const key of ['End', 'Backspace', '5']) await page.keyboard.press(key)
  await view.getByRole('button', { name: /^Dry run/ }).click()
}

async function reviewSelectorTypo(page: Page): Promise<void> {
  const view = page.locator('[data-view-active]')
  await view.getByRole('button', { name: 'Edit', exact: true }).click()
  const editor = view.getByRole('textbox', { name: 'Manifest' })
  await editor.locator('.cm-line', { hasText: 'selector:' }).locator('+ .cm-line').click()
  await page.keyboard.press('End')
  await page.keyboard.type('-typo')
  await page.keyboard.press('ControlOrMeta+s')
  await dialogForecast(page).getByRole('list', { name: 'From cause to effect' }).first().waitFor()
}

async function capture(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(2000)
  await page.screenshot({ path: join(root, 'docs/screenshots', `${name}.png`) })
}

async function captureSample(page: Page): Promise<void> {
  for (const { name, path, prepare } of screenshots) {
    await goTo(page, path)
    await page.waitForTimeout(2000)
    await prepare?.(page)
    await capture(page, name)
  }
}

async function captureClusters(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Open shop' }).waitFor()
  await capture(page, 'clusters')
  await page.getByRole('button', { name: 'Open shop' }).click()
  const tiles = page.getByRole('navigation', { name: 'Contexts' })
  await tiles.getByRole('button', { name: /^production/ }).waitFor()
  await tiles.getByRole('button', { name: /^staging/ }).click()
  await page.getByRole('heading', { name: 'Overview of staging' }).waitFor()
  await runCommand(page, 'drift')
  const grid = page.getByRole('grid', { name: 'Drift' })
  await grid
    .getByRole('row', { name: /replica-limit/ })
    .getByRole('gridcell')
    .last()
    .click()
  await capture(page, 'drift')
}

async function withApp(options: AppOptions, run: (page: Page) => Promise<void>): Promise<void> {
  const app = await startApp(options)
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, colorScheme: 'light' })
    await page.goto(app.url)
    await run(page)
    await page.close()
  } finally {
    await app.stop()
  }
}

const browserError = await ensureBrowser()
if (browserError !== null) throw new Error(browserError)
await bundleIfStale()
const browser = await chromium.launch(launchOptions)
const home = await mkdtemp(join(tmpdir(), 'gatehouse-'))
try {
  await withApp({}, captureSample)
  await withApp(await writeExampleClusters(home), captureClusters)
} finally {
  await browser.close()
  await rm(home, { recursive: true, force: true })
}
