import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import {
  getRequest,
  idToken,
  sendJson,
  singleContextConfig,
  TestCa,
  TestIssuer,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { createEngine } from './engine.ts'

const ca = new TestCa()
const keyPair = ca.issue('IP:127.0.0.1,DNS:issuer.test')
let home: string
let kubeconfigPath: string
let issuer: TestIssuer
let server: TestServer

beforeEach(async () => {
  home = fs.mkdtempSync(join(tmpdir(), 'oidc-'))
  // Runs after the engines close, because Windows cannot delete a folder with an open log file.
  onTestFinished(() => fs.rmSync(home, { recursive: true }))
  kubeconfigPath = join(home, 'kubeconfig')
  issuer = await new TestIssuer(keyPair).listen()
  server = await new TestServer(keyPair).listen()
  writeKubeconfig()
})
afterEach(async () => {
  await Promise.all([issuer.close(), server.close()])
})

function writeKubeconfig(overrides: Record<string, string> = {}): void {
  const cluster = {
    server: `https://127.0.0.1:${server.port}`,
    'certificate-authority-data': btoa(ca.pair.cert),
  }
  fs.writeFileSync(kubeconfigPath, singleContextConfig(cluster, issuer.user(ca.pair.cert, overrides)))
}

async function connect(shellEnv: Record<string, string> = {}) {
  const engine = await createEngine({
    host: 'serve',
    version: '0',
    env: { HOME: home },
    shellEnv: { KUBECONFIG: kubeconfigPath, ...shellEnv },
  })
  onTestFinished(() => engine.close())
  const { session } = await engine.contexts.open(engine.kubeconfig.list.get().contexts[0]!.id)
  return { engine, session, state: await waitForState(session) }
}

const lastToken = () => server.requests.at(-1)?.headers.authorization?.replace('Bearer ', '')
function rejectToken(token: string): void {
  server.handler = ({ headers }, response) =>
    headers.authorization === `Bearer ${token}` && sendJson(response, 401, {})
}

test('a valid ID token is used without contacting the issuer or writing the file', async () => {
  writeKubeconfig({ 'id-token': idToken(3600) })
  const { mtimeMs } = fs.statSync(kubeconfigPath)
  expect((await connect()).state.phase).toBe('ready')
  expect([issuer.connections, fs.statSync(kubeconfigPath).mtimeMs]).toEqual([0, mtimeMs])
})

test('concurrent clients use the refresh token only once', async () => {
  const clients = await Promise.all([connect(), connect(), connect()])
  expect(clients.map(({ state }) => state.phase)).toEqual(['ready', 'ready', 'ready'])
  expect([issuer.refreshes, lastToken()]).toEqual([1, issuer.idToken])
})

test('a refresh does not reconnect, but a sign-in as a different user does', async () => {
  const { engine, session } = await connect()
  rejectToken(issuer.idToken)
  await session.request(getRequest('/version'))
  await engine.kubeconfig.reload()
  await session.request(getRequest('/version'))
  expect(issuer.refreshes).toBe(2)
  expect(engine.contexts.sessions.get()[0]?.entryChange).toBeUndefined()
  const otherUserToken = idToken(3600, 'joe')
  writeKubeconfig({ 'id-token': otherUserToken })
  await engine.kubeconfig.reload()
  await expect.poll(lastToken).toBe(otherUserToken)
})

test('uses tokens that kubectl refreshed in the meantime', async () => {
  const { session } = await connect()
  const refreshedToken = idToken(3600)
  rejectToken(issuer.idToken)
  writeKubeconfig({ 'id-token': refreshedToken, 'refresh-token': 'from-kubectl' })
  await session.request(getRequest('/version'))
  expect([issuer.refreshes, lastToken()]).toEqual([1, refreshedToken])
})

test.each([
  ['an already used', 'spent', 'already used'],
  ['a missing', '', 'is missing'],
])('reports %s refresh token and recovers after a new sign-in', async (_, token, message) => {
  writeKubeconfig({ 'refresh-token': token })
  const { session, state } = await connect()
  expect(state.reason).toMatchObject({ kind: 'loginNeeded', message: expect.stringContaining(message) })
  writeKubeconfig()
  await waitForState(session, ({ phase }) => phase === 'ready')
})

test('saves the tokens on retry if the file became read-only during the refresh', async () => {
  issuer.onRefresh = () => fs.chmodSync(kubeconfigPath, 0o400)
  const { engine, session, state } = await connect()
  expect(state.reason?.message).toContain('Cannot save the refreshed OIDC tokens')
  fs.chmodSync(kubeconfigPath, 0o600)
  engine.contexts.retry(session.context)
  expect((await waitForState(session)).phase).toBe('ready')
  expect(fs.readFileSync(kubeconfigPath, 'utf8')).toContain('refresh-token: refresh-1')
})

test('saves pending tokens after the context is reopened', async () => {
  issuer.onRefresh = () => fs.chmodSync(kubeconfigPath, 0o400)
  const { engine, session } = await connect()
  engine.contexts.close(session.context)
  fs.chmodSync(kubeconfigPath, 0o600)
  const reopened = await engine.contexts.open(session.context)
  expect([(await waitForState(reopened.session)).phase, issuer.refreshes]).toEqual(['ready', 1])
})

test('recovers from an issuer outage without a new sign-in', async () => {
  const { handler } = issuer
  issuer.handler = (_request, response) => sendJson(response, 503, {})
  const { session, state } = await connect()
  expect(state.phase).toBe('unreachable')
  issuer.handler = handler
  await waitForState(session, ({ phase }) => phase === 'ready')
})

test('sends nothing to an issuer with an untrusted certificate', async () => {
  writeKubeconfig({ 'idp-certificate-authority-data': '' })
  expect((await connect()).state.reason?.message).toMatch(/Cannot refresh the ID token.*certificate/)
  expect(issuer.requests).toEqual([])
})

test('does not follow a token endpoint redirect to another origin', async () => {
  const { handler } = issuer
  issuer.handler = (request, response) =>
    request.method === 'GET'
      ? handler(request, response)
      : sendJson(response, 307, {}, { location: `https://127.0.0.1:${server.port}/token` })
  expect((await connect()).state.reason?.message).toContain('status 307')
  expect(server.connections).toBe(0)
})

test("reaches the issuer through the login shell's HTTPS_PROXY, but ignores its XDG_CONFIG_HOME", async () => {
  const proxy = http.createServer().on('connect', (_request, socket) => {
    const upstream = net.connect(issuer.port, '127.0.0.1').on('error', () => socket.destroy())
    socket.on('error', () => upstream.destroy()).write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(upstream).pipe(socket)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  writeKubeconfig({ 'idp-issuer-url': 'https://issuer.test' })
  const HTTPS_PROXY = `127.0.0.1:${(proxy.address() as net.AddressInfo).port}`
  expect((await connect({ HTTPS_PROXY, XDG_CONFIG_HOME: join(home, 'moved') })).state.phase).toBe('ready')
  expect(fs.existsSync(join(home, 'moved'))).toBe(false)
})
