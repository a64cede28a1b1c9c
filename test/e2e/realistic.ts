/** Browser tests on the realistic fixture. All tests of a worker share one cluster, so they must undo their changes. */
import type { Page } from '@playwright/test'
import { type Cluster, type ClusterUser, startCluster } from '../cluster/harness/index.ts'
import { hasHelm, installRealistic } from '../support/realistic/index.ts'
import { test as base, expect } from './fixtures.ts'

export { realisticFixture } from '../support/realistic/index.ts'
export { expect, expectAccessible } from './fixtures.ts'

interface Fixtures {
  /** Opens the cluster's Overview as `admin` or as another user. */
  readonly openOverview: (user?: ClusterUser) => Promise<void>
}

export const test = base.extend<Fixtures, { readonly cluster: Cluster }>({
  cluster: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
    async ({}, use) => {
      base.skip(!hasHelm, 'helm is not installed')
      const cluster = await startCluster()
      try {
        await installRealistic(cluster)
        await use(cluster)
      } finally {
        await cluster.stop()
      }
    },
    { scope: 'worker', timeout: 300_000 },
  ],
  openOverview: async ({ cluster, open, page }, use) => {
    await use(async (user = 'admin') => {
      await open({ kubeconfig: cluster.userKubeconfig(user) })
      await openFirstContext(page)
    })
  },
})

async function openFirstContext(page: Page): Promise<void> {
  await page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /127\.0\.0\.1/ })
    .dblclick()
  await expect(page).toHaveURL(/\/overview$/)
}
