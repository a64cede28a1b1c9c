/**
 * Browser tests as `team`, a developer with `edit` in two namespaces and no namespace in the context. All tests
 * of a worker share one cluster, so they must undo their changes.
 */
import { expect, type Page } from '@playwright/test'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { installTeam, teamNamespaces } from '../support/team.ts'
import { test as base } from './fixtures.ts'

export { expect, expectAccessible } from './fixtures.ts'

interface Fixtures {
  /** Opens Overview as on the first start, when Gatehouse knows none of the user's namespaces. */
  readonly openFirstStart: () => Promise<void>
  /** Opens Overview, and enters the user's namespaces. */
  readonly openOverview: () => Promise<void>
}

export const test = base.extend<Fixtures, { readonly cluster: Cluster }>({
  cluster: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
    async ({}, use) => {
      const cluster = await startCluster()
      try {
        await installTeam(cluster)
        await use(cluster)
      } finally {
        await cluster.stop()
      }
    },
    { scope: 'worker', timeout: 300_000 },
  ],
  openFirstStart: async ({ cluster, open, page }, use) => {
    await use(async () => {
      await open({ kubeconfig: cluster.userKubeconfig('team') })
      await page
        .getByRole('grid', { name: 'Contexts' })
        .getByRole('row', { name: /127\.0\.0\.1/ })
        .dblclick()
      await expect(page).toHaveURL(/\/overview$/)
    })
  },
  openOverview: async ({ openFirstStart, page }, use) => {
    await use(async () => {
      await openFirstStart()
      await enterNamespaces(page)
    })
  },
})

/** Answers the question on Overview. This is one action. */
export async function enterNamespaces(page: Page): Promise<void> {
  const question = page.getByRole('region', { name: 'Which namespaces do you work in?' })
  await question.getByRole('textbox').fill(teamNamespaces.join(', '))
  await page.keyboard.press('Enter')
  await expect(question).toBeHidden()
}
