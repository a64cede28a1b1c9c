import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { showWebhookTable } from '../pipeline.ts'

let cluster: Cluster

test.beforeAll(async () => {
  cluster = await startCluster()
})
test.afterAll(() => cluster?.stop())

const policyYaml = `
apiVersion: v1
kind: ConfigMap
metadata: {name: limits, namespace: default}
data: {max: "3"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replica-limit}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  validations: [{expression: "object.spec.replicas <= int(params.data.max)"}, {expression: "object.replicas > 0"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit-strict}
spec: {policyName: replica-limit, validationActions: [Deny], paramRef: {name: limits, namespace: default, parameterNotFoundAction: Deny}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit-warn}
spec: {policyName: replica-limit, validationActions: [Warn], paramRef: {name: absent, namespace: default, parameterNotFoundAction: Allow}}
`
const webhookYaml = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: defaults}
webhooks:
- name: defaults.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {service: {namespace: default, name: nonexistent}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  namespaceSelector: {matchLabels: {defaults: "yes"}}
`
const crdYaml = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

test('shows externally created policies, webhooks and CRDs without a refresh', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await expect(page.getByRole('row', { name: /127\.0\.0\.1/ })).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('127.0.0.1')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()

  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('Policies')
  await page
    .getByRole('option', { name: /^Policies/ })
    .first()
    .waitFor()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('main')).toContainText(/no polic/i)
  await cluster.apply(policyYaml)
  await expect(
    page.getByRole('grid', { name: 'Policies' }).getByRole('row', { name: /replica-limit/ }),
  ).toBeVisible()
  const bindings = page.getByRole('region', { name: 'Bindings' }).getByRole('listitem')
  await expect(bindings.filter({ hasText: 'replica-limit-strict' })).toContainText('Deny')
  await expect(bindings.filter({ hasText: 'replica-limit-warn' })).toContainText('parameter missing')
  await expect(page.getByRole('region', { name: 'Rules' })).toContainText('type-check warning')
  await expectAccessible(page)

  await page.getByRole('link', { name: 'Webhooks' }).focus()
  await page.keyboard.press('Enter')
  await cluster.apply(webhookYaml)
  const row = (await showWebhookTable(page)).getByRole('row', { name: /defaults\.example\.com/ })
  await expect(row).toContainText('no Service')
  await expectAccessible(page)

  await cluster.apply(crdYaml)
  const nav = page.getByRole('navigation', { name: 'Cluster' })
  await nav.getByRole('button', { name: 'Custom resources' }).click()
  await expect(nav.getByRole('button', { name: 'example.com' })).toBeVisible()
})
