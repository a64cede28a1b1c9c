import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import https from 'node:https'
import net from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import tls from 'node:tls'
import { promisify } from 'node:util'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import {
  type PemPair,
  sendJson,
  singleContextConfig,
  TestCa,
  TestServer,
} from '#test/support/session/index.ts'
import { getTrustOptions, trustExtraCas } from './trust.ts'

/** Only Linux reads the system's CAs from SSL_CERT_FILE. */
const linuxTest = test.runIf(process.platform === 'linux')
const folder = mkdtempSync(path.join(tmpdir(), 'trust-'))
/** A corporate CA in the system trust store. */
let companyCa: TestCa
let clusterCa: TestCa
let serverCerts: { readonly company: PemPair; readonly cluster: PemPair }
const cleanups: (() => unknown)[] = []

beforeAll(() => {
  companyCa = new TestCa('company')
  clusterCa = new TestCa('cluster')
  serverCerts = { company: companyCa.issue('IP:127.0.0.1'), cluster: clusterCa.issue('IP:127.0.0.1') }
  writeFileSync(path.join(folder, 'system.pem'), companyCa.pair.cert)
})
afterEach(async () => {
  for (const close of cleanups.splice(0)) await close()
})
afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

async function startServer(pair: PemPair): Promise<TestServer> {
  const server = await new TestServer(pair).listen()
  cleanups.push(() => server.close())
  return server
}

/** Opens a context in a fresh process and returns its first settled state. */
async function connectInSubprocess(server: TestServer, overrides: object, prelude = ''): Promise<unknown> {
  const quoteModuleUrl = (name: string): string => JSON.stringify(new URL(name, import.meta.url).href)
  const program = `
    import { createTestContext, openTestSession, waitForState } from ${quoteModuleUrl('../../../test/support/session/open.ts')}
    import { createSettings } from ${quoteModuleUrl('../../platform/settings/store.ts')}
    import { systemClock } from ${quoteModuleUrl('../../../shared/async/index.ts')}
    ${prelude}
    const settings = createSettings(process.argv[1], { clock: systemClock })
    const session = openTestSession(createTestContext(process.argv[2], JSON.parse(process.argv[3])), { settings })
    console.log(JSON.stringify(await waitForState(session)))
    session.close()`
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [
      '--input-type=module',
      '-e',
      program,
      path.join(folder, 'settings.json'),
      `https://127.0.0.1:${server.port}`,
      JSON.stringify({
        tls: {
          ca: { type: 'data', base64: Buffer.from(clusterCa.pair.cert).toString('base64') },
          serverName: '',
          insecure: false,
        },
        ...overrides,
      }),
    ],
    { env: { PATH: process.env.PATH, SSL_CERT_FILE: path.join(folder, 'system.pem') } },
  )
  return JSON.parse(stdout)
}

linuxTest('trusts a system CA for the OIDC issuer in a fresh process', async () => {
  const server = await startServer(serverCerts.cluster)
  const issuer = await startServer(serverCerts.company)
  const url = `https://127.0.0.1:${issuer.port}`
  issuer.handler = ({ url: requestUrl }, response) =>
    requestUrl === '/token'
      ? sendJson(response, 200, { id_token: 'a.b.c' })
      : sendJson(response, 200, { issuer: url, token_endpoint: `${url}/token` })
  const provider = {
    issuer: url,
    clientId: 'c',
    clientSecret: '',
    idToken: 'x',
    refreshToken: 'r',
    file: path.join(folder, 'config'),
    user: 'corp',
  }
  const config = { 'idp-issuer-url': url, 'client-id': 'c', 'refresh-token': 'r' }
  writeFileSync(provider.file, singleContextConfig({}, { 'auth-provider': { name: 'oidc', config } }))
  expect(await connectInSubprocess(server, { authentication: { type: 'oidc', provider } })).toMatchObject({
    phase: 'ready',
  })
})

linuxTest('trusts a system CA for an HTTPS proxy in a fresh process', async () => {
  const server = await startServer(serverCerts.cluster)
  const proxy = https.createServer(serverCerts.company).on('connect', (request, socket) => {
    const upstream = net.connect(Number(request.url?.split(':')[1]), '127.0.0.1', () => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n')
      upstream.pipe(socket).pipe(upstream)
    })
    socket.on('error', () => upstream.destroy())
    upstream.on('error', () => socket.destroy())
  })
  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  cleanups.push(() => proxy.close())
  const { port } = proxy.address() as net.AddressInfo
  expect(await connectInSubprocess(server, { proxyUrl: `https://127.0.0.1:${port}` })).toMatchObject({
    phase: 'ready',
  })
})

test('warns if the system CAs cannot be loaded, and retries on the next call', async () => {
  const getCertificates = vi
    .spyOn(tls, 'getCACertificates')
    .mockImplementationOnce(() => {
      throw new Error('no store')
    })
    .mockImplementation(() => [companyCa.pair.cert])
  const setDefault = vi.spyOn(tls, 'setDefaultCACertificates').mockImplementation(() => undefined)
  const warnings: string[] = []
  for (let count = 0; count < 3; count++) getTrustOptions(undefined, message => warnings.push(message))
  expect(warnings).toEqual(['Cannot load the system CA certificates: no store'])
  expect(getCertificates).toHaveBeenCalledTimes(3)
  expect(setDefault.mock.calls).toEqual([[[companyCa.pair.cert]]])
  vi.restoreAllMocks()
})

linuxTest.each([
  ['lacks setDefaultCACertificates', 'delete tls.setDefaultCACertificates'],
  [
    'rejects sigalgs',
    `const create = tls.createSecureContext
    tls.createSecureContext = options => { if (options.sigalgs) throw new Error('unsupported sigalgs'); return create(options) }`,
  ],
])('trusts a system CA when the runtime %s', async (_name, patch) => {
  const withoutCa = { tls: { serverName: '', insecure: false } }
  const state = await connectInSubprocess(
    await startServer(serverCerts.company),
    withoutCa,
    `import tls from 'node:tls'; ${patch}`,
  )
  expect(state).toMatchObject({ phase: 'ready' })
})

test('trusts the CAs in NODE_EXTRA_CA_CERTS, and keeps the system CAs if the file is invalid', () => {
  vi.spyOn(tls, 'getCACertificates').mockReturnValue(['system'])
  const setDefault = vi.spyOn(tls, 'setDefaultCACertificates').mockImplementation(() => undefined)
  const file = path.join(folder, 'extra.pem')
  const warnings: string[] = []
  const loadExtraCas = (text: string): unknown => {
    writeFileSync(file, text)
    trustExtraCas(file)
    getTrustOptions(undefined, message => warnings.push(message))
    return setDefault.mock.lastCall?.[0]
  }
  const certificates = [companyCa.pair.cert, clusterCa.pair.cert].map(pem => pem.replaceAll('\r', ''))
  expect(loadExtraCas(`# Company CAs\n${certificates.join('')}`)).toEqual(['system', ...certificates])
  expect(warnings).toEqual([])
  expect(loadExtraCas('not PEM')).toEqual(['system'])
  expect(warnings).toEqual([
    `Cannot load NODE_EXTRA_CA_CERTS (${file}): the file contains no PEM certificate`,
  ])
  trustExtraCas(undefined)
  vi.restoreAllMocks()
})
