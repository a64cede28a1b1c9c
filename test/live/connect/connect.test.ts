/** Connection and authentication tests. Most expect the same result from kubectl and Gatehouse. */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { createGzip } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import {
  execUser,
  type PemPair,
  printCredential,
  sendJson,
  singleContextConfig,
  TestCa,
  TestIssuer,
} from '../../support/session/index.ts'
import { warmCli } from '../../support/warmCli.ts'
import { startWriteHarness } from '../writesEngine.ts'
import { type Client, type RunOptions, runClient } from './clients.ts'
import { type Route, startGateway } from './gateway.ts'

const runCli = warmCli()
const folder = fs.mkdtempSync(join(tmpdir(), 'gatehouse-connect-'))
const rootCa = new TestCa('root')
const intermediateCa = new TestCa('intermediate', rootCa)
const serverCert = intermediateCa.issue('IP:127.0.0.1')
const adminUser = { token: 'admin-token' }
const signInScript = printCredential(adminUser)
const cleanups: (() => unknown)[] = []
let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 })
})
afterAll(async () => {
  for (const cleanup of cleanups) await cleanup()
  await cluster?.stop()
  fs.rmSync(folder, { recursive: true, force: true })
})

function testBothClients(name: string, body: (client: Client) => Promise<unknown>, isSkipped = false): void {
  for (const client of ['kubectl', 'gatehouse'] as const)
    test.skipIf(isSkipped)(`${name}: ${client}`, () => body(client))
}

/** Writes a file into a new folder. */
function writeTempFile(content: string, name = 'kubeconfig'): string {
  const path = join(fs.mkdtempSync(join(folder, 'case-')), name)
  fs.writeFileSync(path, content, { mode: 0o700 })
  return path
}

const directConfig = (user: object): string =>
  writeTempFile(
    singleContextConfig({ server: cluster.server, 'certificate-authority': cluster.caFile }, user),
  )
const passThrough: Route = (_request, _response, forward) => forward()

async function gatewayConfig(
  route: Route,
  {
    user = adminUser,
    tls = serverCert,
    fields,
  }: { user?: object; tls?: PemPair | null; fields?: object } = {},
): Promise<string> {
  const { url, stop } = await startGateway(cluster, tls, route)
  cleanups.push(stop)
  return writeTempFile(
    singleContextConfig(
      { server: url, 'certificate-authority-data': btoa(intermediateCa.pair.cert), ...fields },
      user,
    ),
  )
}

/** Starts a new process only for kubectl, and for cases that need control over the process. */
async function run(client: Client, args: readonly string[], config: string, options?: RunOptions) {
  const fullArgs = [...args, '--kubeconfig', config]
  if (client === 'kubectl' || options !== undefined)
    return runClient(client, fullArgs, dirname(config), options ?? {})
  const { code, stdout, stderr } = await runCli(fullArgs, { home: dirname(config) })
  return { code, output: stderr + stdout }
}

const getNamespaces = (client: Client, config: string, options?: RunOptions) =>
  run(client, ['get', 'namespaces'], config, options)
const expectedResult = (code: number, output: RegExp) => ({ code, output: expect.stringMatching(output) })

async function expectNamespacesListed(client: Client, config: string, options?: RunOptions): Promise<void> {
  expect(await getNamespaces(client, config, options)).toEqual(expectedResult(0, /kube-system/))
}

function apply(client: Client, config: string, name: string, data: object) {
  const manifest = writeTempFile(
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data }),
    'a.json',
  )
  return run(client, ['apply', '-f', manifest, client === 'kubectl' ? '--server-side' : '--yes'], config)
}

async function expectApplied(client: Client, config: string): Promise<void> {
  const name = randomUUID()
  expect(await apply(client, config, name, { a: '1' })).toEqual(expectedResult(0, new RegExp(name)))
  expect((await cluster.kubectl(['get', 'configmap', name, '-o', 'jsonpath={.data.a}'])).stdout).toBe('1')
}

