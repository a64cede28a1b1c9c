import { describe, expect, it } from 'vitest'
import type { Cause } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { getConditions } from './conditions.ts'
import { omitDuplicateMessages } from './containerFailures.ts'
import { collectValidationRules, formatSchemaType, getSchemaFields } from './definition/schema.ts'
import { summarizeObject } from './summaries.ts'
import type { FieldPart } from './summaryFields.ts'

function createObject(groupKind: string, fields: object): KubeObject {
  const [group, kind = ''] = groupKind.split('/')
  return {
    apiVersion: group ? `${group}/v1` : 'v1',
    kind,
    metadata: { name: 'x', namespace: 'shop' },
    ...fields,
  }
}

function formatPart(part: FieldPart): string {
  if (part.type === 'link') return `<${part.kind.kind} ${part.namespace}/${part.name}>`
  return part.type === 'time' ? 'time' : part.text
}

/** One line for each field and each table row. */
function summaryLines(groupKind: string, fields: object): readonly string[] {
  const { fields: fieldLines, tables, leadTable } = summarizeObject(createObject(groupKind, fields))
  const formatCell = (parts: readonly FieldPart[]): string => parts.map(formatPart).join(' ')
  return [
    ...fieldLines.map(({ label, parts }) => `${label}: ${formatCell(parts)}`),
    ...[...(leadTable ? [leadTable] : []), ...tables].flatMap(({ title, rows }) =>
      rows.map(row => `${title}: ${row.map(formatCell).filter(Boolean).join(' | ')}`),
    ),
  ]
}

describe('NetworkPolicy', () => {
  const summarizePolicy = (spec: object) => summaryLines('networking.k8s.io/NetworkPolicy', { spec })
  const webSelector = { matchLabels: { app: 'web' } }

  it('describes peers and ports', () => {
    const from = [
      { podSelector: webSelector },
      { namespaceSelector: {} },
      {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'ops' } },
        podSelector: webSelector,
      },
      { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16'] } },
    ]
    const ports = [{ port: 80, endPort: 90 }, { protocol: 'UDP' }]
    expect(summarizePolicy({ podSelector: webSelector, ingress: [{ from }, { ports }] })).toEqual([
      'Applies to: Pods with app=web in this namespace',
      'Ingress: Denied, unless this or another policy allows it',
      'Egress: Not restricted by this policy',
      'Allowed ingress: Pods with app=web in this namespace | All ports',
      'Allowed ingress: All Pods in all namespaces | All ports',
      'Allowed ingress: Pods with app=web in namespace ops | All ports',
      'Allowed ingress: 10.0.0.0/8 except 10.1.0.0/16 | All ports',
      'Allowed ingress: Any source | TCP 80–90, All UDP ports',
    ])
  })

  it('ignores the rules of a direction that policyTypes omits', () => {
    expect(summarizePolicy({ podSelector: {}, policyTypes: ['Egress'], ingress: [{}] })).toEqual([
      'Applies to: All Pods in this namespace',
      'Ingress: Not restricted by this policy',
      'Egress: Denied, unless another policy allows it',
    ])
  })
})

it('shows the matches, backends and failing condition of a route', () => {
  const groupKind = 'gateway.networking.k8s.io/HTTPRoute'
  const parentRef = { name: 'public', namespace: 'gateways' }
  const matches = [{ method: 'GET', path: { value: '/cart' }, headers: [{ name: 'beta', value: '1' }] }]
  const conditions = [
    { type: 'Accepted', status: 'True' },
    { type: 'ResolvedRefs', status: 'False' },
  ]
  const route = {
    spec: { parentRefs: [parentRef], rules: [{ matches, backendRefs: [{ name: 'cart', port: 80 }] }] },
    status: { parents: [{ parentRef, conditions }] },
  }
  expect(summaryLines(groupKind, route)).toEqual([
    'Attached to: <Gateway gateways/public> namespace gateways',
    'Rules: GET, PathPrefix /cart, header beta=1 | <Service shop/cart> port 80',
  ])
  expect(getConditions(createObject(groupKind, route))[0]).toMatchObject({
    part: 'parents: public',
    type: 'ResolvedRefs',
    tone: 'bad',
  })
})

it.each([
  ['https://kubernetes.default.svc', '<Deployment shop/web>'],
  ['https://other.example.com', 'web'],
])("links an Application's resources only if the destination is the local cluster: %s", (server, name) => {
  const resources = [
    { group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'web', status: 'OutOfSync' },
  ]
  expect(
    summaryLines('argoproj.io/Application', { spec: { destination: { server } }, status: { resources } }),
  ).toContain(`Resources: Deployment | ${name} | shop | OutOfSync`)
})

