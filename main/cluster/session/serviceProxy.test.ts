import { describe, expect, it } from 'vitest'
import { AppError } from '#shared/errors/index.ts'
import { assertProxyAllowed, toProxiedError } from './serviceProxy.ts'
import type { ApiRequest } from './types.ts'
import { assertRequestAllowed } from './writeGuard.ts'

const proxyPath = '/api/v1/namespaces/monitoring/services/http%3Aprometheus%3A9090/proxy'
const createRequest = (request: object): ApiRequest =>
  ({ method: 'GET', purpose: 'read', proxyTarget: 'prometheus', ...request }) as ApiRequest
const approvedService = 'monitoring/http:prometheus:9090'

it.each([
  `${proxyPath}/api/v1/query_range`,
  `${proxyPath}/api/v1/query`,
  `${proxyPath}/api/v1/labels`,
  `${proxyPath}/prometheus/api/v1/query_range`,
  `${proxyPath}/select/0/prometheus/api/v1/query_range`,
])('allows %s only as a Prometheus read in a writable context', path => {
  expect(() => assertRequestAllowed(createRequest({ path }), false)).not.toThrow()
  expect(() => assertRequestAllowed(createRequest({ path }), true)).toThrow(/is read-only/)
  expect(() => assertRequestAllowed(createRequest({ path, proxyTarget: undefined }))).toThrow(
    /proxy or streaming endpoint/,
  )
})

describe('other requests marked as Prometheus reads', () => {
  it.each([
    { path: `${proxyPath}/api/v1/admin/tsdb/delete_series` },
    { path: `${proxyPath}/-/reload` },
    { path: `${proxyPath}/api/v1/query_range/` },
    { path: `${proxyPath}/api/v1/query_range/../../../-/quit` },
    { path: `${proxyPath}/api/v1/%71uery` },
    { path: `${proxyPath}/x/api/v1/query` },
    { path: '/api/v1/namespaces/a/services/prometheus/proxy/api/v1/query' },
    { path: '/api/v1/namespaces/a/pods/http%3Aprometheus%3A9090/proxy/api/v1/query' },
    { path: '/api/v1/nodes/http%3Ax%3A9090/proxy/api/v1/query' },
    { method: 'POST', path: `${proxyPath}/api/v1/query` },
    { method: 'DELETE', path: `${proxyPath}/api/v1/query` },
    { path: `${proxyPath}/api/v1/query`, body: 'query=up' },
  ])('blocks %o', request => {
    expect(() => assertRequestAllowed(createRequest(request))).toThrow(/only read requests/)
  })
})

it('allows only the approved Service, and none in a read-only context', () => {
  const request = createRequest({ path: `${proxyPath}/api/v1/query_range` })
  expect(() => assertProxyAllowed(request, false, approvedService)).not.toThrow()
  expect(() => assertProxyAllowed(request, true, approvedService)).toThrow(/is read-only/)
  for (const other of [undefined, '', 'monitoring/https:prometheus:9090', 'a/http:prometheus:9090'])
    expect(() => assertProxyAllowed(request, false, other)).toThrow(/needs your permission/)
})

it("does not treat the Service's 401 as a cluster authentication failure", () => {
  const error = new AppError({ kind: 'loginNeeded', message: 'Unauthorized', status: 401 })
  expect(toProxiedError(error).body.kind).toBe('denied')
  const other = new AppError({ kind: 'gone', message: 'Not Found', status: 404 })
  expect(toProxiedError(other)).toBe(other)
})
