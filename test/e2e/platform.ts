/** Browser tests on the platform fixture. All tests share one cluster, so they must undo their changes. */
import { cloudContexts, writeCloudKubeconfig } from '../support/platform/contexts.ts'
import { type Platform, startPlatform } from '../support/platform/index.ts'
import { hasHelm } from '../support/realistic/index.ts'
import { test as base, expect } from './fixtures.ts'

export { expect }

interface Fixtures {
  /** Opens the Overview of one of `cloudContexts`, by default the first. Other open contexts stay open. */
  readonly openOverview: (name?: string) => Promise<void>
}

export const test = base.extend<Fixtures, { readonly platform: Platform }>({
  platform: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
    async ({}, use) => {
      base.skip(!hasHelm, 'helm is not installed')
      const platform = await startPlatform()
      await use(platform)
      await platform.stop()
    },
    { scope: 'worker', timeout: 300_000 },
  ],
  openOverview: async ({ platform, open, page }, use) => {
    const kubeconfig = await writeCloudKubeconfig(platform.cluster)
    await page.setViewportSize({ width: 1440, height: 900 })
    await open({ kubeconfig })
    await page.getByRole('grid', { name: 'Contexts' }).waitFor()
    await use(async (name = cloudContexts[0]) => {
      const hash = `#/c/${encodeURIComponent(`${kubeconfig}#${name}`)}/overview`
      await page.evaluate(target => location.assign(target), hash)
      await page.getByRole('button', { name: 'Open', exact: true }).click()
      await expect(page.locator('[data-view-active]')).toContainText('Running')
    })
  },
})
