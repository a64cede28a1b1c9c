import { writeFile } from 'node:fs/promises'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, userSubject } from '#shared/rbac/subjects.ts'
import { expect, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'

test('shows a subject’s cluster-wide and namespaced verbs in separate rows', async ({ page, open }) => {
  const file = `${import.meta.dirname}/../../cases/window/access-merged-verbs.yaml`
  await open({ args: ['--snapshot', file, '--assume-complete'] })
  await expect(page.getByRole('heading', { name: /^Overview of/ })).toBeVisible()
  await goTo(page, 'access')
  const rows = page.getByRole('grid', { name: 'Subjects' }).getByRole('row', { name: /mixed/ })
  await expect(rows).toContainText([/get\s*cluster-wide/, /list, watch\s*default/])
})

test('evaluates access in a snapshot and compares a subject with the sample cluster', async ({
  page,
  open,
}, testInfo) => {
  const user = 'ines@lanternfish.example'
  const file = testInfo.outputPath('rbac.json')
  const items = createMinimalRbac(userSubject(user), accessRequest('delete', 'secrets', 'vault'))
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  await open({ args: ['--snapshot', file, '--assume-complete'] })
  await expect(page.getByRole('heading', { name: 'Overview of rbac.json' })).toBeVisible()
  await goTo(page, 'access?verb=delete&resource=secrets&namespace=vault')
  await expect(page.getByRole('grid', { name: 'Subjects' })).toContainText(user)

  const snapshotContext = decodeURIComponent(/#\/c\/([^/]+)/.exec(page.url())?.[1] ?? '')
  const query = new URLSearchParams({ tab: 'permissions', subject: `User:${user}`, cluster: snapshotContext })
  await page.goto(page.url().replace(/#.*/, `#/c/sample/access?${query}`))
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  const grid = page.getByRole('grid', { name: 'Permissions' })
  await expect(
    grid.getByRole('gridcell', { name: `get: Only ${user} in this cluster` }).first(),
  ).toBeVisible()
  await page.getByRole('textbox', { name: 'Filter resources' }).fill('vault')
  await expect(grid.getByRole('gridcell', { name: `delete: Only ${user} in rbac.json` })).toBeVisible()

  await goTo(page, 'access?tab=flow')
  await expect(page.getByRole('heading', { name: /^Matches interactive/ })).toBeVisible()
})
