import type { IncomingHttpHeaders } from 'node:http'

/** Dry-run requests whose responses must match between a real API server and the in-memory one. */

export interface Answer {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

export interface Write {
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  readonly path: string
  /** A string is sent without JSON encoding. */
  readonly body?: unknown
  readonly type?: string
  readonly headers?: Record<string, string>
}

const shop = '/api/v1/namespaces/shop'
const dry = '?dryRun=All'
const core = (kind: string, name: string, more: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...more,
})
const map = (name: string, more: object = {}) => core('ConfigMap', name, { data: { a: 'b' }, ...more })
const deployment = (replicas: number, more: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'tried', labels: { team: 'shop' } },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'tried' } },
    template: {
      metadata: { labels: { app: 'tried' } },
      spec: { containers: [{ name: 'main', image: 'i:1', resources: { limits: { memory: '1Gi' } } }] },
    },
  },
  ...more,
})
const pod = (spec: object = {}, labels: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'tried', labels },
  spec: { containers: [{ name: 'main', image: 'i:1' }], ...spec },
})
const limit = (spec: object) => ({
  apiVersion: 'policy.lanternfish.example/v1',
  kind: 'ReplicaLimit',
  metadata: { name: 'tried' },
  spec,
})
const deployments = '/apis/apps/v1/namespaces/shop/deployments'
const limits = '/apis/policy.lanternfish.example/v1/namespaces/shop/replicalimits'
const merge = 'application/merge-patch+json'
const strategic = 'application/strategic-merge-patch+json'
const operations = 'application/json-patch+json'
const container = (fields: object) => ({
  spec: { template: { spec: { containers: [{ name: 'web', ...fields }] } } },
})

