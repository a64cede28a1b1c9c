import { describe, expect, it } from 'vitest'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  endpointSlice,
  forbiddenList,
  loadedList,
  namespace,
  servedApis,
  service,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { buildWebhookInventory, type WebhookInputs } from './webhookInventory.ts'

const dayMs = 86_400_000
const now = 1_800_000_000_000

function bundle(expiresInDays: number, overrides: object = {}, validInDays = -30): CertificateBundle {
  const certificate = {
    subject: 'CN=acme-ca, O=Acme',
    issuer: 'CN=root',
    notBefore: now + validInDays * dayMs,
    notAfter: now + expiresInDays * dayMs,
    isCertificateAuthority: true,
    names: [],
    serial: '1',
    fingerprint: 'AA',
    ...overrides,
  }
  return { certificates: [certificate], invalidCount: 0, failure: '' }
}

function buildInventory(configurations: KubeObject[], overrides: Partial<WebhookInputs> = {}) {
  const byKind = (kind: string) => loadedList(...configurations.filter(item => item.kind.startsWith(kind)))
  return buildWebhookInventory({
    configurations: { mutating: byKind('Mutating'), validating: byKind('Validating') },
    namespaces: loadedList(namespace('acme'), namespace('shop', { team: 'shop' })),
    servedApis,
    services: ns => loadedList(service(ns, 'hook')),
    slices: ns => loadedList(endpointSlice(ns, 'hook', [true, true])),
    decodeCaBundle: () => bundle(300),
    now,
    ...overrides,
  })
}
const shopOnly = { namespaceSelector: { matchLabels: { team: 'shop' } } }
const inspectWebhook = (entry: object, overrides: Partial<WebhookInputs> = {}) =>
  buildInventory([webhooks('Validating', 'v', { name: 'w', ...shopOnly, ...entry })], overrides).webhooks[0]
const problemIds = (entry: ReturnType<typeof inspectWebhook>) => entry?.problems.map(item => item.id)

it('reports the endpoints of a healthy webhook and no problems', () => {
  const entry = inspectWebhook({})
  expect(entry).toMatchObject({
    problems: [],
    certificate: { tone: 'good', label: '300 d' },
    endpoint: { tone: 'good', label: '2/2 hook' },
    ruleSummary: 'create pods',
    scopeSummary: 'namespaces with team=shop',
    path: { address: 'https://hook.acme.svc:443', serverName: 'hook.acme.svc' },
  })
  expect(entry?.path.service).toMatchObject({
    servicePort: { name: 'https', target: '8443' },
    ready: 2,
    total: 2,
  })
  expect(entry?.path.service?.pods.map(item => item.ref.name)).toEqual(['hook-0', 'hook-1'])
})

describe('Service', () => {
  it('ignores a Service with the same name in another namespace', () => {
    const unrelatedServices = [service('shop', 'hook'), service('acme', 'hook-2')]
    const entry = inspectWebhook(
      {},
      {
        services: () => loadedList(...unrelatedServices),
        slices: () => loadedList(endpointSlice('shop', 'hook', [true])),
      },
    )
    expect(entry?.path.service).toMatchObject({ state: 'missing', total: 0 })
    expect(problemIds(entry)).toEqual(['service-missing'])
  })

  it.each([
    [
      'reports a port that is not exposed',
      { services: () => loadedList(service('acme', 'hook', { ports: [{ port: 80 }] })) },
      ['service-port-missing'],
    ],
    ['reports a missing EndpointSlice', { slices: () => loadedList() }, ['service-no-endpoints']],
    [
      'ignores the EndpointSlice of another Service',
      { slices: () => loadedList(endpointSlice('acme', 'hook2', [true])) },
      ['service-no-endpoints'],
    ],
    [
      'reports an empty EndpointSlice',
      { slices: () => loadedList(endpointSlice('acme', 'hook', [])) },
      ['service-not-ready'],
    ],
    [
      'reports that no endpoint is ready',
      { slices: () => loadedList(endpointSlice('acme', 'hook', [false, false])) },
      ['service-not-ready'],
    ],
    [
      'accepts one ready endpoint out of two',
      { slices: () => loadedList(endpointSlice('acme', 'hook', [false, true])) },
      [],
    ],
    ['reports a forbidden Service as unchecked', { services: () => forbiddenList }, ['unchecked']],
    ['reports nothing if EndpointSlices are forbidden', { slices: () => forbiddenList }, []],
    [
      'reports nothing while loading',
      { services: () => ({ state: 'loading' }) as const, slices: () => ({ state: 'loading' }) as const },
      [],
    ],
    [
      'accepts an ExternalName Service without endpoints',
      {
        services: () => loadedList(service('acme', 'hook', { type: 'ExternalName', externalName: 'x.test' })),
        slices: () => loadedList(),
      },
      [],
    ],
  ])('%s', (_name, overrides, expected) => {
    expect(problemIds(inspectWebhook({}, overrides))).toEqual(expected)
  })

  it('reports a missing Service as high severity with Fail and medium with Ignore', () => {
    const noServices = { services: () => loadedList() }
    expect(inspectWebhook({}, noServices)?.problems[0]).toMatchObject({ severity: 'high' })
    expect(inspectWebhook({ failurePolicy: 'Ignore' }, noServices)?.problems[0]).toMatchObject({
      severity: 'medium',
    })
  })
})

