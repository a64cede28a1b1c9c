import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { startApp } from '../app.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand } from '../navigation.ts'
import { sendReview } from '../review.ts'

const activeView = (page: Page) => page.locator('[data-view-active]')
const manifestEditor = (page: Page) => activeView(page).getByRole('textbox', { name: 'Manifest' })

async function setManifest(page: Page, text: string): Promise<void> {
  await manifestEditor(page).focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(text)
}

test('applies manifests', async ({ page, open }) => {
  await open()

  await test.step('applies a manifest after a dry run, and undoes it from History, by keyboard', async () => {
    // `journal` is the URL path of the History view.
    await goTo(page, 'journal')
    await runCommand(page, 'apply yaml')
    await setManifest(
      page,
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: new-config\n  namespace: shop\ndata:\n  color: green\n',
    )
    await expect(activeView(page).getByText('Draft saved')).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.press('ControlOrMeta+s')
    const review = page.getByRole('dialog')
    await expect(review.getByRole('listitem').filter({ hasText: 'data' }).first()).toContainText('you')
    await expectAccessible(page)
    await sendReview(page)
    const results = page.getByRole('list', { name: 'Results' })
    await expect(results).toContainText('done')
    await results.getByRole('link', { name: /new-config/ }).press('Enter')
    await expect(activeView(page).getByRole('heading', { name: 'new-config' })).toBeVisible()
    await expect(activeView(page)).toContainText('green')
    await page.evaluate(() => {
      location.hash = '#/c/sample/journal'
    })
    const undo = activeView(page).getByRole('button', { name: /^Undo .*new-config/ })
    await expect(undo).toBeVisible()
    await expectAccessible(page)
    await undo.press('Enter')
    await expect(review).toContainText('new-config')
    await expectAccessible(page)
    await sendReview(page)
    await expect(review).toHaveCount(0)
    await expect(results.getByText('done', { exact: true })).toBeVisible()
    await results.getByRole('link', { name: /delete .*new-config/ }).press('Enter')
    await expect(
      activeView(page)
        .getByText(/deleted|not found|does not exist/i)
        .first(),
    ).toBeVisible()
  })

  await test.step('applies several documents together, with a result for each', async () => {
    await goTo(page, 'journal')
    await runCommand(page, 'apply yaml')
    await setManifest(
      page,
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: first\n  namespace: shop\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: second\n  namespace: shop\n',
    )
    await page.keyboard.press('ControlOrMeta+s')
    const review = page.getByRole('dialog')
    await expect(review.getByRole('list', { name: 'Requests' }).getByRole('listitem')).toHaveCount(2)
    await expectAccessible(page)
    await sendReview(page)
    await expect(page.getByRole('list', { name: 'Results' }).getByText('done', { exact: true })).toHaveCount(
      2,
    )
  })
})

test('shows tokens and failed requests in the results', async ({ page, open }) => {
  await open()

  await test.step('shows a token once, until it is discarded', async () => {
    await goTo(page, 'o/core/v1/serviceaccounts/shop/default')
    await activeView(page).getByRole('button', { name: 'Create token…' }).press('Enter')
    await page.getByRole('dialog').getByRole('button', { name: 'Review' }).press('Enter')
    await sendReview(page)
    const results = page.getByRole('list', { name: 'Results' })
    await results.getByRole('button', { name: 'Show response' }).press('Enter')
    await expect(results.getByRole('button', { name: 'Copy' })).toBeFocused()
    await expectAccessible(page)
    await results.getByRole('button', { name: 'Discard' }).press('Enter')
    await expect(results.getByRole('button', { name: /response/ })).toHaveCount(0)
  })

  await test.step('a rejected request blocks its dependents, and the results give both reasons', async () => {
    await goTo(page, 'journal')
    await runCommand(page, 'apply yaml')
    await setManifest(
      page,
      'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: Not A Name\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: child-config\n  namespace: Not A Name\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: other-config\n  namespace: shop\n',
    )
    await page.keyboard.press('ControlOrMeta+s')
    const requests = page.getByRole('list', { name: 'Requests' }).getByRole('listitem')
    await expect(requests.filter({ hasText: 'Namespace' })).toContainText('rejected')
    await expect(requests.filter({ hasText: 'child-config' })).toContainText(/blocked|rejected/)
    await expect(page.getByRole('dialog')).toContainText('1 of 3 requests selected')
    await expect(page.getByRole('dialog').getByRole('button', { name: /^Apply to/ })).toBeEnabled()
    await expectAccessible(page)
    await page.keyboard.press('ControlOrMeta+Enter')
    const results = page.getByRole('list', { name: 'Results' }).getByRole('listitem')
    await expect(results.filter({ hasText: 'other-config' })).toContainText('done')
    await expect(results.filter({ hasText: 'failed' })).toHaveText([
      /is invalid/,
      /a required request did not succeed/,
    ])
    await expect(page.getByRole('button', { name: 'Resume' })).toHaveCount(0)
    await expect(page.getByRole('button', { name: 'Retry failed' })).toBeVisible()
    await expectAccessible(page)
  })
})