type Case = readonly [what: string, write: Write, except?: 'message']
/** Valid and invalid requests for every verb. `message` marks cases whose error text may differ. */
export const dryRunCases: readonly Case[] = [
  ['a new object', { method: 'POST', path: `${shop}/configmaps${dry}`, body: map('tried') }],
  ['an existing object', { method: 'POST', path: `${shop}/configmaps${dry}`, body: map('feature-flags') }],
  [
    'a missing namespace',
    { method: 'POST', path: `/api/v1/namespaces/none/configmaps${dry}`, body: map('tried') },
  ],
  ['an invalid name', { method: 'POST', path: `${shop}/configmaps${dry}`, body: map('No_Name') }],
  ['no name', { method: 'POST', path: `${shop}/configmaps${dry}`, body: map('') }],
  ['too many replicas', { method: 'POST', path: deployments + dry, body: deployment(40) }],
  ['a warning', { method: 'POST', path: deployments + dry, body: deployment(3) }],
  ['an unknown field', { method: 'POST', path: deployments + dry, body: deployment(3, { more: 1 }) }],
  [
    'an unknown field with strict validation',
    {
      method: 'POST',
      path: `${deployments + dry}&fieldValidation=Strict`,
      body: deployment(3, { more: 1 }),
    },
  ],
  [
    'a wrong type',
    { method: 'POST', path: deployments + dry, body: deployment('x' as unknown as number) },
    'message',
  ],
  [
    'no selector',
    { method: 'POST', path: deployments + dry, body: deployment(3, { spec: { template: {} } }) },
    'message',
  ],
  ['an invalid dryRun', { method: 'POST', path: `${shop}/configmaps?dryRun=Some`, body: map('tried') }],
  [
    'an invalid fieldValidation',
    { method: 'POST', path: `${shop}/configmaps${dry}&fieldValidation=x`, body: map('tried') },
  ],
  ['invalid JSON', { method: 'POST', path: `${shop}/configmaps${dry}`, body: 'no json' }, 'message'],
  ['an array', { method: 'POST', path: `${shop}/configmaps${dry}`, body: [] }, 'message'],
  [
    'another kind',
    { method: 'POST', path: `${shop}/configmaps${dry}`, body: core('Secret', 'tried') },
    'message',
  ],
  [
    'another version',
    { method: 'POST', path: `${shop}/configmaps${dry}`, body: { ...map('tried'), apiVersion: 'apps/v1' } },
    'message',
  ],
  [
    'another namespace',
    {
      method: 'POST',
      path: `${shop}/configmaps${dry}`,
      body: map('tried', { metadata: { name: 'tried', namespace: 'payments' } }),
    },
  ],
  ['no namespace in the path', { method: 'POST', path: `/api/v1/configmaps${dry}`, body: map('tried') }],
  [
    'an unsupported media type',
    { method: 'POST', path: `${shop}/configmaps${dry}`, body: 'x', type: 'text/csv' },
    'message',
  ],
  [
    'a replacement',
    { method: 'PUT', path: `${shop}/configmaps/feature-flags${dry}`, body: map('feature-flags') },
  ],
  [
    'a stale resourceVersion',
    {
      method: 'PUT',
      path: `${shop}/configmaps/feature-flags${dry}`,
      body: map('feature-flags', { metadata: { name: 'feature-flags', resourceVersion: '1' } }),
    },
  ],
  [
    'another uid',
    {
      method: 'PUT',
      path: `${shop}/configmaps/feature-flags${dry}`,
      body: map('feature-flags', { metadata: { name: 'feature-flags', uid: 'x' } }),
    },
    'message',
  ],
  ['another name', { method: 'PUT', path: `${shop}/configmaps/feature-flags${dry}`, body: map('other') }],
  ['replacing a missing object', { method: 'PUT', path: `${shop}/configmaps/none${dry}`, body: map('none') }],
  [
    'creating a Lease with PUT',
    {
      method: 'PUT',
      path: `/apis/coordination.k8s.io/v1/namespaces/shop/leases/none${dry}`,
      body: { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'none' }, spec: {} },
    },
  ],
  [
    'a merge patch',
    { method: 'PATCH', path: `${deployments}/web${dry}`, body: { spec: { replicas: 4 } }, type: merge },
  ],
  [
    'a denied merge patch',
    { method: 'PATCH', path: `${deployments}/web${dry}`, body: { spec: { replicas: 40 } }, type: merge },
  ],
  [
    'a strategic merge patch',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: container({
        image: 'i:2',
        env: [
          { name: 'LOG_LEVEL', value: 'debug' },
          { name: 'MORE', value: '1' },
        ],
      }),
      type: strategic,
    },
  ],
  [
    'a deleted element',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: container({ env: [{ name: 'LOG_LEVEL', $patch: 'delete' }] }),
      type: strategic,
    },
  ],
  [
    'reordering list elements',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: container({ '$setElementOrder/env': [{ name: 'LOG_LEVEL' }, { name: 'CATALOG_URL' }] }),
      type: strategic,
    },
  ],
  [
    'a replaced strategy',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } },
      type: strategic,
    },
  ],
  [
    'a JSON patch',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: [{ op: 'replace', path: '/spec/replicas', value: 5 }],
      type: operations,
    },
  ],
  [
    'a JSON patch that does not apply',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: [{ op: 'test', path: '/spec/replicas', value: 77 }],
      type: operations,
    },
  ],
  [
    'a malformed JSON patch',
    { method: 'PATCH', path: `${deployments}/web${dry}`, body: { a: 1 }, type: operations },
    'message',
  ],
  [
    'a patch that changes the name',
    {
      method: 'PATCH',
      path: `${deployments}/web${dry}`,
      body: { metadata: { name: 'other' } },
      type: merge,
    },
  ],
  [
    'patching a missing object',
    { method: 'PATCH', path: `${deployments}/none${dry}`, body: {}, type: merge },
  ],
  [
    'a patch without a patch type',
    { method: 'PATCH', path: `${deployments}/web${dry}`, body: {} },
    'message',
  ],
  [
    'a strategic patch of a custom resource',
    { method: 'PATCH', path: `${limits}/default${dry}`, body: {}, type: strategic },
    'message',
  ],
  ['a custom resource', { method: 'POST', path: limits + dry, body: limit({ maxReplicas: 5 }) }],
  ['an invalid custom resource', { method: 'POST', path: limits + dry, body: limit({ maxReplicas: 0 }) }],
  [
    'a custom resource that violates a CEL rule',
    { method: 'POST', path: limits + dry, body: limit({ maxReplicas: 1, minReplicas: 2 }) },
  ],
  [
    'patching a custom resource',
    { method: 'PATCH', path: `${limits}/default${dry}`, body: { spec: { maxReplicas: 20 } }, type: merge },
  ],
  [
    'replacing a custom resource',
    {
      method: 'PUT',
      path: `${limits}/default${dry}`,
      body: { ...limit({ maxReplicas: 5 }), metadata: { name: 'default' } },
    },
  ],
  ['a pod', { method: 'POST', path: `/api/v1/namespaces/default/pods${dry}`, body: pod() }],
  [
    'a Pod that violates Pod Security',
    { method: 'POST', path: `${shop}/pods${dry}`, body: pod({ hostNetwork: true }) },
  ],
  [
    'a pod above the quota',
    { method: 'POST', path: `/api/v1/namespaces/payments/pods${dry}`, body: pod() },
    'message',
  ],
  [
    'a denied image tag',
    {
      method: 'POST',
      path: `/api/v1/namespaces/default/pods${dry}`,
      body: pod({ containers: [{ name: 'main', image: 'i' }] }),
    },
  ],
  [
    'a generated name',
    {
      method: 'POST',
      path: `${shop}/configmaps${dry}`,
      body: core('ConfigMap', '', { metadata: { generateName: 'made-' } }),
    },
  ],
  ['a namespace', { method: 'POST', path: `/api/v1/namespaces${dry}`, body: core('Namespace', 'tried') }],
  ['a deletion', { method: 'DELETE', path: `${shop}/configmaps/feature-flags${dry}` }],
  [
    'deleting with dryRun in the body',
    {
      method: 'DELETE',
      path: `${shop}/configmaps/feature-flags`,
      body: { kind: 'DeleteOptions', apiVersion: 'v1', dryRun: ['All'] },
    },
  ],
  ['deleting a missing object', { method: 'DELETE', path: `${shop}/configmaps/none${dry}` }],
  [
    'deleting with a failed UID precondition',
    {
      method: 'DELETE',
      path: `${shop}/configmaps/feature-flags`,
      body: { kind: 'DeleteOptions', apiVersion: 'v1', dryRun: ['All'], preconditions: { uid: 'x' } },
    },
    'message',
  ],
  ['deleting a Deployment', { method: 'DELETE', path: `${deployments}/web${dry}` }],
  ['deleting a Service', { method: 'DELETE', path: `${shop}/services/web${dry}` }],
  ['deleting a Pod', { method: 'DELETE', path: `/api/v1/namespaces/default/pods/evicted${dry}` }],
  ['deleting a custom resource', { method: 'DELETE', path: `${limits}/default${dry}` }],
  ['deleting a namespace', { method: 'DELETE', path: `/api/v1/namespaces/shop${dry}` }],
  ['deleting the default namespace', { method: 'DELETE', path: `/api/v1/namespaces/default${dry}` }],
  ['deleting a collection', { method: 'DELETE', path: `${shop}/configmaps${dry}&labelSelector=team` }],
  ['deleting an empty collection', { method: 'DELETE', path: `${shop}/configmaps${dry}&labelSelector=none` }],
  [
    'updating the scale subresource',
    {
      method: 'PUT',
      path: `${deployments}/web/scale${dry}`,
      body: {
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        metadata: { name: 'web', namespace: 'shop' },
        spec: { replicas: 5 },
      },
    },
  ],
  [
    'patching the scale subresource',
    {
      method: 'PATCH',
      path: `${deployments}/web/scale${dry}`,
      body: { spec: { replicas: 6 } },
      type: merge,
    },
  ],
  [
    'patching the status subresource',
    {
      method: 'PATCH',
      path: `${deployments}/web/status${dry}`,
      body: { spec: { replicas: 9 }, status: { observedGeneration: 7 } },
      type: merge,
    },
  ],
  [
    'an eviction',
    {
      method: 'POST',
      path: `/api/v1/namespaces/default/pods/failed/eviction${dry}`,
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'failed' } },
    },
  ],
  [
    'an exec request',
    { method: 'POST', path: `/api/v1/namespaces/default/pods/failed/exec${dry}&command=x` },
    'message',
  ],
  [
    'a user without permissions',
    {
      method: 'POST',
      path: `${shop}/configmaps${dry}`,
      body: map('tried'),
      headers: { 'impersonate-user': 'nobody' },
    },
  ],
  ['an unsupported method', { method: 'PUT', path: `${shop}/configmaps${dry}`, body: map('tried') }],
]

const token = /^kube-api-access-[a-z0-9]{5}$/
/** Replaces server-generated values with placeholders, so that only their presence is compared. */
const comparable = (value: unknown, name = ''): unknown => {
  if (['uid', 'creationTimestamp', 'deletionTimestamp', 'resourceVersion'].includes(name))
    return value === undefined || value === null ? value : 'set'
  if (Array.isArray(value)) return value.map(item => comparable(item))
  if (typeof value === 'string' && token.test(value)) return 'a token'
  if (typeof value !== 'object' || value === null) return value
  const made = (value as { readonly generateName?: unknown }).generateName
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => key !== 'managedFields')
      .map(([key, field]) => [
        key,
        key === 'name' && made !== undefined ? 'made up' : comparable(field, key),
      ]),
  )
}
export const seen = (answer: Answer, except: string): object => {
  const body = JSON.parse(answer.text) as Record<string, unknown>
  const { code, reason } = body
  const isError = body.kind === 'Status' && body.status === 'Failure'
  return {
    status: answer.status,
    warnings: answer.headers.warning,
    body: isError && except === 'message' ? { code, reason } : comparable(body),
  }
}
