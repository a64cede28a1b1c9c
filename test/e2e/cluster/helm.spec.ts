import { goTo, sidebar } from '../navigation.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'

const { before, after } = realisticFixture.lastUpgrade

for (const user of ['admin', 'team'] as const)
  test(`shows the diff of the last Helm upgrade to the ${user} user`, async ({ page, openOverview }) => {
    await page.setViewportSize({ width: 1440, height: 900 })
    await openOverview(user)
    await sidebar(page).getByRole('link', { name: 'Helm releases' }).click()
    await page
      .getByRole('grid', { name: 'Helm releases' })
      .getByRole('row', { name: /checkout/ })
      .dblclick()

    const diffCard = (title: string) =>
      page.getByRole('article').filter({ has: page.getByRole('heading', { name: title, exact: true }) })
    await expect(diffCard('Deployment checkout')).toContainText(new RegExp(`:${before.tag}.*:${after.tag}`))
    await expect(diffCard('ConfigMap checkout')).toContainText(`LOG_LEVEL: ${after.logLevel}`)
    await expect(diffCard('Secret checkout')).toContainText('API_KEY: (hidden, changed)')
    await expect(diffCard('User-supplied values')).toContainText('apiKey: (hidden, changed)')

    await page.getByRole('button', { name: 'Reveal values' }).click()
    await expect(diffCard('User-supplied values')).toContainText(
      new RegExp(`${before.apiKey}.*${after.apiKey}`),
    )
    await expectAccessible(page)
    await expect(sidebar(page).getByRole('button', { name: 'Tools' })).toBeInViewport({ ratio: 1 })
  })

test('copies a kubectl command that names its context and kubeconfig', async ({ page, openOverview }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await openOverview('admin')
  await goTo(page, 'o/core/v1/namespaces/_/default')
  await page.getByRole('button', { name: 'Copy', exact: true }).click()
  await page.getByRole('menuitem', { name: 'kubectl command' }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^kubectl --context \S+ --kubeconfig \S+ get namespaces default -o yaml$/)
})
