import { describe, expect, it } from 'vitest'
import type { StalledTrace } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createModel, summarize } from '#test/support/clusterModel.ts'
import { admissionApiVersion, deployment, object, rule, webhook } from '#test/support/platform/objects.ts'
import { runningStatus } from '#test/support/randomApplications.ts'
import { explainIsolatedBackend } from './backendCauses.ts'
import { Diagnosis } from './diagnosis.ts'
import { findStoppedOperator } from './operators.ts'

const now = Date.parse('2026-01-02T00:00:00Z')
const ago = (seconds: number): string => new Date(now - seconds * 1000).toISOString()
const namespace = object('v1', 'Namespace', 'shop')
const web = deployment('shop/web', { name: 'app' })

function diagnose(objects: readonly KubeObject[], trace?: StalledTrace): Diagnosis {
  return new Diagnosis({
    model: createModel([namespace, ...objects]),
    now,
    evidence: { reports: [], trace: () => trace },
  })
}

/** Explains the first object. */
function explain(objects: readonly KubeObject[], trace?: StalledTrace) {
  const diagnosis = diagnose(objects, trace)
  return diagnosis.explain(diagnosis.model.graph.get(summarize(objects[0]!).id)!)
}

describe('a rejected Pod', () => {
  const injector = { kind: 'MutatingWebhookConfiguration', name: 'injector', webhook: 'inject.test' }
  const policy = { kind: 'MutatingAdmissionPolicy', name: 'defaults', webhook: '', addedTerms: ['hostPID'] }
  const rules = [object('v1', 'ResourceQuota', 'shop/compute'), object('v1', 'LimitRange', 'shop/sizes')]

  it.each([
    ['failed quota: compute: must specify limits.cpu for: app,proxy', false, ['injector', 'compute']],
    ['failed quota: compute: must specify limits.cpu for: app; limits.memory for: app', false, undefined],
    ['exceeded quota: compute, requested: pods=1', true, undefined],
    [
      'violates PodSecurity "baseline:latest": privileged (containers "app", "proxy")',
      false,
      ['injector', 'shop'],
    ],
    ['violates PodSecurity "baseline:latest": host namespaces (hostPID=true)', false, ['defaults', 'shop']],
    ['maximum cpu usage per Container is 1, but limit is 2', true, ['injector', 'sizes']],
    ['maximum cpu usage per Container is 1, but limit is 2', false, undefined],
    [
      'admission webhook "check" denied the request: container <proxy> has no limits',
      true,
      ['injector', 'check'],
    ],
    ['admission webhook "check" denied the request: container <app> has no limits', true, undefined],
  ])('with "%s" and an allowed template (%s) has the chain %j', (message, isAllowed, chain) => {
    const status = { conditions: [{ type: 'ReplicaFailure', status: 'True', message }] }
    const result = explain([{ ...web, status }, ...rules], {
      denial: '',
      isAllowed,
      matches: [policy, injector],
    })
    expect(result).not.toBeNull()
    expect(result?.chain?.map(({ name }) => name)).toEqual(chain)
  })
})

it.each([
  ['recent collisions', 30, 6, 1, ['web', 'pin']],
  ['collisions that have ended', 30, 10, 3600, undefined],
  ['an ordinary rollout', 0, 3, 30, undefined],
  ['restored revisions', 0, 11, 0, undefined],
  ['a template that keeps changing', 0, 11, 20, ['web']],
])('judges a rollout with %s', (_, collisionCount, length, intervalSeconds, chain) => {
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: '', controller: true },
  ]
  const revisions = Array.from({ length }, (_, index) =>
    object(
      'apps/v1',
      'ReplicaSet',
      `shop/web-${index}`,
      { spec: { replicas: 0 }, status: { replicas: 0 } },
      { ownerReferences, creationTimestamp: ago(index * intervalSeconds) },
    ),
  )
  const mutators = Object.entries({ pin: {}, elsewhere: { matchLabels: { verify: 'on' } } }).map(
    ([name, namespaceSelector]) =>
      object(admissionApiVersion, 'MutatingWebhookConfiguration', name, {
        webhooks: [webhook(name, {}, rule('apps', 'replicasets'), { namespaceSelector })],
      }),
  )
  const status = { collisionCount, replicas: 1, readyReplicas: 1, availableReplicas: 1 }
  const result = explain([{ ...web, status }, ...revisions, ...mutators])
  expect(result?.cause.code).toBe(chain && 'churn')
  expect(result?.chain?.map(({ name }) => name)).toEqual(chain)
})

it.each([
  [30, 'forbidden'],
  [3000, 'finalizer'],
])('uses a Warning of any reason that is %d s old for the code %s', (age, code) => {
  const stuck = object(
    'v1',
    'Service',
    'shop/web',
    {},
    { deletionTimestamp: ago(4000), finalizers: ['a.test/b'] },
  )
  const event = object('v1', 'Event', 'shop/web.1', {
    type: 'Warning',
    reason: 'CleanupError',
    lastTimestamp: ago(age),
    involvedObject: { apiVersion: 'v1', kind: 'Service', name: 'web' },
    message: 'User "system:serviceaccount:ops:cleaner" cannot delete resource "secrets" in API group ""',
  })
  expect(explain([stuck, event])?.cause.code).toBe(code)
})

it.each([
  ['widget-operator', 1, /^$/],
  ['acmecd-server', 1, /^$/],
  ['widget-operator', 0, /has no ready Pod/],
  ['web', 1, /may be gone/],
])('judges the operator if %s has %d ready Pods', (name, readyReplicas, pattern) => {
  const diagnosis = diagnose([{ ...deployment(`shop/${name}`), status: { replicas: 1, readyReplicas } }])
  expect(findStoppedOperator({ group: 'acmeproj.io', kind: 'Widget' }, diagnosis)?.detail ?? '').toMatch(
    pattern,
  )
})

it.each([
  [{ ports: [{ port: 443 }] }, 'i/o timeout', 'networkPolicy'],
  [{ from: [{ podSelector: {} }] }, 'i/o timeout', 'networkPolicy'],
  [{ ports: [{ port: 443 }] }, 'x509: unknown authority', undefined],
  [{ ports: [{ port: 4443 }] }, 'i/o timeout', undefined],
  [{ from: [{ namespaceSelector: {} }] }, 'i/o timeout', undefined],
  [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }, 'i/o timeout', undefined],
])('judges the ingress rule %j for a conversion webhook that fails with %s', (ingress, detail, code) => {
  const labels = { app: 'api' }
  const diagnosis = diagnose([
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.a.test', {
      spec: { conversion: { webhook: { clientConfig: { service: { namespace: 'shop', name: 'api' } } } } },
    }),
    object('v1', 'Service', 'shop/api', {
      spec: { selector: labels, ports: [{ port: 443, targetPort: 4443 }] },
    }),
    object(
      'v1',
      'Pod',
      'shop/api',
      { spec: { containers: [{ name: 'app' }] }, status: runningStatus },
      { labels },
    ),
    object('networking.k8s.io/v1', 'NetworkPolicy', 'shop/api', {
      spec: { podSelector: {}, ingress: [ingress] },
    }),
  ])
  const responsibleObject = {
    group: 'apiextensions.k8s.io',
    kind: 'CustomResourceDefinition',
    namespace: '',
    name: 'widgets.a.test',
    ref: null,
  }
  const failure = { code: 'conversion', detail, responsibleObject } as Failure
  expect(explainIsolatedBackend(failure, diagnosis)?.cause.code).toBe(code)
})