describe('CA bundle', () => {
  it.each([
    ['is valid', bundle(300), [], 'good', '300 d'],
    ['expires within a month', bundle(20), ['ca-bundle-expires'], 'warning', '20 d'],
    ['expires within a week', bundle(3), ['ca-bundle-expires'], 'bad', '3 d'],
    ['has expired', bundle(-2), ['ca-bundle-expired'], 'bad', 'expired 2 d'],
    ['is not yet valid', bundle(300, {}, 5), ['ca-bundle-not-yet-valid'], 'bad', 'not yet valid'],
    [
      'contains no CA',
      bundle(300, { isCertificateAuthority: false }),
      ['ca-bundle-no-authority'],
      'warning',
      'not a CA · 300 d',
    ],
    [
      'is self-signed',
      bundle(300, { isCertificateAuthority: false, issuer: 'CN=acme-ca, O=Acme' }),
      [],
      'good',
      '300 d',
    ],
    [
      'cannot be decoded',
      { certificates: [], invalidCount: 1, failure: 'noCertificate' } as const,
      ['ca-bundle-unreadable'],
      'bad',
      'invalid',
    ],
    [
      'has one expired and one valid certificate',
      { ...bundle(-2), certificates: [...bundle(-2).certificates, ...bundle(90).certificates] },
      [],
      'good',
      '90 d',
    ],
  ])('reports the status of a bundle that %s', (_name, decoded, expected, tone, label) => {
    const entry = inspectWebhook({}, { decodeCaBundle: () => decoded })
    expect(problemIds(entry)).toEqual(expected)
    expect(entry?.certificate).toEqual({ tone, label })
  })

  it('is needed for a Service, not for a URL', () => {
    const target = { namespace: 'acme', name: 'hook' }
    expect(problemIds(inspectWebhook({ clientConfig: { service: target } }))).toEqual(['ca-bundle-missing'])
    expect(problemIds(inspectWebhook({ clientConfig: { url: 'https://x.test' } }))).toEqual([])
  })
})

describe('webhook-deadlock', () => {
  const noReadyEndpoints = { slices: () => loadedList(endpointSlice('acme', 'hook', [false])) }
  it.each([
    [
      'is reported if the webhook matches its own Pods and none is ready',
      {},
      noReadyEndpoints,
      ['webhook-deadlock', 'service-not-ready'],
    ],
    ['is reported as a risk while a Pod is ready', {}, {}, ['blocks-own-namespace']],
    [
      'is not reported with failurePolicy Ignore',
      { failurePolicy: 'Ignore' },
      noReadyEndpoints,
      ['service-not-ready'],
    ],
    [
      "is not reported if the webhook's namespace is excluded",
      shopOnly,
      noReadyEndpoints,
      ['service-not-ready'],
    ],
    [
      'is not reported if the rules do not match Pods',
      { rules: [{ operations: ['CREATE'], apiGroups: ['apps'], apiVersions: ['v1'], resources: ['*'] }] },
      noReadyEndpoints,
      ['service-not-ready'],
    ],
    [
      "is not reported if the webhook's Pods are excluded",
      { objectSelector: { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['hook'] }] } },
      noReadyEndpoints,
      ['service-not-ready'],
    ],
    [
      'is reported for wildcard rules',
      { rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] }] },
      noReadyEndpoints,
      ['webhook-deadlock', 'service-not-ready'],
    ],
    [
      'is not reported if namespaces are unreadable',
      {},
      { ...noReadyEndpoints, namespaces: forbiddenList },
      ['service-not-ready'],
    ],
  ])('%s', (_name, entry, overrides, expected) => {
    const [result] = buildInventory(
      [webhooks('Validating', 'v', { name: 'w', ...entry })],
      overrides,
    ).webhooks
    expect(problemIds(result)).toEqual(expected)
  })
})

