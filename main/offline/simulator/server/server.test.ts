import { describe, expect, it } from 'vitest'
import { getJson, sendRequest, tableMediaType } from '#test/support/simulator/client.ts'
import { pods, setUpTestServer } from '#test/support/simulator/server.ts'

const fixture = setUpTestServer()

describe('invalid requests', () => {
  it.each([
    ['GET', '/api/v1/unknowns', 404, 'NotFound'],
    ['GET', '/api/v1/namespaces/a/pods/missing', 404, 'NotFound'],
    ['GET', '/api/v1/namespaces/a/pods/one/log', 404, 'NotFound'],
    // `NothingRuns` is specific to the simulator, which has no containers to connect to.
    ['GET', '/api/v1/namespaces/a/pods/one/exec', 400, 'NothingRuns'],
    ['GET', '/api/v1/namespaces/a/pods/one/portforward', 400, 'NothingRuns'],
    ['GET', '/api/v1/pods/one', 404, 'NotFound'],
    ['GET', '/api/v1/namespaces/a/nodes', 404, 'NotFound'],
    ['GET', '/api/v1/namespaces/a/bindings', 405, 'MethodNotAllowed'],
    ['GET', '/api/v1/pods?fieldSelector=spec.unknown%3Dx', 400, 'BadRequest'],
    ['GET', '/api/v1/pods?labelSelector=%3D', 400, 'BadRequest'],
    ['GET', '/api/v1/pods?continue=%00', 400, 'BadRequest'],
    ['GET', '/api/v1/pods?resourceVersion=1000', 504, 'Timeout'],
    ['POST', '/api/v1/namespaces/a/pods', 405, 'MethodNotAllowed'],
    ['PUT', '/api/v1/namespaces/a/pods/one', 405, 'MethodNotAllowed'],
    ['PATCH', '/api/v1/namespaces/a/pods/one', 405, 'MethodNotAllowed'],
    ['DELETE', '/api/v1/namespaces/a/pods/one', 405, 'MethodNotAllowed'],
    ['POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', 400, 'BadRequest'],
  ])('rejects %s %s with status %d and reason %s', async (method, path, code, reason) => {
    const response = await sendRequest(fixture.socket, path, {
      method,
      ...(method === 'POST' ? { body: 'not JSON' } : {}),
    })
    const status = JSON.parse(response.text) as {
      readonly kind: string
      readonly code: number
      readonly reason: string
      readonly message: string
    }
    expect([response.status, status.kind, status.code, status.reason]).toEqual([code, 'Status', code, reason])
    expect(status.message).not.toBe('')
  })

  it.each([
    '/',
    '/unknown',
    '/apis/unknown.group/v1/pods',
    '/api/v2/pods',
    '/%E0%A4%A/x',
    '/openapi/v3/apis/unknown.group/v1',
  ])('returns a plain-text 404 for %s', async path => {
    expect(await sendRequest(fixture.socket, path)).toMatchObject({
      status: 404,
      text: '404 page not found\n',
    })
  })

  it('rejects writes with an explanation', async () => {
    const response = await sendRequest(fixture.socket, '/api/v1/namespaces/a/pods/one', { method: 'DELETE' })
    expect(JSON.parse(response.text)).toMatchObject({
      message: 'this simulated cluster is read-only',
    })
    expect(fixture.store.get(pods, 'a', 'one')).not.toBeNull()
  })
})

describe('single objects', () => {
  it('serves an object in full, as metadata, as a Table and through /status', async () => {
    const path = '/api/v1/namespaces/a/pods/one'
    expect(await getJson(fixture.socket, path)).toMatchObject({ kind: 'Pod', apiVersion: 'v1' })
    expect(await getJson(fixture.socket, `${path}/status`)).toMatchObject({
      kind: 'Pod',
      status: { phase: 'Running' },
    })
    expect(
      await getJson(fixture.socket, path, { accept: `${tableMediaType},application/json` }),
    ).toMatchObject({
      kind: 'Table',
      metadata: { resourceVersion: '101' },
    })
    expect(
      Object.keys(
        await getJson(fixture.socket, path, {
          accept: 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io',
        }),
      ),
    ).toEqual(['kind', 'apiVersion', 'metadata'])
  })
})

describe('self-subject reviews', () => {
  it.each([
    [
      '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
      { status: { allowed: true }, spec: { resourceAttributes: { verb: 'list' } } },
    ],
    ['/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', { status: { incomplete: false } }],
    [
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      { status: { userInfo: { username: 'sample-user' } } },
    ],
  ])('responds to %s', async (path, expected) => {
    const body = JSON.stringify({ kind: 'Review', spec: { resourceAttributes: { verb: 'list' } } })
    const response = await sendRequest(fixture.socket, path, { method: 'POST', body })
    expect(response.status).toBe(201)
    expect(JSON.parse(response.text)).toMatchObject(expected)
  })
})
