import { randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { TestCa } from '#test/support/session/index.ts'
import { createEngine, type Engine } from './engine.ts'

/**
 * Puts a unique marker in every credential location, triggers errors that could expose it, then searches the
 * log and support bundles for each marker in every encoding.
 */
const markers = new Map<string, string>()

function createMarker(location: string, suffix = ''): string {
  const marker = `Pl4nt${randomBytes(9).toString('hex')}${suffix}`
  markers.set(location, marker)
  return marker
}

/** Returns the encodings of a marker. For base64, only the part unaffected by adjacent bytes is used. */
function getEncodings(marker: string): readonly string[] {
  const bytes = Buffer.from(marker)
  const base64 = [0, 1, 2].map(offset => {
    const padded = Buffer.concat([Buffer.alloc(offset), bytes])
    return padded
      .subarray(0, padded.length - (padded.length % 3))
      .toString('base64')
      .slice(offset === 0 ? 0 : 4)
  })
  const json = JSON.stringify(marker).slice(1, -1)
  return [
    marker,
    json,
    JSON.stringify(json).slice(1, -1),
    encodeURIComponent(marker),
    bytes.toString('hex'),
    bytes.toString('hex').toUpperCase(),
    ...base64,
    ...base64.map(text => text.replaceAll('+', '-').replaceAll('/', '_')),
    // A prefix, in case the text was truncated.
    marker.slice(0, 20),
  ]
}

const jwt = (payload: object, signature: string) =>
  [{ alg: 'RS256' }, payload].map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.') +
  `.${signature}`

const ca = new TestCa()
let folder: string
let engine: Engine
let server: Server
let serverUrl: string

const sessionCookie = createMarker('cookie')
const secretData = createMarker('Secret data')
const secretText = createMarker('Secret stringData')
const lastApplied = createMarker('last-applied annotation')
const newRefreshToken = createMarker('refreshed refresh token')
const newIdToken = jwt({ exp: 1e10, note: 'x' }, createMarker('refreshed id token'))

const secretObject = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: {
    name: 'db',
    namespace: 'shop',
    uid: '1',
    annotations: {
      'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ data: { p: lastApplied } }),
    },
  },
  data: { password: Buffer.from(secretData).toString('base64') },
  stringData: { password: secretText },
}

/** Rejects requests with errors that echo the credentials in several encodings. */
async function handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
  let body = ''
  for await (const chunk of request) body += String(chunk)
  const url = request.url ?? ''
  response.setHeader('set-cookie', `session=${sessionCookie}; Path=/`)
  if (url.includes('openid-configuration'))
    return void response.end(
      JSON.stringify({
        issuer: `${serverUrl}${url.split('/.well')[0]}`,
        token_endpoint: `${serverUrl}/token`,
      }),
    )
  if (url.startsWith('/token')) {
    if (body.includes('works'))
      return void response.end(JSON.stringify({ id_token: newIdToken, refresh_token: newRefreshToken }))
    response.writeHead(400)
    return void response.end(
      JSON.stringify({ error_description: `invalid request: ${body} from ${request.headers.authorization}` }),
    )
  }
  if (url.startsWith('/open/')) return void handleAuthorized(url, response)
  const { authorization = '' } = request.headers
  const credential = authorization.replace(/^\S+ /, '')
  const decoded = Buffer.from(credential, 'base64').toString('utf8')
  const encodings = [credential, decoded, decoded.replace(/^[^:]*:/, '')].flatMap(text => [
    text,
    encodeURIComponent(text),
    Buffer.from(text).toString('hex'),
    Buffer.from(text).toString('base64'),
    JSON.stringify(text),
  ])
  const message = `refused ${authorization}, encoded as ${encodings.join(' and ')}; cookie: a=b; session=${sessionCookie}`
  const text = JSON.stringify({
    kind: 'Status',
    message,
    reason: 'InternalError',
    code: 500,
    details: { causes: [{ message: `quoted ${credential}` }] },
  })
  // Split the response in the middle of the credential.
  const middle = text.indexOf(credential) + 4
  response.writeHead(500, { 'content-type': 'application/json' })
  response.write(text.slice(0, middle))
  setTimeout(() => response.end(text.slice(middle)), 20)
}

