import { describe, expect, it, test } from 'vitest'
import type { Sources, Wanted } from '#main/cluster/live/index.ts'
import { isNotInDump, notInDump } from '#shared/errors/index.ts'
import type { Known, KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { sourcesOfDump } from './dump.ts'
import { readPolicies } from './policies.ts'
import { readWebhooks } from './webhooks.ts'

const taken = '2026-01-01T00:00:00Z'

function object(kind: string, name: string, namespace = '', more: object = {}, created = taken): KubeObject {
  const metadata = {
    name,
    ...(namespace === '' ? {} : { namespace }),
    ...(created === '' ? {} : { creationTimestamp: created }),
  }
  return { apiVersion: 'v1', kind, metadata, ...more }
}

const info = (kind: string, group = ''): ResourceInfo => ({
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
function dumpOf(...objects: readonly KubeObject[]): Sources {
  const listed = (kind: string, { namespace = '', fieldSelector = '' }: Omit<Wanted, 'info'>): Known => {
    const all = objects.filter(each => each.kind === kind)
    if (all.length === 0)
      return { state: 'unreadable', error: { kind: 'gone', reason: notInDump, message: `no ${kind}` } }
    const items = all.filter(
      ({ metadata }) =>
        (namespace === '' || metadata.namespace === namespace) &&
        (fieldSelector === '' || fieldSelector === `metadata.name=${metadata.name}`),
    )
    return { state: 'known', items, staleSince: null }
  }
  return {
    served: { resources: [info('Pod'), info('ConfigMap')], failedGroups: new Set() },
    readKind: (_group, kind, options = {}) => listed(kind, options),
    read: wanted => listed(wanted.info.kind, wanted),
    now: 0,
  }
}

const hook = (created = taken) =>
  object(
    'ValidatingWebhookConfiguration',
    'guard',
    '',
    {
      webhooks: [
        {
          name: 'guard.example.org',
          clientConfig: { service: { namespace: 'guard', name: 'guard' } },
          rules: [{ operations: ['*'], apiGroups: ['gone.org'], apiVersions: ['v1'], resources: ['gones'] }],
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
        },
      ],
    },
    created,
  )

function webhookOf(...objects: readonly KubeObject[]) {
  const sources = sourcesOfDump(dumpOf(...objects))
  const { webhooks } = readWebhooks(
    sources,
    () => ({ certificates: [], undecodable: 0, failure: null }) as never,
  )
  const [entry] = webhooks
  if (entry === undefined) throw new Error('there is no webhook')
  return { ...entry, codes: entry.problems.map(({ id, severity }) => `${severity} ${id}`) }
}

const system = object('Namespace', 'kube-system')

describe('missing webhook Service', () => {
  test.each([
    ['has no Services', [hook()], 'info unchecked'],
    ['has only manifests', [hook(), object('Service', 'other', 'guard', {}, '')], 'info unchecked'],
    [
      'mixes manifests with exported objects',
      [hook(), object('Service', 'a', 'guard'), object('Service', 'b', 'guard', {}, '')],
      'info unchecked',
    ],
    ['has only other namespaces', [hook(), object('Service', 'a', 'shop')], 'info unchecked'],
    ['has the Services of the namespace', [hook(), object('Service', 'a', 'guard')], 'high service-missing'],
    [
      'has a full namespace list without this namespace',
      [hook(), object('Service', 'a', 'shop'), system],
      'high service-missing',
    ],
  ])('has the right severity when the snapshot %s', (_case, objects, expected) => {
    expect(webhookOf(...objects).codes).toContain(expected)
  })
})

it('never reports a kind as not served in a snapshot', () => {
  const { codes, reach } = webhookOf(hook())
  expect(codes.filter(code => code.endsWith('notServed'))).toEqual([])
  expect(reach.today).toBe('namespaces not in snapshot and cluster-scoped objects')
})

test.each([
  [taken, 'high ca-bundle-missing'],
  ['', 'info unchecked'],
])('reports a missing CA bundle only on exported objects (creationTimestamp %j)', (created, expected) => {
  expect(webhookOf(hook(created)).codes).toContain(expected)
})

it('omits inferred namespaces', () => {
  const sources = sourcesOfDump(dumpOf(system, object('Namespace', 'shop', '', {}, '')))
  expect(readWebhooks(sources, () => ({}) as never).namespaces).toEqual(['kube-system'])
})

const policy = (created: string) =>
  object(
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
  object('ValidatingAdmissionPolicyBinding', 'b', '', {
    apiVersion: 'admissionregistration.k8s.io/v1',
    spec: {
      policyName,
      paramRef: { name: 'limits', namespace: 'shop', parameterNotFoundAction: 'Deny' },
      validationActions: ['Deny'],
    },
  })

test.each([
  ['no bindings', [policy(taken)], 'info unchecked'],
  ['bindings for other policies', [policy(taken), binding('other')], 'medium policy-not-bound'],
  ['a binding alone', [binding('p')], 'info unchecked'],
  ['a binding and no ConfigMaps', [policy(taken), binding('p')], 'info unchecked'],
  [
    'a binding and other ConfigMaps of its namespace',
    [policy(taken), binding('p'), object('ConfigMap', 'x', 'shop')],
    'high parameter-missing',
  ],
])('reports policy problems in a snapshot with %s', (_case, objects, expected) => {
  const { policies, bindings } = readPolicies(sourcesOfDump(dumpOf(...objects)))
  const problems = [...policies, ...bindings].flatMap(entry => entry.problems)
  expect(problems.map(({ id, severity }) => `${severity} ${id}`)).toContain(expected)
  for (const problem of problems)
    if (problem.id === 'unchecked') expect(problem.detail).not.toMatch(/You may/)
})

it('marks absent kinds as not in the snapshot', () => {
  const { sources } = readWebhooks(sourcesOfDump(dumpOf(hook())), () => ({}) as never)
  const away = sources.filter(({ error }) => isNotInDump(error)).map(({ kind }) => kind)
  expect(away).toEqual(['MutatingWebhookConfiguration', 'Namespace'])
})
