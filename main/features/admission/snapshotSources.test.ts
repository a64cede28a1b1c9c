import { describe, expect, it, test } from 'vitest'
import type { LiveQuery, Sources } from '#main/cluster/live/index.ts'
import { isNotInSnapshot, notInSnapshotReason } from '#shared/errors/index.ts'
import type { KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'
import { readPolicies } from './policies.ts'
import { toSnapshotSources } from './snapshotSources.ts'
import { readWebhooks } from './webhooks.ts'

const timestamp = '2026-01-01T00:00:00Z'

/** An empty `created` omits creationTimestamp, which makes it a manifest instead of an exported object. */
function createObject(
  kind: string,
  name: string,
  namespace = '',
  fields: object = {},
  created = timestamp,
): KubeObject {
  const metadata = {
    name,
    ...(namespace === '' ? {} : { namespace }),
    ...(created === '' ? {} : { creationTimestamp: created }),
  }
  return { apiVersion: 'v1', kind, metadata, ...fields }
}

const createResourceInfo = (kind: string, group = ''): ResourceInfo => ({
  group,
  version: 'v1',
  resource: `${kind.toLowerCase()}s`,
  kind,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: ['list', 'watch'],
  preferred: true,
  subresources: [],
})

/** Fake snapshot sources. Kinds without any objects are unreadable. */
function fakeSnapshot(...objects: readonly KubeObject[]): Sources {
  const list = (
    kind: string,
    { namespace = '', fieldSelector = '' }: Omit<LiveQuery, 'info'>,
  ): ObjectListState => {
    const all = objects.filter(item => item.kind === kind)
    if (all.length === 0)
      return {
        state: 'unreadable',
        error: { kind: 'gone', reason: notInSnapshotReason, message: `no ${kind}` },
      }
    const items = all.filter(
      ({ metadata }) =>
        (namespace === '' || metadata.namespace === namespace) &&
        (fieldSelector === '' || fieldSelector === `metadata.name=${metadata.name}`),
    )
    return { state: 'known', items, staleSince: null }
  }
  return {
    servedApis: {
      resources: [createResourceInfo('Pod'), createResourceInfo('ConfigMap')],
      failedGroups: new Set(),
    },
    readKind: (_group, kind, options = {}) => list(kind, options),
    read: query => list(query.info.kind, query),
    now: 0,
  }
}

const webhookConfig = (created = timestamp) =>
  createObject(
    'ValidatingWebhookConfiguration',
    'guard',
    '',
    {
      webhooks: [
        {
          name: 'guard.example.org',
          clientConfig: { service: { namespace: 'guard', name: 'guard' } },
          rules: [
            { operations: ['*'], apiGroups: ['example.org'], apiVersions: ['v1'], resources: ['widgets'] },
          ],
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
        },
      ],
    },
    created,
  )

function readWebhook(...objects: readonly KubeObject[]) {
  const sources = toSnapshotSources(fakeSnapshot(...objects))
  const { webhooks } = readWebhooks(
    sources,
    () => ({ certificates: [], undecodable: 0, failure: null }) as never,
  )
  const [entry] = webhooks
  if (entry === undefined) throw new Error('expected a webhook')
  return { ...entry, codes: entry.problems.map(({ id, severity }) => `${severity} ${id}`) }
}

const kubeSystem = createObject('Namespace', 'kube-system')

describe('missing webhook Service', () => {
  test.each([
    ['has no Services', [webhookConfig()], 'info unchecked'],
    [
      'has only manifests',
      [webhookConfig(), createObject('Service', 'other', 'guard', {}, '')],
      'info unchecked',
    ],
    [
      'mixes manifests with exported objects',
      [webhookConfig(), createObject('Service', 'a', 'guard'), createObject('Service', 'b', 'guard', {}, '')],
      'info unchecked',
    ],
    ['has only other namespaces', [webhookConfig(), createObject('Service', 'a', 'shop')], 'info unchecked'],
    [
      'has the Services of the namespace',
      [webhookConfig(), createObject('Service', 'a', 'guard')],
      'high service-missing',
    ],
    [
      'has a full namespace list without this namespace',
      [webhookConfig(), createObject('Service', 'a', 'shop'), kubeSystem],
      'high service-missing',
    ],
  ])('picks the problem and severity for a snapshot that %s', (_case, objects, expected) => {
    expect(readWebhook(...objects).codes).toContain(expected)
  })
})

it('never reports a kind as not served in a snapshot', () => {
  const { codes, matchScope } = readWebhook(webhookConfig())
  expect(codes.filter(code => code.endsWith('notServed'))).toEqual([])
  expect(matchScope.currentSummary).toBe('namespaces not in snapshot and cluster-scoped objects')
})

test.each([
  [timestamp, 'high ca-bundle-missing'],
  ['', 'info unchecked'],
])('reports a missing CA bundle only on exported objects (creationTimestamp %j)', (created, expected) => {
  expect(readWebhook(webhookConfig(created)).codes).toContain(expected)
})

it('omits inferred namespaces', () => {
  const sources = toSnapshotSources(fakeSnapshot(kubeSystem, createObject('Namespace', 'shop', '', {}, '')))
  expect(readWebhooks(sources, () => ({}) as never).namespaces).toEqual(['kube-system'])
})

const policy = (created: string) =>
  createObject(
    'ValidatingAdmissionPolicy',
    'p',
    '',
    {
      apiVersion: 'admissionregistration.k8s.io/v1',
      spec: {
        paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
        matchConstraints: {
          resourceRules: [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
        },
        validations: [{ expression: 'true' }],
      },
    },
    created,
  )
const binding = (policyName: string) =>
  createObject('ValidatingAdmissionPolicyBinding', 'b', '', {
    apiVersion: 'admissionregistration.k8s.io/v1',
    spec: {
      policyName,
      paramRef: { name: 'limits', namespace: 'shop', parameterNotFoundAction: 'Deny' },
      validationActions: ['Deny'],
    },
  })

test.each([
  ['no bindings', [policy(timestamp)], 'info unchecked'],
  ['bindings for other policies', [policy(timestamp), binding('other')], 'medium policy-not-bound'],
  ['a binding alone', [binding('p')], 'info unchecked'],
  ['a binding and no ConfigMaps', [policy(timestamp), binding('p')], 'info unchecked'],
  [
    'a binding and other ConfigMaps of its namespace',
    [policy(timestamp), binding('p'), createObject('ConfigMap', 'x', 'shop')],
    'high parameter-missing',
  ],
])('reports policy problems in a snapshot with %s', (_case, objects, expected) => {
  const { policies, bindings } = readPolicies(toSnapshotSources(fakeSnapshot(...objects)))
  const problems = [...policies, ...bindings].flatMap(entry => entry.problems)
  expect(problems.map(({ id, severity }) => `${severity} ${id}`)).toContain(expected)
  // Data that is absent from a snapshot must not be described as a permission problem.
  for (const problem of problems)
    if (problem.id === 'unchecked') expect(problem.detail).not.toMatch(/You may/)
})

it('marks absent kinds as not in the snapshot', () => {
  const { sources } = readWebhooks(toSnapshotSources(fakeSnapshot(webhookConfig())), () => ({}) as never)
  const absentKinds = sources.filter(({ error }) => isNotInSnapshot(error)).map(({ kind }) => kind)
  expect(absentKinds).toEqual(['MutatingWebhookConfiguration', 'Namespace'])
})
