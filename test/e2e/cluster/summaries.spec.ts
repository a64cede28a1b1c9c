import type { Page } from '@playwright/test'
import { goTo } from '../navigation.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'

const section = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

test('opens a CRD from the palette and shows its versions, schema and conversion webhook', async ({
  page,
  openOverview,
}) => {
  await openOverview()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(realisticFixture.databaseCrd)
  await expect(page.getByRole('option').first()).toContainText('CustomResourceDefinition')
  await page.keyboard.press('Enter')

  const versions = section(page, 'Versions')
  await expect(versions.getByRole('row')).toHaveText([/Version/, /^v1Yes.*Storage version/, /^v1beta1YesNo/])
  const schema = section(page, 'Schema')
  await expect(schema).toContainText(/replicas.*integer.*required.*minimum: 1/)
  await expect(section(page, 'Validation rules of v1')).toContainText('engine is immutable')
  await expect(section(page, 'Conversion webhook')).toContainText(
    /Address.*https:\/\/.*shop\.example\.com, valid until/,
  )
  await expectAccessible(page)

  await schema.getByRole('button', { name: /Compare with/ }).click()
  await page.getByRole('option', { name: 'v1beta1' }).click()
  await expect(schema.getByRole('table', { name: 'Differences' })).toContainText('size:')
  await expectAccessible(page)

  await versions.getByRole('link', { name: '1 instance' }).click()
  await expect(
    page.getByRole('grid', { name: 'Databases' }).getByRole('row', { name: /orders/ }),
  ).toContainText('Ready')
})

test('Argo CD and Flux objects link to the objects they manage', async ({ page, openOverview }) => {
  await openOverview()
  await goTo(page, 'o/argoproj.io/v1alpha1/applications/argocd/search')
  await expect(section(page, 'Application')).toContainText(/Healthy.*Synced.*git\.example\.com/)
  await expectAccessible(page)
  await section(page, 'Resources')
    .getByRole('row', { name: /Deployment/ })
    .getByRole('link')
    .click()
  await expect(page).toHaveURL(/deployments\/search\/search/)

  await goTo(page, 'o/kustomize.toolkit.fluxcd.io/v1/kustomizations/flux-system/blog')
  await expect(section(page, 'Inventory').getByRole('link')).toHaveCount(2)
  await section(page, 'Kustomization').getByRole('link', { name: 'apps' }).click()
  await expect(section(page, 'GitRepository')).toContainText('main@sha1:')
})

test("shows a failing Pod's root cause once, at the top of Summary", async ({
  page,
  openOverview,
  cluster,
}) => {
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'absent-password', key: 'a' } } }]
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'needs-secret', namespace: 'shop' },
    spec: { containers: [{ name: 'app', image: 'example.com/app:1', env }] },
  }
  await cluster.apply(JSON.stringify(pod))
  try {
    await openOverview('team')
    await goTo(page, 'o/core/v1/pods/shop/needs-secret')
    const summary = page.getByRole('tabpanel', { name: 'Summary' })
    await expect(summary).toHaveText(/^Secret absent-password not found/)
    await expect(summary.getByText('Container app: CreateContainerConfigError')).toHaveCount(0)
  } finally {
    await cluster.kubectl(['delete', 'pod', 'needs-secret', '-n', 'shop', '--force'])
  }
})
