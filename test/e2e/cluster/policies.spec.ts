import { goTo } from '../navigation.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'

const namespace = 'tenant-support-192'
const warnOnlyPolicy = realisticFixture.policies[15] ?? ''
const matchingPolicies = realisticFixture.policies.filter(name => name.startsWith('support-'))

test('shows the policies of a namespace, the coverage matrix and a conversion webhook', async ({
  page,

  openOverview,
}) => {
  await openOverview()
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox').fill(namespace)
  await expect(page.getByRole('option').first()).toContainText(namespace)
  await page.keyboard.press('Enter')
  const policyItems = page.getByRole('list', { name: `Policies in ${namespace}` }).getByRole('listitem')
  await expect(policyItems.first()).toContainText(/Enforced.*matches: example.com\/tenant=support/)
  await page.getByRole('button', { name: /^Show all/ }).click()
  await expect(policyItems.filter({ hasText: /Kubernetes/ })).toHaveCount(matchingPolicies.length)
  await expect(policyItems.filter({ hasText: warnOnlyPolicy })).toContainText('Warn only')
  await expect(policyItems.filter({ hasText: 'Pod Security' })).toContainText('Unknown')
  await expectAccessible(page)

  await goTo(page, 'coverage')
  const matrix = page.getByRole('grid', { name: 'Coverage' })
  const cell = page.getByRole('region', { name: 'Selected cell' })
  await expect(cell).toContainText('Pod Security')
  await matrix.press('End')
  await matrix.press('ArrowDown')
  await expect(cell).toContainText(
    'requires example.com/tenant=billing. The namespace has example.com/tenant=support.',
  )
  await expect(matrix.getByRole('gridcell', { selected: true })).toHaveAccessibleName(
    `${namespace}: Not applicable`,
  )
  await expect(matrix.getByRole('gridcell', { selected: true })).toBeInViewport()
  await expect(matrix.getByRole('rowheader', { name: realisticFixture.policies[0] ?? '' })).toBeInViewport()
  expect(await matrix.getByRole('gridcell').count()).toBeLessThan(2000)
  await expectAccessible(page)
  await matrix.press('Enter')
  await expect(policyItems.filter({ hasText: /Kubernetes/ })).toHaveCount(matchingPolicies.length)

  await goTo(page, 'webhooks')
  await page.getByRole('tab', { name: 'Conversion webhooks and APIServices' }).click()
  await page.getByRole('row', { name: realisticFixture.databaseCrd }).click()
  await expect(page.getByRole('region', { name: 'Conversion webhook', exact: true })).toContainText('Address')
  await expectAccessible(page)
})
