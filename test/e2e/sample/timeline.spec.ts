import type { Locator, Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, sectionTabs } from '../navigation.ts'
import { toggleRow } from '../overview.ts'

const rows = (page: Page): Locator => page.getByRole('grid', { name: 'Changes' }).getByRole('row')

test('shows what changed and which tool changed it', async ({ page, open }) => {
  await open({})

  await test.step('one action from Overview lists the last hour', async () => {
    await sectionTabs(page).getByRole('link', { name: 'Timeline' }).click()
    await expect(rows(page).filter({ hasText: 'owners-required' })).toContainText('kubectl-client-side-apply')
    await expect(rows(page).filter({ hasText: 'Gap' })).toContainText('Not watching')
    await rows(page).filter({ hasText: 'Started a rollout' }).click()
    const details = page.getByRole('complementary', { name: 'Change details' })
    await expect(details).toContainText('Field manager: argocd-controller')
    await expect(details.getByRole('link', { name: /^ReplicaSet catalog-/ })).toBeVisible()
    await expectAccessible(page)
  })

  await test.step('a problem links to the changes to its objects before it began', async () => {
    await goTo(page, 'overview')
    const problem = page.getByRole('listitem').filter({ hasText: 'Pod changes are blocked' })
    await toggleRow(problem)
    await problem.getByRole('link', { name: 'What changed' }).click()
    await expect(rows(page).filter({ hasText: 'Deployment' })).toHaveText([/image-verifier:0\.4\.0-rc1/])
    await page.getByRole('button', { name: 'Show all changes' }).click()
    await expect(rows(page).filter({ hasText: 'feature-flags' })).toBeVisible()
  })
})
