import { describe, expect, it } from 'vitest'
import { consentTo } from './consent.ts'
import type { ApiRequest, ChannelRequest } from './types.ts'
import {
  assertChannelAllowed,
  assertRequestAllowed,
  buildDryRunDeleteBody,
  dryRunDeleteBody,
} from './writeGuard.ts'

const pods = '/api/v1/namespaces/a/pods'
const serviceAccount = '/api/v1/namespaces/a/serviceaccounts/default'
const dryRunQuery = { dryRun: 'All' }
const createRequest = (request: object): ApiRequest => ({ purpose: 'test request', ...request }) as ApiRequest

it.each([
  { method: 'GET', path: pods },
  { method: 'GET', path: '/version' },
  { method: 'GET', path: `${pods}/proxy` },
  { method: 'GET', path: '/api/v1/namespaces/proxy/pods/exec' },
  { method: 'GET', path: `${pods}/x/log` },
  { method: 'GET', path: '/openapi/v3/apis/apps/v1', headers: { 'if-none-match': '"a"' } },
  { method: 'POST', path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews' },
  { method: 'POST', path: '/apis/authorization.k8s.io/v1/subjectaccessreviews' },
  { method: 'POST', path: '/apis/authorization.k8s.io/v1/namespaces/a/localsubjectaccessreviews' },
  { method: 'POST', path: '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews' },
  { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews' },
])('allows reads and access reviews: %o', request => {
  expect(() => assertRequestAllowed(createRequest(request))).not.toThrow()
})

it.each([
  { method: 'POST', path: pods },
  { method: 'POST', path: pods, headers: { 'impersonate-user': 'u', 'impersonate-group': ['a', 'b'] } },
  { method: 'PUT', path: `${pods}/x` },
  { method: 'PATCH', path: `${pods}/x/status` },
  { method: 'PUT', path: `${pods}/x/ephemeralcontainers` },
  { method: 'PATCH', path: `${pods}/x/resize` },
  { method: 'POST', path: `${pods}/x/eviction` },
  { method: 'POST', path: `${pods}/x/binding` },
  { method: 'POST', path: '/api/v1/namespaces/a/bindings' },
  { method: 'PUT', path: '/api/v1/namespaces/a/finalize' },
  { method: 'PUT', path: '/apis/apps/v1/namespaces/a/deployments/x/scale' },
  { method: 'PUT', path: '/apis/example.com/v1/namespaces/a/things/x/scale' },
  { method: 'PUT', path: '/apis/certificates.k8s.io/v1/certificatesigningrequests/x/approval' },
  { method: 'PUT', path: '/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Aa' },
  { method: 'DELETE', path: '/apis/apps/v1/namespaces/a/deployments/x', body: dryRunDeleteBody },
  { method: 'DELETE', path: `${pods}/token`, body: dryRunDeleteBody, contentType: 'application/json' },
  { method: 'DELETE', path: pods, body: buildDryRunDeleteBody({ propagationPolicy: 'Orphan' }) },
  {
    method: 'DELETE',
    path: `${pods}/x`,
    body: buildDryRunDeleteBody({ dryRun: [], preconditions: { uid: 'u' } }),
  },
])('allows a write only with dryRun=All: %o', request => {
  expect(() => assertRequestAllowed(createRequest({ ...request, query: dryRunQuery }))).not.toThrow()
  for (const query of [undefined, {}, { dryRun: '' }, { dryRun: true }, { dryrun: 'All' }, { dryRun: 'all' }])
    expect(() => assertRequestAllowed(createRequest({ ...request, query }))).toThrow(/only read requests/)
})

describe('blocks unsafe requests even with dryRun=All', () => {
  const blocked: Readonly<Record<string, readonly object[]>> = {
    'token requests': [
      { method: 'POST', path: `${serviceAccount}/token` },
      { method: 'PUT', path: `${serviceAccount}/token` },
      { method: 'POST', path: `${serviceAccount}/%74oken` },
      { method: 'POST', path: `${serviceAccount}/token/` },
    ],
    'connect endpoints in any encoding': [
      { method: 'POST', path: `${pods}/x/exec` },
      { method: 'GET', path: `${pods}/x/exec` },
      { method: 'GET', path: `${pods}/x/%65xec` },
      { method: 'GET', path: `${pods}/x%2Fexec` },
      { method: 'GET', path: `${pods}/./x//exec` },
      { method: 'GET', path: `${pods}/x/exec?command=sh` },
      { method: 'GET', path: `${pods}/y/../x/exec` },
      { method: 'GET', path: '/api/v1/nodes/x/proxy/run' },
      { method: 'GET', path: '/api/v1/proxy/nodes/x' },
      { method: 'POST', path: `${pods}/x/proxy/anything` },
      { method: 'PUT', path: '/api/v1/namespaces/a/services/x/proxy' },
      { method: 'PUT', path: '/api/v1/namespaces/a/services/x%2Fproxy' },
      { method: 'PUT', path: '/api/v1/namespaces/a/services/x%252Fproxy' },
      { method: 'POST', path: '/api/v1/proxy/namespaces/a/services/x' },
      {
        method: 'POST',
        path: '/api/v1/namespaces/a/services/x/proxy/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
      },
    ],
    'unknown subresources': [
      { method: 'PUT', path: '/apis/subresources.kubevirt.io/v1/namespaces/a/virtualmachines/x/start' },
      { method: 'POST', path: '/apis/apps.openshift.io/v1/namespaces/a/deploymentconfigs/x/instantiate' },
      { method: 'POST', path: `${pods}/x/__proto__` },
      { method: 'POST', path: `${pods}/x/status` },
      { method: 'POST', path: '/apis/example.com/v1/namespaces/a/pods/x/eviction' },
    ],
    'deletions without dryRun in the body': [
      { method: 'DELETE', path: `${pods}/x` },
      { method: 'DELETE', path: `${pods}/x`, body: '' },
      { method: 'DELETE', path: `${pods}/x`, body: '{}' },
      { method: 'DELETE', path: `${pods}/x`, body: '{"kind":"DeleteOptions","apiVersion":"v1"}' },
      { method: 'DELETE', path: `${pods}/x`, body: dryRunDeleteBody.replace('}', ',"dryRun":[]}') },
      { method: 'DELETE', path: `${pods}/x`, body: dryRunDeleteBody, contentType: 'application/yaml' },
      { method: 'DELETE', path: `${pods}/x`, body: ` ${dryRunDeleteBody}` },
      { method: 'DELETE', path: `${pods}/x`, body: dryRunDeleteBody.replace('"dryRun"', '"DryRun"') },
      { method: 'DELETE', path: `${pods}/x`, body: buildDryRunDeleteBody({ DRYRUN: [] }) },
      { method: 'DELETE', path: `${pods}/x`, body: buildDryRunDeleteBody({ dryrun: null }) },
      { method: 'DELETE', path: `${pods}/x`, body: dryRunDeleteBody.replace('}', ',"dryRun":["All"]}') },
      { method: 'DELETE', path: pods, body: '{}' },
    ],
    'ambiguous or non-resource paths': [
      { method: 'DELETE', path: `${pods}/x?dryRun=All`, body: dryRunDeleteBody },
      { method: 'PUT', path: `${pods}//x` },
      { method: 'PUT', path: `${pods}/%2E%2E` },
      { method: 'PUT', path: `${pods}/..` },
      { method: 'PUT', path: `${pods}/a:b` },
      { method: 'PUT', path: `${pods}/%C3%28` },
      { method: 'POST', path: '/elsewhere' },
      { method: 'POST', path: '/api/v1' },
      { method: 'POST', path: 'api/v1/namespaces' },
      { method: 'POST', path: `${pods}/x` },
      { method: 'PUT', path: pods },
      { method: 'POST', path: '/apis/example.com/v1/namespaces/a/x/y/selfsubjectaccessreviews' },
      { method: 'HEAD', path: `${pods}/x` },
      { method: 'CONNECT', path: `${pods}/x` },
    ],
    'headers or bodies that change the request type': [
      { method: 'GET', path: pods, headers: { 'x-http-method-override': 'DELETE' } },
      { method: 'GET', path: pods, headers: { upgrade: 'websocket', connection: 'upgrade' } },
      { method: 'GET', path: pods, body: '{}' },
      { method: 'PUT', path: `${pods}/x`, headers: { 'X-HTTP-Method': 'DELETE' } },
      {
        method: 'DELETE',
        path: `${pods}/x`,
        body: dryRunDeleteBody,
        headers: { 'content-type': 'application/vnd.kubernetes.protobuf' },
      },
    ],
  }
  for (const [category, requests] of Object.entries(blocked))
    it.each(requests)(`${category}: %o`, request => {
      expect(() => assertRequestAllowed(createRequest({ query: dryRunQuery, ...request }))).toThrow(
        /only read requests/,
      )
    })
})

it.each([
  '/apis/example.com/v1/selfsubjectaccessreviews',
  `${pods}/selfsubjectaccessreviews`,
  '/apis/authentication.k8s.io/v1/tokenreviews',
  '/x/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
  '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews/',
  '/apis/authorization.k8s.io/v1/namespaces/a%2Fb/localsubjectaccessreviews',
])('blocks a POST to a path that resembles an allowed review API: %s', path => {
  expect(() => assertRequestAllowed(createRequest({ method: 'POST', path }))).toThrow(/only read requests/)
})

it('explains why a token request is blocked', () => {
  expect(() =>
    assertRequestAllowed(
      createRequest({ method: 'POST', path: `${serviceAccount}/token`, query: dryRunQuery }),
    ),
  ).toThrow(/issues a real token even in a dry run/)
})

describe('approved writes', () => {
  const mergePatchType = 'application/strategic-merge-patch+json'
  const deleteOptions = JSON.stringify({ preconditions: { uid: 'u' } })
  const approvableRequests = [
    { method: 'POST', path: pods, query: { fieldManager: 'gatehouse' }, body: '{"kind":"Pod"}' },
    {
      method: 'PATCH',
      path: `${pods}/x/ephemeralcontainers`,
      contentType: mergePatchType,
      body: '{"spec":{}}',
    },
    { method: 'DELETE', path: `${pods}/x`, body: deleteOptions },
    { method: 'DELETE', path: '/api/v1/namespaces/a/secrets', query: { labelSelector: 'a=b' } },
    { method: 'POST', path: '/apis/apps/v1/namespaces/a/deployments', body: '{}' },
    { method: 'PUT', path: '/apis/example.com/v1/things/x', query: { fieldManager: 'm' }, body: '{}' },
    {
      method: 'PATCH',
      path: '/apis/apps/v1/namespaces/a/deployments/x',
      query: { force: true },
      body: 'a: 1',
    },
    { method: 'POST', path: `${serviceAccount}/token`, body: '{}' },
    { method: 'POST', path: `${pods}/x/eviction`, body: '{}' },
    {
      method: 'POST',
      path: '/apis/apps.openshift.io/v1/namespaces/a/deploymentconfigs/x/instantiate',
      body: '{}',
    },
    {
      method: 'PUT',
      path: '/apis/subresources.kubevirt.io/v1/namespaces/a/virtualmachines/x/start',
      body: '{}',
    },
    { method: 'PUT', path: '/api/v1/namespaces/a/finalize', body: '{}' },
    { method: 'POST', path: '/api/v1/namespaces/a/services/x/proxy/any/path', body: Buffer.from([0, 1]) },
    { method: 'GET', path: '/api/v1/nodes/x/proxy/healthz' },
    { method: 'OPTIONS', path: `${pods}/x/proxy` },
  ] as const

  it.each(approvableRequests)('allows an approved write unless the context is read-only: %o', request => {
    const approved = createRequest({ ...request, consent: consentTo(request, 'test request') })
    expect(() => assertRequestAllowed(approved, true)).toThrow(/is read-only/)
    expect(() => assertRequestAllowed(approved, false)).not.toThrow()
    expect(() => assertRequestAllowed(createRequest(request), false)).toThrow(/only read requests/)
  })

  it.each([
    { path: '/api/v1/namespaces/b/pods' },
    { method: 'PUT' },
    { body: '{"kind":"Pod","more":1}' },
    { body: Buffer.from('{"kind":"Pod"}') },
    { contentType: 'application/yaml' },
    { query: {} },
    { query: { fieldManager: 'other' } },
    { query: { fieldManager: 'gatehouse', force: true } },
    { headers: { 'impersonate-user': 'jane' } },
    { consent: { purpose: 'test request' } },
    { consent: Object.freeze({ purpose: 'test request' }) },
  ])('blocks a request that differs from the approved one: %o', overrides => {
    const consent = consentTo(approvableRequests[0], 'test request')
    expect(() =>
      assertRequestAllowed(createRequest({ ...approvableRequests[0], consent, ...overrides }), false),
    ).toThrow(/only read requests/)
  })

  it('allows resending the same request, but not reusing its consent', () => {
    const consent = consentTo(approvableRequests[0], 'test request')
    const first = createRequest({ ...approvableRequests[0], consent })
    for (let i = 0; i < 2; i++) expect(() => assertRequestAllowed(first, false)).not.toThrow()
    expect(() => assertRequestAllowed(createRequest({ ...approvableRequests[0], consent }), false)).toThrow(
      /only read requests/,
    )
  })

  it.each([
    { method: 'POST', path: `${pods}/x/exec`, body: '{}' },
    { method: 'GET', path: `${pods}/x/exec` },
    { method: 'POST', path: `${pods}/x/attach`, body: '{}' },
    { method: 'POST', path: `${pods}/x/portforward`, body: '{}' },
    { method: 'POST', path: `${pods}/x`, body: '{}' },
    { method: 'PUT', path: pods, body: '{}' },
    { method: 'PATCH', path: `${pods}/x` },
    {
      method: 'PATCH',
      path: `${pods}/y%2F..%2Fx/ephemeralcontainers`,
      contentType: mergePatchType,
      body: '{}',
    },
    { method: 'DELETE', path: `${pods}/../secrets` },
    { method: 'DELETE', path: `${pods}?dryRun=All` },
    { method: 'POST', path: '/api/v1/proxy/namespaces/a/services/x', body: '{}' },
    { method: 'POST', path: '/api/v1/namespaces/a/services/x/proxy//y', body: '{}' },
    { method: 'POST', path: '/elsewhere', body: '{}' },
    { method: 'HEAD', path: `${pods}/x` },
    { method: 'OPTIONS', path: pods },
    { method: 'GET', path: `${pods}/x/proxy`, body: '{}' },
    { method: 'POST', path: pods, body: '{}', headers: { 'impersonate-user': 'jane' } },
    { method: 'CONNECT', path: `${pods}/x/proxy` },
  ] as const)('blocks an unsupported request even with consent: %o', request => {
    const testRequest = request as unknown as ApiRequest
    expect(() =>
      assertRequestAllowed(createRequest({ ...testRequest, consent: consentTo(testRequest, 'test request') }), false),
    ).toThrow(/only read requests/)
  })
})

describe('WebSocket channels', () => {
  const channelRequest = (overrides: object): ChannelRequest => ({
    path: `${pods}/x/exec`, query: [['command', 'sh']], protocols: [], purpose: 'test request',
    ...(overrides as Partial<ChannelRequest>),
  })

  it.each([
    {},
    {
      path: `${pods}/x/attach`,
      query: [
        ['container', 'a'],
        ['stdin', 'true'],
        ['tty', 'true'],
      ],
    },
    { path: `${pods}/x/portforward`, query: [['ports', '80']] },
  ])('allows exec, attach and port-forward unless the context is read-only: %o', overrides => {
    expect(() => assertChannelAllowed(channelRequest(overrides), false)).not.toThrow()
    expect(() => assertChannelAllowed(channelRequest(overrides), true)).toThrow(/is read-only/)
  })

  it.each([
    { path: `${pods}/x/proxy` },
    { path: `${pods}/x/log` },
    { path: `${pods}/x` },
    { path: `${pods}/x/exec/` },
    { path: `${pods}/x/exec/more` },
    { path: `${pods}/x/%65xec` },
    { path: `${pods}/x%2Fexec` },
    { path: `${pods}/../pods/x/exec` },
    { path: `${pods}/x/exec?command=sh` },
    { path: '/api/v1/pods/x/exec' },
    { path: '/api/v1/namespaces/a/services/x/proxy' },
    { path: '/api/v1/nodes/x/proxy' },
    { path: '/api/v2/namespaces/a/pods/x/exec' },
    { path: '/apis/example.com/v1/namespaces/a/pods/x/exec' },
    { path: '/api/v1/watch/namespaces/a/pods/x/exec' },
    { path: `/base${pods}/x/exec` },
    { path: `${pods}/x/constructor` },
    { query: [['ports', '80']] },
    {
      query: [
        ['command', 'sh'],
        ['dryRun', 'All'],
      ],
    },
    { path: `${pods}/x/attach`, query: [['command', 'sh']] },
  ])('blocks other paths and parameters: %o', overrides => {
    expect(() => assertChannelAllowed(channelRequest(overrides), false)).toThrow(/only to Pods/)
  })
})
