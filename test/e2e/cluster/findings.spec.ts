import { readFileSync } from 'node:fs'
import { rootCertificates } from 'node:tls'
import type { Page } from '@playwright/test'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, sectionTabs } from '../navigation.ts'
import { showWebhookTable } from '../pipeline.ts'

let cluster: Cluster
let proxy: FaultProxy

const admissionManifests = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: no-backend}
webhooks:
- name: no-backend.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  timeoutSeconds: 2
  clientConfig: {service: {namespace: default, name: no-backend}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: reserved-names}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  validations: [{expression: "!object.metadata.name.startsWith('reserved')"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: reserved-names}
spec: {policyName: reserved-names, validationActions: [Deny]}
`

test.beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.apply(admissionManifests)
  // The policy and webhook take effect shortly after they are created.
  await expect(async () => {
    await cluster.kubectl(['create', 'configmap', `allowed-${Date.now()}`])
    await cluster.kubectl(['create', 'configmap', `reserved-${Date.now()}`])
    const { stdout } = await cluster.kubectl(['get', '--raw', '/metrics'])
    const hasMetric = (pattern: RegExp) => pattern.test(stdout)
    expect(hasMetric(/webhook_fail_open_count\{name="no-backend\.example\.com".* [1-9]/)).toBe(true)
    expect(hasMetric(/validating_admission_policy_check_total\{.*policy="reserved-names"/)).toBe(true)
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
  await goTo(page, 'findings')
}

const openView = (page: Page, name: string): Promise<void> =>
  page
    .getByRole('navigation', { name: 'Cluster' })
    .getByRole('link', { name: new RegExp(`^${name}`) })
    .first()
    .click()

test('shows API server metrics, and the age of the data after a lost connection', async ({ page, open }) => {
  await open({ kubeconfig: proxy.kubeconfig })
  await openFindings(page)
  const list = page.getByRole('listbox', { name: 'Findings' })
  await openView(page, 'Policies')
  await page
    .getByRole('row', { name: /reserved-names/ })
    .first()
    .click()
  await expect(page.getByRole('region', { name: /^Checks since/ })).toContainText(/Denied[1-9]/)
  await openView(page, 'Webhooks')
  await expect(
    (await showWebhookTable(page)).getByRole('row', { name: /no-backend.*Failing.*[1-9]\d* failed/ }),
  ).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Read serving certificates' }).click()
  await expect(page.getByRole('button', { name: 'Read serving certificates' })).toHaveCount(0)
  await openView(page, 'Findings')
  const faultId = await proxy.addFault({ action: 'status', status: 503 })
  await proxy.cut()
  const outage = /(Connection lost.*Last updated|Live updates stopped) .* ago/
  await expect(page.getByRole('main')).toContainText(outage)
  await expect(list.getByRole('option', { name: /Service not found/ })).toBeVisible()
  await expectAccessible(page)
  await proxy.clearFaults(faultId)
  await expect(page.getByRole('main')).not.toContainText(outage)
})

test('reports an incomplete check to a user who cannot read admission objects', async ({ page, open }) => {
  await open({ kubeconfig: cluster.userKubeconfig('viewer') })
  await openFindings(page)
  const main = page.getByRole('main')
  await expect(main).toContainText('Check incomplete')
  await expect(main).not.toContainText('No findings')
  await expect(main).not.toContainText(/Checked webhooks, policies/)
  await expectAccessible(page)
  await openView(page, 'Webhooks')
  await expect(main).not.toContainText(/has no mutating or validating webhooks/)
  await expect(main).toContainText(/permission|Could not load/)
  await expectAccessible(page)
})

test('reports a wrong CA when testing a webhook, then the latency once the CA is fixed', async ({
  page,
  open,
}) => {
  const { caBundle } = await cluster.webhook.createService('default', 'hook', '/')
  await cluster.webhook.setResponse('/slow', { allowed: true, delayMs: 1100 })
  const manifest = readFileSync('test/cases/window/webhook-wrong-ca.yaml', 'utf8')
    .replace('namespace: hooks', 'namespace: default, path: /slow')
    .replace('sideEffects:', 'timeoutSeconds: 4\n    sideEffects:')
  // Public root CAs form a valid bundle that did not sign the webhook's certificate.
  await cluster.apply(manifest.replaceAll('CA_BUNDLE', btoa(rootCertificates.slice(-3).join('\n'))))
  await open({ kubeconfig: cluster.kubeconfig })
  await openFindings(page)
  await openView(page, 'Webhooks')
  const row = (await showWebhookTable(page)).getByRole('row', { name: /wrong-ca/ })
  const status = page.getByRole('region', { name: 'Status', exact: true })
  await row.click()
  await expect(row).toContainText('Not verified')
  await page.getByRole('button', { name: 'Test', exact: true }).click()
  await expect(row).toContainText(/Failing.*certificate signed by unknown authority.*1 failed/)
  await expect(status.getByRole('note', { name: 'Cause' })).toContainText(/Ingress.*blocked/)
  await page.getByRole('button', { name: 'Check TLS' }).click()
  await expect(status).toContainText('No Pods were found')
  await expect(page.getByRole('button', { name: 'Check TLS' })).toBeEnabled()
  await expectAccessible(page)
  await cluster.apply(manifest.replaceAll('CA_BUNDLE', caBundle))
  await expect(row).toContainText('Not verified')
  await page.getByRole('button', { name: 'Test', exact: true }).click()
  await expect(status).toContainText(/Test passed.*create Ingress default\/gatehouse-test · \d+\sms/)
  await expect(row).toContainText(/Slow.*1–2\.5 s/)
})

test('requires confirmation to test a webhook in a read-only context', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await page.getByRole('row', { name: /127\.0\.0\.1/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Make read-only' }).press('Enter')
  await openFindings(page)
  await openView(page, 'Webhooks')
  await page.getByRole('button', { name: 'Test', exact: true }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Run dry run' }).click()
  await expect(page.getByRole('region', { name: 'Status', exact: true })).toContainText('Test failed')
})

test('does not present policies or changes as complete while a kind is loading', async ({ page, open }) => {
  const faultId = await proxy.addFault({ action: 'stall', match: { path: '/mutatingadmissionpolicies' } })
  await open({ kubeconfig: proxy.kubeconfig })
  await openFindings(page)
  const main = page.getByRole('main')
  await openView(page, 'Policies')
  await expect(main.getByRole('row', { name: /reserved-names.*Not audited/ })).toBeVisible()
  await expect(main).toContainText('Still loading MutatingAdmissionPolicy objects')
  await expect(main.getByText('1 of 1 policy', { exact: true })).toHaveCount(0)
  await openView(page, 'Overview')
  await sectionTabs(page).getByRole('link', { name: 'Timeline' }).click()
  await expect(main).toContainText('Loading changes…')
  await expect(main).not.toContainText(/Read .* ago/)
  await proxy.clearFaults(faultId)
  await expect(main).toContainText(/Read .* ago/)
  await openView(page, 'Policies')
  await expect(main.getByRole('row', { name: /reserved-names.*(None|\d blocked)/ })).toBeVisible()
  await expect(main.getByText('1 of 1 policy', { exact: true })).toBeVisible()
})
