import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import {
  createTestContext,
  getRequest,
  openTestSession,
  sendJson,
  TestClock,
  TestServer,
  tokenAuth,
  waitForState,
} from '#test/support/session/index.ts'
import type { OwnedSession } from './types.ts'
import { dryRunDeleteBody } from './writeGuard.ts'

let folder: string
let settings: SettingsStore
const servers: TestServer[] = []
const sessions: OwnedSession[] = []

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'session-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
})
afterEach(async () => {
  for (const session of sessions.splice(0)) session.close()
  for (const server of servers.splice(0)) await server.close()
  rmSync(folder, { recursive: true, force: true })
})

async function serve(address?: string | number): Promise<TestServer> {
  const server = await new TestServer().listen(address)
  servers.push(server)
  return server
}
function open(
  target: Parameters<typeof openTestSession>[0],
  options?: Partial<Parameters<typeof openTestSession>[1]>,
): OwnedSession {
  const session = openTestSession(target, { settings, ...options })
  sessions.push(session)
  return session
}
const urlOf = (server: TestServer) => `http://127.0.0.1:${server.port}`
async function expectError(work: Promise<unknown>): Promise<AppErrorBody> {
  const error = await work.then(
    () => null,
    (reason: unknown) => reason,
  )
  if (!isAppError(error)) throw new Error(`expected an AppError, but got: ${error}`)
  return error.body
}

test('fetches the version and user name, then becomes ready', async () => {
  const server = await serve()
  const session = open(createTestContext(urlOf(server), { authentication: tokenAuth('t') }))
  const state = await waitForState(session, ({ userName }) => userName !== undefined)
  expect(state).toMatchObject({ phase: 'ready', serverVersion: 'v1.36.3', userName: 'jane' })
  expect(server.requests.map(({ headers }) => headers.authorization)).toEqual(['Bearer t', 'Bearer t'])
})

test.each([403, 404])('becomes ready even if the version and user name requests return %d', async code => {
  const server = await serve()
  server.handler = (_request, response) =>
    sendJson(response, code, { kind: 'Status', message: 'probe rejected' })
  expect(await waitForState(open(createTestContext(urlOf(server))))).toMatchObject({ phase: 'ready' })
})

test("prefixes requests with the server URL's path", async () => {
  const server = await serve()
  const session = open(createTestContext(`${urlOf(server)}/k8s/clusters/c-1`))
  await waitForState(session)
  expect(server.requests[0]?.url).toBe('/k8s/clusters/c-1/version')
})

test("sends the query, body and headers, and exposes the response's headers, warnings and body", async () => {
  const server = await serve()
  server.handler = ({ url }, response) =>
    url.includes('/x') &&
    sendJson(response, 200, { a: 1 }, { Warning: ['299 - "one"', '299 - "two"'], ETag: '"e"' })
  const session = open(createTestContext(urlOf(server)))
  const response = await session.request({
    method: 'PUT',
    path: '/api/v1/x/system%3Anode',
    query: { dryRun: 'All', labelSelector: 'a=b,c', limit: 5, watch: false, none: undefined },
    body: '{"ü":1}',
    purpose: 'test',
    headers: { 'if-none-match': '"q"', 'impersonate-group': ['a', 'b'] },
  })
  expect(response.warnings).toEqual(['one', 'two'])
  expect(response.headers.etag).toBe('"e"')
  expect(await response.json()).toEqual({ a: 1 })
  const [received] = server.requestsTo('/api/v1/x/system%3Anode')
  expect(received).toMatchObject({
    url: '/api/v1/x/system%3Anode?dryRun=All&labelSelector=a%3Db%2Cc&limit=5&watch=false',
    body: '{"ü":1}',
  })
  expect(received?.headers).toMatchObject({
    'if-none-match': '"q"',
    'impersonate-group': 'a, b',
    'accept-encoding': 'gzip',
    'content-type': 'application/json',
  })
})

test('treats 304 as success only for a conditional request', async () => {
  const server = await serve()
  server.handler = ({ url }, response) => url === '/x' && Boolean(response.writeHead(304).end())
  const session = open(createTestContext(urlOf(server)))
  const response = await session.request(getRequest('/x', { headers: { 'if-none-match': '"a"' } }))
  expect([response.status, await response.text()]).toEqual([304, ''])
  expect(await expectError(session.request(getRequest('/x')))).toMatchObject({ status: 304 })
})

