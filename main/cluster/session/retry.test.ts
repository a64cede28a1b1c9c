import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createSettings } from '#main/platform/settings/store.ts'
import {
  createTestContext,
  getRequest,
  openTestSession,
  sendJson,
  TestClock,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { createConsent } from './consent.ts'
import type { ApiRequest } from './types.ts'

const path = '/api/v1/namespaces/a/pods/b'
const patch = { method: 'PATCH', path, body: '{}', purpose: 'patch' } as const
const dryRun = { ...patch, query: { dryRun: 'All' } }
/** Adds the single-use token that the session requires for a write. */
const withConsent = (request: ApiRequest = patch): ApiRequest => ({
  ...request,
  consent: createConsent(request, 'test'),
})
const retryAfter = { 'retry-after': '1' }

/** A session whose server responds with `status` the first `failureCount` times, then with 200. */
async function setUp(
  status: number,
  headers: Record<string, string>,
  failureCount = 1,
  onRequest = (): void => undefined,
) {
  const folder = mkdtempSync(join(tmpdir(), 'retry-'))
  const clock = new TestClock(1000)
  const settings = createSettings(join(folder, 'settings.json'), { clock })
  const server = await new TestServer().listen()
  const session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, clock })
  onTestFinished(async () => {
    session.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })
  await waitForState(session, state => state.userName !== undefined)
  server.requests.length = 0
  server.handler = (_request, response) => {
    onRequest()
    return sendJson(response, server.requests.length > failureCount ? 200 : status, {}, headers)
  }
  return { session, settings, requests: server.requests }
}

test.each([
  ['a throttled read', 11, getRequest(path), 429, retryAfter],
  ['a read with 503 and Retry-After', 11, getRequest(path), 503, retryAfter],
  ['a read with 503 and no Retry-After', 1, getRequest(path), 503, {}],
  ['a throttled dry run', 11, dryRun, 429, retryAfter],
  ['a throttled write', 11, withConsent(), 429, retryAfter],
  ['a write with 429 and no Retry-After', 1, withConsent(), 429, {}],
  ['a write with 504', 1, withConsent(), 504, retryAfter],
  [
    'a write whose retries were canceled',
    1,
    { ...withConsent(), retrySignal: AbortSignal.abort() },
    429,
    retryAfter,
  ],
  ['an eviction', 1, withConsent({ ...patch, method: 'POST', path: `${path}/eviction` }), 429, retryAfter],
  ['a redirect loop', 11, getRequest(path), 302, { location: path }],
  ['a read redirected to a workload', 1, getRequest(path), 302, { location: `/moved${path}/proxy/` }],
  ['a redirect that drops dryRun', 1, dryRun, 307, { location: `/moved${path}` }],
  ['a write redirected to another object', 1, withConsent(), 307, { location: `${path}2` }],
  ['a write redirected with 302', 1, withConsent(), 302, { location: `/moved${path}` }],
])('gives up on %s after attempt %i', async (_name, count, request, status, headers) => {
  const { session, requests } = await setUp(status, headers, 99)
  await expect(session.request(request)).rejects.toMatchObject({ body: { status } })
  expect(requests).toHaveLength(count)
})

const retryableResponses = [
  [429, retryAfter],
  [308, { location: `/moved${path}` }],
] as const

test.each(retryableResponses)(
  'resends a write after %i but does not let another request reuse its consent',
  async (status, headers) => {
    const { session, requests } = await setUp(status, headers)
    const request = withConsent()
    expect((await session.request(request)).status).toBe(200)
    await expect(session.request({ ...request })).rejects.toMatchObject({ body: { reason: 'ReadOnly' } })
    expect(requests.map(({ body }) => body)).toEqual(['{}', '{}'])
  },
)

test.each(retryableResponses)(
  'does not resend after %i once the context is read-only',
  async (status, headers) => {
    const { session, settings, requests } = await setUp(
      status,
      headers,
      1,
      // `protectedContexts` is the stored key for read-only contexts.
      () => void settings.change({ protectedContexts: ['*'] }),
    )
    await expect(session.request(withConsent())).rejects.toMatchObject({
      body: { reason: 'ProtectedContext' },
    })
    expect(requests).toHaveLength(1)
  },
)

test('does not follow a redirect to another origin', async () => {
  const other = await new TestServer().listen()
  onTestFinished(() => other.close())
  const { session, requests } = await setUp(307, { location: `//127.0.0.1:${other.port}${path}` })
  await expect(session.request(getRequest(path))).rejects.toThrow('redirected')
  expect([requests.length, other.connections]).toEqual([1, 0])
})
