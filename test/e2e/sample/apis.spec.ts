import { expect, expectAccessible, test } from '../fixtures.ts'
import { openInSidebar } from '../navigation.ts'

test('lists APIs, and leads from their findings to the fixes', async ({ page, open }) => {
  await open()
  await openInSidebar(page, 'APIs')
  const grid = page.getByRole('grid', { name: 'APIs' })
  const row = grid.getByRole('row', { name: /backupschedules/ })

  await test.step('shows versions, the object count and the owner', async () => {
    await expect(row.getByRole('gridcell').nth(1)).toHaveText('3')
    await expect(row).toContainText('v1alpha1, v1')
    await expect(row.getByRole('link')).toHaveText(['5', 'Helm backup-operator'])
  })

  await test.step('opens Retire from the row', async () => {
    await row.getByRole('button', { name: 'Retire…' }).click()
    await expect(page.getByRole('dialog')).toContainText('v1alpha1')
    await page.keyboard.press('Escape')
  })

  await test.step('filters and selects by keyboard', async () => {
    await page.getByRole('textbox', { name: 'Filter APIs' }).fill('backup')
    await expect(grid.getByRole('row')).toHaveCount(2)
    await page.keyboard.press('Enter')
    await page.keyboard.press('ArrowDown')
    await expect(page.getByRole('region', { name: 'API details' })).toContainText('Stale storedVersions')
    await expectAccessible(page)
  })

  await test.step('opens the chart’s CRD in the review', async () => {
    await page.getByRole('link', { name: /CRD is older/ }).click()
    await page.getByRole('article').getByRole('button', { name: 'Review upgrade…' }).click()
    await expect(page.getByRole('dialog')).toContainText('timeZone')
  })
})
