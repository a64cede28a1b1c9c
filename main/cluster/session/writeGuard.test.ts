import { describe, expect, it } from 'vitest'
import { createConsent } from './consent.ts'
import type { ApiRequest, ChannelRequest } from './types.ts'
import {
  assertChannelAllowed,
  assertRequestAllowed,
  buildDryRunDeleteBody,
  dryRunDeleteBody,
} from './writeGuard.ts'

const podsPath = '/api/v1/namespaces/a/pods'
const serviceAccountPath = '/api/v1/namespaces/a/serviceaccounts/default'
const dryRunQuery = { dryRun: 'All' }
const createRequest = (request: object): ApiRequest => ({ purpose: 'test request', ...request }) as ApiRequest

it.each([
  { method: 'GET', path: podsPath },
  { method: 'GET', path: '/version' },
  { method: 'GET', path: `${podsPath}/proxy` },
  { method: 'GET', path: '/api/v1/namespaces/proxy/pods/exec' },
  { method: 'GET', path: `${podsPath}/x/log` },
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
  { method: 'POST', path: podsPath },
  { method: 'POST', path: podsPath, headers: { 'impersonate-user': 'u', 'impersonate-group': ['a', 'b'] } },
  { method: 'PUT', path: `${podsPath}/x` },
  { method: 'PATCH', path: `${podsPath}/x/status` },
  { method: 'PUT', path: `${podsPath}/x/ephemeralcontainers` },
  { method: 'PATCH', path: `${podsPath}/x/resize` },
  { method: 'POST', path: `${podsPath}/x/eviction` },
  { method: 'POST', path: `${podsPath}/x/binding` },
  { method: 'POST', path: '/api/v1/namespaces/a/bindings' },
  { method: 'PUT', path: '/api/v1/namespaces/a/finalize' },
  { method: 'PUT', path: '/apis/apps/v1/namespaces/a/deployments/x/scale' },
  { method: 'PUT', path: '/apis/example.com/v1/namespaces/a/things/x/scale' },
  { method: 'PUT', path: '/apis/certificates.k8s.io/v1/certificatesigningrequests/x/approval' },
  { method: 'PUT', path: '/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Aa' },
  { method: 'DELETE', path: '/apis/apps/v1/namespaces/a/deployments/x', body: dryRunDeleteBody },
  { method: 'DELETE', path: `${podsPath}/token`, body: dryRunDeleteBody, contentType: 'application/json' },
  { method: 'DELETE', path: podsPath, body: buildDryRunDeleteBody({ propagationPolicy: 'Orphan' }) },
  {
    method: 'DELETE',
    path: `${podsPath}/x`,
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
      { method: 'POST', path: `${serviceAccountPath}/token` },
      { method: 'PUT', path: `${serviceAccountPath}/token` },
      { method: 'POST', path: `${serviceAccountPath}/%74oken` },
      { method: 'POST', path: `${serviceAccountPath}/token/` },
    ],
    'connect endpoints in any encoding': [
      { method: 'POST', path: `${podsPath}/x/exec` },
      { method: 'GET', path: `${podsPath}/x/exec` },
      { method: 'GET', path: `${podsPath}/x/%65xec` },
      { method: 'GET', path: `${podsPath}/x%2Fexec` },
      { method: 'GET', path: `${podsPath}/./x//exec` },
      { method: 'GET', path: `${podsPath}/x/exec?command=sh` },
      { method: 'GET', path: `${podsPath}/y/../x/exec` },
      { method: 'GET', path: '/api/v1/nodes/x/proxy/run' },
      { method: 'GET', path: '/api/v1/proxy/nodes/x' },
      { method: 'POST', path: `${podsPath}/x/proxy/anything` },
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
      { method: 'POST', path: `${podsPath}/x/__proto__` },
      { method: 'POST', path: `${podsPath}/x/status` },
      { method: 'POST', path: '/apis/example.com/v1/namespaces/a/pods/x/eviction' },
    ],
    'deletions without dryRun in the body': [
      { method: 'DELETE', path: `${podsPath}/x` },
      { method: 'DELETE', path: `${podsPath}/x`, body: '' },
      { method: 'DELETE', path: `${podsPath}/x`, body: '{}' },
      { method: 'DELETE', path: `${podsPath}/x`, body: '{"kind":"DeleteOptions","apiVersion":"v1"}' },
      { method: 'DELETE', path: `${podsPath}/x`, body: dryRunDeleteBody.replace('}', ',"dryRun":[]}') },
      { method: 'DELETE', path: `${podsPath}/x`, body: dryRunDeleteBody, contentType: 'application/yaml' },
      { method: 'DELETE', path: `${podsPath}/x`, body: ` ${dryRunDeleteBody}` },
      { method: 'DELETE', path: `${podsPath}/x`, body: dryRunDeleteBody.replace('"dryRun"', '"DryRun"') },
      { method: 'DELETE', path: `${podsPath}/x`, body: buildDryRunDeleteBody({ DRYRUN: [] }) },
      { method: 'DELETE', path: `${podsPath}/x`, body: buildDryRunDeleteBody({ dryrun: null }) },
      { method: 'DELETE', path: `${podsPath}/x`, body: dryRunDeleteBody.replace('}', ',"dryRun":["All"]}') },
      { method: 'DELETE', path: podsPath, body: '{}' },
    ],
    'ambiguous or non-resource paths': [
      { method: 'DELETE', path: `${podsPath}/x?dryRun=All`, body: dryRunDeleteBody },
      { method: 'PUT', path: `${podsPath}//x` },
      { method: 'PUT', path: `${podsPath}/%2E%2E` },
      { method: 'PUT', path: `${podsPath}/..` },
      { method: 'PUT', path: `${podsPath}/a:b` },
      { method: 'PUT', path: `${podsPath}/%C3%28` },
      { method: 'POST', path: '/elsewhere' },
      { method: 'POST', path: '/api/v1' },
      { method: 'POST', path: 'api/v1/namespaces' },
      { method: 'POST', path: `${podsPath}/x` },
      { method: 'PUT', path: podsPath },
      { method: 'POST', path: '/apis/example.com/v1/namespaces/a/x/y/selfsubjectaccessreviews' },
      { method: 'HEAD', path: `${podsPath}/x` },
      { method: 'CONNECT', path: `${podsPath}/x` },
    ],
    'headers or bodies that change the request type': [
      { method: 'GET', path: podsPath, headers: { 'x-http-method-override': 'DELETE' } },
      { method: 'GET', path: podsPath, headers: { upgrade: 'websocket', connection: 'upgrade' } },
      { method: 'GET', path: podsPath, body: '{}' },
      { method: 'PUT', path: `${podsPath}/x`, headers: { 'X-HTTP-Method': 'DELETE' } },
      {
        method: 'DELETE',
        path: `${podsPath}/x`,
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
  `${podsPath}/selfsubjectaccessreviews`,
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
      createRequest({ method: 'POST', path: `${serviceAccountPath}/token`, query: dryRunQuery }),
    ),
  ).toThrow(/issues a real token even in a dry run/)
})

