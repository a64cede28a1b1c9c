import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'

const section = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

test('summarizes the objects in a snapshot', async ({ page, open }) => {
  await open({ args: ['--snapshot', join(import.meta.dirname, 'summaries.yaml')] })

  await test.step('a list of an unknown kind shows health, and sorts and filters by it', async () => {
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

  await test.step('the generic summary has tables and links, and folds the last-applied annotation', async () => {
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

  await test.step('a Namespace shows its limits and links to its policies and its map', async () => {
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

  await test.step('an APIService shows its backend', async () => {
    await goTo(page, 'o/apiregistration.k8s.io/v1/apiservices/_/v1.reports.example.com')
    await expect(section(page, 'Aggregated API server')).toContainText(/reports\.shop\.svc:443.*not verified/)
    await expectAccessible(page)
  })
})