/** Handles `/open`: accepts any credentials, and serves a Secret and errors that contain its data. */
function handleAuthorized(url: string, response: ServerResponse): unknown {
  const sendJson = (status: number, value: unknown): unknown => {
    response.writeHead(status, { 'content-type': 'application/json' })
    return response.end(JSON.stringify(value))
  }
  const path = url.replace('/open', '').split('?')[0]
  if (path === '/version') return sendJson(200, { gitVersion: 'v1.36.3' })
  if (path === '/api')
    return sendJson(200, {
      apiVersion: 'apidiscovery.k8s.io/v2',
      kind: 'APIGroupDiscoveryList',
      items: [
        {
          metadata: { name: '' },
          versions: [
            {
              version: 'v1',
              resources: [
                {
                  resource: 'secrets',
                  responseKind: { group: '', version: 'v1', kind: 'Secret' },
                  scope: 'Namespaced',
                  singularResource: 'secret',
                  verbs: ['get', 'list', 'watch'],
                },
              ],
            },
          ],
        },
      ],
    })
  if (path === '/apis')
    return sendJson(200, { apiVersion: 'apidiscovery.k8s.io/v2', kind: 'APIGroupDiscoveryList', items: [] })
  if (path?.endsWith('/secrets/db')) return sendJson(200, secretObject)
  if (path?.endsWith('/secrets') && url.includes('watch'))
    return sendJson(422, {
      kind: 'Status',
      code: 422,
      reason: 'Invalid',
      message: `Secret "db" is invalid: data[password]: Invalid value: "${secretData}": invalid, in ${JSON.stringify(secretObject)}`,
    })
  if (path?.endsWith('/secrets')) return sendJson(500, secretObject)
  return sendJson(404, { kind: 'Status', code: 404, message: 'not found' })
}

interface User {
  readonly name: string
  readonly user: object
  readonly cluster?: object
}

/** A user whose exec plugin runs a Node script. */
function execUser(
  name: string,
  script: string,
  args: readonly string[] = [],
  env: readonly object[] = [],
): object {
  const file = join(folder, `${name}.cjs`)
  writeFileSync(file, script)
  const apiVersion = 'client.authentication.k8s.io/v1'
  return {
    exec: { apiVersion, interactiveMode: 'Never', command: process.execPath, args: [file, ...args], env },
  }
}

function createUsers(): readonly User[] {
  const stderrMarker = createMarker('exec stderr')
  const invalidStdout = createMarker('invalid exec stdout')
  const execToken = createMarker('exec token')
  const half = Math.floor(stderrMarker.length / 2)
  const tokenFile = join(folder, 'token')
  writeFileSync(tokenFile, createMarker('token file'))
  const credential = JSON.stringify({
    apiVersion: 'client.authentication.k8s.io/v1',
    kind: 'ExecCredential',
    status: { token: execToken },
  })
  const oidcUser = (config: object) => ({
    'auth-provider': {
      name: 'oidc',
      config: { 'idp-certificate-authority-data': btoa(ca.pair.cert), 'client-id': 'me', ...config },
    },
  })
  return [
    { name: 'token', user: { token: createMarker('token') } },
    { name: 'jwt', user: { token: jwt({ sub: 'me' }, createMarker('JWT signature')) } },
    { name: 'byTokenFile', user: { tokenFile } },
    { name: 'basic', user: { username: 'me', password: createMarker('password', '+/"\\ü%&=') } },
    {
      name: 'key',
      user: {
        'client-certificate-data': Buffer.from('no certificate').toString('base64'),
        'client-key-data': Buffer.from(createMarker('client key')).toString('base64'),
      },
    },
    {
      name: 'execFails',
      user: execUser(
        'fails',
        `process.stderr.write('${stderrMarker.slice(0, half)}')
        setTimeout(() => process.stderr.write('${stderrMarker.slice(half)}'), 50)
        process.exitCode = 1`,
        [
          'login',
          '--client-secret',
          createMarker('exec argument'),
          `--token=${createMarker('exec flag')}`,
          createMarker('exec bare argument'),
        ],
        [
          { name: 'SOME_TOKEN', value: createMarker('exec environment') },
          { name: 'PLAIN', value: createMarker('exec environment variable with a harmless name') },
        ],
      ),
    },
    {
      name: 'execInvalidOutput',
      user: execUser(
        'invalid-output',
        `console.log('${invalidStdout}'); console.error('token: ${invalidStdout}')`,
      ),
    },
    { name: 'execWorks', user: execUser('works', `console.log('${credential}')`) },
    {
      name: 'oidcFails',
      user: oidcUser({
        'idp-issuer-url': `${serverUrl}/issuer`,
        'client-secret': createMarker('OIDC client secret'),
        'id-token': jwt({ exp: 1 }, createMarker('OIDC id token')),
        'refresh-token': createMarker('OIDC refresh token'),
      }),
    },
    {
      name: 'oidcWorks',
      user: oidcUser({
        'idp-issuer-url': `${serverUrl}/issuer2`,
        'id-token': jwt({ exp: 1 }, createMarker('OIDC id token that is renewed')),
        'refresh-token': `works-${createMarker('OIDC refresh token that works')}`,
      }),
    },
    {
      name: 'proxy',
      user: {},
      cluster: {
        server: 'https://127.0.0.1:6',
        'proxy-url': `http://me:${createMarker('proxy password')}@127.0.0.1:1`,
      },
    },
    {
      name: 'address',
      user: {},
      cluster: { server: `http://me:${createMarker('server URL password')}@127.0.0.1:1` },
    },
    {
      name: 'open',
      user: { token: createMarker('token of an open context') },
      cluster: { server: `${serverUrl}/open` },
    },
  ]
}

