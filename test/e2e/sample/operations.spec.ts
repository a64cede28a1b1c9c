import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'
import { sendButton, sendReview } from '../review.ts'

test('opens the action dialogs of a Deployment, then scales and restarts it', async ({ page, open }) => {
  await open()

  await test.step('the Delete, Labels and Scale dialogs work by keyboard', async () => {
    const nav = page.getByRole('navigation', { name: 'Cluster' })
    await nav.getByRole('link', { name: 'Deployments', exact: true }).click()
    const grid = page.getByRole('grid', { name: 'Deployments' })
    await expect(grid.getByRole('row').nth(3)).toBeVisible()
    await grid.focus()
    await page.keyboard.press('j')
    await expect(page.getByRole('button', { name: /^(More actions|Actions)$/ })).toBeVisible()
    await page.keyboard.press('Delete')
    const deleteDialog = page.getByRole('dialog', { name: /^Delete / })
    const graceInput = deleteDialog.getByRole('textbox', { name: 'Grace period (seconds)' })
    await expect(graceInput).toBeFocused()
    await expect(deleteDialog.getByText(/will also be deleted/).first()).toBeVisible()
    await graceInput.fill('soon')
    await expect(deleteDialog.getByRole('button', { name: 'Review' })).toBeDisabled()
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await expect(deleteDialog).toBeHidden()

    await page.getByRole('button', { name: /^(More actions|Actions)$/ }).press('Enter')
    await page.getByRole('menuitem', { name: 'Labels…' }).press('Enter')
    const labelsDialog = page.getByRole('dialog', { name: /^Labels of / })
    await expect(labelsDialog.getByRole('textbox', { name: 'Key' })).toBeFocused()
    await page.keyboard.type('tier')
    await page.keyboard.press('Enter')
    await expect(labelsDialog.getByText('tier=', { exact: true })).toBeVisible()
    await expect(labelsDialog.getByRole('button', { name: 'Review' })).toBeEnabled()
    await expectAccessible(page)
    await page.keyboard.press('Escape')

    await page.getByRole('button', { name: /^(More actions|Actions)$/ }).press('Enter')
    await page.getByRole('menuitem', { name: 'Scale…' }).press('Enter')
    const scaleDialog = page.getByRole('dialog', { name: /^Scale / })
    await expect(scaleDialog.getByRole('textbox', { name: 'Replicas' })).toBeFocused()
    await expect(scaleDialog).toContainText(/Current replicas: \d+/)
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('scaling to 0 shows the old and new replica counts', async () => {
    await goTo(page, 'o/apps/v1/deployments/shop/cart/summary')
    await runAction(page, 'Scale…')
    await expect(page.getByRole('dialog')).not.toContainText('HorizontalPodAutoscaler')
    await page.getByRole('textbox', { name: 'Replicas' }).fill('0')
    await page.keyboard.press('Enter')
    const review = dialog(page, 'Scale Deployment shop/cart to 0')
    const change = review.getByRole('listitem').filter({ hasText: /^spec\.replicas/ })
    await expect(change.locator('del, ins')).toHaveText(['2', '0'])
    // The review attributes the change to the user, not to admission.
    await expect(change).toContainText('you')
    await expect(review).toContainText('replicas: 0')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('textbox', { name: 'Replicas' })).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('scales a Deployment, undoes the change and restarts it by keyboard', async () => {
    await runAction(page, 'Scale…')
    await expect(page.getByRole('textbox', { name: 'Replicas' })).toBeFocused()
    await page.keyboard.type('4')
    await page.keyboard.press('Enter')
    await expect(dialog(page, 'Scale Deployment shop/cart to 4')).toContainText('spec.replicas')
    await expectAccessible(page)
    await submitReview(page)
    await expect(desiredReplicas(page)).toHaveText('4')
    // The results panel stays small for a single write.
    expect((await page.getByRole('region', { name: 'Dock' }).boundingBox())?.height).toBeLessThan(150)
    await page.getByRole('button', { name: /^Undo scale Deployment shop\/cart/ }).press('Enter')
    await expect(page.getByRole('dialog')).toContainText('spec.replicas')
    await submitReview(page)
    await expect(desiredReplicas(page)).toHaveText('2')
    await expect(page.getByRole('button', { name: /Recent changes/ })).toContainText('Latest')

    await runAction(page, 'Restart')
    await expect(dialog(page, 'Restart Deployment shop/cart')).toContainText('restartedAt')
    await submitReview(page)
    await expect(results(page)).toContainText('restart Deployment shop/cart')
  })
})

test('labels two rows at once and deletes one with its dependents, by keyboard', async ({ page, open }) => {
  await open()
  await goTo(page, 'l/apps/v1/deployments?ns=shop')
  const grid = page.getByRole('grid', { name: 'Deployments' })
  // Wait for the header and all three rows, or the key presses would act on a partial list.
  await expect(grid.getByRole('row')).toHaveCount(4)
  await expect(activeView(page).locator('[aria-busy=true]')).toHaveCount(0)
  await grid.focus()
  await expect(grid).toHaveAttribute('aria-activedescendant', /./)
  await page.keyboard.press('Space')
  await page.keyboard.press('j')
  await page.keyboard.press('Space')
  await grid.getByRole('row', { name: /cart/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Labels…' }).click()
  await expect(dialog(page, 'Labels of 2 deployments').getByRole('textbox', { name: 'Key' })).toBeFocused()
  await page.keyboard.type('tier')
  await page.keyboard.press('Tab')
  await page.keyboard.type('front')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Review' }).press('Enter')
  await expect(page.getByRole('dialog')).toContainText('2 of 2 requests selected')
  // Closing the review keeps the form state. A partially typed label disables Review.
  await page.keyboard.press('Escape')
  await expect(dialog(page, 'Labels of 2 deployments')).toContainText('tier=front')
  await page.keyboard.type('x')
  await expect(page.getByRole('button', { name: 'Review' })).toBeDisabled()
  await page.keyboard.press('Backspace')
  await page.keyboard.down('Control')
  await page.keyboard.down('Enter')
  await expect(page.getByRole('dialog')).toContainText('2 of 2 requests selected')
  await expect(sendButton(page)).toBeEnabled()
  // Key repeat must not submit the review.
  await page.keyboard.down('Enter')
  await page.keyboard.up('Enter')
  await page.keyboard.up('Control')
  await expectAccessible(page)
  await submitReview(page)
  await expect(results(page).getByRole('listitem').filter({ hasText: 'done' })).toHaveCount(2)

  await grid.focus()
  await page.keyboard.press('Escape')
  // Delete must act on the new active row, even when pressed immediately after moving.
  await page.keyboard.press('Home')
  await page.keyboard.press('j')
  await page.keyboard.press('Delete')
  const deleteDialog = dialog(page, 'Delete catalog')
  await expect(deleteDialog.getByText(/ReplicaSets? and \d+ Pods? will also be deleted/)).toHaveCount(1)
  await page.keyboard.press('Enter')
  await expect(dialog(page, 'Delete Deployment shop/catalog')).toBeVisible()
  await expectAccessible(page)
  await submitReview(page)
  await expect(grid.getByRole('row', { name: /catalog/ })).toHaveCount(0)
  await expect(grid.getByRole('row', { name: /cart/ })).toBeVisible()
})

test('runs node operations by keyboard', async ({ page, open }) => {
  await open()

  await test.step('cordons, drains and uncordons a node, and switches between Cordon and Uncordon', async () => {
    await goTo(page, 'o/core/v1/nodes/_/mill-b1/summary')
    await expect(activeView(page).getByRole('button', { name: 'Cordon' })).toBeVisible()
    await runAction(page, 'Cordon')
    await expect(dialog(page, 'Cordon Node mill-b1')).toContainText('spec.unschedulable')
    await submitReview(page)
    await expect(activeView(page).getByRole('button', { name: 'Uncordon' })).toBeVisible()
    await expect(activeView(page).getByRole('button', { name: 'Cordon', exact: true })).toHaveCount(0)

    await runAction(page, 'Drain…')
    await expect(dialog(page, 'Drain mill-b1')).toContainText('respecting PodDisruptionBudgets')
    await expectAccessible(page)
    await page.getByRole('textbox', { name: 'Timeout (seconds)' }).fill('20')
    await page.keyboard.press('Enter')
    await expect(dialog(page, 'Drain Node mill-b1')).toContainText('will not be evicted')
    await expect(page.getByRole('button', { name: /^Drain (in|anyway)/ })).toBeVisible()
    await submitReview(page)
    await expect(results(page)).toContainText(/evict Pod/)
    await expect(results(page).getByRole('listitem').filter({ hasText: 'done' }).nth(1)).toBeVisible()

    await runAction(page, 'Uncordon')
    await expect(dialog(page, 'Uncordon Node mill-b1')).toBeVisible()
    await submitReview(page)
    await expect(activeView(page).getByRole('button', { name: 'Cordon', exact: true })).toBeVisible()
  })

  await test.step('a drain waits for a PodDisruptionBudget, and can be canceled and resumed', async () => {
    await goTo(page, 'l/core/v1/nodes')
    const grid = page.getByRole('grid', { name: 'Nodes' })
    await expect(grid.getByRole('row')).toHaveCount(4)
    await grid.press('ControlOrMeta+a')
    await page.keyboard.press('Shift+F10')
    await expect(page.getByRole('menu')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(grid).toBeFocused()
    await page.keyboard.press('Shift+F10')
    await page.getByRole('menuitem', { name: 'Drain…' }).press('Enter')
    await page.getByLabel('Pod selector').fill('app.kubernetes.io/name=web')
    await page.keyboard.press('Enter')
    await submitReview(page)
    await expect(results(page)).toContainText(
      'PodDisruptionBudget web (minAvailable: 2) requires 2 healthy Pods',
    )
    const dock = page.getByRole('region', { name: 'Dock' })
    await dock.getByRole('button', { name: 'Cancel' }).press('Enter')
    await expect(dock).toContainText('canceled')
    await dock.getByRole('button', { name: 'Resume' }).press('Enter')
    await expect(dock).toContainText('running')
  })
})

test('a stuck Namespace links to the object that blocks it, and is deleted once its finalizer is removed', async ({
  page,
  open,
}) => {
  await open()
  await goTo(page, 'o/core/v1/namespaces/_/payments/summary')
  await runAction(page, 'Delete…')
  await expect(dialog(page, 'Delete payments')).toContainText(
    'lanternfish.example/archive blocks deletion of 1 ConfigMap',
  )
  await page.keyboard.press('Enter')
  await page.getByLabel('Type payments to confirm').fill('payments')
  await submitReview(page)
  await expect(results(page)).toContainText('Marked for deletion')
  const blockerLink = activeView(page).getByRole('link', { name: 'payments/settlement-calendar' }).first()
  await expect(blockerLink).toBeVisible()
  await expectAccessible(page)
  // The list of blockers is replaced while the namespace's other objects are deleted.
  await expect(async () => {
    await blockerLink.press('Enter')
    await expect(page).toHaveURL(/settlement-calendar/, { timeout: 1000 })
  }).toPass()
  await expect(activeView(page)).toContainText('Finalizer lanternfish.example/archive (handled by')
  await activeView(page).getByRole('button', { name: 'Remove finalizers…' }).press('Enter')
  await expect(page.getByRole('checkbox', { name: 'lanternfish.example/archive' })).toBeFocused()
  await page.keyboard.press('Space')
  await page.keyboard.press('Control+Enter')
  await expect(page.getByRole('dialog')).toContainText(
    'Resources that the controller would clean up may be left behind',
  )
  await expect(sendButton(page)).toBeDisabled()
  await page.keyboard.type('settlement-calendar')
  await submitReview(page)
  await page.goBack()
  await expect(activeView(page).locator('header').first()).toContainText(/^Namespace.*deleted/)
})

const activeView = (page: Page) => page.locator('[data-view-active]')
const dialog = (page: Page, name: string) => page.getByRole('dialog', { name })
const results = (page: Page) => page.getByRole('list', { name: 'Results' })
const desiredReplicas = (page: Page) =>
  activeView(page)
    .locator('dt', { hasText: /^Desired$/ })
    .locator('xpath=following-sibling::dd[1]')

/** Runs an action in the active view, from its button or the Actions menu. */
async function runAction(page: Page, label: string): Promise<void> {
  const menuButton = activeView(page).getByRole('button', { name: /^(More actions|Actions)$/ })
  await expect(menuButton).toBeVisible()
  const button = activeView(page).getByRole('button', { name: label, exact: true })
  if ((await button.count()) > 0) return button.press('Enter')
  await menuButton.press('Enter')
  await page.getByRole('menuitem', { name: label }).press('Enter')
}

/** Submits the review and waits for the write to succeed. */
async function submitReview(page: Page): Promise<void> {
  await sendReview(page)
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(results(page)).toContainText('done')
}
