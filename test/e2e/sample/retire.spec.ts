import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openInSidebar } from '../navigation.ts'
import { sendButton } from '../review.ts'

test('backs up the objects and retires a CRD version from the APIs view', async ({ page, open }, info) => {
  await open()
  await openInSidebar(page, 'APIs')
  const retireButton = page
    .getByRole('row', { name: /backupschedules/ })
    .getByRole('button', { name: 'Retire…' })
  await retireButton.click()
  await expect(page.getByRole('button', { name: 'Save backup…' })).toBeFocused()
  await expectAccessible(page)

  await page.keyboard.press('Enter')
  const backup = page.getByRole('dialog', { name: 'Save backup' })
  await backup.getByRole('textbox', { name: 'Folder' }).fill(info.outputDir)
  await page.keyboard.press('Enter')
  await backup.getByRole('button', { name: 'Close' }).click()
  const manifest = await readFile(join(info.outputDir, 'backupschedules.ops.example.com-v1.yaml'), 'utf8')
  expect(manifest.match(/^kind: BackupSchedule$/gm)).toHaveLength(5)

  await page.getByRole('dialog').getByRole('button', { name: 'Review' }).click()
  const review = page.getByRole('dialog', { name: /^Retire v1alpha1 of / })
  await expect(review).toContainText('5 objects will be rewritten as v1')
  await sendButton(page).click()
  const results = page.getByRole('region', { name: 'Change results' })
  await expect(results.getByRole('status')).toHaveText('done: 7 of 7')
  await expect(retireButton).toHaveCount(0)

  await test.step('keeps the focus in the form after planning fails', async () => {
    await page
      .getByRole('row', { name: /backupschedules/ })
      .getByRole('gridcell')
      .nth(3)
      .dblclick()
    await expect(page.getByRole('heading', { name: /backupschedules/ }).first()).toBeVisible()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('Retire version')
    await page
      .getByRole('option', { name: /Retire version/ })
      .first()
      .click()
    const form = page.getByRole('dialog', { name: /^Retire a version/ })
    await form.getByRole('button', { name: 'Review' }).click()
    await expect(form.getByRole('alert')).toContainText('Nothing to retire')
    await page.keyboard.press('Escape')
    await expect(form).toHaveCount(0)
  })
})
