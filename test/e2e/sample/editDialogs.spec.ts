import { mkdtemp, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { closeDialogs, goTo, openInSidebar } from '../navigation.ts'
import { sendButton } from '../review.ts'

async function openObjectFromList(page: Page, kind: string, path: string) {
  await expect(page.getByRole('navigation', { name: 'Cluster' })).toBeVisible()
  await page.evaluate(hash => {
    location.hash = hash
  }, `#/c/sample/l/${path}`)
  const grid = page.getByRole('grid', { name: kind })
  await expect(grid.getByRole('row').nth(1)).toBeVisible()
  await grid.focus()
  await page.keyboard.press('j')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tab', { name: 'Summary' })).toBeVisible()
}

/** Closes the review, and then discards the changes in the dialog that opened it. */
async function closeReview(page: Page): Promise<void> {
  await expect(sendButton(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Review' })).toBeVisible()
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
}

test('prepares edits and deletions in dialogs', async ({ page, open }) => {
  await open()

  await test.step('Roll back shows the changes to the Pod template', async () => {
    await goTo(page, 'o/apps/v1/deployments/shop/web/summary')
    await page.getByRole('button', { name: /^(More actions|Actions)$/ }).click()
    await page.getByRole('menuitem', { name: 'Roll back…' }).click()
    const dialog = page.getByRole('dialog', { name: /^Roll back / })
    await expect(dialog.getByText('Current Pod template')).toBeVisible()
    await expectAccessible(page)
    await closeDialogs(page)
  })

  await test.step('adds an environment variable to a container', async () => {
    await openObjectFromList(page, 'Deployments', 'apps/v1/deployments')
    await page.getByRole('button', { name: /^(More actions|Actions)$/ }).click()
    await page.getByRole('menuitem', { name: 'Edit containers…' }).click()
    const dialog = page.getByRole('dialog')
    const envSection = dialog.getByText(/^Environment \(/).first()
    await expect(envSection).toBeVisible()
    const nameField = dialog.getByRole('textbox', { name: 'New variable' }).first()
    if (!(await nameField.isVisible())) await envSection.click()
    await nameField.fill('COLOR')
    await dialog.getByRole('textbox', { name: 'Value', exact: true }).first().fill('green')
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('textbox', { name: 'COLOR' })).toHaveValue('green')
    await expectAccessible(page)
    await dialog.getByRole('button', { name: 'Review' }).click()
    await expect(page.getByText(/COLOR/).first()).toBeVisible()
    await closeReview(page)
  })

  await test.step('"Delete matching" requires typing the object count to confirm', async () => {
    await openInSidebar(page, 'Deployments')
    const grid = page.getByRole('grid', { name: 'Deployments' })
    await expect(grid.getByRole('row').nth(1)).toBeVisible()
    await grid.focus()
    await page.keyboard.press('j')
    await page.getByRole('button', { name: /^(More actions|Actions)$/ }).click()
    await page.getByRole('menuitem', { name: 'Delete matching…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Delete matching deployments' })
    await expect(dialog.getByRole('textbox', { name: 'Label selector' })).toBeFocused()
    await expect(
      dialog.getByText(/Without a selector, all deployments in the namespace will be deleted/),
    ).toBeVisible()
    await expectAccessible(page)
    await dialog.getByRole('button', { name: 'Review' }).click()
    await expect(page.getByText(/currently matches this number of objects/)).toBeVisible()
    await closeReview(page)
  })

  await test.step('ConfigMap keys accept text and files, and can be renamed, saved and reviewed', async () => {
    await openObjectFromList(page, 'ConfigMaps', 'core/v1/configmaps')
    await page.getByRole('button', { name: 'Edit keys…' }).click()
    const dialog = page.getByRole('dialog', { name: /^Keys of / })
    const newKeyField = dialog.getByRole('textbox', { name: 'New key' })
    await expect(dialog.getByRole('textbox', { name: /^Value of / })).toBeFocused()
    await newKeyField.click()
    await page.keyboard.type('mixed.txt')
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'Remove mixed.txt' }).waitFor()
    await dialog.getByLabel('Load file for key mixed.txt').setInputFiles({
      name: 'mixed.txt',
      mimeType: 'text/plain',
      buffer: Buffer.from('one\r\ntwo\nthree'),
    })
    await expect(dialog.getByText(/mixed line endings/)).toBeVisible()
    await dialog.getByLabel('Add file as a new key').setInputFiles({
      name: 'blob.bin',
      mimeType: 'application/octet-stream',
      buffer: Buffer.from([0, 255, 254, 65]),
    })
    await expect(dialog.getByText('00 ff fe 41')).toBeVisible()
    await expectAccessible(page)
    await dialog.getByRole('button', { name: 'Rename…' }).click()
    await dialog.getByRole('textbox', { name: 'Key name' }).fill('blob2.bin')
    await dialog.getByRole('button', { name: 'Rename' }).click()
    await expect(dialog.getByRole('option', { name: /^blob2\.bin 4 bytes/ })).toBeVisible()
    await expect(dialog.getByRole('option', { name: /^blob\.bin/ })).toHaveCount(0)

    const existingKey = dialog.getByRole('option').filter({ hasNotText: 'added' }).first()
    await existingKey.click()
    await dialog.getByRole('button', { name: 'Save as file…' }).click()
    const folder = await mkdtemp(join(tmpdir(), 'gatehouse-key-'))
    await dialog.getByRole('textbox', { name: 'Folder' }).fill(folder)
    await dialog.getByRole('button', { name: 'Save', exact: true }).click()
    const savedPath =
      (await dialog
        .getByText(/^Saved as/)
        .locator('code')
        .textContent()) ?? ''
    expect(savedPath.startsWith(folder)).toBe(true)
    expect((await readFile(savedPath)).byteLength).toBeGreaterThan(0)
    await expectAccessible(page)
    await dialog.getByRole('button', { name: 'Review' }).click()
    await expect(
      page
        .getByRole('dialog')
        .getByText(/blob2\.bin/)
        .first(),
    ).toBeVisible()
  })
})