describe('approved writes', () => {
  const mergePatchType = 'application/strategic-merge-patch+json'
  const deleteOptions = JSON.stringify({ preconditions: { uid: 'u' } })
  const approvableRequests = [
    { method: 'POST', path: podsPath, query: { fieldManager: 'gatehouse' }, body: '{"kind":"Pod"}' },
    {
      method: 'PATCH',
      path: `${podsPath}/x/ephemeralcontainers`,
      contentType: mergePatchType,
      body: '{"spec":{}}',
    },
    { method: 'DELETE', path: `${podsPath}/x`, body: deleteOptions },
    { method: 'DELETE', path: '/api/v1/namespaces/a/secrets', query: { labelSelector: 'a=b' } },
    { method: 'POST', path: '/apis/apps/v1/namespaces/a/deployments', body: '{}' },
    { method: 'PUT', path: '/apis/example.com/v1/things/x', query: { fieldManager: 'm' }, body: '{}' },
    {
      method: 'PATCH',
      path: '/apis/apps/v1/namespaces/a/deployments/x',
      query: { force: true },
      body: 'a: 1',
    },
    { method: 'POST', path: `${serviceAccountPath}/token`, body: '{}' },
    { method: 'POST', path: `${podsPath}/x/eviction`, body: '{}' },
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
    { method: 'OPTIONS', path: `${podsPath}/x/proxy` },
  ] as const

  it.each(approvableRequests)('allows an approved write unless the context is read-only: %o', request => {
    const approved = createRequest({ ...request, consent: createConsent(request, 'test request') })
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
    const consent = createConsent(approvableRequests[0], 'test request')
    expect(() =>
      assertRequestAllowed(createRequest({ ...approvableRequests[0], consent, ...overrides }), false),
    ).toThrow(/only read requests/)
  })

  it('allows resending the same request, but not reusing its consent', () => {
    const consent = createConsent(approvableRequests[0], 'test request')
    const first = createRequest({ ...approvableRequests[0], consent })
    for (let i = 0; i < 2; i++) expect(() => assertRequestAllowed(first, false)).not.toThrow()
    expect(() => assertRequestAllowed(createRequest({ ...approvableRequests[0], consent }), false)).toThrow(
      /only read requests/,
    )
  })

  it.each([
    { method: 'POST', path: `${podsPath}/x/exec`, body: '{}' },
    { method: 'GET', path: `${podsPath}/x/exec` },
    { method: 'POST', path: `${podsPath}/x/attach`, body: '{}' },
    { method: 'POST', path: `${podsPath}/x/portforward`, body: '{}' },
    { method: 'POST', path: `${podsPath}/x`, body: '{}' },
    { method: 'PUT', path: podsPath, body: '{}' },
    { method: 'PATCH', path: `${podsPath}/x` },
    {
      method: 'PATCH',
      path: `${podsPath}/y%2F..%2Fx/ephemeralcontainers`,
      contentType: mergePatchType,
      body: '{}',
    },
    { method: 'DELETE', path: `${podsPath}/../secrets` },
    { method: 'DELETE', path: `${podsPath}?dryRun=All` },
    { method: 'POST', path: '/api/v1/proxy/namespaces/a/services/x', body: '{}' },
    { method: 'POST', path: '/api/v1/namespaces/a/services/x/proxy//y', body: '{}' },
    { method: 'POST', path: '/elsewhere', body: '{}' },
    { method: 'HEAD', path: `${podsPath}/x` },
    { method: 'OPTIONS', path: podsPath },
    { method: 'GET', path: `${podsPath}/x/proxy`, body: '{}' },
    { method: 'POST', path: podsPath, body: '{}', headers: { 'impersonate-user': 'jane' } },
    { method: 'CONNECT', path: `${podsPath}/x/proxy` },
  ] as const)('blocks an unsupported request even with consent: %o', request => {
    const testRequest = request as unknown as ApiRequest
    expect(() =>
      assertRequestAllowed(
        createRequest({ ...testRequest, consent: createConsent(testRequest, 'test request') }),
        false,
      ),
    ).toThrow(/only read requests/)
  })
})