test('opens the editor with the E key and keeps the draft across a reload', async ({ page, open }) => {
  await open()
  await goTo(page, 'o/apps/v1/deployments/shop/web/yaml')
  await expect(activeView(page).getByRole('button', { name: /^Edit/ })).toBeVisible()
  await page.keyboard.press('e')
  await expect(manifestEditor(page)).toContainText('kind: Deployment')
  await manifestEditor(page).focus()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.insertText('# draft comment\n')
  await expect(activeView(page).getByText('Draft saved')).toBeVisible()
  const method = activeView(page).getByRole('button', { name: /Method/ })
  await method.press('Enter')
  await page.getByRole('option', { name: /^merge patch/ }).press('Enter')
  await page.reload()
  await expect(manifestEditor(page)).toContainText('# draft comment')
  await expect(method).toContainText('merge patch')
})

test('offers one choice about a field of another manager inside the review', async ({ page, open }) => {
  await open()
  await goTo(page, 'journal')
  await runCommand(page, 'apply yaml')
  await setManifest(
    page,
    'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n  namespace: shop\nspec:\n  replicas: 7\n',
  )
  await page.keyboard.press('ControlOrMeta+s')
  const ownership = page.getByRole('dialog').getByRole('region', { name: 'Field ownership' })
  await expect(ownership).toContainText('Takes ownership of spec.replicas from')
  await expectAccessible(page)
  await ownership.getByRole('radio', { name: 'Keep live value' }).click()
  await expect(ownership).toContainText('Does not change spec.replicas')
  await page.keyboard.press('Escape')
  await expect(activeView(page)).toContainText('Keeps the live value of spec.replicas')
  await manifestEditor(page).press('ControlOrMeta+s')
  await ownership.getByRole('radio', { name: 'Take ownership' }).click()
  await expect(ownership).toContainText('Takes ownership of spec.replicas from')
  await sendReview(page)
  await expect(page.getByRole('list', { name: 'Results' })).toContainText('done')
})

test('opens a file to apply, and preserves its encoding and formatting on save', async ({ page, open }) => {
  const { dataFolder } = await open({})
  const file = join(dataFolder, 'settings.yaml')
  const text =
    '\ufeffapiVersion: v1 # saved by PowerShell\r\nkind: "ConfigMap"\r\nmetadata:\r\n    name: from-file\r\n'
  await writeFile(file, text, 'utf16le')
  await expect(page).toHaveURL(/#\/c\//)
  await page.evaluate(() => {
    location.hash = '#/'
  })
  await page.getByRole('button', { name: 'Open snapshot…' }).press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Open snapshot or YAML' })
  await dialog.getByRole('combobox').or(dialog.getByRole('textbox')).first().fill(file)
  await dialog.getByRole('button', { name: 'Apply to Sample cluster…' }).press('Enter')
  await expect(manifestEditor(page)).toContainText('from-file')
  await expect(activeView(page).getByRole('heading', { name: 'Apply settings.yaml' })).toBeVisible()
  await manifestEditor(page).press('ControlOrMeta+End')
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.type('-edited')
  await activeView(page).getByRole('button', { name: 'Save as file…' }).press('Enter')
  await page.getByRole('textbox', { name: 'Folder' }).press('Enter')
  await expect(page.getByRole('dialog')).toContainText('settings-2.yaml')
  expect(await readFile(join(dataFolder, 'settings-2.yaml'), 'utf16le')).toBe(
    text.replace('-file', '-file-edited'),
  )
})

test('warns that the draft is unsaved after the backend stops, and prompts before closing', async ({
  page,
}) => {
  const app = await startApp()
  try {
    await page.goto(app.url)
    await goTo(page, 'journal')
    await runCommand(page, 'apply yaml')
    await setManifest(page, '# saved edit')
    await expect(activeView(page).getByText('Draft saved')).toBeVisible()
  } finally {
    await app.stop()
  }
  await setManifest(page, '# unsaved edit')
  await expect(activeView(page).getByText(/^Draft not saved/)).toBeVisible()
  const [unloadDialog] = await Promise.all([
    page.waitForEvent('dialog'),
    page.close({ runBeforeUnload: true }),
  ])
  await unloadDialog.dismiss()
  await expect(manifestEditor(page)).toContainText('# unsaved edit')
})
