import { expect, it } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import { object } from '#test/support/platform/objects.ts'
import type { AdmissionEvidence } from './admission.ts'
import { forecastChange } from './change.ts'

const base = [node('n1'), ...namespaceWithAccount('shop')]
const workload = running('Deployment', 'shop/web', ['n1']).filter(({ kind }) => kind === 'Deployment')
const byPolicy = `ValidatingAdmissionPolicy 'owner' with binding 'owner' denied request: Add an owner.`
const byWebhook = 'admission webhook "a.example.com" denied the request: Add an owner.'
const byPodSecurity = 'pods "web" is forbidden: violates PodSecurity "baseline:latest": privileged'
const byPriority = 'pods "web" is forbidden: no PriorityClass with name high was found'
const limitRange = object('v1', 'LimitRange', 'shop/limits', { spec: { limits: [] } })
const role = object('rbac.authorization.k8s.io/v1', 'Role', 'shop/web', {})

function listBreaks(message: string, others: readonly KubeObject[] = []): readonly string[] {
  const changes = [...others, ...workload].map(after => ({ before: null, after }))
  const input = createForecastInput(base, changes, [
    'ValidatingAdmissionPolicy',
    'ValidatingAdmissionPolicyBinding',
  ])
  const status = { code: 403, reason: 'Forbidden', message }
  const admission: AdmissionEvidence = {
    ...input.admission,
    dryRunPod: () => ({ type: 'responded', sender: 'team', controller: 'replicaset-controller', status }),
  }
  return runSteps(forecastChange({ ...input, admission }, changes)).breaks.map(({ detail }) => detail)
}

it.each([
  [byPolicy, [role]],
  [byWebhook, []],
  [byPodSecurity, [limitRange, role]],
  [byPriority, []],
])('reports a denial that the plan cannot fix: %s', (message, others) => {
  expect(listBreaks(message, others)).toEqual([expect.stringContaining('sent as team: denied')])
})

it.each([
  [byPolicy, limitRange],
  [byPolicy, object('admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicy', 'owner', { spec: {} })],
  [byWebhook, role],
  [byPodSecurity, object('v1', 'Namespace', 'shop', {})],
  [byPriority, object('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 1 })],
])('does not report a denial that the plan may fix: %s', (message, fix) => {
  expect(listBreaks(message, [fix])).toEqual([])
})

it.each([
  'pods "web" is forbidden: exceeded quota: pods, requested: pods=1, used: pods=1, limited: pods=1',
  'Internal error occurred: failed calling webhook "a.example.com": connection refused',
  'pods "web" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource',
])('does not report an inconclusive error: %s', message => {
  expect(listBreaks(message)).toEqual([])
})