describe('WebSocket channels', () => {
  const channelRequest = (overrides: object): ChannelRequest => ({
    path: `${podsPath}/x/exec`,
    query: [['command', 'sh']],
    protocols: [],
    purpose: 'test request',
    ...(overrides as Partial<ChannelRequest>),
  })

  it.each([
    {},
    {
      path: `${podsPath}/x/attach`,
      query: [
        ['container', 'a'],
        ['stdin', 'true'],
        ['tty', 'true'],
      ],
    },
    { path: `${podsPath}/x/portforward`, query: [['ports', '80']] },
  ])('allows exec, attach and port-forward unless the context is read-only: %o', overrides => {
    expect(() => assertChannelAllowed(channelRequest(overrides), false)).not.toThrow()
    expect(() => assertChannelAllowed(channelRequest(overrides), true)).toThrow(/is read-only/)
  })

  it.each([
    { path: `${podsPath}/x/proxy` },
    { path: `${podsPath}/x/log` },
    { path: `${podsPath}/x` },
    { path: `${podsPath}/x/exec/` },
    { path: `${podsPath}/x/exec/more` },
    { path: `${podsPath}/x/%65xec` },
    { path: `${podsPath}/x%2Fexec` },
    { path: `${podsPath}/../pods/x/exec` },
    { path: `${podsPath}/x/exec?command=sh` },
    { path: '/api/v1/pods/x/exec' },
    { path: '/api/v1/namespaces/a/services/x/proxy' },
    { path: '/api/v1/nodes/x/proxy' },
    { path: '/api/v2/namespaces/a/pods/x/exec' },
    { path: '/apis/example.com/v1/namespaces/a/pods/x/exec' },
    { path: '/api/v1/watch/namespaces/a/pods/x/exec' },
    { path: `/base${podsPath}/x/exec` },
    { path: `${podsPath}/x/constructor` },
    { query: [['ports', '80']] },
    {
      query: [
        ['command', 'sh'],
        ['dryRun', 'All'],
      ],
    },
    { path: `${podsPath}/x/attach`, query: [['command', 'sh']] },
  ])('blocks other paths and parameters: %o', overrides => {
    expect(() => assertChannelAllowed(channelRequest(overrides), false)).toThrow(/only to Pods/)
  })
})
