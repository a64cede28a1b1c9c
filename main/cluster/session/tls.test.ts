import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { ResolvedContext, TlsMaterial } from '#main/cluster/kubeconfig/index.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import {
  createTestContext,
  getRequest,
  openTestSession,
  type PemPair,
  sendJson,
  TestCa,
  TestClock,
  TestServer,
  tokenAuth,
  waitForState,
} from '#test/support/session/index.ts'
import type { OwnedSession } from './types.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'tls-'))
const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
let ca: TestCa
let otherCa: TestCa
let keyPairs: Record<'host' | 'otherHost' | 'expired' | 'jane' | 'joe', PemPair>
const servers: { close(): unknown }[] = []
const sessions: OwnedSession[] = []

beforeAll(() => {
  ca = new TestCa()
  otherCa = new TestCa('another')
  keyPairs = {
    host: ca.issue('IP:127.0.0.1,DNS:localhost'),
    otherHost: ca.issue('DNS:kube.example.com'),
    expired: ca.issue('IP:127.0.0.1', { isExpired: true }),
    jane: ca.issue('', { subject: '/CN=jane' }),
    joe: ca.issue('', { subject: '/CN=joe' }),
  }
})
afterEach(async () => {
  for (const session of sessions.splice(0)) session.close()
  for (const server of servers.splice(0)) await server.close()
})
afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

async function startServer(pair: PemPair): Promise<TestServer> {
  const server = await new TestServer({ ...pair, ca: ca.pair.cert }).listen()
  servers.push(server)
  return server
}
const inlinePem = (content: string): TlsMaterial => ({
  type: 'data',
  base64: Buffer.from(content).toString('base64'),
})
const writePemFile = (name: string, content: string): TlsMaterial => {
  writeFileSync(path.join(folder, name), content)
  return { type: 'file', path: path.join(folder, name), rawPath: name }
}
function openSession(
  server: TestServer,
  tls: Partial<ResolvedContext['tls']>,
  overrides: Partial<ResolvedContext> = {},
  clock?: TestClock,
): OwnedSession {
  const context = createTestContext(`https://127.0.0.1:${server.port}`, {
    authentication: tokenAuth('secret'),
    tls: { serverName: '', insecure: false, ...tls },
    ...overrides,
  })
  const session = openTestSession(context, { settings, ...(clock && { clock }) })
  sessions.push(session)
  return session
}

test.each([
  ['accepts a certificate for the host', 'host', '', 'ready', undefined],
  [
    'rejects a certificate for another host',
    'otherHost',
    '',
    'unreachable',
    /is for a different hostname.*tls-server-name/,
  ],
  ['accepts a certificate that matches tls-server-name', 'otherHost', 'kube.example.com', 'ready', undefined],
  [
    'rejects a certificate that matches the host but not tls-server-name',
    'host',
    'kube.example.com',
    'unreachable',
    /is not valid for kube/,
  ],
  ['accepts a certificate that matches an IP in tls-server-name', 'host', '127.0.0.1', 'ready', undefined],
  ['rejects an expired certificate', 'expired', '', 'unreachable', /has expired/],
] as const)('%s', async (_name, pair, serverName, phase, message) => {
  const server = await startServer(keyPairs[pair])
  const state = await waitForState(openSession(server, { ca: inlinePem(ca.pair.cert), serverName }))
  expect(state.phase).toBe(phase)
  if (message) {
    expect(state.reason?.message).toMatch(message)
    expect(server.requests).toEqual([])
  } else expect(server.requests[0]?.servername).toBe(net.isIP(serverName) ? '' : serverName)
})

test('rejects an unknown CA before sending any token', async () => {
  const server = await startServer(keyPairs.host)
  for (const tls of [{ ca: inlinePem(otherCa.pair.cert) }, {}]) {
    const { reason } = await waitForState(openSession(server, tls))
    expect(reason?.message).toMatch(
      /not signed by the CA configured for the cluster "c" of \/home\/me\/config/,
    )
  }
  expect(server.requests).toEqual([])
})

test('accepts an expired certificate with insecure-skip-tls-verify', async () => {
  const server = await startServer(keyPairs.expired)
  expect((await waitForState(openSession(server, { insecure: true }))).phase).toBe('ready')
})