it('shows the source, revision and inventory of a Kustomization', () => {
  expect(
    summaryLines('kustomize.toolkit.fluxcd.io/Kustomization', {
      spec: { sourceRef: { kind: 'GitRepository', name: 'apps' } },
      status: {
        lastAppliedRevision: 'main@sha1:abc',
        inventory: { entries: [{ id: 'blog_web_apps_Deployment' }] },
      },
    }),
  ).toEqual([
    'Source: GitRepository <GitRepository shop/apps>',
    'Applied revision: main@sha1:abc',
    'Inventory: Deployment | <Deployment blog/web> | blog',
  ])
})

it('shows the devices of a ResourceClaim', () => {
  const results = [{ device: 'gpu-0', driver: 'gpu.example.com', pool: 'node-1', request: 'gpu' }]
  expect(
    summaryLines('resource.k8s.io/ResourceClaim', {
      spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'large', count: 2 } }] } },
      status: { allocation: { devices: { results } }, reservedFor: [{ resource: 'pods', name: 'train' }] },
    }),
  ).toEqual([
    'Allocation: Allocated',
    'Reserved for: <Pod shop/train>',
    'Devices: gpu-0 | gpu.example.com | node-1 | gpu',
    'Requests: gpu | <DeviceClass /large> | 2',
  ])
})

it('shows lists of objects as tables in the generic summary', () => {
  const spec = {
    pools: [{ size: 3, name: 'a', zones: [{ id: 1 }] }],
    issuer: { kind: 'Issuer', group: 'example.com', name: 'ca' },
    mixed: [1, { a: [] }],
  }
  expect(summaryLines('example.com/Thing', { spec })).toEqual([
    'issuer: Issuer <Issuer shop/ca>',
    'mixed: 1, {a: []}',
    'pools: a | 3 | {id: 1}',
  ])
})

it.each([
  '/Namespace',
  '/ResourceQuota',
  '/LimitRange',
  '/Secret',
  'networking.k8s.io/NetworkPolicy',
  'networking.k8s.io/Ingress',
  'gateway.networking.k8s.io/Gateway',
  'gateway.networking.k8s.io/GRPCRoute',
  'argoproj.io/Application',
  'helm.toolkit.fluxcd.io/HelmRelease',
  'source.toolkit.fluxcd.io/Bucket',
  'resource.k8s.io/ResourceClaim',
  'apiregistration.k8s.io/APIService',
  'wgpolicyk8s.io/PolicyReport',
  'example.com/Thing',
])('summarizes a malformed %s', groupKind => {
  const fieldNames = [
    'rules',
    'matches',
    'backendRefs',
    'listeners',
    'parentRefs',
    'ingress',
    'from',
    'ports',
    'podSelector',
    'resources',
    'sources',
    'history',
    'devices',
    'requests',
    'results',
    'limits',
    'hard',
    'conditions',
    'method',
  ]
  const setAllFields = (inner: unknown) => Object.fromEntries(fieldNames.map(name => [name, inner]))
  for (const invalid of [null, 3, 'x', [null, 3, []], { toString: 1 }]) {
    for (const value of [invalid, setAllFields(invalid), setAllFields([setAllFields(invalid)])]) {
      const fields = { spec: value, status: value, results: value }
      expect(summaryLines(groupKind, fields).join()).not.toContain('[object')
      expect(getConditions(createObject(groupKind, fields))).toEqual([])
    }
  }
})

it('reads fields and validation rules through lists and maps', () => {
  const pool = {
    type: 'object',
    required: ['size'],
    properties: { size: { type: 'integer', 'x-kubernetes-validations': [{ rule: 'self > 0' }] } },
  }
  const pools = { type: 'array', items: { type: 'object', additionalProperties: pool } }
  expect(formatSchemaType(pools)).toBe('[]map[string]object')
  expect(getSchemaFields(pools)).toMatchObject([{ name: 'size', isRequired: true }])
  expect(collectValidationRules({ properties: { pools } })).toEqual([
    { path: 'pools[*][*].size', rule: 'self > 0', message: '' },
  ])
})

it('does not repeat the cause in the list of failing containers', () => {
  const cause = { title: 'Image not found', detail: 'Back-off pulling image "web"' } as Cause
  const pullFailure = {
    container: 'a',
    state: 'ImagePullBackOff',
    message: cause.detail,
    restarts: 0,
    lastExit: null,
  }
  const otherFailure = { ...pullFailure, message: 'back-off 5m' }
  expect(omitDuplicateMessages([pullFailure, { ...pullFailure, restarts: 2 }, otherFailure], cause)).toEqual([
    { ...pullFailure, restarts: 2, message: '' },
    otherFailure,
  ])
})

it('shows the selectors and rules of a policy binding', () => {
  const matchResources = {
    namespaceSelector: { matchLabels: { tier: 'prod' } },
    excludeResourceRules: [{ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] }],
  }
  const spec = { policyName: 'p', matchResources, paramRef: { selector: { matchLabels: { app: 'web' } } } }
  expect(
    summaryLines('admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding', { spec }).slice(1),
  ).toEqual([
    'Namespace selector: tier=prod',
    'Object selector: Not set',
    'Excluded resources: create pods',
    'Parameters: app=web',
  ])
})