test('decompresses responses and skips compression for watches and with disable-compression', async () => {
  const server = await serve()
  server.handler = ({ url, headers }, response) => {
    if (!url.startsWith('/x')) return false
    const isCompressed = headers['accept-encoding'] === 'gzip'
    response.writeHead(200, isCompressed ? { 'content-encoding': 'gzip' } : {})
    response.end(isCompressed ? gzipSync('hello '.repeat(9999)) : 'plain')
    return true
  }
  const session = open(createTestContext(urlOf(server)))
  expect(await (await session.request(getRequest('/x'))).text()).toBe('hello '.repeat(9999))
  expect(await (await session.request(getRequest('/x', { idleTimeoutMs: null }))).text()).toBe('plain')
  const uncompressed = open(createTestContext(urlOf(server), { disableCompression: true }))
  expect(await (await uncompressed.request(getRequest('/x'))).text()).toBe('plain')
})

test('reports a truncated gzip body as an AppError', async () => {
  const server = await serve()
  server.handler = ({ url }, response) => {
    if (url !== '/x') return false
    response.writeHead(200, { 'content-encoding': 'gzip' })
    response.end(gzipSync('hello '.repeat(9999)).subarray(0, 60))
    return true
  }
  const response = await open(createTestContext(urlOf(server))).request(getRequest('/x'))
  expect(await expectError(response.text())).toMatchObject({ kind: 'unreachable', resource: 'read /x' })
})

test('reports a non-JSON response', async () => {
  const server = await serve()
  server.handler = ({ url }, response) => url === '/x' && Boolean(response.end('<html>'))
  const response = await open(createTestContext(urlOf(server))).request(getRequest('/x'))
  expect(await expectError(response.json())).toMatchObject({ kind: 'serverFault' })
})

test('includes the context, purpose and server message in errors', async () => {
  const server = await serve()
  server.handler = ({ url }, response) =>
    url === '/x' &&
    sendJson(response, 403, { kind: 'Status', reason: 'Forbidden', message: 'pods is forbidden' })
  expect(await expectError(open(createTestContext(urlOf(server))).request(getRequest('/x')))).toEqual({
    kind: 'denied',
    context: '/home/me/config#dev',
    resource: 'read /x',
    status: 403,
    reason: 'Forbidden',
    message: 'pods is forbidden',
  })
})

test('sends correctly encoded impersonation headers', async () => {
  const server = await serve()
  const impersonation = {
    user: 'jürgen',
    uid: '7',
    groups: ['a', 'b'],
    extra: { 'acme.com/Team': ['x', 'y'] },
  }
  const session = open(createTestContext(urlOf(server), { impersonation }))
  await waitForState(session)
  const raw = server.requests[0]!.rawHeaders
  const values = (name: string) =>
    raw.filter((_value, index) => index % 2 === 1 && raw[index - 1]?.toLowerCase() === name)
  expect(Buffer.from(values('impersonate-user')[0]!, 'latin1').toString('utf8')).toBe('jürgen')
  expect(values('impersonate-uid')).toEqual(['7'])
  expect(values('impersonate-group')).toEqual(['a', 'b'])
  expect(values('impersonate-extra-acme.com%2fteam')).toEqual(['x', 'y'])
  const impersonatedRequest = getRequest('/x', { headers: { 'impersonate-user': 'other-user' } })
  expect(await expectError(session.request(impersonatedRequest))).toMatchObject({ reason: 'ActsAsAnother' })
  expect(server.requestsTo('/x')).toEqual([])
})

test('retries reads and reviews once after a dropped connection, but does not retry writes', async () => {
  const server = await serve()
  let attempts = 0
  server.handler = ({ url, method }, response) => {
    if (!url.includes('/x') && !url.startsWith('/apis/authorization')) return false
    if (method === 'PATCH' || attempts++ % 2 === 0) {
      response.destroy()
      return true
    }
    return sendJson(response, 200, {})
  }
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  expect((await session.request(getRequest('/x'))).status).toBe(200)
  const review = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'
  expect((await session.request({ method: 'POST', path: review, body: '{}', purpose: 'p' })).status).toBe(200)
  const requestCountBefore = server.requests.length
  const write = { method: 'PATCH', path: '/api/v1/nodes/x', query: { dryRun: 'All' }, purpose: 'p' } as const
  expect(await expectError(session.request({ ...write, body: '{}' }))).toMatchObject({ kind: 'unreachable' })
  expect(server.requests.filter(({ method }) => method === 'PATCH')).toHaveLength(1)
  expect(server.requests.length).toBeGreaterThan(requestCountBefore)
})

test.each([
  getRequest('/x'),
  { method: 'PATCH', path: '/api/v1/nodes/x', query: { dryRun: 'All' }, body: '{}', purpose: 'p' } as const,
])('completes a pending $method without side effects after it reconnects to a slow server', async request => {
  const server = await serve()
  let attempts = 0
  server.handler = ({ url }, response) =>
    url.includes('/x') && (attempts++ === 0 || sendJson(response, 200, {}))
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  const response = session.request(request)
  await expect.poll(() => attempts).toBe(1)
  session.reportUnresponsive({ kind: 'unreachable', message: 'No response.' })
  expect((await response).status).toBe(200)
})

