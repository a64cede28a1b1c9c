import type { IncomingHttpHeaders } from 'node:http'

/** Dry-run requests whose responses must match between a real API server and the in-memory one. */

export interface RawResponse {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

export interface WriteRequest {
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  readonly path: string
  /** A string is sent without JSON encoding. */
  readonly body?: unknown
  readonly type?: string
  readonly headers?: Record<string, string>
}

const shopPath = '/api/v1/namespaces/shop'
const dryRun = '?dryRun=All'
const coreObject = (kind: string, name: string, overrides: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...overrides,
})
const configMap = (name: string, overrides: object = {}) =>
  coreObject('ConfigMap', name, { data: { a: 'b' }, ...overrides })
const deployment = (replicas: number, overrides: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'example', labels: { team: 'shop' } },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'example' } },
    template: {
      metadata: { labels: { app: 'example' } },
      spec: { containers: [{ name: 'main', image: 'i:1', resources: { limits: { memory: '1Gi' } } }] },
    },
  },
  ...overrides,
})
const pod = (spec: object = {}, labels: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'example', labels },
  spec: { containers: [{ name: 'main', image: 'i:1' }], ...spec },
})
const replicaLimit = (spec: object) => ({
  apiVersion: 'policy.lanternfish.example/v1',
  kind: 'ReplicaLimit',
  metadata: { name: 'example' },
  spec,
})
const deploymentsPath = '/apis/apps/v1/namespaces/shop/deployments'
const limitsPath = '/apis/policy.lanternfish.example/v1/namespaces/shop/replicalimits'
const mergePatch = 'application/merge-patch+json'
const strategicPatch = 'application/strategic-merge-patch+json'
const jsonPatch = 'application/json-patch+json'
const containerPatch = (fields: object) => ({
  spec: { template: { spec: { containers: [{ name: 'web', ...fields }] } } },
})