function failOnceWithRetryAfter(status: number, matches: (request: IncomingMessage) => boolean): Route {
  const failedUrls = new Set<string | undefined>()
  return (request, response, forward) => {
    if (!matches(request) || failedUrls.has(request.url)) return forward()
    failedUrls.add(request.url)
    return sendJson(
      response,
      status,
      { kind: 'Status', apiVersion: 'v1', code: status },
      { 'retry-after': '1' },
    )
  }
}

const isList = ({ url = '' }: IncomingMessage): boolean => url.startsWith('/api/v1/namespaces')

test.concurrent.each(['kubectl', 'gatehouse'] as const)('waits 35 s for a list: %s', async client =>
  expectNamespacesListed(
    client,
    await gatewayConfig(async (request, _response, forward) => {
      if (isList(request)) await setTimeout(35_000)
      forward()
    }),
  ),
)

async function startOidc(): Promise<{ issuer: TestIssuer; config: string }> {
  const issuer = await new TestIssuer(serverCert).listen()
  cleanups.push(() => issuer.close())
  return { issuer, config: await gatewayConfig(passThrough, { user: issuer.user(intermediateCa.pair.cert) }) }
}

testBothClients('shares rotating OIDC tokens with the other client', async client => {
  const { issuer, config } = await startOidc()
  await expectNamespacesListed(client, config)
  const expiredToken = `e30.${Buffer.from('{"exp":1}').toString('base64url')}.eA`
  fs.writeFileSync(config, fs.readFileSync(config, 'utf8').replace(issuer.idToken, expiredToken))
  await expectNamespacesListed(client === 'kubectl' ? 'gatehouse' : 'kubectl', config)
  await expectNamespacesListed(client, config)
  expect(issuer.refreshes).toBe(2)
})

test('an interrupted OIDC refresh locks kubectl out until the tokens are saved', async () => {
  const { issuer, config } = await startOidc()
  let kubectlError = ''
  const { code } = await getNamespaces('gatehouse', config, {
    onStart: child => {
      issuer.onRefresh = async () => {
        child.kill('SIGINT')
        await setTimeout(1500)
        kubectlError = (
          await runClient('kubectl', ['config', 'use-context', 'corp', '--kubeconfig', config], folder, {})
        ).output
      }
    },
  })
  expect([code, fs.existsSync(`${config}.lock`)]).toEqual([130, false])
  expect(kubectlError).toContain(`${basename(config)}.lock`)
  expect(fs.readFileSync(config, 'utf8')).toContain('refresh-token: refresh-1')
})

/** A shell loop that runs until the file is deleted. */
const waitUntilDeleted = (path: string): string => `while [ -e ${path} ]; do sleep 0.2; done`

testBothClients('shows a device code while the plugin waits', client => {
  const waitFile = writeTempFile('')
  const config = directConfig(
    execUser(`echo 'Enter WXYZ-1234' >&2; ${waitUntilDeleted(waitFile)}; ${signInScript}`),
  )
  return expectNamespacesListed(client, config, { onOutput: ['WXYZ-1234', () => fs.rmSync(waitFile)] })
})

testBothClients('continues when a background process of the plugin keeps standard error open', client => {
  const waitFile = writeTempFile('')
  const config = directConfig(execUser(`(${waitUntilDeleted(waitFile)}) >/dev/null & ${signInScript}`))
  return expectNamespacesListed(client, config, { onOutput: ['kube-system', () => fs.rmSync(waitFile)] })
})

