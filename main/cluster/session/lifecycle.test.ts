/** Session behavior under throttling, server errors, lost connections and certificate expiry. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import {
  createTestContext,
  getRequest,
  openTestSession,
  sendJson,
  TestCa,
  TestClock,
  TestServer,
  tokenAuth,
  waitForState,
} from '#test/support/session/index.ts'
import type { OwnedSession } from './types.ts'

let folder: string
let settings: SettingsStore
let ca: TestCa
const servers: TestServer[] = []
const sessions: OwnedSession[] = []

beforeAll(() => {
  ca = new TestCa()
})
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'lifecycle-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
})
afterEach(async () => {
  for (const session of sessions.splice(0)) session.close()
  for (const server of servers.splice(0)) await server.close()
  rmSync(folder, { recursive: true, force: true })
})

async function startServer(...tls: ConstructorParameters<typeof TestServer>): Promise<TestServer> {
  const server = await new TestServer(...tls).listen()
  servers.push(server)
  return server
}
function open(target: Parameters<typeof openTestSession>[0], clock = new TestClock()): OwnedSession {
  const session = openTestSession(target, { settings, clock })
  sessions.push(session)
  return session
}
const urlOf = (server: TestServer, scheme = 'http') => `${scheme}://127.0.0.1:${server.port}`
const inlinePem = (pem: string) => ({ type: 'data', base64: Buffer.from(pem).toString('base64') }) as const
const expectError = (promise: Promise<unknown>): Promise<AppErrorBody> =>
  promise.then(
    () => Promise.reject(new Error('expected a rejection')),
    (error: unknown) => (isAppError(error) ? error.body : Promise.reject(error)),
  )

/** Responds to the first `times` requests for /x with `status`, and to later ones with 200. */
function respondWith(server: TestServer, times: number, status: number, headers: Record<string, string>) {
  let remaining = times
  server.handler = ({ url }, response) => {
    if (!url.includes('/x')) return false
    return sendJson(
      response,
      remaining-- > 0 ? status : 200,
      { kind: 'Status', message: 'slow down' },
      headers,
    )
  }
}

test.each([
  ['seconds', () => '2', 2000, 3000],
  // Allow for truncation to whole seconds and for response latency.
  ['a date', () => new Date(Date.now() + 8000).toUTCString(), 4000, 8000],
])(
  'delays a retry according to Retry-After given as %s',
  async (_form, retryAfter, minDelayMs, maxDelayMs) => {
    const server = await startServer()
    const delaysMs: number[] = []
    class RecordingClock extends TestClock {
      override after(delayMs: number, run: () => void) {
        delaysMs.push(delayMs)
        return super.after(delayMs, run)
      }
    }
    const session = open(createTestContext(urlOf(server)), new RecordingClock(20))
    await waitForState(session, ({ userName }) => userName !== undefined)
    respondWith(server, 1, 429, { 'retry-after': retryAfter() })
    expect((await session.request(getRequest('/x'))).status).toBe(200)
    expect(delaysMs.some(delay => delay >= minDelayMs && delay <= maxDelayMs)).toBe(true)
    expect(server.requestsTo('/x')).toHaveLength(2)
    expect(session.state.get().degradation?.reason).toMatchObject({ kind: 'throttled', message: 'slow down' })
  },
)

test('fails immediately if whenThrottled is "fail" or Retry-After is too long', async () => {
  const server = await startServer()
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session, ({ userName }) => userName !== undefined)
  respondWith(server, 9, 429, { 'retry-after': '20' })
  expect(await expectError(session.request(getRequest('/x', { whenThrottled: 'fail' })))).toMatchObject({
    kind: 'throttled',
  })
  respondWith(server, 9, 429, { 'retry-after': '3600' })
  expect(await expectError(session.request(getRequest('/x')))).toMatchObject({ retryAfterSeconds: 3600 })
})

