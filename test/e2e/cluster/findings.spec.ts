import type { Page } from '@playwright/test'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'

let cluster: Cluster
let proxy: FaultProxy

const configuration = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: nowhere}
webhooks:
- name: nowhere.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  timeoutSeconds: 2
  clientConfig: {service: {namespace: default, name: nowhere}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refused-names}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  validations: [{expression: "!object.metadata.name.startsWith('refused')"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refused-names}
spec: {policyName: refused-names, validationActions: [Deny]}
`

test.beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.apply(configuration)
  // The policy and the webhook are in force a moment after they were taken.
  await expect(async () => {
    await cluster.kubectl(['create', 'configmap', `allowed-${Date.now()}`])
    await cluster.kubectl(['create', 'configmap', `refused-${Date.now()}`])
    const { stdout } = await cluster.kubectl(['get', '--raw', '/metrics'])
    const counted = (pattern: RegExp) => pattern.test(stdout)
    expect(counted(/webhook_fail_open_count\{name="nowhere\.example\.com".* [1-9]/)).toBe(true)
    expect(counted(/validating_admission_policy_check_total\{.*policy="refused-names"/)).toBe(true)
  }).toPass()
})
test.afterAll(async () => {
  await proxy?.stop()
  await cluster?.stop()
})

async function openFindings(page: Page): Promise<void> {
  await page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /127\.0\.0\.1/ })
    .dblclick()
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name: 'Findings' }).click()
}

test('measures of the server are told, and what a lost connection left says how old it is', async ({
  page,
  open,
}) => {
  await open({ kubeconfig: proxy.kubeconfig })
  await openFindings(page)
  const list = page.getByRole('listbox', { name: 'Findings' })
  await expect(list.getByRole('option', { name: /calls are being ignored/ })).toBeVisible()
  await page.getByRole('tab', { name: /Health/ }).click()
  const webhook = page.getByRole('region', { name: 'Webhook health' }).getByRole('row', { name: /nowhere/ })
  await expect(webhook.getByRole('cell').nth(4)).toHaveText(/^[1-9]/)
  await expect(
    page.getByRole('region', { name: 'Policy health' }).getByRole('row', { name: /refused-names.*[1-9]/ }),
  ).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Read serving certificates' }).click()
  await expect(page.getByRole('button', { name: 'Read serving certificates' })).toHaveCount(0)
  await page.getByRole('tab', { name: /Findings/ }).click()
  const refused = await proxy.addFault({ action: 'status', status: 503 })
  await proxy.cut()
  const outage = /(Connection lost.*Last updated|Live updates stopped) .* ago/
  await expect(page.getByRole('main')).toContainText(outage)
  await expect(list.getByRole('option', { name: /Service not found/ })).toBeVisible()
  await expectAccessible(page)
  await proxy.clearFaults(refused)
  await expect(page.getByRole('main')).not.toContainText(outage)
})

test('one who may read nothing of admission is told that nothing is known, not that all is well', async ({
  page,
  open,
}) => {
  await open({ kubeconfig: cluster.userKubeconfig('viewer') })
  await openFindings(page)
  const main = page.getByRole('main')
  await expect(main).toContainText('Check incomplete')
  await expect(main).not.toContainText('No findings')
  await expect(main).not.toContainText(/Checked webhooks, policies/)
  await expectAccessible(page)
  await page.getByRole('tab', { name: /Health/ }).click()
  await expect(main).not.toContainText(/No webhooks or policies/)
  await expect(main).toContainText(/Could not load webhooks and policies/)
  await expectAccessible(page)
})
