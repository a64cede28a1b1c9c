import type { Page } from '@playwright/test'
import { sidebar } from '../navigation.ts'
import { expect, expectAccessible, test } from '../realistic.ts'

const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: redis-clients, namespace: shop}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/instance: redis}}
  ingress: [{from: [{podSelector: {matchLabels: {app.kubernetes.io/instance: checkout}}}], ports: [{port: 6379}]}]
`

async function selectObject(page: Page, label: string, name: string, kind: string): Promise<void> {
  await page.getByRole('button', { name: new RegExp(`^${label}`) }).click()
  await page.getByRole('textbox', { name: `Search: ${label}` }).fill(name)
  await page.getByRole('option', { name: `${name} ${kind}`, exact: true }).click()
}

test('explains a connection, updates for a new policy, and previews its deletion', async ({
  page,
  cluster,
  openOverview,
}) => {
  await openOverview()
  await sidebar(page).getByRole('link', { name: 'Network', exact: true }).click()
  await expect(page.getByRole('grid', { name: 'Connections' })).toBeVisible()
  await selectObject(page, 'From:', 'shop/storefront', 'Deployment')
  await selectObject(page, 'To:', 'shop/redis', 'Service')
  await expect(page.getByRole('button', { name: 'To: Service shop/redis' })).toBeVisible()
  const result = page.getByRole('region', { name: 'Answer' })
  await expect(result.getByRole('heading')).toHaveText('Allowed')
  await cluster.apply(policy)
  try {
    await expect(result.getByRole('heading')).toHaveText('Denied')
    await expect(result).toContainText(
      'TCP 6379: denied, because there is no matching rule in NetworkPolicy shop/redis-clients',
    )
    await expectAccessible(page)

    await selectObject(page, 'From:', 'shop/checkout', 'Deployment')
    await expect(result).toContainText('allowed by NetworkPolicy shop/redis-clients spec.ingress[0]')
    const port = page.getByRole('textbox', { name: 'Port' })
    await port.pressSequentially('80')
    await expect(result).toContainText('TCP 80: denied')

    const matrix = page.getByRole('grid', { name: 'Connections' })
    const row = (name: string) =>
      matrix.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) })
    await row('shop').getByRole('gridcell', { name: 'shop: Partly allowed' }).dblclick()
    await row('checkout Deployment').getByRole('gridcell', { name: 'redis: Partly allowed' }).dblclick()
    await expect(result.getByRole('heading')).toHaveText('Allowed only on TCP 6379')

    await page.getByRole('tab', { name: 'Peers' }).click()
    await selectObject(page, 'Peers of:', 'shop/redis-clients', 'NetworkPolicy')
    await expect(page.getByLabel('Deployment shop/checkout, TCP 6379')).toBeVisible()
    await expectAccessible(page)

    await result.getByRole('link', { name: 'shop/redis-clients' }).first().click()
    await expect(page.getByRole('heading', { name: 'redis-clients' })).toBeVisible()
    await page.locator('[data-view-active]').getByRole('button', { name: /^More/ }).click()
    await page.getByRole('menuitem', { name: /^Delete…/ }).click()
    await page
      .getByRole('dialog', { name: 'Delete redis-clients' })
      .getByRole('button', { name: 'Review' })
      .click()
    const forecast = page.getByRole('region', { name: 'Forecast' })
    await expect(forecast).toContainText(/Would allow traffic on \d+ connections/)
    await expect(forecast).toContainText('To StatefulSet shop/redis: All ports')
  } finally {
    await cluster.kubectl(['delete', 'networkpolicy', 'redis-clients', '-n', 'shop'])
  }
})