describe('webhook spec', () => {
  it.each([
    ['reports sideEffects Unknown', { sideEffects: 'Unknown' }, ['blocks-dry-run']],
    ['reports sideEffects Some', { sideEffects: 'Some' }, ['blocks-dry-run']],
    ['accepts sideEffects NoneOnDryRun', { sideEffects: 'NoneOnDryRun' }, []],
    ['reports a webhook without rules', { rules: [] }, ['no-rules']],
    [
      'reports an unsupported AdmissionReview version',
      { admissionReviewVersions: ['v2'] },
      ['review-versions'],
    ],
    ['accepts AdmissionReview v1beta1', { admissionReviewVersions: ['v1beta1'] }, []],
    ['reports an empty clientConfig', { clientConfig: {} }, ['no-target']],
    [
      'reports a group that is not served',
      { rules: [{ operations: ['*'], apiGroups: ['none.io'], apiVersions: ['v1'], resources: ['x'] }] },
      ['rules-not-served'],
    ],
    [
      'ignores a group whose discovery failed',
      {
        rules: [
          { operations: ['*'], apiGroups: ['broken.example.com'], apiVersions: ['v1'], resources: ['x'] },
        ],
      },
      [],
    ],
    [
      'reports a version that is not served',
      {
        rules: [
          { operations: ['*'], apiGroups: ['apps'], apiVersions: ['v1beta1'], resources: ['deployments'] },
        ],
      },
      ['rules-not-served'],
    ],
    [
      'reports an unserved version listed with a served one',
      {
        rules: [
          { operations: ['*'], apiGroups: ['apps'], apiVersions: ['v1', 'v2'], resources: ['deployments'] },
        ],
      },
      ['rules-not-served'],
    ],
    [
      'accepts an unserved CRD version with matchPolicy Equivalent',
      {
        rules: [
          { operations: ['*'], apiGroups: ['example.com'], apiVersions: ['v9'], resources: ['limits'] },
        ],
      },
      [],
    ],
    [
      'reports an unserved CRD version with matchPolicy Exact',
      {
        matchPolicy: 'Exact',
        rules: [
          { operations: ['*'], apiGroups: ['example.com'], apiVersions: ['v9'], resources: ['limits'] },
        ],
      },
      ['rules-not-served'],
    ],
  ])('%s', (_name, entry, expected) => {
    expect(problemIds(inspectWebhook(entry))).toEqual(expected)
  })
})

describe('chained timeouts', () => {
  const slowWebhook = (name: string, overrides: object = {}) =>
    webhooks('Mutating', name, { name, timeoutSeconds: 15, ...shopOnly, ...overrides })
  const getChainLabels = (...list: KubeObject[]) =>
    buildInventory(list).webhooks.map(
      item => item.problems.find(problem => problem.id === 'slow-chain')?.label ?? '',
    )

  it('are summed for webhooks that match the same request', () => {
    expect(getChainLabels(slowWebhook('a'), slowWebhook('b'), slowWebhook('c'))).toEqual([
      'timeouts total 45 s',
      'timeouts total 45 s',
      'timeouts total 45 s',
    ])
    expect(getChainLabels(slowWebhook('a'), slowWebhook('b'))).toEqual(['', ''])
  })

  it('are not summed over different resources', () => {
    const configMapRules = {
      rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }],
    }
    expect(getChainLabels(slowWebhook('a'), slowWebhook('b'), slowWebhook('c', configMapRules))).toEqual([
      '',
      '',
      '',
    ])
  })

  it('include a wildcard webhook in every chain', () => {
    const wildcardRules = {
      rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] }],
    }
    expect(getChainLabels(slowWebhook('a'), slowWebhook('b'), slowWebhook('c', wildcardRules))).toEqual([
      'timeouts total 45 s',
      'timeouts total 45 s',
      'timeouts total 45 s',
    ])
  })

  it('are not summed over selectors that exclude each other', () => {
    const injectSelector = (value: string) => ({ objectSelector: { matchLabels: { inject: value } } })
    expect(
      getChainLabels(
        slowWebhook('a', injectSelector('x')),
        slowWebhook('b', injectSelector('y')),
        slowWebhook('c', injectSelector('z')),
      ),
    ).toEqual(['', '', ''])
    const otherNamespace = { namespaceSelector: { matchLabels: { team: 'other' } } }
    expect(getChainLabels(slowWebhook('a'), slowWebhook('b'), slowWebhook('c', otherNamespace))).toEqual([
      '',
      '',
      '',
    ])
  })
})

it('lists webhooks in call order and numbers them within each phase', () => {
  const entries = buildInventory([
    webhooks('Validating', 'a', { name: 'v1' }),
    webhooks('Mutating', 'b', { name: 'm2' }),
    webhooks('Mutating', 'a', { name: 'm1' }),
  ]).webhooks
  expect(entries.map(item => [item.webhook.name, item.position])).toEqual([
    ['m1', 1],
    ['m2', 2],
    ['v1', 1],
  ])
})

it('distinguishes unreadable configurations from an empty list', () => {
  const { sources, webhooks: list } = buildInventory([], {
    configurations: { mutating: forbiddenList, validating: loadedList() },
  })
  expect(list).toEqual([])
  expect(sources[0]).toMatchObject({ state: 'unreadable', error: { status: 403 } })
})