test('blocks unapproved writes that are not dry runs', async () => {
  const server = await serve()
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  const pods = '/api/v1/namespaces/a/pods'
  for (const [method, path, body] of [
    ['POST', pods, '{}'],
    ['PUT', `${pods}/x`, '{}'],
    ['PATCH', `${pods}/x`, '{}'],
    ['DELETE', `${pods}/x`, dryRunDeleteBody],
  ] as const) {
    const request = { method, path, body, purpose: 'p' } as const
    expect(await expectError(session.request(request))).toMatchObject({ kind: 'invalid', reason: 'ReadOnly' })
    await session.request({ ...request, query: { dryRun: 'All' } }).catch(() => undefined)
  }
  const writes = server.requests.filter(({ url }) => url.startsWith(pods))
  expect(writes.map(({ method, url }) => `${method} ${url}`)).toEqual([
    `POST ${pods}?dryRun=All`,
    ...['PUT', 'PATCH', 'DELETE'].map(method => `${method} ${pods}/x?dryRun=All`),
  ])
  expect(session.state.get().phase).toBe('ready')
})

test('times out if the server does not respond', async () => {
  const server = await serve()
  server.handler = ({ url }) => url === '/x'
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  expect(await expectError(session.request(getRequest('/x', { idleTimeoutMs: 300 })))).toMatchObject({
    kind: 'unreachable',
    message: expect.stringContaining('Timed out waiting for a response'),
  })
})

test('cancels a request both before and after the response starts', async () => {
  const server = await serve()
  server.handler = ({ url }, response) => {
    if (url === '/silent') return true
    if (url === '/stream') return Boolean(response.writeHead(200).write('a'))
    return false
  }
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  const abort = new AbortController()
  const unansweredRequest = session.request(getRequest('/silent', { signal: abort.signal }))
  const streaming = await session.request(
    getRequest('/stream', { idleTimeoutMs: null, signal: abort.signal }),
  )
  const bodyError = expectError(streaming.text())
  setTimeout(() => abort.abort(), 50)
  expect(await expectError(unansweredRequest)).toMatchObject({ kind: 'cancelled' })
  expect(await bodyError).toMatchObject({ kind: 'cancelled' })
  expect(await expectError(session.request(getRequest('/x', { signal: abort.signal })))).toMatchObject({
    kind: 'cancelled',
  })
  expect(session.state.get().phase).toBe('ready')
})

test('reports a refused connection and reconnects when the server starts', async () => {
  const server = await serve()
  const { port } = server
  await server.close()
  const session = open(createTestContext(`http://127.0.0.1:${port}`), { clock: new TestClock(10) })
  const state = await waitForState(session)
  expect(state).toMatchObject({
    phase: 'unreachable',
    reason: {
      kind: 'unreachable',
      message: expect.stringContaining('refused. Check that the server is running'),
    },
  })
  await serve(port)
  expect(await waitForState(session, ({ phase }) => phase === 'ready')).not.toHaveProperty('reason')
})

test('reports a DNS failure', async () => {
  const state = await waitForState(open(createTestContext('http://no-such-host.invalid:6443')))
  expect(state.reason?.message).toMatch(/DNS/)
})

test('reconnects after a network error and notifies subscribers on recovery', async () => {
  const server = await serve()
  const { port } = server
  const session = open(createTestContext(urlOf(server)), { clock: new TestClock(10) })
  await waitForState(session)
  const countBefore = session.resumeCount.get()
  await server.close()
  expect(await expectError(session.request(getRequest('/x')))).toMatchObject({ kind: 'unreachable' })
  await waitForState(session, ({ phase }) => phase === 'unreachable')
  await serve(port)
  await waitForState(session, ({ phase }) => phase === 'ready')
  expect(session.resumeCount.get()).toBe(countBefore + 1)
})

test('reconnects after system sleep and ends requests on the old connections', async () => {
  const server = await serve()
  server.handler = ({ url }, response) => url === '/watch' && Boolean(response.writeHead(200).write('a'))
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session)
  const watch = await session.request(getRequest('/watch', { idleTimeoutMs: null }))
  const { connections } = server
  const watchError = expectError(watch.text())
  session.wake()
  session.wake()
  expect(await watchError).toMatchObject({ kind: 'unreachable' })
  expect(server.connections).toBeGreaterThan(connections)
  expect(session.state.get().phase).toBe('ready')
})

