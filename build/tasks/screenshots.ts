// Takes the screenshots in docs/screenshots from the sample cluster.
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { startApp } from '#test/e2e/app.ts'
import { goTo } from '#test/e2e/navigation.ts'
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
  { name: 'overview', path: 'overview' },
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

const browserError = await ensureBrowser()
if (browserError !== null) throw new Error(browserError)
await bundleIfStale()
const browser = await chromium.launch(launchOptions)
const app = await startApp()
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, colorScheme: 'light' })
  await page.goto(app.url)
  for (const { name, path, prepare } of screenshots) {
    await goTo(page, path)
    await page.waitForTimeout(2000)
    await prepare?.(page)
    await page.waitForTimeout(2000)
    await page.screenshot({ path: join(root, 'docs/screenshots', `${name}.png`) })
  }
} finally {
  await browser.close()
  await app.stop()
}
