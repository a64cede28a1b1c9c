import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'

test.beforeEach(({ open }) => open({ args: ['--snapshot', join(import.meta.dirname, 'summaries.yaml')] }))

const section = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

test('a list of an unseen kind shows, sorts and filters by health', async ({ page }) => {
  await goTo(page, 'l/queues.example.com/v1/brokers')
  const list = page.getByRole('grid', { name: 'Brokers' })
  await expect(list.getByRole('row', { name: /orders/ })).toContainText('VolumeFailed')
  await expect(list.getByRole('row').nth(1)).toContainText(/events.*Ready/)
  await expectAccessible(page)
  await list.getByRole('button', { name: 'Health', exact: true }).click()
  await expect(list.getByRole('row').nth(1)).toContainText('orders')
  await page.getByRole('textbox', { name: 'Filter Brokers' }).fill('is:healthy')
  await expect(list.getByRole('row')).toHaveText([/Health/, /events/])
})

test('the generic summary has tables and links, and folds the last-applied annotation', async ({ page }) => {
  await goTo(page, 'o/queues.example.com/v1/brokers/shop/orders')
  await expect(section(page, 'pools').getByRole('row').nth(1)).toContainText(
    /hot.*3.*class: ssd, size: 100Gi/,
  )
  await expect(section(page, 'Broker').getByRole('link', { name: 'cart' })).toBeVisible()
  const annotations = section(page, 'Annotations')
  await expect(annotations).not.toContainText('apiVersion')
  await annotations.getByRole('button', { name: /^Show all/ }).click()
  await expect(annotations).toContainText('apiVersion')
  await expectAccessible(page)
})

test('a Namespace shows its limits and links to its policies and its map', async ({ page }) => {
  await goTo(page, 'o/core/v1/namespaces/_/shop')
  await expect(section(page, 'Namespace')).toContainText('enforce: baseline')
  await expect(section(page, 'ResourceQuotas').getByRole('row', { name: /^pods/ })).toContainText('95%')
  await expect(section(page, 'LimitRanges').getByRole('row', { name: /memory/ })).toContainText('64Mi')
  await expect(page.getByRole('link', { name: 'Show in map' })).toHaveAttribute('href', /\/map.*shop/)
  await expectAccessible(page)
  await section(page, 'NetworkPolicies').getByRole('link', { name: 'cart' }).click()
  await expect(
    section(page, 'Allowed ingress').getByRole('row', { name: /namespace monitoring/ }),
  ).toContainText('TCP 8080, TCP metrics')
  await expectAccessible(page)
})

test('routes, APIServices, claims and reports show what matters', async ({ page }) => {
  for (const [path, name, text] of [
    [
      'gateway.networking.k8s.io/v1/httproutes/shop/cart',
      'Conditions',
      /ResolvedRefs: False.*cart-next not found/,
    ],
    [
      'apiregistration.k8s.io/v1/apiservices/_/v1.reports.example.com',
      'Aggregated API server',
      /reports\.shop\.svc:443.*not verified/,
    ],
    ['resource.k8s.io/v1/resourceclaims/shop/training', 'Devices', /gpu-0.*gpu-1/],
    [
      'wgpolicyk8s.io/v1alpha2/policyreports/shop/cart',
      'Results',
      /fail.*require-labels.*The label team is required/,
    ],
  ] as const) {
    await goTo(page, `o/${path}`)
    await expect(section(page, name)).toContainText(text)
    await expectAccessible(page)
  }
})
