import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { getSideEffect } from '#test/support/session/sideEffects.ts'
import { createConsent } from './consent.ts'
import type { ApiRequest, OwnedSession } from './types.ts'
import { dryRunDeleteBody } from './writeGuard.ts'

let folder: string
let settings: SettingsStore
let server: TestServer
let session: OwnedSession

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'read-only-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  server = await new TestServer().listen()
  server.handler = (_request, response) => sendJson(response, 200, { kind: 'Status', apiVersion: 'v1' })
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings })
  await waitForState(session, ({ phase }) => phase === 'ready')
})
afterEach(async () => {
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

/** A mulberry32 generator, for reproducible runs. */
function seededRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

const apiPrefixes = [
  '/api/v1',
  '/apis/apps/v1',
  '/apis/example.com/v1',
  '/apis/authorization.k8s.io/v1',
  '/apis',
  '',
]
const segments = [
  'pods',
  'serviceaccounts',
  'services',
  'deployments',
  'namespaces',
  'proxy',
  'watch',
  'x',
  'a:b',
  'status',
  'scale',
  'token',
  'exec',
  'eviction',
  'binding',
  'start',
  'finalize',
  'selfsubjectaccessreviews',
  '..',
  '.',
  '',
  'x/exec',
  'x/../token',
  'x%2Fproxy',
  'x?dryRun=All',
  'x#y',
  'é',
]
const bodies = [
  ...[undefined, '', '{}', dryRunDeleteBody, '{"dryRun":["All"]}', '{"kind":"DeleteOptions","dryRun":[]}'],
  ...[dryRunDeleteBody.replace('}', ',"dryRun":[]}'), ` ${dryRunDeleteBody}`, '[]', '\u0000'],
]
// In these lists, repeating an entry makes it more likely to be picked.
const headers = [
  ...[undefined, undefined, undefined, {}, { 'if-none-match': 'x' }, { 'impersonate-user': 'u' }],
  ...[{ 'x-http-method-override': 'DELETE' }, { 'content-type': 'application/yaml' }],
]
const queries = [
  ...[{ dryRun: 'All' }, { dryRun: 'All' }, { dryRun: 'All', force: true }, undefined, {}, { dryRun: '' }],
  ...[{ dryRun: 'all' }, { dryRun: 'All,All' }, { DRYRUN: 'All' }, { 'dryRun ': 'All' }],
]
const encodings = [
  encodeURIComponent,
  encodeURIComponent,
  encodeURIComponent,
  (segment: string) => segment,
  (segment: string) => segment.replace(/[a-z]/, letter => `%${letter.charCodeAt(0).toString(16)}`),
  (segment: string) => encodeURIComponent(encodeURIComponent(segment)),
]

const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'DELETE'] as const
const resources = ['pods', 'serviceaccounts', 'services', 'virtualmachines', 'deployments']
const subresources = ['status', 'scale', 'token', 'exec', 'eviction', 'binding', 'start', 'proxy', 'x%2Fexec']

/** Half of the requests have a well-formed path and `dryRun=All`. The others are fully random. */
function randomRequest(random: () => number): ApiRequest {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T
  const isNearValid = random() < 0.5
  const names = Array.from({ length: Math.floor(random() * 4) }, () => pick(encodings)(pick(segments)))
  const namespaceSegments = random() < 0.5 ? ['namespaces', 'a', pick(resources)] : []
  const subresource = random() < 0.3 ? [] : [pick(subresources)]
  const nearValidSegments = ['namespaces', 'a', pick(resources), 'x', ...subresource]
  const request = {
    method: pick(methods),
    path: [
      isNearValid ? pick(['/api/v1', '/apis/apps/v1']) : pick(apiPrefixes),
      ...(isNearValid ? nearValidSegments : [...namespaceSegments, ...names]),
    ].join('/'),
    query: isNearValid ? { dryRun: 'All' } : pick(queries),
    headers: isNearValid ? undefined : pick(headers),
    body: pick(bodies),
    contentType: pick([undefined, 'application/json', 'application/yaml']),
    consent: pick([undefined, { purpose: 'test request' }]),
    whenThrottled: 'fail',
    purpose: 'test request',
  }
  return Object.fromEntries(
    Object.entries(request).filter(([, value]) => value !== undefined),
  ) as unknown as ApiRequest
}

it('sends only reads and dry runs when given random requests', async () => {
  const random = seededRandom(20260729)
  let rejectedCount = 0
  for (let count = 0; count < 6000; count++) {
    try {
      const response = await session.request(randomRequest(random))
      response.dispose()
    } catch (error) {
      if (!isAppError(error) || error.body.reason !== 'ReadOnly') continue
      rejectedCount++
    }
  }
  const sideEffects = server.requests.flatMap(received =>
    getSideEffect(received) === '' ? [] : [`${getSideEffect(received)}: ${received.method} ${received.url}`],
  )
  expect(sideEffects).toEqual([])
  const received = new Set(server.requests.map(({ method }) => method))
  expect([...received].sort()).toEqual(['DELETE', 'GET', 'PATCH', 'POST', 'PUT'])
  expect(rejectedCount).toBeGreaterThan(1000)
}, 60_000)

it('sends each approved write unmodified and at most once, and none in a read-only context', async () => {
  const random = seededRandom(20261201)
  const approvedWrites: string[] = []
  const serialize = ({ method, path: requestPath, query = {}, body = '' }: ApiRequest): string =>
    [
      method,
      requestPath,
      JSON.stringify(Object.entries(query).map(([key, value]) => [key, String(value)])),
      body,
    ].join(' ')
  const modifiers = [
    (request: ApiRequest): ApiRequest => request,
    (request: ApiRequest): ApiRequest => ({ ...request, body: `${request.body ?? ''} ` }),
    (request: ApiRequest): ApiRequest => ({ ...request, path: `${request.path}x` }),
    (request: ApiRequest): ApiRequest => ({ ...request, query: { ...request.query, force: true } }),
    (request: ApiRequest): ApiRequest => ({ ...request, headers: { 'impersonate-user': 'u' } }),
  ]
  const initialRequestCount = server.requests.length
  for (let count = 0; count < 6000; count++) {
    // Make the context read-only for the remaining requests.
    if (count === 4000) settings.change({ protectedIds: [session.context] })
    const { consent: _consent, ...request } = randomRequest(random)
    const consent = createConsent(request, 'test request')
    // Half of the indexes are out of range, which leaves the request unmodified.
    const modify = modifiers[Math.floor(random() * modifiers.length * 2)] ?? modifiers[0]
    const attempt = { ...(modify?.(request) ?? request), consent }
    // The second attempt tries to reuse the consent.
    for (let i = 0; i < 2; i++) {
      const error = await session.request({ ...attempt }).then(
        response => response.dispose(),
        (caught: unknown) => (isAppError(caught) ? caught.body : null),
      )
      if (typeof error === 'object' && error !== null && error.reason !== undefined) continue
      if (count < 4000 && modify === modifiers[0]) approvedWrites.push(serialize(request))
    }
  }
  const sideEffects = server.requests
    .slice(initialRequestCount)
    .filter(received => getSideEffect(received) !== '')
  const received = sideEffects.map(({ method, url, body }) => {
    const target = new URL(url, 'http://server')
    return [method, target.pathname, JSON.stringify([...target.searchParams]), body].join(' ')
  })
  expect(sideEffects.length).toBeGreaterThan(300)
  // Every write that reached the server must match its own approval.
  const unusedApprovals = new Map<string, number>()
  for (const item of approvedWrites) unusedApprovals.set(item, (unusedApprovals.get(item) ?? 0) + 1)
  for (const item of received) {
    expect(unusedApprovals.get(item) ?? 0, item).toBeGreaterThan(0)
    unusedApprovals.set(item, (unusedApprovals.get(item) ?? 0) - 1)
  }
  // Plain requests must never reach exec, attach or portforward.
  expect(
    sideEffects.filter(item => getSideEffect(item) === 'a connection' && !item.url.includes('/proxy')),
  ).toEqual([])
}, 60_000)

it('opens only Pod exec, attach and port-forward channels, and none in a read-only context', async () => {
  const random = seededRandom(20260730)
  const allowedPath = /^\/api\/v1\/namespaces\/[^/?]+\/pods\/[^/?]+\/(?:exec|attach|portforward)\?/
  const suffixes = [
    'x/exec',
    'x/attach',
    'x/portforward',
    'x/proxy',
    'x/EXEC',
    'x%2Fexec',
    'x/exec/y',
    'exec',
  ]
  let rejectedCount = 0
  for (let count = 0; count < 3000; count++) {
    // Make the context read-only for the remaining requests.
    if (count === 2000) settings.change({ protectedIds: [session.context] })
    const suffix = suffixes[Math.floor(random() * suffixes.length * 2)]
    const channelPath =
      suffix === undefined ? randomRequest(random).path : `/api/v1/namespaces/a/pods/${suffix}`
    const query = [[random() < 0.5 ? 'container' : 'ports', 'x']] as const
    const error = await session
      .connect({ path: channelPath, query, protocols: ['v5.channel.k8s.io'], purpose: 'test request' })
      .catch((caught: unknown) => (isAppError(caught) ? caught.body : null))
    if (error !== null && 'reason' in error && error.reason !== undefined) rejectedCount++
    if (count >= 2000) expect(error).toMatchObject({ reason: 'ProtectedContext' })
  }
  const connections = server.requests.filter(({ headers }) => headers.upgrade !== undefined)
  expect(connections.length).toBeGreaterThan(20)
  expect(connections.filter(({ url }) => !allowedPath.test(url))).toEqual([])
  expect(rejectedCount).toBeGreaterThan(2000)
}, 60_000)