test('cancels a pending retry on abort and on session close', async () => {
  const server = await startServer()
  const clock = new TestClock()
  const session = open(createTestContext(urlOf(server)), clock)
  await waitForState(session, ({ userName }) => userName !== undefined)
  respondWith(server, 9, 429, { 'retry-after': '20' })
  const controller = new AbortController()
  const [abortError, closeError] = [
    expectError(session.request(getRequest('/x', { signal: controller.signal }))),
    expectError(session.request(getRequest('/x'))),
  ]
  await expect.poll(() => server.requestsTo('/x').length).toBe(2)
  await new Promise(resolve => setTimeout(resolve, 50))
  controller.abort()
  expect((await abortError).kind).toBe('cancelled')
  session.close()
  expect((await closeError).kind).toBe('cancelled')
  expect(clock.activeTimers).toBe(0)
})

test('reports repeated server errors until they stop', async () => {
  const server = await startServer()
  const clock = new TestClock(20)
  const session = open(createTestContext(urlOf(server)), clock)
  await waitForState(session, ({ userName }) => userName !== undefined)
  let isFailing = true
  server.handler = ({ url }, response) =>
    isFailing &&
    /^\/(api|apis)\//.test(url) &&
    sendJson(response, 503, { kind: 'Status', message: 'etcd is unavailable' })
  for (const requestPath of ['/api/v1/pods', '/api/v1/nodes'])
    await expectError(session.request(getRequest(requestPath)))
  expect(session.state.get()).not.toHaveProperty('degradation')
  await expectError(session.request(getRequest('/api/v1/pods')))
  expect(session.state.get()).toMatchObject({
    phase: 'ready',
    degradation: { since: expect.any(Number), reason: { status: 503, message: 'etcd is unavailable' } },
  })
  isFailing = false
  await waitForState(session, ({ degradation }) => degradation === undefined)
})

test('does not report the server as degraded if only one API group fails', async () => {
  const server = await startServer()
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session, ({ userName }) => userName !== undefined)
  server.handler = ({ url }, response) =>
    url.startsWith('/apis/metrics.k8s.io/') && sendJson(response, 503, {})
  for (let count = 0; count < 6; count++) {
    await expectError(session.request(getRequest('/apis/metrics.k8s.io/v1beta1/pods')))
  }
  expect(session.state.get()).not.toHaveProperty('degradation')
})

test('reconnects to an unresponsive server and ends requests on the old connections', async () => {
  const server = await startServer()
  let isUnresponsive = false
  server.handler = ({ url }, response) => {
    if (url === '/watch') return Boolean(response.writeHead(200).write('a'))
    return isUnresponsive
  }
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session, ({ userName }) => userName !== undefined)
  const watch = await session.request(getRequest('/watch', { idleTimeoutMs: null }))
  const watchError = expectError(watch.text())
  const { connections: initialConnectionCount } = server
  const reason: AppErrorBody = {
    kind: 'unreachable',
    message: 'The API server has not responded for 3 seconds.',
  }
  isUnresponsive = true
  const lostAt = 5
  session.reportUnresponsive(reason, lostAt)
  expect(session.state.get()).toMatchObject({ phase: 'connecting', reason, lostAt })
  isUnresponsive = false
  server.dropConnections()
  await waitForState(session, ({ phase }) => phase === 'ready')
  expect((await watchError).kind).toBe('unreachable')
  expect(server.connections).toBeGreaterThan(initialConnectionCount)
  expect(session.state.get()).not.toHaveProperty('reason')
})

test('keeps the time of the lost connection across retries', async () => {
  const server = await startServer()
  const session = open(createTestContext(urlOf(server)), new TestClock(10))
  await waitForState(session)
  await server.close()
  await expectError(session.request(getRequest('/version')))
  const { lostAt, since } = await waitForState(session, ({ phase }) => phase === 'unreachable')
  expect(lostAt).toBeLessThanOrEqual(since)
  expect((await waitForState(session, state => state.since > since)).lostAt).toBe(lostAt)
  session.reportUnresponsive({ kind: 'unreachable', message: 'No response.' }, 5)
  expect(session.state.get().lostAt).toBe(5)
})

