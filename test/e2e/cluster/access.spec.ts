import { expect, expectAccessible, test } from '../realistic.ts'

test('shows who can read a Secret, compares permissions and explains an RBAC denial', async ({
  page,
  openOverview,
}) => {
  const openTab = (name: string) =>
    page.getByRole('tablist', { name: 'Access' }).getByRole('tab', { name }).click()
  await openOverview()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('checkout')
  await page.getByRole('option', { name: /^checkout Secret/ }).click()
  await page.getByRole('button', { name: 'Who can access' }).click()
  await expect(
    page.getByRole('heading', { name: /^\d+ subjects can read secrets "checkout" in namespace shop/ }),
  ).toBeVisible()
  const subjects = page.getByRole('grid', { name: 'Subjects' })
  const teamRow = subjects.getByRole('row', { name: /^team/ })
  await expect(teamRow).toContainText(/get, list, watch.*shop.*Confirmed/)
  await expect(subjects).not.toContainText('generic-garbage-collector')
  await teamRow.click()
  await expect(page.getByLabel('RoleBinding team, shop')).toBeVisible()
  await expectAccessible(page)

  await teamRow.dblclick()
  await expect(
    page
      .getByRole('grid', { name: 'Permissions' })
      .getByRole('gridcell', { name: 'delete: Allowed' })
      .first(),
  ).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: /^Compare with/ }).click()
  const search = page.getByRole('textbox', { name: /^Search: Compare with/ })
  await search.fill('job-controller')
  await expect(page.getByRole('option').first()).toContainText('kube-system/job-controller')
  await search.press('Enter')
  await expect(
    page.getByRole('button', { name: 'Compare with: ServiceAccount kube-system/job-controller' }),
  ).toBeVisible()
  await expect(page.getByRole('gridcell', { name: 'delete: Only team' }).first()).toBeVisible()
  await expect(page.getByText(/^(Both subjects|Neither subject|Only \S+) can get /)).toBeVisible()
  await expectAccessible(page)

  await openTab('Risks')
  await page.getByText(/^Show \d+ Kubernetes defaults/).click()
  await expect(page.getByRole('list', { name: 'Can become cluster administrator' })).toContainText(
    'kube-system',
  )
  await expectAccessible(page)
  await openTab('Flow control')
  await expect(page.getByRole('heading', { name: /^Matches global-default/ })).toBeVisible()
  await expectAccessible(page)

  await page.keyboard.press('ControlOrMeta+k')
  await page
    .getByRole('combobox', { name: /paste an error/ })
    .fill(
      'secrets is forbidden: User "team" cannot list resource "secrets" in API group "" in the namespace "data"',
    )
  await page.getByRole('option', { name: /Forbidden by RBAC/ }).click()
  await expect(page.getByRole('heading', { name: 'Forbidden: list secrets in namespace data' })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Answer' })).toContainText(/Another namespace.*shop\/team/)
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Open as draft' }).click()
  await expect(page.locator('[data-view-active] .cm-content').first()).toContainText('team-list-secrets')
})