function buildKubeconfig(users: readonly User[]): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: users.map(({ name, cluster }) => ({
      name,
      cluster: { server: serverUrl, 'certificate-authority-data': btoa(ca.pair.cert), ...cluster },
    })),
    users: users.map(({ name, user }) => ({ name, user })),
    contexts: users.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
  })
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'secrets-'))
  server = createServer(
    ca.issue('IP:127.0.0.1'),
    (request, response) => void handleRequest(request, response),
  )
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  serverUrl = `https://127.0.0.1:${(server.address() as AddressInfo).port}`
  const file = join(folder, 'config')
  const invalidFile = join(folder, 'broken')
  writeFileSync(file, buildKubeconfig(createUsers()))
  writeFileSync(
    invalidFile,
    `apiVersion: v1\nkind: Config\nusers:\n- name: x\n  user: {token: "${createMarker('broken file')}\n  a: [}\n`,
  )
  engine = await createEngine({
    host: 'serve',
    version: '0',
    env: {
      HOME: folder,
      PATH: process.env.PATH,
      KUBECONFIG: [file, invalidFile].join(delimiter),
      SOME_API_TOKEN: createMarker('environment variable'),
    },
  })
})

afterAll(async () => {
  await engine?.close()
  await new Promise(resolve => server.close(resolve))
  rmSync(folder, { recursive: true, force: true })
})

const signal = new AbortController().signal

async function triggerCredentialErrors(): Promise<void> {
  const { handlers, contexts, kubeconfig } = engine
  await handlers['contexts.paste'](
    { text: buildKubeconfig([{ name: 'pasted', user: { token: createMarker('pasted token') } }]) },
    signal,
  )
  const entries = kubeconfig.list.get().contexts.filter(({ origin }) => origin === 'kubeconfig')
  for (const { id, needsConsent } of entries) {
    if (needsConsent) await handlers['contexts.consent']({ context: id }, signal)
    await contexts.open(id).catch(() => null)
  }
  await expect
    .poll(() => contexts.sessions.get().filter(({ phase }) => phase === 'connecting').length)
    .toBe(0)
  const openContext = entries.find(({ name }) => name === 'open')!.id
  await readSecrets(openContext)
  const pem = `-----BEGIN EC PRIVATE KEY-----\n${createMarker('private key in a report')}\n-----END EC PRIVATE KEY-----`
  const texts = [
    `Authorization: Bearer ${createMarker('bearer header in a report')}`,
    `authorization: Basic ${Buffer.from(`a:${createMarker('basic header in a report')}`).toString('base64')}`,
    `GET https://x/y?access_token=${createMarker('URL query token')}&a=b`,
    `https://me:${createMarker('URL password')}@host/`,
    `https://${createMarker('token as URL username')}@host/`,
    `Cookie: a=b; sid=${createMarker('second cookie of a header')}; c=d`,
    `set-cookie: x=${createMarker('set-cookie')}; HttpOnly`,
    jwt({ a: 1 }, createMarker('JWT in a report')),
    `run tool --password ${createMarker('flag in a report')} --api-key=${createMarker('key flag in a report')}`,
    `AWS_SECRET_ACCESS_KEY=${createMarker('variable in a report')}`,
    JSON.stringify({
      headers: {
        authorization: `Digest ${createMarker('digest header')}`,
        'x-auth-token': createMarker('x-auth-token'),
      },
    }),
    `X-Amz-Signature signed: https://s3/x?X-Amz-Signature=${createMarker('signed link')}`,
    `sha256~${createMarker('OpenShift token')}`,
    pem,
  ]
  for (const text of texts)
    await handlers['diagnostics.report']({ message: text, stack: `Error: ${text}\n  at x` }, signal)
  engine.log.error('objects', {
    error: new Error(`token: ${createMarker('token in an error')}`),
    object: secretObject,
  })
}

