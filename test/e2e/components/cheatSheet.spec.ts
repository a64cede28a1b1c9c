import { expect, expectAccessible } from '../fixtures.ts'
import { test } from './harness.ts'

test('the cheat sheet lists the shortcuts and closes with Escape', async ({ page, render }) => {
  await render('Shortcuts', {})
  await expect(page.getByRole('dialog')).toContainText('Filter the view')
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
})
