import type { Page } from '@playwright/test'
import { openByName } from '../navigation.ts'
import { expect, test } from '../team.ts'

const workload = (kind: string, strategy: string): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ledger, namespace: shop}
spec:
  ${strategy}
  selector: {matchLabels: {ledger: ${kind}}}
  template:
    metadata: {labels: {ledger: ${kind}}}
    spec:
      containers: [{name: app, image: "registry.example.com/ledger:1.0", envFrom: [{configMapRef: {name: ledger}}]}]`
const deployment = workload('Deployment', 'strategy: {type: Recreate}')

async function reviewEdit(page: Page) {
  await openByName(page, 'ledger', /ledger.*ConfigMap|ConfigMap.*ledger/)
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await page.getByRole('textbox', { name: 'Manifest' }).getByText('LEVEL: info').click()
  await page.keyboard.press('End')
  await page.keyboard.type('rmative')
  await page.getByRole('button', { name: 'Review…' }).click()
}

test.afterEach(({ cluster }) =>
  cluster.kubectl([
    'delete',
    'validatingadmissionpolicybinding,validatingadmissionpolicy,deployment,statefulset,configmap',
    'ledger',
    '-n',
    'shop',
    '--ignore-not-found',
  ]),
)

test('shows the warnings of a restart in its review and in its retry', async ({
  page,
  cluster,
  openOverview,
}) => {
  await cluster.apply(`
{apiVersion: v1, kind: ConfigMap, metadata: {name: ledger, namespace: shop}, data: {LEVEL: info}}
---${deployment}
---${workload('StatefulSet', 'updateStrategy: {type: OnDelete}')}`)
  await openOverview()
  await reviewEdit(page)
  const review = page.getByRole('dialog')
  await expect(review.getByText('The Pods keep the old values until you delete them.')).toBeVisible()
  await expect(review.getByText('causes downtime')).toBeVisible()

  // A restart fails if another client changes its annotation after the review.
  const annotations = { 'kubectl.kubernetes.io/restartedAt': '2020-01-01T00:00:00Z' }
  const patch = JSON.stringify({ spec: { template: { metadata: { annotations } } } })
  await cluster.kubectl(['patch', 'deployment', 'ledger', '-n', 'shop', '-p', patch])
  await cluster.kubectl(['rollout', 'status', 'deployment/ledger', '-n', 'shop'])
  await review.getByRole('button', { name: /^Apply and restart/ }).click()
  const retry = page.getByRole('button', { name: 'Retry failed requests…' })
  await retry.click()
  const retryReview = page.getByRole('dialog', { name: 'Restart Deployment shop/ledger' })
  await expect(retryReview.getByText('causes downtime')).toBeVisible()
})

test('explains a denied restart, and skips it', async ({ page, cluster, openOverview }) => {
  await cluster.apply(`
{apiVersion: v1, kind: ConfigMap, metadata: {name: ledger, namespace: shop}, data: {LEVEL: info}}
---${deployment}
---${workload('StatefulSet', '')}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ledger}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets], resourceNames: [ledger]}]
  validations: [{expression: "false", message: The ledger is frozen.}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ledger}
spec: {policyName: ledger, validationActions: [Deny]}`)
  const update = 'label statefulset ledger a=b -n shop --dry-run=server'.split(' ')
  await expect.poll(() => cluster.kubectl(update).then(({ stderr }) => stderr, String)).toContain('frozen')
  await openOverview()
  await reviewEdit(page)
  const review = page.getByRole('dialog')
  await expect(review.getByText('Restart denied: The ledger is frozen.')).toBeVisible()
  await expect(review.getByRole('button', { name: 'Explain denial' })).toBeVisible()
  await review.getByRole('button', { name: /^Apply and restart/ }).click()
  const results = page.getByRole('list', { name: 'Results' }).getByRole('listitem')
  await expect(results.filter({ hasText: 'restart Deployment' })).toHaveText(/^done/)
  await expect(results.filter({ hasText: 'restart StatefulSet' })).toHaveText(/^skipped/)
})
