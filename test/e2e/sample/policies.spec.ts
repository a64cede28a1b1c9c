import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'

test('lists policies with their problems, bindings and violations', async ({ page, open }) => {
  await open()
  await expect(page.getByRole('region', { name: 'Problems' })).toBeVisible()
  await goTo(page, 'policies?binding=validating/owners-required')
  const grid = page.getByRole('grid', { name: 'Policies' })
  const row = (name: RegExp) => grid.getByRole('row', { name })
  const details = page.getByRole('region', { name: 'Policy details' })
  await expect(details).toContainText('Binding owners-required: Binding references a missing policy')
  await expect(row(/no-host-network/)).toHaveCount(0)
  await expect(row(/deploy-window .*Parameter missing/)).toBeVisible()

  await page.getByLabel('Filter policies').fill('no-host-network')
  await expect(row(/no-host-network .*Not bound/)).toBeVisible()
  await page.getByLabel('Filter policies').fill('pod security')
  await expect(row(/restricted:.*Deny/).first()).toBeVisible()
  await page.getByLabel('Filter policies').fill('other than latest')
  await expect(grid.getByRole('row')).toHaveCount(2)
  await expect(details).toContainText('type check outdated')
  await page.getByLabel('Filter policies').fill('replica-limits')
  await expect(details.getByRole('listitem', { name: 'Binding replica-limits-shop' })).toBeVisible()
  const violations = row(/replica-limits/)
    .getByRole('gridcell')
    .last()
  await expect(violations).toHaveText(/^(None|\d+ \w+)/)
  await expectAccessible(page)

  await page.getByLabel('Filter policies').fill('')
  await expect(row(/no-latest-tag/)).toBeAttached()
  await grid.press('Home')
  await grid.press('ArrowDown')
  const secondPolicyName = (await grid.locator('[aria-rowindex="3"] > :first-child').textContent()) ?? ''
  await expect(page.getByRole('heading', { name: secondPolicyName, exact: true })).toBeVisible()
  await page.getByLabel('Filter policies').fill('replica-limits')
  await details.getByRole('link', { name: /^create deployments/ }).click()
  await expect(page).toHaveURL(/kind=apps%2Fv1%2Fdeployments/)

  await goTo(page, 'policies')
  await page.getByLabel('Filter policies').fill('replica-limits')
  await page.getByRole('button', { name: /^Namespace:/ }).click()
  await page.getByRole('option', { name: 'kube-system' }).click()
  await expect(
    page.getByText('1 policy is hidden because it does not apply to namespace kube-system.'),
  ).toBeVisible()
  await page.getByRole('link', { name: 'See why in Coverage' }).click()
  await expect(page.getByRole('list', { name: 'Policies in kube-system' })).toBeVisible()
})