async function readSecrets(context: string): Promise<void> {
  const { handlers } = engine
  const resource = { group: '', version: 'v1', resource: 'secrets' }
  const view = handlers['tables.view'](
    {
      sources: [{ context, resource, namespaces: [] }],
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      window: { start: 0, count: 10 },
    },
    () => undefined,
  )
  const overview = handlers['overview.view']({ context }, () => undefined)
  // The mock server echoes the Secret in its errors.
  await expect(handlers['overview.tlsSecrets']({ context }, signal)).rejects.toMatchObject({
    body: { status: 500 },
  })
  await engine.contexts.get(context).get({ resource, namespace: 'shop', name: 'db' })
  await expect.poll(() => JSON.stringify(view.nextValue()?.sources ?? [])).toContain('"status":500')
  view.close()
  overview.close()
}

/** Collects the log files, the log view, the timings and both kinds of support bundle. */
async function collectOutputs(): Promise<ReadonlyMap<string, string>> {
  const { handlers } = engine
  const outputs = new Map<string, string>()
  for (const hideNames of [false, true]) {
    const preview = await handlers['diagnostics.prepareBundle']({ hideNames }, signal)
    const { path } = await handlers['diagnostics.writeBundle'](
      { id: preview.id, folder: join(folder, 'out') },
      signal,
    )
    outputs.set(`bundle ${hideNames}`, gunzipSync(readFileSync(path)).toString('latin1'))
    for (const { name } of preview.files)
      outputs.set(
        `${name} ${hideNames}`,
        await handlers['diagnostics.bundleFile']({ id: preview.id, name }, signal),
      )
  }
  const logFolder = settingsFolder({ HOME: folder }, process.platform)
  for (const name of readdirSync(logFolder).filter(entry => entry.includes('.log')))
    outputs.set(name, readFileSync(join(logFolder, name), 'utf8'))
  const log = handlers['diagnostics.log']({}, () => undefined)
  outputs.set('log view', JSON.stringify(log.nextValue()))
  log.close()
  const [first] = engine.contexts.sessions.get()
  const timings = handlers['diagnostics.timings']({ context: first!.context }, () => undefined)
  await expect
    .poll(() => {
      const value = timings.nextValue()
      if (value !== undefined) outputs.set('timings', JSON.stringify(value))
      return outputs.has('timings')
    })
    .toBe(true)
  timings.close()
  return outputs
}

test('does not leak credentials into the log, timings or support bundles in any encoding', async () => {
  await triggerCredentialErrors()
  const texts = await collectOutputs()
  // Sanity check: an empty log would pass trivially.
  const log = texts.get('gatehouse.log') ?? ''
  expect(log.match(/context unreachable/g)?.length).toBeGreaterThan(8)
  expect(log).toContain('renderer')
  expect(log).toContain('refused')
  const leaks: string[] = []
  let searchCount = 0
  for (const [location, marker] of markers)
    for (const encoded of getEncodings(marker))
      for (const [name, text] of texts) {
        searchCount++
        if (text.includes(encoded)) leaks.push(`${location} in ${name} as ${encoded.slice(0, 40)}`)
      }
  console.log(
    `figure bundle.secrets-found ${new Set(leaks.map(entry => entry.split(' in ')[0])).size}/${markers.size} credentials must 0/${markers.size}`,
  )
  console.log(`figure bundle.searches ${searchCount} count must >=1000`)
  expect(leaks).toEqual([])
}, 30_000)

test('omits context, cluster, user, server and folder names from an anonymized bundle', async () => {
  const { handlers } = engine
  await handlers['settings.change']({ contextAliases: { sample: 'Acme billing' } }, signal)
  const preview = await handlers['diagnostics.prepareBundle']({ hideNames: true }, signal)
  for (const { name } of preview.files) {
    const text = await handlers['diagnostics.bundleFile']({ id: preview.id, name }, signal)
    for (const sensitiveText of [
      folder,
      'Acme',
      'execInvalidOutput',
      'oidcWorks',
      'byTokenFile',
      '/db"',
      '/shop/',
    ])
      expect(text, `${sensitiveText} in ${name}`).not.toContain(sensitiveText)
  }
  const fullBundle = await handlers['diagnostics.prepareBundle']({ hideNames: false }, signal)
  expect(
    await handlers['diagnostics.bundleFile']({ id: fullBundle.id, name: 'contexts.json' }, signal),
  ).toContain('execInvalidOutput')
})
