import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { goTo } from '../navigation.ts'
import { expect, expectAccessible, test } from '../team.ts'

const folder = join(import.meta.dirname, '../../cases/gitops/live')
const crds = join(folder, 'crds.yaml')
const groups = 'kustomize.toolkit.fluxcd.io, helm.toolkit.fluxcd.io, source.toolkit.fluxcd.io, argoproj.io'
const access = `
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: deliveries, namespace: shop}
rules: [{apiGroups: [${groups}], resources: ['*'], verbs: [get, list, watch, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: deliveries, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deliveries}
subjects: [{kind: User, name: team}]`

test.beforeEach(async ({ cluster }) => {
  await cluster.kubectl(['apply', '-f', crds])
  await cluster.kubectl(['wait', '--for=condition=Established', '-f', crds])
  const deliveries = readFileSync(join(folder, 'objects.yaml'), 'utf8')
    .split('\n---\n')
    .filter(document => document.includes('\nstatus:'))
    .map(document => document.replaceAll('delivery', 'shop'))
  await cluster.apply([access, ...deliveries].join('\n---\n'))
})
test.afterEach(async ({ cluster }) => {
  await cluster.kubectl(['delete', '-f', crds])
  await cluster.kubectl(['delete', 'role,rolebinding', 'deliveries', '-n', 'shop'])
})

test('a developer sees why a delivery fails, and retries it', async ({ page, cluster, openOverview }) => {
  const read = async (name: string) =>
    (await cluster.kubectl(['get', name, '-n', 'shop', '-o', 'yaml'])).stdout
  const patch = (name: string, body: object) =>
    cluster.kubectl(['patch', name, '-n', 'shop', '--type=merge', '-p', JSON.stringify(body)])
  const dialog = page.getByRole('dialog')
  await openOverview()

  await test.step('retries a HelmRelease from its problem', async () => {
    const row = page
      .getByRole('listitem')
      .filter({ hasText: 'Policy pinned-images denies HelmRelease search' })
    await row.getByRole('button', { expanded: false }).click()
    await expect(row).toContainText('Flux has stopped retrying')
    await expectAccessible(page)
    await row.getByRole('button', { name: 'Retry…' }).click()
    await expect(dialog).toContainText('Forecast incomplete')
    await dialog.getByRole('button', { name: /^(Apply|Retry)/ }).click()
    await expect.poll(() => read('helmrelease/search')).toContain('reconcile.fluxcd.io/resetAt')
    await expect(row).toContainText('Retry pending')
  })

  await test.step('leads from a waiting Kustomization to the one that failed', async () => {
    await goTo(page, 'o/kustomize.toolkit.fluxcd.io/v1/kustomizations/shop/frontend')
    await page.getByRole('note', { name: 'Cause' }).getByRole('button', { name: 'Reconcile…' }).click()
    await expect(dialog).toHaveAccessibleName('Reconcile platform')
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await page.getByRole('tab', { name: 'Map', exact: true }).click()
    await expect(page.locator('.react-flow__node').filter({ hasText: 'ReconciliationFailed' })).toContainText(
      'platform',
    )
  })

  await test.step('marks a Ready Kustomization when its source starts to fail', async () => {
    const withReady = (status: string) => ({
      observedGeneration: null,
      conditions: [{ type: 'Ready', status }],
    })
    await patch('kustomization/frozen', { spec: { suspend: false }, status: withReady('True') })
    await goTo(page, 'o/kustomize.toolkit.fluxcd.io/v1/kustomizations/shop/frozen')
    const header = page.locator('header').filter({ has: page.getByRole('heading', { name: 'frozen' }) })
    await expect(header).toContainText('Ready')
    await patch('gitrepository/config', { status: withReady('False') })
    await expect(header).toContainText('Source failing')
  })

  await test.step('says what to do if the source cannot be fetched', async () => {
    await patch('kustomization/frozen', { spec: { sourceRef: { name: 'gone' } } })
    await expect(page.getByRole('note', { name: 'Cause' })).toContainText('gone')
    await page.getByRole('button', { name: 'Reconcile…' }).first().click()
    const option = dialog.getByText(/^Fetch the source first/)
    const review = dialog.getByRole('button', { name: /^Review/ })
    await option.click()
    await review.click()
    await expect(dialog).toContainText('Clear “Fetch the source first”')
    await expect(review).toBeDisabled()
    await option.click()
    await expect(review).toBeEnabled()
    await patch('kustomization/frozen', { spec: { sourceRef: { namespace: 'default' } } })
    await expect(dialog).toContainText('You do not have permission to fetch GitRepository default/gone')
    await expect(option).toHaveCount(0)
    await dialog.getByRole('button', { name: 'Cancel' }).click()
  })

  await test.step('offers Sync only while no operation runs', async () => {
    await goTo(page, 'o/argoproj.io/v1alpha1/applications/shop/retrying')
    await expect(page.getByText('SyncRetrying')).toBeVisible()
    await expect(page.getByRole('button', { name: 'Refresh…' })).toHaveCount(2)
    await expect(page.getByRole('button', { name: 'Sync…' })).toHaveCount(0)
    await goTo(page, 'o/argoproj.io/v1alpha1/applications/shop/denied')
    await page.getByRole('button', { name: 'Sync…' }).first().click()
    await dialog.getByRole('button', { name: /^Review/ }).click()
    await expect(dialog).toContainText('prunes nothing')
    await expect(dialog).toContainText('Forecast incomplete')
    await dialog.getByRole('button', { name: /^(Apply|Sync)/ }).click()
    await expect.poll(() => read('application/denied')).toContain('username: team')
  })
})