test.each([
  [
    'a missing CA file',
    { tls: { ca: { type: 'file', path: '/no/ca.crt', rawPath: 'ca.crt' } } },
    /\/no\/ca\.crt \(configured as ca\.crt\) does not exist/,
  ],
  [
    'an invalid CA',
    { tls: { ca: inlinePem('hello') } },
    /CA certificate of the cluster "c".*not a valid PEM certificate/,
  ],
  ['an empty CA', { tls: { ca: inlinePem('') } }, /not a valid PEM certificate/],
  [
    'an invalid key',
    { pair: { certificate: 'jane', key: 'hello' } },
    /client key of the user "u".*not a valid private key/,
  ],
  ['a mismatched key', { pair: { certificate: 'jane', key: 'joe' } }, /do not match/],
] as const)('reports %s without connecting', async (_name, badConfig, message) => {
  const server = await startServer(keyPairs.host)
  const tls = 'tls' in badConfig ? (badConfig.tls as { ca: TlsMaterial }) : { ca: inlinePem(ca.pair.cert) }
  const clientCertificate =
    'pair' in badConfig
      ? {
          certificate: inlinePem(keyPairs[badConfig.pair.certificate].cert),
          key: inlinePem(badConfig.pair.key === 'joe' ? keyPairs.joe.key : 'hello'),
        }
      : undefined
  const { reason } = await waitForState(
    openSession(server, tls, clientCertificate ? { clientCertificate } : {}),
  )
  expect(reason).toMatchObject({ kind: 'badConfig', message: expect.stringMatching(message) })
  expect(server.connections).toBe(0)
})

test('sends a client certificate and picks up a rotated file', async () => {
  const server = await startServer(keyPairs.host)
  const clientCertificate = {
    certificate: writePemFile('c.crt', keyPairs.jane.cert),
    key: writePemFile('c.key', keyPairs.jane.key),
  }
  const clock = new TestClock()
  const session = openSession(
    server,
    { ca: writePemFile('ca.crt', ca.pair.cert) },
    { authentication: { type: 'none' }, clientCertificate },
    clock,
  )
  await waitForState(session)
  expect(server.requests[0]?.client).toBe('jane')
  writePemFile('c.crt', keyPairs.joe.cert)
  writePemFile('c.key', keyPairs.joe.key)
  clock.advance(60_000)
  await session.request(getRequest('/version')).then(response => response.text())
  expect(server.requests.at(-1)?.client).toBe('joe')
})

test('reloads a rejected client certificate and retries', async () => {
  const server = await startServer(keyPairs.host)
  const clientCertificate = {
    certificate: writePemFile('d.crt', keyPairs.jane.cert),
    key: writePemFile('d.key', keyPairs.jane.key),
  }
  const session = openSession(
    server,
    { ca: inlinePem(ca.pair.cert) },
    { authentication: { type: 'none' }, clientCertificate },
  )
  await waitForState(session)
  server.handler = ({ client }, response) => client === 'jane' && sendJson(response, 401, {})
  writePemFile('d.crt', keyPairs.joe.cert)
  writePemFile('d.key', keyPairs.joe.key)
  expect((await session.request(getRequest('/version'))).status).toBe(200)
  expect(session.state.get().phase).toBe('ready')
})

test('reports a server that does not use TLS', async () => {
  const httpServer = await new TestServer().listen()
  servers.push(httpServer)
  const { reason } = await waitForState(openSession(httpServer, { ca: inlinePem(ca.pair.cert) }))
  expect(reason?.message).toMatch(/does not use TLS|TLS handshake with/)
})

/** Sends a message over a WebSocket and returns the echo. */
async function echo(session: OwnedSession): Promise<string> {
  const channel = await session.connect({
    path: '/api/v1/namespaces/a/pods/x/exec',
    query: [],
    protocols: ['v5.channel.k8s.io'],
    purpose: 'test',
  })
  await channel.send(Buffer.from('ping'))
  const { value } = await channel.messages[Symbol.asyncIterator]().next()
  channel.close()
  return Buffer.from(value ?? []).toString()
}

/** Starts an HTTP CONNECT proxy that records its tunnels. */
async function startHttpProxy(
  credentials: string,
  urlCredentials = credentials,
): Promise<{ readonly url: string; readonly tunnels: string[] }> {
  const tunnels: string[] = []
  const sockets = new Set<net.Socket>()
  const proxy = http.createServer().on('connect', (request, socket) => {
    const expected = credentials && `Basic ${Buffer.from(credentials).toString('base64')}`
    if (expected && request.headers['proxy-authorization'] !== expected) {
      socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
      return
    }
    tunnels.push(request.url ?? '')
    const [host, port] = (request.url ?? '').split(':')
    const upstream = net.connect(Number(port), host)
    sockets.add(upstream)
    socket.on('error', () => upstream.destroy())
    upstream.on('error', () => socket.destroy())
    upstream.on('connect', () => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n')
      upstream.pipe(socket).pipe(upstream)
    })
  })
  proxy.on('connection', socket => sockets.add(socket))
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  servers.push({
    close: () => {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  })
  const { port } = proxy.address() as net.AddressInfo
  return { url: `http://${urlCredentials && `${urlCredentials}@`}127.0.0.1:${port}`, tunnels }
}