// The terminal is emulated with the Linux `script` command.
const cannotEmulateTerminal = process.platform !== 'linux'
for (const [interactiveMode, interactive, readCommand] of [
  ['IfAvailable', true, '[ -t 0 ] && [ -t 2 ] && read code'],
  ['Always', true, 'stty -echo && read code && stty echo'],
  ['Never', false, '[ ! -t 0 ] && read code </dev/tty'],
] as const) {
  testBothClients(
    `prompts in a terminal with interactiveMode ${interactiveMode}`,
    client => {
      const script = `printf 'MFA code: ' >&2; ${readCommand} && [ "$code" = 123456 ] && echo "$KUBERNETES_EXEC_INFO" | grep -q '"interactive":${interactive}' && ${signInScript}`
      return expectNamespacesListed(client, directConfig(execUser(script, { interactiveMode })), {
        terminal: true,
        onOutput: ['MFA code', child => child.stdin.write('123456\n')],
      })
    },
    cannotEmulateTerminal,
  )
}

testBothClients(
  'Ctrl+C cancels a prompt',
  async client => {
    const config = directConfig(execUser('printf Code: >&2; read code'))
    expect(
      (
        await getNamespaces(client, config, {
          terminal: true,
          onOutput: ['Code:', child => child.stdin.write('\x03')],
        })
      ).code,
    ).toBe(130)
  },
  cannotEmulateTerminal,
)

testBothClients('interactiveMode Always fails without a terminal', async client =>
  expect(
    await getNamespaces(client, directConfig(execUser(signInScript, { interactiveMode: 'Always' }))),
  ).toEqual(expectedResult(1, /standard input is not a terminal/)),
)

testBothClients("prefers the terminal's PATH to the login shell's", client => {
  const [workingHelperDir, failingHelperDir] = [signInScript, 'exit 1'].map(script =>
    dirname(writeTempFile(`#!/bin/sh\n${script}\n`, 'helper')),
  )
  const HOME = dirname(writeTempFile(`export PATH=${failingHelperDir}:$PATH\n`, '.profile'))
  return expectNamespacesListed(client, directConfig(execUser('', { command: 'helper' })), {
    env: { HOME, SHELL: '/bin/sh', PATH: `${workingHelperDir}:${process.env.PATH}` },
  })
})

testBothClients('accepts a YAML credential without a kind', client =>
  expectNamespacesListed(
    client,
    directConfig(
      execUser(`printf 'apiVersion: client.authentication.k8s.io/v1\\nstatus: {token: admin-token}'`),
    ),
  ),
)

testBothClients('skips the plugin of a user with a client certificate', async client => {
  const user = {
    ...execUser('exit 1'),
    'client-certificate-data': btoa(serverCert.cert),
    'client-key-data': btoa(serverCert.key),
  }
  await expectNamespacesListed(client, await gatewayConfig(passThrough, { user }))
})

testBothClients('reads a duplicate key, a stray client key and a trailing document marker', client => {
  const text = fs.readFileSync(
    directConfig({ ...adminUser, 'client-key-data': btoa(serverCert.key) }),
    'utf8',
  )
  return expectNamespacesListed(client, writeTempFile(`current-context: old\n${text}---\n`))
})

for (const [name, user] of Object.entries({ token: adminUser, plugin: execUser('exit 1') })) {
  testBothClients(`sends no ${name} credentials over plain HTTP`, async client => {
    const authHeaders = new Set<string | undefined>()
    const recordAuthHeader: Route = (request, _response, forward) =>
      authHeaders.add(request.headers.authorization) && forward()
    await expectNamespacesListed(client, await gatewayConfig(recordAuthHeader, { user, tls: null }))
    expect([...authHeaders]).toEqual([undefined])
  })
}

for (const key of ['P-521', 'Ed25519'] as const) {
  testBothClients(`trusts an intermediate CA and a server with a ${key} key`, async client =>
    expectNamespacesListed(
      client,
      await gatewayConfig(passThrough, { tls: intermediateCa.issue('IP:127.0.0.1', { key }) }),
    ),
  )
}

testBothClients("does not trust the intermediate CA's parent", async client =>
  expect(
    await getNamespaces(client, await gatewayConfig(passThrough, { tls: rootCa.issue('IP:127.0.0.1') })),
  ).toEqual(expectedResult(1, /unknown authority|not signed by the CA/)),
)

