import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand } from '../navigation.ts'

const casesDir = join(import.meta.dirname, '../../cases/trace')
const deployment = readFileSync(join(casesDir, 'workloads/by-policy.yaml'), 'utf8')

test('a complete snapshot shows that the Pods of an allowed Deployment are denied', async ({
  page,
  open,
}) => {
  await open()
  await page.getByRole('heading', { name: 'Overview of' }).waitFor()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('snapshot')
  await page.getByRole('option', { name: /Open snapshot or YAML/ }).click()
  await page.getByRole('combobox', { name: 'Path' }).fill(join(casesDir, 'setup.yaml'))
  await page.keyboard.press('Control+Enter')
  await expect(page).toHaveURL(/#\/c\/snapshot-/)
  const routePrefix = /#\/c\/[^/]+/.exec(page.url())?.[0] ?? ''
  const view = page.locator('[data-view-active]')
  // `whatif` is the route of the Trace view.
  const openTrace = () =>
    page.evaluate(
      hash => {
        location.hash = hash
      },
      `${routePrefix}/whatif?object=yaml&yaml=${encodeURIComponent(deployment)}`,
    )
  await openTrace()
  await expect(view).toContainText('The result for the Deployment and its Pods is unknown')

  await page.getByRole('button', { name: 'All contexts' }).click()
  await page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /setup/ }).click()
  const assumeCompleteCheckbox = page.getByRole('checkbox', { name: /Assume complete/ })
  await assumeCompleteCheckbox.click()
  await expect(assumeCompleteCheckbox).toBeChecked()
  await expectAccessible(page)
  await openTrace()
  await expect(view).toContainText('The Deployment is allowed, but its Pods are denied')
  await expect(view.getByRole('tab', { name: 'Pod', selected: true })).toBeVisible()
  const steps = view.getByRole('region', { name: 'Steps' })
  await expect(steps).toContainText('pods need a team label')
  await expect(steps).toContainText('spec.template.metadata.labels')
  await expectAccessible(page)
  await view.getByRole('tab', { name: 'Pod' }).press('ArrowLeft')
  await expect(view.getByRole('tab', { name: 'Deployment', selected: true })).toBeFocused()
  await expect(steps).not.toContainText('Denied by')
  await expect(view.getByRole('row', { name: /denied.*labels:/ })).toBeVisible()

  await page.evaluate(hash => {
    location.hash = hash
  }, `${routePrefix}/o/apps/v1/statefulsets/shop/stored/admission`)
  await expect(view).toContainText('The StatefulSet and its Pods are allowed')
  await expectAccessible(page)
})

test('the write review warns that the Pods will be denied', async ({ page, open }) => {
  await open()
  // `journal` is the route of the History view.
  await goTo(page, 'journal')
  await runCommand(page, 'apply yaml')
  await page.getByRole('textbox', { name: 'Manifest' }).focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(
    `${deployment.replace('by-policy', 'default')}      serviceAccountName: robot\n`,
  )
  await expect(page.getByText('Draft saved')).toBeVisible()
  await page.keyboard.press('Control+s')
  await expect(page.getByRole('dialog')).toContainText(
    /could not start new Pods.*ServiceAccount robot not found/,
  )
  await expectAccessible(page)
})