test.each([
  ['', ''],
  ['me:pass', 'me:pass'],
  ['me:50%25 or p%C3%A4ss', 'me:50% or päss'],
  ['me:100%', 'me:100%'],
  ['me:a%zz%2Fb%FF', 'me:a%zz/b%FF'],
])(
  'tunnels through an HTTP proxy (credentials "%s") and still verifies the host name',
  async (urlCredentials, credentials) => {
    const server = await startServer(keyPairs.host)
    const proxy = await startHttpProxy(credentials, urlCredentials)
    const tls = { ca: inlinePem(ca.pair.cert) }
    const session = openSession(server, tls, { proxyUrl: proxy.url })
    expect((await waitForState(session)).phase).toBe('ready')
    expect(proxy.tunnels).toContain(`127.0.0.1:${server.port}`)
    expect(await echo(session)).toBe('ping')
    const otherHostServer = await startServer(keyPairs.otherHost)
    expect(
      (await waitForState(openSession(otherHostServer, tls, { proxyUrl: proxy.url }))).reason?.message,
    ).toMatch(/different hostname/)
    expect(
      (
        await waitForState(
          openSession(otherHostServer, { ...tls, serverName: 'kube.example.com' }, { proxyUrl: proxy.url }),
        )
      ).phase,
    ).toBe('ready')
  },
)

test("reports a proxy's rejection without leaking the password", async () => {
  const server = await startServer(keyPairs.host)
  const proxy = await startHttpProxy('me:pass')
  const proxyUrl = proxy.url.replace('pass', 'wr0ng')
  const { reason } = await waitForState(openSession(server, { ca: inlinePem(ca.pair.cert) }, { proxyUrl }))
  expect(reason?.message).toMatch(/proxy http:\/\/127\.0\.0\.1:\d+.*407/)
  expect(JSON.stringify(reason)).not.toContain('wr0ng')
})

/** A minimal SOCKS5 proxy that supports only unauthenticated CONNECT. */
async function startSocksProxy(): Promise<{ readonly address: string; readonly tunnels: number[] }> {
  const tunnels: number[] = []
  const sockets = new Set<net.Socket>()
  const proxy = net.createServer(socket => {
    sockets.add(socket)
    socket.on('error', () => undefined)
    socket.once('data', () => {
      socket.write(Buffer.from([5, 0]))
      socket.once('data', request => {
        const port = request.readUInt16BE(request.length - 2)
        tunnels.push(port)
        const upstream = net.connect(port, '127.0.0.1', () => {
          socket.write(Buffer.from([5, 0, 0, 1, 127, 0, 0, 1, 0, 0]))
          upstream.pipe(socket).pipe(upstream)
        })
        sockets.add(upstream)
        upstream.on('error', () => socket.destroy())
      })
    })
  })
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  servers.push({
    close: () => {
      for (const socket of sockets) socket.destroy()
      proxy.close()
    },
  })
  return { address: `127.0.0.1:${(proxy.address() as net.AddressInfo).port}`, tunnels }
}

test.each(['socks5', 'socks5h'])(
  'tunnels through a %s proxy and still verifies the host name',
  async scheme => {
    const server = await startServer(keyPairs.host)
    const proxy = await startSocksProxy()
    const tls = { ca: inlinePem(ca.pair.cert) }
    const proxyUrl = `${scheme}://${proxy.address}`
    const session = openSession(server, tls, { proxyUrl })
    expect((await waitForState(session)).phase).toBe('ready')
    expect(proxy.tunnels).toContain(server.port)
    expect(await echo(session)).toBe('ping')
    const otherHostServer = await startServer(keyPairs.otherHost)
    expect((await waitForState(openSession(otherHostServer, tls, { proxyUrl }))).reason?.message).toMatch(
      /different hostname/,
    )
    expect(
      (
        await waitForState(
          openSession(otherHostServer, { ...tls, serverName: 'kube.example.com' }, { proxyUrl }),
        )
      ).phase,
    ).toBe('ready')
    session.close()
    await expect.poll(() => server.openSockets).toBe(0)
  },
)

test('uses the client certificate and tls-server-name for WebSockets', async () => {
  const server = await startServer(keyPairs.otherHost)
  const session = openSession(
    server,
    { ca: inlinePem(ca.pair.cert), serverName: 'kube.example.com' },
    { clientCertificate: { certificate: inlinePem(keyPairs.jane.cert), key: inlinePem(keyPairs.jane.key) } },
  )
  await waitForState(session)
  expect(await echo(session)).toBe('ping')
  expect(server.requests.at(-1)).toMatchObject({
    client: 'jane',
    servername: 'kube.example.com',
    headers: { upgrade: 'websocket', authorization: 'Bearer secret' },
  })
})
