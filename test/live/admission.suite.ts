import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { PolicyInventory } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { reportBudget } from '../support/budget.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let app: RunningApp
let context: string

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  context = (await app.openContext()).id
})
afterAll(async () => {
  await app?.stop()
})

/** Whether the value's JSON contains every substring. */
const containsAll = (value: unknown, ...substrings: readonly string[]): boolean => {
  const text = JSON.stringify(value ?? null)
  return substrings.every(substring => text.includes(substring))
}

/** Applies a change and reports how long it takes to appear, against a one-second budget. */
async function measureLatency(
  metricName: string,
  change: () => Promise<void>,
  updateReceived: Promise<unknown>,
): Promise<void> {
  await change()
  // kubectl returns after the object is stored, so the watch event is already in flight.
  const appliedAt = performance.now()
  await updateReceived
  const elapsedMs = Math.round(performance.now() - appliedAt)
  reportBudget(`admission.${metricName}`, elapsedMs, 'ms', 1000)
}

it('shows a policy with its two bindings and parameter within a second', async () => {
  const stream = app.client.open('admission.policies', { context })
  await stream.until(value => value !== null)
  await measureLatency(
    'policy',
    () => cluster.apply(policyYaml),
    stream.until(value =>
      containsAll(value, 'replica-limit', 'replica-limit-strict', 'replica-limit-warn', 'limits'),
    ),
  )
  const value = await stream.until(inventory => {
    const found = inventory.policies.find(({ policy }) => policy.name === 'replica-limit')
    return (
      found !== undefined &&
      inventory.bindings.filter(({ policy: policyId }) => policyId === found.id).length === 2
    )
  })
  expect(value.bindings.map(({ binding }) => binding.name).sort()).toContain('replica-limit-strict')
  stream.close()
})

it('shows type-check warnings at their expression, only for the current generation', async () => {
  // Check every update: a stale warning must never be attached to the new expression.
  const stalePolicies: unknown[] = []
  const findTypoPolicy = (inventory: PolicyInventory) =>
    inventory.policies.find(({ policy }) => policy.name === 'typo')?.policy
  const stream = app.client.open('admission.policies', { context }, inventory => {
    const policy = findTypoPolicy(inventory)
    if (policy?.typeChecking.state !== 'warnings') return
    const { expression } = policy.validations[0]!
    const isCurrent = policy.typeChecking.warnings.every(({ text }) => text.includes(expression))
    if (!isCurrent) stalePolicies.push(policy)
  })
  const hasState = (state: string, expression: string) => (inventory: PolicyInventory) => {
    const policy = findTypoPolicy(inventory)
    return policy?.typeChecking.state === state && policy.validations[0]?.expression === expression
  }
  await cluster.apply(typoPolicyYaml('object.replicas > 1'))
  const first = findTypoPolicy(await stream.until(hasState('warnings', 'object.replicas > 1'), 30_000))
  expect(first?.typeChecking).toMatchObject({
    warnings: [
      {
        fieldRef: 'spec.validations[0].expression',
        text: expect.stringMatching(/undefined field 'replicas'/),
      },
    ],
  })
  await cluster.apply(typoPolicyYaml('object.copies > 1'))
  const second = findTypoPolicy(await stream.until(hasState('warnings', 'object.copies > 1'), 30_000))
  expect(containsAll(second?.typeChecking, "undefined field 'copies'")).toBe(true)
  await cluster.apply(typoPolicyYaml('object.spec.replicas > 1'))
  await stream.until(hasState('checked', 'object.spec.replicas > 1'), 30_000)
  expect(stalePolicies).toEqual([])
  stream.close()
})

it('shows a mutating policy with its binding', async () => {
  const stream = app.client.open('admission.policies', { context })
  await stream.until(value => value !== null)
  await measureLatency(
    'mutating',
    () => cluster.apply(mutatingPolicyYaml),
    stream.until(value => containsAll(value, 'team-label', 'team-label-all')),
  )
  stream.close()
})