test('fails fast after static credentials are rejected, until retry is called', async () => {
  const server = await serve()
  let isRejecting = true
  server.handler = (_request, response) =>
    isRejecting &&
    sendJson(response, 401, { kind: 'Status', reason: 'Unauthorized', message: 'Unauthorized' })
  const session = open(createTestContext(urlOf(server), { authentication: tokenAuth('old') }))
  const state = await waitForState(session)
  expect(state).toMatchObject({
    phase: 'loginNeeded',
    reason: {
      kind: 'loginNeeded',
      status: 401,
      message: expect.stringContaining('user "u" of /home/me/config'),
    },
  })
  const requestCount = server.requests.length
  expect(await expectError(session.request(getRequest('/x')))).toMatchObject({
    kind: 'loginNeeded',
    resource: 'read /x',
  })
  expect(server.requests).toHaveLength(requestCount)
  isRejecting = false
  session.retry()
  expect((await waitForState(session)).phase).toBe('ready')
})

test('switches to a new target immediately', async () => {
  const [first, second] = [await serve(), await serve()]
  const session = open(createTestContext(urlOf(first)))
  await waitForState(session)
  session.retarget({
    type: 'kubeconfig',
    resolved: createTestContext(urlOf(second), { authentication: tokenAuth('new') }),
  })
  await waitForState(session, ({ phase }) => phase === 'ready')
  expect(second.requests[0]?.headers.authorization).toBe('Bearer new')
  await expect.poll(() => first.openSockets).toBe(0)
})

test('sends no credentials to a local socket', async () => {
  const server = await serve(path.join(folder, 'socket'))
  const session = open({ type: 'socket', socketPath: path.join(folder, 'socket') })
  expect((await waitForState(session)).phase).toBe('ready')
  expect(server.requests[0]?.headers.authorization).toBeUndefined()
})

test('counts watches and requests until their bodies end', async () => {
  const server = await serve()
  server.handler = ({ url }, response) =>
    url.startsWith('/stream') && Boolean(response.writeHead(200).write('a'))
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session, ({ userName }) => userName !== undefined)
  const watch = await session.request(getRequest('/stream', { idleTimeoutMs: null }))
  const read = await session.request(getRequest('/stream2'))
  expect(session.getStats()).toMatchObject({
    watches: 1,
    requestsInFlight: 1,
    medianMs: expect.any(Number),
  })
  watch.dispose()
  read.dispose()
  await expect.poll(() => session.getStats()).toMatchObject({ watches: 0, requestsInFlight: 0 })
  await expectError(session.request(getRequest('/missing')))
  expect(session.getStats()).toMatchObject({ watches: 0, requestsInFlight: 0 })
})

test('a slow context does not delay another', async () => {
  const [slowServer, fastServer] = [await serve(), await serve()]
  slowServer.handler = () => true
  open(createTestContext(urlOf(slowServer)))
  const start = performance.now()
  expect((await waitForState(open(createTestContext(urlOf(fastServer))))).phase).toBe('ready')
  reportBudget('session.timeout', performance.now() - start, 'ms', 2000)
})

test.each(['ready', 'unreachable', 'loginNeeded', 'connecting'] as const)(
  'a session closed while %s leaves no timer, no socket and no request',
  async phase => {
    const server = await serve()
    const clock = new TestClock()
    server.handler = ({ url }, response) => {
      if (phase === 'connecting' || url === '/silent') return true
      if (phase === 'loginNeeded') return sendJson(response, 401, {})
      if (phase === 'unreachable') return sendJson(response, 503, {})
      return url === '/watch' && Boolean(response.writeHead(200).write('a'))
    }
    const session = open(createTestContext(urlOf(server)), { clock })
    await waitForState(session, state => state.phase === phase)
    const results: Promise<AppErrorBody>[] = []
    if (phase === 'ready') {
      const watch = await session.request(getRequest('/watch', { idleTimeoutMs: null }))
      results.push(expectError(watch.text()), expectError(session.request(getRequest('/silent'))))
    }
    await expect.poll(() => server.openSockets).toBeGreaterThan(0)
    session.close()
    for (const result of results) expect((await result).kind).toBe('cancelled')
    await expect.poll(() => server.openSockets).toBe(0)
    expect(clock.activeTimers).toBe(0)
    expect(session.state.get().phase).toBe('closed')
    expect(await expectError(session.request(getRequest('/x')))).toMatchObject({ kind: 'notOpen' })
    session.wake()
    session.retry()
    expect(session.state.get().phase).toBe('closed')
  },
)

test('updates read-only mode and known namespaces when the settings change', async () => {
  const session = open(createTestContext('http://127.0.0.1:1'))
  expect([session.isReadOnly, session.knownNamespaces()]).toEqual([false, ['shop']])
  const added: (readonly string[])[] = []
  session.onKnownNamespacesChange(names => added.push(names))
  // `protectedContexts` stores glob patterns for read-only contexts.
  settings.change({ protectedContexts: ['d?v'], namespaces: { [session.context]: ['a', 'shop'] } })
  expect([session.isReadOnly, session.knownNamespaces()]).toEqual([true, ['shop', 'a']])
  settings.change({ protectedContexts: [] })
  expect(added).toEqual([['a']])
})