type Case = readonly [title: string, request: WriteRequest, ignoredField?: 'message']
/** Valid and invalid requests for every verb. `message` marks cases whose error text may differ. */
export const dryRunCases: readonly Case[] = [
  ['a new object', { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: configMap('example') }],
  [
    'an existing object',
    { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: configMap('feature-flags') },
  ],
  [
    'a missing namespace',
    { method: 'POST', path: `/api/v1/namespaces/none/configmaps${dryRun}`, body: configMap('example') },
  ],
  [
    'an invalid name',
    { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: configMap('No_Name') },
  ],
  ['no name', { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: configMap('') }],
  ['too many replicas', { method: 'POST', path: deploymentsPath + dryRun, body: deployment(40) }],
  ['a warning', { method: 'POST', path: deploymentsPath + dryRun, body: deployment(3) }],
  [
    'an unknown field',
    { method: 'POST', path: deploymentsPath + dryRun, body: deployment(3, { unknownField: 1 }) },
  ],
  [
    'an unknown field with strict validation',
    {
      method: 'POST',
      path: `${deploymentsPath + dryRun}&fieldValidation=Strict`,
      body: deployment(3, { unknownField: 1 }),
    },
  ],
  [
    'a wrong type',
    { method: 'POST', path: deploymentsPath + dryRun, body: deployment('x' as unknown as number) },
    'message',
  ],
  [
    'no selector',
    { method: 'POST', path: deploymentsPath + dryRun, body: deployment(3, { spec: { template: {} } }) },
    'message',
  ],
  [
    'an invalid dryRun',
    { method: 'POST', path: `${shopPath}/configmaps?dryRun=Some`, body: configMap('example') },
  ],
  [
    'an invalid fieldValidation',
    { method: 'POST', path: `${shopPath}/configmaps${dryRun}&fieldValidation=x`, body: configMap('example') },
  ],
  ['invalid JSON', { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: 'not json' }, 'message'],
  ['an array', { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: [] }, 'message'],
  [
    'another kind',
    { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: coreObject('Secret', 'example') },
    'message',
  ],
  [
    'another version',
    {
      method: 'POST',
      path: `${shopPath}/configmaps${dryRun}`,
      body: { ...configMap('example'), apiVersion: 'apps/v1' },
    },
    'message',
  ],
  [
    'another namespace',
    {
      method: 'POST',
      path: `${shopPath}/configmaps${dryRun}`,
      body: configMap('example', { metadata: { name: 'example', namespace: 'payments' } }),
    },
  ],
  [
    'no namespace in the path',
    { method: 'POST', path: `/api/v1/configmaps${dryRun}`, body: configMap('example') },
  ],
  [
    'an unsupported media type',
    { method: 'POST', path: `${shopPath}/configmaps${dryRun}`, body: 'x', type: 'text/csv' },
    'message',
  ],
  [
    'a replacement',
    {
      method: 'PUT',
      path: `${shopPath}/configmaps/feature-flags${dryRun}`,
      body: configMap('feature-flags'),
    },
  ],
  [
    'a stale resourceVersion',
    {
      method: 'PUT',
      path: `${shopPath}/configmaps/feature-flags${dryRun}`,
      body: configMap('feature-flags', { metadata: { name: 'feature-flags', resourceVersion: '1' } }),
    },
  ],
  [
    'another uid',
    {
      method: 'PUT',
      path: `${shopPath}/configmaps/feature-flags${dryRun}`,
      body: configMap('feature-flags', { metadata: { name: 'feature-flags', uid: 'x' } }),
    },
    'message',
  ],
  [
    'another name',
    { method: 'PUT', path: `${shopPath}/configmaps/feature-flags${dryRun}`, body: configMap('other') },
  ],
  [
    'replacing a missing object',
    { method: 'PUT', path: `${shopPath}/configmaps/none${dryRun}`, body: configMap('none') },
  ],
  [
    'creating a Lease with PUT',
    {
      method: 'PUT',
      path: `/apis/coordination.k8s.io/v1/namespaces/shop/leases/none${dryRun}`,
      body: { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'none' }, spec: {} },
    },
  ],
  [
    'a merge patch',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: { spec: { replicas: 4 } },
      type: mergePatch,
    },
  ],
  [
    'a denied merge patch',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: { spec: { replicas: 40 } },
      type: mergePatch,
    },
  ],
  [
    'a strategic merge patch',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: containerPatch({
        image: 'i:2',
        env: [
          { name: 'LOG_LEVEL', value: 'debug' },
          { name: 'MORE', value: '1' },
        ],
      }),
      type: strategicPatch,
    },
  ],
  [
    'a deleted element',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: containerPatch({ env: [{ name: 'LOG_LEVEL', $patch: 'delete' }] }),
      type: strategicPatch,
    },
  ],
  [
    'reordering list elements',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: containerPatch({ '$setElementOrder/env': [{ name: 'LOG_LEVEL' }, { name: 'CATALOG_URL' }] }),
      type: strategicPatch,
    },
  ],
  [
    'a replaced strategy',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } },
      type: strategicPatch,
    },
  ],
  [
    'a JSON patch',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: [{ op: 'replace', path: '/spec/replicas', value: 5 }],
      type: jsonPatch,
    },
  ],
  [
    'a JSON patch that does not apply',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: [{ op: 'test', path: '/spec/replicas', value: 77 }],
      type: jsonPatch,
    },
  ],
  [
    'a malformed JSON patch',
    { method: 'PATCH', path: `${deploymentsPath}/web${dryRun}`, body: { a: 1 }, type: jsonPatch },
    'message',
  ],
  [
    'a patch that changes the name',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web${dryRun}`,
      body: { metadata: { name: 'other' } },
      type: mergePatch,
    },
  ],
  [
    'patching a missing object',
    { method: 'PATCH', path: `${deploymentsPath}/none${dryRun}`, body: {}, type: mergePatch },
  ],
  [
    'a patch without a patch type',
    { method: 'PATCH', path: `${deploymentsPath}/web${dryRun}`, body: {} },
    'message',
  ],
  [
    'a strategic patch of a custom resource',
    { method: 'PATCH', path: `${limitsPath}/default${dryRun}`, body: {}, type: strategicPatch },
    'message',
  ],
  [
    'a custom resource',
    { method: 'POST', path: limitsPath + dryRun, body: replicaLimit({ maxReplicas: 5 }) },
  ],
  [
    'an invalid custom resource',
    { method: 'POST', path: limitsPath + dryRun, body: replicaLimit({ maxReplicas: 0 }) },
  ],
  [
    'a custom resource that violates a CEL rule',
    { method: 'POST', path: limitsPath + dryRun, body: replicaLimit({ maxReplicas: 1, minReplicas: 2 }) },
  ],
  [
    'patching a custom resource',
    {
      method: 'PATCH',
      path: `${limitsPath}/default${dryRun}`,
      body: { spec: { maxReplicas: 20 } },
      type: mergePatch,
    },
  ],
  [
    'replacing a custom resource',
    {
      method: 'PUT',
      path: `${limitsPath}/default${dryRun}`,
      body: { ...replicaLimit({ maxReplicas: 5 }), metadata: { name: 'default' } },
    },
  ],
  ['a pod', { method: 'POST', path: `/api/v1/namespaces/default/pods${dryRun}`, body: pod() }],
  [
    'a Pod that violates Pod Security',
    { method: 'POST', path: `${shopPath}/pods${dryRun}`, body: pod({ hostNetwork: true }) },
  ],
  [
    'a pod above the quota',
    { method: 'POST', path: `/api/v1/namespaces/payments/pods${dryRun}`, body: pod() },
    'message',
  ],
  [
    'a denied image tag',
    {
      method: 'POST',
      path: `/api/v1/namespaces/default/pods${dryRun}`,
      body: pod({ containers: [{ name: 'main', image: 'i' }] }),
    },
  ],
  [
    'a generated name',
    {
      method: 'POST',
      path: `${shopPath}/configmaps${dryRun}`,
      body: coreObject('ConfigMap', '', { metadata: { generateName: 'generated-' } }),
    },
  ],
  [
    'a namespace',
    { method: 'POST', path: `/api/v1/namespaces${dryRun}`, body: coreObject('Namespace', 'example') },
  ],
  ['a deletion', { method: 'DELETE', path: `${shopPath}/configmaps/feature-flags${dryRun}` }],
  [
    'deleting with dryRun in the body',
    {
      method: 'DELETE',
      path: `${shopPath}/configmaps/feature-flags`,
      body: { kind: 'DeleteOptions', apiVersion: 'v1', dryRun: ['All'] },
    },
  ],
  ['deleting a missing object', { method: 'DELETE', path: `${shopPath}/configmaps/none${dryRun}` }],
  [
    'deleting with a failed UID precondition',
    {
      method: 'DELETE',
      path: `${shopPath}/configmaps/feature-flags`,
      body: { kind: 'DeleteOptions', apiVersion: 'v1', dryRun: ['All'], preconditions: { uid: 'x' } },
    },
    'message',
  ],
  ['deleting a Deployment', { method: 'DELETE', path: `${deploymentsPath}/web${dryRun}` }],
  ['deleting a Service', { method: 'DELETE', path: `${shopPath}/services/web${dryRun}` }],
  ['deleting a Pod', { method: 'DELETE', path: `/api/v1/namespaces/default/pods/evicted${dryRun}` }],
  ['deleting a custom resource', { method: 'DELETE', path: `${limitsPath}/default${dryRun}` }],
  ['deleting a namespace', { method: 'DELETE', path: `/api/v1/namespaces/shop${dryRun}` }],
  ['deleting the default namespace', { method: 'DELETE', path: `/api/v1/namespaces/default${dryRun}` }],
  ['deleting a collection', { method: 'DELETE', path: `${shopPath}/configmaps${dryRun}&labelSelector=team` }],
  [
    'deleting an empty collection',
    { method: 'DELETE', path: `${shopPath}/configmaps${dryRun}&labelSelector=none` },
  ],
  [
    'updating the scale subresource',
    {
      method: 'PUT',
      path: `${deploymentsPath}/web/scale${dryRun}`,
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
      path: `${deploymentsPath}/web/scale${dryRun}`,
      body: { spec: { replicas: 6 } },
      type: mergePatch,
    },
  ],
  [
    'patching the status subresource',
    {
      method: 'PATCH',
      path: `${deploymentsPath}/web/status${dryRun}`,
      body: { spec: { replicas: 9 }, status: { observedGeneration: 7 } },
      type: mergePatch,
    },
  ],
  [
    'an eviction',
    {
      method: 'POST',
      path: `/api/v1/namespaces/default/pods/failed/eviction${dryRun}`,
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'failed' } },
    },
  ],
  [
    'an exec request',
    { method: 'POST', path: `/api/v1/namespaces/default/pods/failed/exec${dryRun}&command=x` },
    'message',
  ],
  [
    'a user without permissions',
    {
      method: 'POST',
      path: `${shopPath}/configmaps${dryRun}`,
      body: configMap('example'),
      headers: { 'impersonate-user': 'unprivileged' },
    },
  ],
  [
    'an unsupported method',
    { method: 'PUT', path: `${shopPath}/configmaps${dryRun}`, body: configMap('example') },
  ],
]

const tokenVolumeName = /^kube-api-access-[a-z0-9]{5}$/
/** Replaces server-generated values with placeholders, so that only their presence is compared. */
const maskGenerated = (value: unknown, name = ''): unknown => {
  if (['uid', 'creationTimestamp', 'deletionTimestamp', 'resourceVersion'].includes(name))
    return value === undefined || value === null ? value : '<present>'
  if (Array.isArray(value)) return value.map(item => maskGenerated(item))
  if (typeof value === 'string' && tokenVolumeName.test(value)) return '<token volume>'
  if (typeof value !== 'object' || value === null) return value
  const generateName = (value as { readonly generateName?: unknown }).generateName
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => key !== 'managedFields')
      .map(([key, field]) => [
        key,
        key === 'name' && generateName !== undefined ? '<generated name>' : maskGenerated(field, key),
      ]),
  )
}
export const normalizeResponse = (response: RawResponse, ignoredField: string): object => {
  const body = JSON.parse(response.text) as Record<string, unknown>
  const { code, reason } = body
  const isError = body.kind === 'Status' && body.status === 'Failure'
  return {
    status: response.status,
    warnings: response.headers.warning,
    body: isError && ignoredField === 'message' ? { code, reason } : maskGenerated(body),
  }
}
