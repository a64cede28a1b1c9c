import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createSettings } from '#main/platform/settings/store.ts'
import {
  contextTo,
  json,
  openTo,
  reading,
  stateWhen,
  TestClock,
  TestServer,
} from '#test/support/session/index.ts'
import { consentTo } from './consent.ts'
import type { ApiRequest } from './types.ts'

const path = '/api/v1/namespaces/a/pods/b'
const patch = { method: 'PATCH', path, body: '{}', purpose: 'patch' } as const
const dryRun = { ...patch, query: { dryRun: 'All' } }
const confirmed = (request: ApiRequest = patch): ApiRequest => ({
  ...request,
  consent: consentTo(request, 'test'),
})
const later = { 'retry-after': '1' }

/** A session whose server responds with `status` the first `times` times, then with 200. */
async function setUp(
  status: number,
  headers: Record<string, string>,
  times = 1,
  onRequest = (): void => undefined,
) {
  const folder = mkdtempSync(join(tmpdir(), 'retry-'))
  const clock = new TestClock(1000)
  const settings = createSettings(join(folder, 'settings.json'), { clock })
  const server = await new TestServer().listen()
  const session = openTo(contextTo(`http://127.0.0.1:${server.port}`), { settings, clock })
  onTestFinished(async () => {
    session.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })
  await stateWhen(session, state => state.userName !== undefined)
  server.seen.length = 0
  server.answer = (_seen, response) => {
    onRequest()
    return json(response, server.seen.length > times ? 200 : status, {}, headers)
  }
  return { session, settings, seen: server.seen }
}

test.each([
  ['a throttled read', 11, reading(path), 429, later],
  ['a read with 503 and Retry-After', 11, reading(path), 503, later],
  ['a read with only 503', 1, reading(path), 503, {}],
  ['a throttled dry run', 11, dryRun, 429, later],
  ['a throttled write', 11, confirmed(), 429, later],
  ['a write with only 429', 1, confirmed(), 429, {}],
  ['a write with 504', 1, confirmed(), 504, later],
  ['a stopped write', 1, { ...confirmed(), retrySignal: AbortSignal.abort() }, 429, later],
  ['an eviction', 1, confirmed({ ...patch, method: 'POST', path: `${path}/eviction` }), 429, later],
  ['a redirect loop', 11, reading(path), 302, { location: path }],
  ['a read redirected to a workload', 1, reading(path), 302, { location: `/moved${path}/proxy/` }],
  ['a redirect that drops dryRun', 1, dryRun, 307, { location: `/moved${path}` }],
  ['a write redirected to another object', 1, confirmed(), 307, { location: `${path}2` }],
  ['a write redirected with 302', 1, confirmed(), 302, { location: `/moved${path}` }],
])('%s fails after %i requests', async (_name, count, request, status, headers) => {
  const { session, seen } = await setUp(status, headers, 99)
  await expect(session.request(request)).rejects.toMatchObject({ body: { status } })
  expect(seen).toHaveLength(count)
})

const resends = [
  [429, later],
  [308, { location: `/moved${path}` }],
] as const

test.each(resends)('resends a write after %i without freeing its consent', async (status, headers) => {
  const { session, seen } = await setUp(status, headers)
  const request = confirmed()
  expect((await session.request(request)).status).toBe(200)
  await expect(session.request({ ...request })).rejects.toMatchObject({ body: { reason: 'ReadOnly' } })
  expect(seen.map(({ body }) => body)).toEqual(['{}', '{}'])
})

test.each(resends)('does not resend after %i once the context is read-only', async (status, headers) => {
  const { session, settings, seen } = await setUp(
    status,
    headers,
    1,
    () => void settings.change({ protectedContexts: ['*'] }),
  )
  await expect(session.request(confirmed())).rejects.toMatchObject({ body: { reason: 'ProtectedContext' } })
  expect(seen).toHaveLength(1)
})

test('does not follow a redirect to another origin', async () => {
  const other = await new TestServer().listen()
  onTestFinished(() => other.close())
  const { session, seen } = await setUp(307, { location: `//127.0.0.1:${other.port}${path}` })
  await expect(session.request(reading(path))).rejects.toThrow('redirected')
  expect([seen.length, other.connections]).toEqual([1, 0])
})
