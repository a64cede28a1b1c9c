import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ApiRequest, type ApiResponse, dryRunDeleteBody } from '#main/cluster/session/index.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { AppError } from '#shared/errors/index.ts'
import { dryRun } from './dryRun.ts'

const createRequest = (overrides: Partial<TraceRequest> = {}): TraceRequest => ({
  operation: 'CREATE',
  verb: 'create',
  resource: { group: '', version: 'v1', resource: 'pods' },
  kind: { group: '', version: 'v1', kind: 'Pod' },
  subresource: '',
  namespace: 'a',
  name: 'x',
  object: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' } },
  oldObject: null,
  options: null,
  user: { username: 'u', groups: [] },
  dryRun: true,
  isObjectKnown: true,
  ...overrides,
})

/** A fake client that records its requests. */
function fakeClient(respond: (apiRequest: ApiRequest) => Partial<ApiResponse>): {
  api: ApiClient
  requests: ApiRequest[]
} {
  const requests: ApiRequest[] = []
  const session = {
    request: async (apiRequest: ApiRequest) => {
      requests.push(apiRequest)
      return { status: 201, warnings: [], json: async () => ({ kind: 'Pod' }), ...respond(apiRequest) }
    },
  }
  return { api: { context: 'c', session } as unknown as ApiClient, requests }
}
const signal = new AbortController().signal

it('rejects a patch without sending a request', async () => {
  const { api, requests } = fakeClient(() => ({}))
  const patch = createRequest({ operation: 'UPDATE', verb: 'patch' })
  await expect(dryRun(api, patch, null, signal)).rejects.toThrow(/Cannot dry-run a patch/)
  expect(requests).toEqual([])
})

it.each([
  [{}, 'POST', '/api/v1/namespaces/a/pods'],
  [{ operation: 'UPDATE', verb: 'update' }, 'PUT', '/api/v1/namespaces/a/pods/x'],
  [{ operation: 'DELETE', verb: 'delete', object: null }, 'DELETE', '/api/v1/namespaces/a/pods/x'],
  [{ subresource: 'eviction' }, 'POST', '/api/v1/namespaces/a/pods/x/eviction'],
  [
    { operation: 'UPDATE', verb: 'update', subresource: 'status' },
    'PUT',
    '/api/v1/namespaces/a/pods/x/status',
  ],
  [
    { resource: { group: '', version: 'v1', resource: 'namespaces' }, namespace: 'x' },
    'POST',
    '/api/v1/namespaces',
  ],
] as const)('sends a request with overrides %j as a dry-run %s %s', async (overrides, method, path) => {
  const { api, requests } = fakeClient(() => ({}))
  const response = await dryRun(api, createRequest(overrides as Partial<TraceRequest>), null, signal)
  expect(response).toMatchObject({ allowed: true, code: 201, object: { kind: 'Pod' } })
  expect(requests).toHaveLength(1)
  expect(requests[0]).toMatchObject({ method, path, query: { dryRun: 'All' } })
  expect(requests[0]?.body).toBeDefined()
})

it('sets dryRun in a DELETE body, which overrides the query string', async () => {
  const { api, requests } = fakeClient(() => ({}))
  await dryRun(api, createRequest({ operation: 'DELETE', verb: 'delete', object: null }), null, signal)
  expect(requests[0]).toMatchObject({ body: dryRunDeleteBody, contentType: 'application/json' })
  expect(JSON.parse(dryRunDeleteBody)).toMatchObject({ kind: 'DeleteOptions', dryRun: ['All'] })
})

it('impersonates the user and groups', async () => {
  const { api, requests } = fakeClient(() => ({}))
  await dryRun(api, createRequest(), { username: 'jürgen', groups: ['a', 'b'] }, signal)
  expect(requests[0]?.headers).toEqual({
    'impersonate-user': Buffer.from('jürgen').toString('latin1'),
    'impersonate-group': ['a', 'b'],
  })
})

it('returns a denial with its warnings', async () => {
  const { api } = fakeClient(() => {
    throw new AppError({
      kind: 'denied',
      status: 403,
      reason: 'Forbidden',
      message: 'denied by policy',
      warnings: ['w'],
    })
  })
  expect(await dryRun(api, createRequest(), null, signal)).toMatchObject({
    allowed: false,
    code: 403,
    message: 'denied by policy',
    warnings: ['w'],
    object: null,
  })
})

it.each([
  ['an unreachable server', { kind: 'unreachable', message: 'connection refused' }, /connection refused/],
  ['expired credentials', { kind: 'loginNeeded', status: 401, message: 'sign in' }, /sign in/],
  ...[500, 502, 503, 504].map(
    status =>
      [
        `a server or proxy error ${status}`,
        { kind: 'serverFault', status, message: 'Internal error occurred: etcd is unavailable' },
        /etcd is unavailable/,
      ] as const,
  ),
  [
    'forbidden impersonation',
    {
      kind: 'denied',
      status: 403,
      message: 'users "v" is forbidden: User "u" cannot impersonate resource "users"',
    },
    /No permission to impersonate v/,
  ],
] as const)('throws for an error unrelated to admission: %s', async (_name, body, expected) => {
  const { api } = fakeClient(() => {
    throw new AppError(body)
  })
  await expect(dryRun(api, createRequest(), { username: 'v', groups: [] }, signal)).rejects.toThrow(expected)
})

it('treats a 500 from a failing webhook as a denial', async () => {
  const message = 'Internal error occurred: failed calling webhook "a.b.c": no endpoints'
  const { api } = fakeClient(() => {
    throw new AppError({ kind: 'serverFault', status: 500, reason: 'InternalError', message })
  })
  expect(await dryRun(api, createRequest(), null, signal)).toMatchObject({
    allowed: false,
    code: 500,
    message,
  })
})

const serviceAccounts = { group: '', version: 'v1', resource: 'serviceaccounts' }
const virtualMachines = { group: 'subresources.kubevirt.io', version: 'v1', resource: 'virtualmachines' }

it.each([
  ['a CONNECT request', { operation: 'CONNECT' }],
  ['a request without an object', { isObjectKnown: false }],
  ['a token request', { resource: serviceAccounts, subresource: 'token' }],
  ['an aggregated API subresource', { resource: virtualMachines, subresource: 'start', verb: 'update' }],
] as const)('does not send a dry run for %s', async (_name, overrides) => {
  const { api, requests } = fakeClient(() => ({}))
  await expect(dryRun(api, createRequest(overrides), null, signal)).rejects.toMatchObject({
    body: { reason: 'NoDryRun' },
  })
  expect(requests).toEqual([])
})
