import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand } from '../navigation.ts'
import { sendButton, sendReview } from '../review.ts'

const activeView = (page: Page) => page.locator('[data-view-active]')
const manifestEditor = (page: Page) => activeView(page).getByRole('textbox', { name: 'Manifest' })
const savedIndicator = (page: Page) => activeView(page).getByText('Draft saved')
/** Uses `cart` because the sample cluster rolls out `web` in the background. */
const deploymentPath = 'o/apps/v1/deployments/shop/cart/yaml'
const sharedConfigMapUrl = '#/c/sample/o/core/v1/configmaps/shop/shared/yaml'

async function setManifest(page: Page, text: string): Promise<void> {
  await manifestEditor(page).focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(text)
}

/** Opens a second window on the same backend to make concurrent changes. */
async function openSecondWindow(
  page: Page,
): Promise<{ otherPage: Page; apply(text: string): Promise<void>; remove(): Promise<void> }> {
  const session = await page.evaluate(() => Object.entries(sessionStorage))
  const otherPage = await page.context().newPage()
  await otherPage.addInitScript(entries => {
    for (const [name, value] of entries) sessionStorage.setItem(name, value)
  }, session)
  // `journal` is the URL of the change history.
  await otherPage.goto(`${new URL(page.url()).origin}/#/c/sample/journal`)
  await expect(activeView(otherPage)).toBeVisible()
  const submitReview = async () => {
    await sendReview(otherPage)
    await expect(otherPage.getByRole('dialog')).toHaveCount(0)
    await expect(otherPage.getByRole('list', { name: 'Results' })).toContainText('done')
  }
  return {
    otherPage,
    apply: async text => {
      await runCommand(otherPage, 'apply yaml')
      await expect(manifestEditor(otherPage)).toBeVisible()
      await setManifest(otherPage, text)
      await otherPage.keyboard.press('Control+s')
      await submitReview()
    },
    remove: async () => {
      await otherPage.evaluate(hash => {
        location.hash = hash
      }, sharedConfigMapUrl)
      await expect(activeView(otherPage).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
      await activeView(otherPage).getByRole('button', { name: 'More actions' }).press('Enter')
      await otherPage.getByRole('menuitem', { name: /^Delete/ }).press('Enter')
      const dialog = otherPage.getByRole('dialog', { name: /^Delete / })
      await dialog.getByRole('button', { name: 'Review' }).press('Enter')
      await submitReview()
    },
  }
}

const configMapYaml = (data: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shared\n  namespace: shop\ndata:\n${data}`

/** Opens the shared ConfigMap for editing, changes a value and adds a comment. */
async function editSharedConfigMap(page: Page): Promise<void> {
  await page.evaluate(hash => {
    location.hash = hash
  }, sharedConfigMapUrl)
  await expect(activeView(page).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
  await page.keyboard.press('e')
  await expect(manifestEditor(page)).toContainText('color: green')
  await setManifest(page, `# draft comment\n${configMapYaml('  color: yellow\n  size: small\n')}`)
  await expect(savedIndicator(page)).toBeVisible()
}

test('merges concurrent edits to the same object', async ({ page, open }) => {
  await open()
  await goTo(page, 'journal')
  const { otherPage, apply, remove } = await openSecondWindow(page)

  await test.step('prompts to resolve conflicts and preserves the draft across a reload', async () => {
    await apply(configMapYaml('  color: green\n  size: small\n'))
    await editSharedConfigMap(page)
    await apply(configMapYaml('  color: blue\n  size: large\n'))
    const conflicts = activeView(page).getByRole('region', { name: 'Merge conflicts' })
    await expect(conflicts).toContainText('data.color')
    await expect(manifestEditor(page)).toContainText('size: large')
    await expect(manifestEditor(page)).toContainText('color: yellow')
    await expectAccessible(page)
    await manifestEditor(page).focus()
    await page.keyboard.press('Control+s')
    await expect(activeView(page).getByRole('region', { name: 'Preview' })).toContainText('Dry run result')
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await page.reload()
    await expect(manifestEditor(page)).toContainText('# draft comment')
    await activeView(page).getByRole('button', { name: 'Review…' }).click()
    await expect(activeView(page)).toContainText('Review the change again')
    await conflicts.getByRole('button', { name: 'Keep draft value: data.color' }).press('Enter')
    await expect(conflicts).toHaveCount(0)
    await expect(activeView(page)).not.toContainText('Review the change again')
    await expect(manifestEditor(page)).toBeFocused()
    await expect(manifestEditor(page)).toContainText('color: yellow')
    await apply(configMapYaml('  color: red\n  size: large\n'))
    await conflicts.getByRole('button', { name: 'Use live value: data.color' }).press('Enter')
    await expect(conflicts).toHaveCount(0)
    await expect(manifestEditor(page)).toContainText('color: red')
    await expect(manifestEditor(page)).toContainText('# draft comment')
    await expect(savedIndicator(page)).toBeVisible()
  })

  await test.step('two windows share a draft, which is kept when the other window deletes the object', async () => {
    await otherPage.goto(page.url())
    await expect(manifestEditor(otherPage)).toContainText('# draft comment')
    await manifestEditor(otherPage).press('ControlOrMeta+End')
    await otherPage.keyboard.insertText('# from the other window')
    await expect(manifestEditor(page)).toContainText('# from the other window')
    await remove()
    await expect(activeView(page).getByText('The object was deleted from the cluster')).toBeVisible()
    await expect(manifestEditor(page)).toContainText('# draft comment')
  })
})

test('edits a Deployment', async ({ page, open, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open()

  await test.step('Escape leaves the editor and then the view, and the draft is kept until it is discarded', async () => {
    await goTo(page, deploymentPath)
    await expect(activeView(page).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
    await page.keyboard.press('e')
    await expect(manifestEditor(page)).toContainText('kind: Deployment')
    await manifestEditor(page).focus()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText('# draft comment\n')
    // Wait for autocompletion to settle, or it would consume the first Escape.
    await expect(savedIndicator(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(manifestEditor(page)).not.toBeFocused()
    await expect(manifestEditor(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(activeView(page).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
    await page.keyboard.press('e')
    await expect(manifestEditor(page)).toContainText('# draft comment')
    await activeView(page)
      .getByRole('button', { name: /^Discard/ })
      .press('Enter')
    await expect(page.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await page.getByRole('button', { name: 'Discard draft' }).press('Enter')
    await expect(manifestEditor(page)).toHaveCount(0)
  })

  await test.step('highlights changes in the preview and copies them as a patch', async () => {
    await goTo(page, deploymentPath)
    await expect(activeView(page).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
    await page.keyboard.press('e')
    await expect(manifestEditor(page)).toContainText('replicas: 2')
    await manifestEditor(page).locator('.cm-line', { hasText: 'replicas: 2' }).click()
    await expect(activeView(page).locator('.cm-activeLine')).toContainText('replicas: 2')
    await page.keyboard.press('End')
    await page.keyboard.press('Backspace')
    await page.keyboard.insertText('5')
    const differences = activeView(page).getByRole('table', { name: 'Differences' })
    await expect(differences.locator('mark')).toHaveText(['2', '5'])
    await differences.focus()
    await page.keyboard.press('n')
    await expect(differences.locator('[data-reached]')).toContainText('replicas: 2')
    await activeView(page).getByRole('button', { name: 'Copy as patch' }).press('Enter')
    await page.getByRole('menuitem', { name: /^Merge patch/ }).press('Enter')
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toBe('{"spec":{"replicas":5}}')
    await activeView(page).getByRole('button', { name: 'Copy as patch' }).press('Enter')
    await page.getByRole('menuitem', { name: /^Unified diff/ }).press('Enter')
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/^--- a\/Deployment-shop-cart\.yaml\n\+\+\+ b\/Deployment-shop-cart\.yaml\n@@ /)
  })

  await test.step('reports a changed immutable field and blocks recreation if the draft is invalid', async () => {
    const deploymentYaml = (app: string): string =>
      `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: cart\n  namespace: shop\nspec:\n  selector:\n    matchLabels:\n      app: ${app}\n`
    await setManifest(page, deploymentYaml('other'))
    await page.keyboard.press('Control+s')
    const preview = activeView(page).getByRole('region', { name: 'Preview' })
    const recreate = preview.getByRole('button', { name: 'Delete and recreate…' })
    await expect(recreate).toBeVisible()
    await expect(preview).toContainText('spec.selector')
    await expectAccessible(page)
    await recreate.press('Enter')
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('spec.selector')
    await expectAccessible(page)
    await expect(dialog).toContainText('Fix the draft before deleting')
    await expect(dialog.getByRole('button', { name: 'Review deletion' })).toBeDisabled()
    await page.keyboard.press('Escape')
    await expect(manifestEditor(page)).toContainText('app: other')
  })
})

test('shows errors in the editor', async ({ page, open }) => {
  await open()

  await test.step('omits the line number for an API server error that has no field', async () => {
    await goTo(page, 'journal')
    await runCommand(page, 'apply yaml')
    await setManifest(page, configMapYaml('  color: green\nunknownField: 1\n'))
    await page.keyboard.press('Control+s')
    const preview = activeView(page).getByRole('region', { name: 'Preview' })
    await expect(preview).toContainText('rejected')
    await expect(preview).not.toContainText('Line 1')
    await expect(activeView(page).getByText(/Cannot apply ConfigMap/)).toHaveCount(0)
  })

  await test.step('a denial in the review links to its policy', async () => {
    const labels = '{app: big}'
    const deniedYaml = `apiVersion: apps/v1
kind: Deployment
metadata: {name: big, namespace: shop, labels: {team: shop}}
spec:
  replicas: 500
  selector: {matchLabels: ${labels}}
  template: {metadata: {labels: ${labels}}, spec: {containers: [{name: app, image: 'app:1'}]}}`
    await setManifest(
      page,
      `${configMapYaml('  color: green\n').replace('shared', 'allowed')}---\n${deniedYaml}`,
    )
    await page.keyboard.press('Control+s')
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('button', { name: /^Details of .*Deployment/ }).click()
    const link = dialog.getByRole('link', { name: 'replica-limits', exact: true })
    await expect(link).toBeVisible()
    await expectAccessible(page)
    await link.click()
    await expect(dialog).toHaveCount(0)
    await expect(activeView(page).getByRole('heading', { name: 'replica-limits', exact: true })).toBeVisible()
  })

  await test.step('Create uses the Namespace field and does not overwrite an object', async () => {
    await goTo(page, 'l/apps/v1/deployments?ns=shop')
    await activeView(page).getByRole('button', { name: 'Create', exact: true }).click()
    const preview = activeView(page).getByRole('region', { name: 'Preview' })
    await expect(preview).toContainText('No preview yet')
    await activeView(page).getByRole('textbox', { name: 'Namespace' }).fill('default')
    await page.keyboard.press('Control+s')
    const review = page.getByRole('dialog', { name: /^Create Deployment default\/my-deployment/ })
    await expect(review.locator('ins', { hasText: 'matchLabels' })).toHaveText(/matchLabels:\n {2}app/)
    await review.getByRole('button', { name: 'Cancel' }).click()
    await setManifest(page, 'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: default\n')
    await page.keyboard.press('Control+s')
    await expect(preview).toContainText('already exists')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('explains and uses the status subresource when status is edited', async () => {
    await goTo(page, 'o/core/v1/namespaces/_/shop/yaml')
    await activeView(page).getByRole('button', { name: 'Edit', exact: true }).click()
    await manifestEditor(page).press('ControlOrMeta+End')
    await page.keyboard.insertText('status: {conditions: [{type: Checked, status: "True"}]}')
    await page.keyboard.press('Control+s')
    const preview = activeView(page).getByRole('region', { name: 'Preview' })
    await expect(preview).toContainText('status is a subresource')
    await expect(preview).not.toContainText('No differences')
    await expectAccessible(page)
    await preview.getByRole('button', { name: 'Update status…' }).click()
    const review = page.getByRole('dialog', { name: /^Update status of Namespace shop/ })
    await expect(review).toContainText('Checked')
    await sendButton(page).click()
    await expect(page.getByRole('list', { name: 'Results' })).toContainText(
      /done.*patch status of Namespace shop/,
    )
    await expect(manifestEditor(page)).toContainText('Checked')
  })
})