it("reports a webhook's expired CA and ignores a same-named Service in another namespace", async () => {
  const caBundle = createExpiredCa('old-ca')
  const stream = app.client.open('admission.webhooks', { context })
  await stream.until(value => value !== null)
  await measureLatency(
    'webhook',
    () => cluster.apply(webhookYaml(caBundle)),
    stream.until(value => containsAll(value, 'check.example.com')),
  )
  const isTestWebhook = ({ webhook: { name } }: WebhookEntry): boolean => name === 'check.example.com'
  // The Service is reported missing only after its namespace has been listed.
  const inventory = await stream.until(
    ({ webhooks }) => webhooks.find(isTestWebhook)?.path.service?.state === 'missing',
  )
  const entry = inventory.webhooks.find(isTestWebhook)
  expect(entry?.bundleState).toBe('expired')
  expect(entry?.bundle?.certificates).toMatchObject([{ subject: 'CN=old-ca' }])
  expect(entry?.bundle?.certificates[0]?.notAfter).toBeLessThan(Date.now())
  expect(entry?.path.service?.ref).toMatchObject({ namespace: 'hooks', name: 'check' })
  // The decoy Service in namespace `other` has the same name and its own endpoints.
  expect(entry?.path.service).toMatchObject({ slices: [], pods: [], total: 0 })
  expect(containsAll(entry, '"other"')).toBe(false)
  expect(entry?.problems.length).toBeGreaterThan(0)
  stream.close()
})

/** Returns a base64-encoded CA certificate that expired yesterday. */
function createExpiredCa(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'expired-'))
  const openssl = (...args: readonly string[]) =>
    execFileSync('openssl', args, { cwd: folder, stdio: 'pipe' })
  openssl(
    'req',
    '-newkey',
    'rsa:2048',
    '-nodes',
    '-keyout',
    'ca.key',
    '-out',
    'ca.csr',
    '-subj',
    `/CN=${name}`,
  )
  openssl('x509', '-req', '-in', 'ca.csr', '-signkey', 'ca.key', '-days', '-1', '-out', 'ca.crt')
  const caBundle = readFileSync(join(folder, 'ca.crt')).toString('base64')
  rmSync(folder, { recursive: true })
  return caBundle
}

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
  validations: [{expression: "object.spec.replicas <= int(params.data.max)"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit-strict}
spec:
  policyName: replica-limit
  validationActions: [Deny]
  paramRef: {name: limits, namespace: default, parameterNotFoundAction: Deny}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit-warn}
spec:
  policyName: replica-limit
  validationActions: [Warn]
  paramRef: {name: limits, namespace: default, parameterNotFoundAction: Allow}
  matchResources: {namespaceSelector: {matchLabels: {team: shop}}}
`
const typoPolicyYaml = (expression: string): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: typo}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations: [{expression: "${expression}"}]
`
const mutatingPolicyYaml = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: team-label}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration: {expression: 'Object{metadata: Object.metadata{labels: {"team": "none"}}}'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: team-label-all}
spec: {policyName: team-label, matchResources: {namespaceSelector: {matchLabels: {mutate: "yes"}}}}
`
const webhookYaml = (caBundle: string): string => `
apiVersion: v1
kind: Namespace
metadata: {name: hooks}
---
apiVersion: v1
kind: Namespace
metadata: {name: other}
---
apiVersion: v1
kind: Service
metadata: {name: check, namespace: other}
spec: {ports: [{port: 443}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: check-decoy, namespace: other, labels: {kubernetes.io/service-name: check}}
addressType: IPv4
endpoints: [{addresses: [10.9.8.7], conditions: {ready: true}}]
ports: [{name: "", port: 443, protocol: TCP}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: check}
webhooks:
- name: check.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig:
    caBundle: ${caBundle}
    service: {namespace: hooks, name: check}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  namespaceSelector: {matchLabels: {checked: "yes"}}
`

it('lists aggregated APIServices with their problems and omits local ones', async () => {
  const name = 'v1.missing.example.com'
  const stream = app.client.open('admission.backends', { context })
  await cluster.apply(
    JSON.stringify({
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name },
      spec: {
        group: 'missing.example.com',
        version: 'v1',
        groupPriorityMinimum: 100,
        versionPriority: 100,
        insecureSkipTLSVerify: true,
        service: { namespace: 'default', name: 'missing' },
      },
    }),
  )
  const { backends } = await stream.until(value =>
    value.backends.some(
      ({ unavailableReason, problems }) => unavailableReason !== null && problems.length > 0,
    ),
  )
  expect(backends).toMatchObject([
    { type: 'APIService', ref: { name }, problems: [{ id: 'service-missing' }] },
  ])
  await cluster.kubectl(['delete', 'apiservice', name])
  await stream.until(value => value.backends.length === 0)
})