for (const altNames of ['', 'IP:127.0.0.1']) {
  testBothClients(`ignores the common name when the SANs are "${altNames}"`, async client => {
    const tls = intermediateCa.issue(altNames, { subject: '/CN=localhost' })
    const config = await gatewayConfig(passThrough, { tls, fields: { 'tls-server-name': 'localhost' } })
    expect(await getNamespaces(client, config)).toEqual(
      expectedResult(
        1,
        /x509: certificate|no subject alternative names|is for a different hostname|is not valid for/,
      ),
    )
  })
}

testBothClients('retries throttled reads, including the first', async client =>
  expectNamespacesListed(client, await gatewayConfig(failOnceWithRetryAfter(429, () => true))),
)

testBothClients('retries a 503 with Retry-After', async client =>
  expectNamespacesListed(client, await gatewayConfig(failOnceWithRetryAfter(503, isList))),
)

testBothClients('retries a throttled write', async client =>
  expectApplied(client, await gatewayConfig(failOnceWithRetryAfter(429, ({ method }) => method === 'PATCH'))),
)

testBothClients('decompresses errors', async client => {
  const config = await gatewayConfig((request, response, forward) => {
    if (!request.headers['accept-encoding']?.includes('gzip')) return forward()
    forward(upstream => {
      const { 'content-length': _length, ...headers } = upstream.headers
      upstream
        .pipe(createGzip())
        .pipe(response.writeHead(upstream.statusCode ?? 502, { ...headers, 'content-encoding': 'gzip' }))
    })
  })
  expect((await apply(client, config, 'invalid', { 'bad key': 'x' })).output).toContain('valid config key')
})

testBothClients('accepts 19 kB of cookies', async client =>
  expectApplied(
    client,
    await gatewayConfig((_request, response, forward) => {
      response.setHeader(
        'set-cookie',
        Array.from({ length: 5 }, (_, index) => `part${index}=${'x'.repeat(3900)}`),
      )
      forward()
    }),
  ),
)

testBothClients('follows redirects on the same origin', async client => {
  const config = await gatewayConfig((request, response, forward) => {
    if (!request.url?.startsWith('/moved/'))
      return response.writeHead(307, { location: `/moved${request.url}` }).end()
    request.url = request.url.slice('/moved'.length)
    return forward()
  })
  await expectNamespacesListed(client, config)
  await expectApplied(client, config)
})

testBothClients('works when /version is a web page', async client =>
  expectNamespacesListed(
    client,
    await gatewayConfig((request, response, forward) =>
      request.url?.startsWith('/api')
        ? forward()
        : response.writeHead(200, { 'content-type': 'text/html' }).end('<html></html>'),
    ),
  ),
)

test('explains why a shell needs "get" where kubectl needs only "create"', async () => {
  for (const command of [
    'run shell --image=shell --command -- sleep 1000',
    'create role exec --verb=create --resource=pods/exec',
    'create role pods --verb=get,list,watch --resource=pods',
    'create rolebinding exec --role=exec --user=team',
    'create rolebinding pods --role=pods --user=team',
    'wait --for=condition=Ready pod/shell --timeout=60s',
  ])
    expect((await cluster.kubectl(command.split(' '))).code).toBe(0)
  expect((await cluster.kubectl(['exec', 'shell', '--', 'echo', 'ok'], { user: 'team' })).stdout).toBe('ok\n')
  const { engine, context, stop } = await startWriteHarness(cluster.userKubeconfig('team'))
  cleanups.push(stop)
  const shell = engine.contexts.get(context).session.connect({
    path: '/api/v1/namespaces/default/pods/shell/exec',
    query: [
      ['command', 'sh'],
      ['stdout', 'true'],
    ],
    protocols: ['v5.channel.k8s.io'],
    purpose: 'open a shell',
  })
  await expect(shell).rejects.toThrow('requires both "get" and "create" on pods/exec')
})