test('coalesces wake events that arrive together', async () => {
  const server = await startServer()
  const session = open(createTestContext(urlOf(server)))
  await waitForState(session, ({ userName }) => userName !== undefined)
  const { connections: initialConnectionCount } = server
  const initialWakeupCount = session.resumeCount.get()
  for (let count = 0; count < 5; count++) session.wake()
  expect(session.resumeCount.get()).toBe(initialWakeupCount + 1)
  await expect.poll(() => server.connections).toBeGreaterThan(initialConnectionCount)
  // The version and user requests open at most one connection each.
  await new Promise(resolve => setTimeout(resolve, 100))
  expect(server.connections).toBeLessThanOrEqual(initialConnectionCount + 2)
})

test('does not probe the server after a failed request if a probe is already running', async () => {
  const server = await startServer()
  const clock = new TestClock()
  const session = open(createTestContext(urlOf(server)), clock)
  await waitForState(session, ({ userName }) => userName !== undefined)
  const pendingResponses: (() => void)[] = []
  server.handler = ({ url }, response) => {
    if (url === '/x') response.destroy()
    if (url !== '/version') return url === '/x'
    pendingResponses.push(() => sendJson(response, 200, { gitVersion: 'v1.36.3' }))
    return true
  }
  session.wake()
  await expect.poll(() => pendingResponses.length).toBe(1)
  clock.advance(2000)
  session.wake()
  await expect.poll(() => pendingResponses.length).toBe(2)
  pendingResponses[0]?.()
  await new Promise(resolve => setTimeout(resolve, 50))
  await expectError(session.request(getRequest('/x')))
  await new Promise(resolve => setTimeout(resolve, 50))
  expect(pendingResponses).toHaveLength(2)
})

test('reports the expiry date of a server certificate', async () => {
  const server = await startServer(ca.issue('IP:127.0.0.1', { isExpired: true }))
  const tls = { ca: inlinePem(ca.pair.cert), serverName: '', insecure: false }
  const state = await waitForState(open(createTestContext(urlOf(server, 'https'), { tls })))
  expect(state.reason?.message).toBe(
    `The certificate of ${urlOf(server, 'https')} has expired. The expiration date was 2 January 2020 at 00:00 UTC.`,
  )
  await expect.poll(() => server.openSockets).toBe(0)
})

test('reports an expired client certificate and recovers when it is replaced', async () => {
  const server = await startServer({ ...ca.issue('IP:127.0.0.1'), ca: ca.pair.cert })
  server.handler = ({ client }, response) => client !== 'new' && sendJson(response, 401, { kind: 'Status' })
  const tls = { ca: inlinePem(ca.pair.cert), serverName: '', insecure: false }
  const expiredPair = ca.issue('', { subject: '/CN=old', isExpired: true })
  const certificate = { certificate: inlinePem(expiredPair.cert), key: inlinePem(expiredPair.key) }
  const session = open(createTestContext(urlOf(server, 'https'), { tls, clientCertificate: certificate }))
  const state = await waitForState(session)
  expect(state).toMatchObject({
    phase: 'loginNeeded',
    reason: {
      message:
        'The client certificate of the user "u" of /home/me/config expired on 2 January 2020 at 00:00 UTC. Renew it.',
    },
  })
  const renewedPair = ca.issue('', { subject: '/CN=new' })
  const resolved = createTestContext(urlOf(server, 'https'), {
    tls,
    clientCertificate: { certificate: inlinePem(renewedPair.cert), key: inlinePem(renewedPair.key) },
  })
  session.retarget({ type: 'kubeconfig', resolved })
  expect((await waitForState(session)).phase).toBe('ready')
})

test('trusts a restarted server with a new certificate from the same CA', async () => {
  const server = await startServer(ca.issue('IP:127.0.0.1'))
  const { port } = server
  const tls = { ca: inlinePem(ca.pair.cert), serverName: '', insecure: false }
  const session = open(
    createTestContext(urlOf(server, 'https'), { tls, authentication: tokenAuth('t') }),
    new TestClock(10),
  )
  await waitForState(session)
  await server.close()
  await expectError(session.request(getRequest('/version')))
  const restartedServer = await new TestServer(ca.issue('IP:127.0.0.1')).listen(port)
  servers.push(restartedServer)
  await waitForState(session, ({ phase }) => phase === 'ready')
  await expect.poll(() => restartedServer.requests.length).toBeGreaterThan(0)
})
