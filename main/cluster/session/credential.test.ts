import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { ExecPlugin, ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import {
  createTestContext,
  getRequest,
  openTestSession,
  sendJson,
  TestCa,
  TestClock,
  TestServer,
  waitForState,
} from '#test/support/session/index.ts'
import { createPluginPathLoader, loadShellEnvironment } from './loginShell.ts'
import { SignIns } from './signIns.ts'
import type { OwnedSession } from './types.ts'

let folder: string
let settings: SettingsStore
let server: TestServer
const servers: TestServer[] = []
const sessions: OwnedSession[] = []

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'credential-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  server = await new TestServer().listen()
  servers.push(server)
})
afterEach(async () => {
  for (const session of sessions.splice(0)) session.close()
  for (const openServer of servers.splice(0)) await openServer.close()
  rmSync(folder, { recursive: true, force: true })
})

const tempPath = (name: string) => path.join(folder, name)
type Options = Partial<Parameters<typeof openTestSession>[1]>
function openSession(overrides: Partial<ResolvedContext>, options: Options = {}): OwnedSession {
  const session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`, overrides), {
    settings,
    ...options,
  })
  sessions.push(session)
  return session
}
const authHeaders = () => server.requests.map(({ headers }) => headers.authorization)
const getVersion = async (session: OwnedSession) => (await session.request(getRequest('/version'))).text()

/** Responds with 401 to all other tokens. */
function acceptOnly(...tokens: readonly string[]): void {
  server.handler = ({ headers }, response) =>
    !tokens.some(accepted => headers.authorization === `Bearer ${accepted}`) &&
    sendJson(response, 401, { kind: 'Status' })
}

/** Writes an exec plugin that records each run in the file `runs`, then runs `script`. Returns its config. */
function writePlugin(script: string, overrides: Partial<ExecPlugin> = {}): Partial<ResolvedContext> {
  const prelude =
    "const fs = require('fs'), tempPath = name => __dirname + '/' + name; fs.appendFileSync(tempPath('runs'), 'run\\n')"
  writeFileSync(tempPath('plugin.cjs'), `${prelude};\n${script}`)
  const exec: ExecPlugin = {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: process.execPath,
    env: [],
    installHint: '',
    provideClusterInfo: false,
    interactiveMode: 'IfAvailable',
    clusterInfo: {},
    ...overrides,
    args: [tempPath('plugin.cjs'), ...(overrides.args ?? [])],
  }
  return { authentication: { type: 'exec', plugin: exec } }
}
const countPluginRuns = () => {
  try {
    return readFileSync(tempPath('runs'), 'utf8').trim().split('\n').length
  } catch {
    return 0
  }
}
/** Returns a script that prints an ExecCredential. `status` is a JavaScript expression. */
const printCredential = (status: string) =>
  `console.log(JSON.stringify({ apiVersion: 'client.authentication.k8s.io/v1', kind: 'ExecCredential', status: ${status} }))`
/** Runs the script with the first line of input in `line`. Exits with 7 if there is no input. */
const onInput = (script: string) =>
  `process.exitCode = 7; process.stdin.once('data', data => { const line = String(data).trim(); ${script}; process.exitCode = 0; process.stdin.destroy() })`
const keepRunning = 'setInterval(() => {}, 1000)'

test('basic credentials are sent as UTF-8', async () => {
  await waitForState(openSession({ authentication: { type: 'basic', username: 'jürgen', password: 'a:b' } }))
  expect(authHeaders()[0]).toBe(`Basic ${Buffer.from('jürgen:a:b').toString('base64')}`)
})

test('rereads the token file within a minute', async () => {
  writeFileSync(tempPath('token'), 'one\n')
  const clock = new TestClock()
  const session = openSession(
    { authentication: { type: 'tokenFile', file: tempPath('token'), fallback: '' } },
    { clock },
  )
  await waitForState(session)
  writeFileSync(tempPath('token'), 'two\n')
  await getVersion(session)
  clock.advance(60_000)
  await getVersion(session)
  expect(authHeaders()[0]).toBe('Bearer one')
  expect(authHeaders().at(-1)).toBe('Bearer two')
})

test('rereads the token file after a 401 and retries', async () => {
  writeFileSync(tempPath('token'), 'one')
  const session = openSession({
    authentication: { type: 'tokenFile', file: tempPath('token'), fallback: '' },
  })
  await waitForState(session, ({ userName }) => userName !== undefined)
  acceptOnly('two')
  writeFileSync(tempPath('token'), 'two')
  await getVersion(session)
  expect(authHeaders().slice(-2)).toEqual(['Bearer one', 'Bearer two'])
  expect(session.state.get().phase).toBe('ready')
})

test('recovers from loginNeeded when the token file changes', async () => {
  writeFileSync(tempPath('token'), 'one')
  acceptOnly('two')
  const clock = new TestClock(50)
  const session = openSession(
    { authentication: { type: 'tokenFile', file: tempPath('token'), fallback: '' } },
    { clock },
  )
  expect((await waitForState(session)).phase).toBe('loginNeeded')
  writeFileSync(tempPath('token'), 'two')
  await waitForState(session, ({ phase }) => phase === 'ready')
})

test('reports a missing token file unless there is a fallback token', async () => {
  const file = tempPath('missing')
  const state = await waitForState(openSession({ authentication: { type: 'tokenFile', file, fallback: '' } }))
  expect(state.reason).toMatchObject({ kind: 'badConfig', message: expect.stringContaining(file) })
  await waitForState(openSession({ authentication: { type: 'tokenFile', file, fallback: 'fallback-token' } }))
  expect(authHeaders()[0]).toBe('Bearer fallback-token')
})

test('a plugin runs once for many requests', async () => {
  const session = openSession(writePlugin(printCredential('{"token":"t"}')))
  await Promise.all([waitForState(session), ...Array.from({ length: 20 }, () => getVersion(session))])
  expect(countPluginRuns()).toBe(1)
  expect(new Set(authHeaders())).toEqual(new Set(['Bearer t']))
})

test('a plugin runs again when its credential is about to expire', async () => {
  const clock = new TestClock()
  const expiresAt = new Date(Date.now() + 60_000).toISOString()
  const session = openSession(
    writePlugin(printCredential(`{"token":"t","expirationTimestamp":"${expiresAt}"}`)),
    {
      clock,
    },
  )
  await waitForState(session, ({ userName }) => userName !== undefined)
  expect(countPluginRuns()).toBe(1)
  clock.advance(51_000)
  await getVersion(session)
  await getVersion(session)
  expect(countPluginRuns()).toBe(2)
})

test('reruns the plugin once for concurrent 401 responses', async () => {
  const script = printCredential(
    "{ token: 't' + fs.readFileSync(tempPath('runs'), 'utf8').match(/run/g).length }",
  )
  const session = openSession(writePlugin(script))
  await waitForState(session, ({ userName }) => userName !== undefined)
  acceptOnly('t2')
  await Promise.all(Array.from({ length: 10 }, () => getVersion(session)))
  expect(countPluginRuns()).toBe(2)
  acceptOnly('none')
  await expect(getVersion(session)).rejects.toMatchObject({ body: { kind: 'loginNeeded' } })
  expect(session.state.get().phase).toBe('loginNeeded')
  const runCount = countPluginRuns()
  session.wake()
  await expect(getVersion(session)).rejects.toMatchObject({ body: { kind: 'loginNeeded' } })
  expect(countPluginRuns()).toBe(runCount)
})

test('passes cluster info, arguments and environment variables to the plugin', async () => {
  writeFileSync(tempPath('ca'), 'PEM')
  const overrides = writePlugin(
    `fs.writeFileSync(tempPath('info'), process.env.KUBERNETES_EXEC_INFO)
    fs.writeFileSync(tempPath('env'), process.env.A + '-' + process.argv[2])
    ${printCredential('{"token":"t"}')}`,
    {
      args: ['x y'],
      env: [{ name: 'A', value: 'b c' }],
      provideClusterInfo: true,
      clusterInfo: {
        server: 'https://c',
        'certificate-authority': tempPath('ca'),
        config: { audience: 'z' },
      },
    },
  )
  await waitForState(openSession({ ...overrides, tls: { serverName: '', insecure: false } }))
  expect(readFileSync(tempPath('env'), 'utf8')).toBe('b c-x y')
  expect(JSON.parse(readFileSync(tempPath('info'), 'utf8'))).toEqual({
    apiVersion: 'client.authentication.k8s.io/v1',
    kind: 'ExecCredential',
    spec: { interactive: true, cluster: { server: 'https://c', config: { audience: 'z' } } },
  })
})

test.each([
  [
    'fails',
    'console.error("access denied"); process.exitCode = 3',
    {},
    /plugin\.cjs exited with code 3/,
    /access denied/,
  ],
  ['prints nothing', '', {}, /output is empty/, null],
  ['prints invalid JSON', 'console.log("hello")', {}, /not a JSON/, null],
  ['prints another kind', `console.log('{"kind":"Pod"}')`, {}, /kind is Pod/, null],
  [
    'prints another version',
    printCredential('{"token":"t"}').replace('/v1', '/v1beta1'),
    {},
    /v1beta1 instead of/,
    null,
  ],
  ['prints an empty status', printCredential('{}'), {}, /neither a token/, null],
  [
    'prints a certificate without a key',
    printCredential('{"clientCertificateData":"x"}'),
    {},
    /must both be set/,
    null,
  ],
  [
    'is not installed',
    '',
    { command: 'no-such-plugin', installHint: 'Get it at example.com' },
    /no-such-plugin.*was not found/,
    /Get it at example\.com/,
  ],
  [
    'is killed',
    'process.kill(process.pid, 9)',
    {},
    process.platform === 'win32' ? /exited with code 1/ : /terminated by SIGKILL/,
    null,
  ],
] as const)('reports a plugin that %s', async (_name, script, overrides, message, cause) => {
  const { phase, reason } = await waitForState(openSession(writePlugin(script, overrides)))
  expect(phase).toBe('loginNeeded')
  expect(reason?.message).toMatch(message)
  if (cause) expect(reason?.causes?.join('\n')).toMatch(cause)
  expect(server.requests).toEqual([])
})

test("redacts tokens in a failing plugin's output", async () => {
  const jwt = `eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ4In0.c2lnbmF0dXJl`
  const { reason } = await waitForState(
    openSession(writePlugin(`console.error('token: ${jwt}'); process.exitCode = 1`)),
  )
  expect(JSON.stringify(reason)).not.toContain(jwt)
})

const { signal } = new AbortController()

function openWithPrompt(context: Partial<ResolvedContext>) {
  const signIns = new SignIns()
  const session = openSession(context, { signIns })
  const waitForPrompt = async (): Promise<number> => {
    await expect.poll(() => signIns.running.get()[0]?.output.length).toBeGreaterThan(0)
    return signIns.running.get()[0]!.id
  }
  return { signIns, session, waitForPrompt }
}

test.each(['IfAvailable', 'Always'])(
  'passes user input to a plugin with interactiveMode %s',
  async interactiveMode => {
    const script = `console.error('https://login.test/a'); ${onInput(printCredential('{ token: line }'))}`
    const { signIns, session, waitForPrompt } = openWithPrompt(writePlugin(script, { interactiveMode }))
    const id = await waitForPrompt()
    expect(['a', 'b'].map(page => signIns.hasLink(`https://login.test/${page}`))).toEqual([true, false])
    await signIns.handlers['signIns.input']({ id, line: '123456' }, signal)
    await waitForState(session)
    expect(authHeaders()[0]).toBe('Bearer 123456')
    expect(signIns.hasLink('https://login.test/a')).toBe(false)
  },
)

test('passes no input to a plugin with interactiveMode Never', async () => {
  const { reason } = await waitForState(openSession(writePlugin(onInput(''), { interactiveMode: 'Never' })))
  expect(reason?.message).toContain('exited with code 7')
})

test('does not rerun the plugin after a canceled sign-in, even if no request was waiting', async () => {
  const { signIns, session, waitForPrompt } = openWithPrompt(writePlugin(printCredential('{"token":"t"}')))
  await waitForState(session, ({ userName }) => userName !== undefined)
  writePlugin(`console.error('Code:'); ${onInput('')}`)
  acceptOnly('other')
  const controller = new AbortController()
  const request = session.request(getRequest('/version', { signal: controller.signal }))
  const id = await waitForPrompt()
  controller.abort()
  await expect(request).rejects.toThrow()
  await signIns.handlers['signIns.cancel']({ id }, signal)
  await waitForState(session, ({ phase }) => phase === 'loginNeeded')
  await expect(getVersion(session)).rejects.toThrow('canceled')
  expect(countPluginRuns()).toBe(2)
})

test('canceling a sign-in stops the plugin and its children', async () => {
  const script = `const { pid } = require('child_process').spawn(process.execPath, ['-e', '${keepRunning}'])
    fs.writeFileSync(tempPath('child'), String(pid))
    console.error('waiting')`
  const { signIns, session, waitForPrompt } = openWithPrompt(writePlugin(script))
  await signIns.handlers['signIns.cancel']({ id: await waitForPrompt() }, signal)
  expect((await waitForState(session)).reason?.message).toBe('Sign-in was canceled.')
  const childPid = Number(readFileSync(tempPath('child'), 'utf8'))
  await expect.poll(() => isRunning(childPid)).toBe(false)
})

test('stops a running plugin when the session closes', async () => {
  const session = openSession(
    writePlugin(`fs.writeFileSync(tempPath('pid'), String(process.pid)); ${keepRunning}`),
  )
  await expect.poll(countPluginRuns).toBe(1)
  await expect.poll(() => readFileSync(tempPath('pid'), 'utf8')).not.toBe('')
  const pid = Number(readFileSync(tempPath('pid'), 'utf8'))
  session.close()
  await expect.poll(() => isRunning(pid)).toBe(false)
})

/** Zombie processes count as exited. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return process.platform !== 'linux' || !/^\d+ \(.*\) [ZX]/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return false
  }
}

test('uses a client certificate returned by the plugin', async () => {
  const ca = new TestCa()
  const serverKeyPair = ca.issue('IP:127.0.0.1')
  const clientKeyPair = ca.issue('', { subject: '/CN=jane' })
  const tlsServer = await new TestServer({ ...serverKeyPair, ca: ca.pair.cert }).listen()
  servers.push(tlsServer)
  writeFileSync(
    tempPath('out'),
    JSON.stringify({
      apiVersion: 'client.authentication.k8s.io/v1',
      kind: 'ExecCredential',
      status: { clientCertificateData: clientKeyPair.cert, clientKeyData: clientKeyPair.key },
    }),
  )
  const session = openSession({
    ...writePlugin("process.stdout.write(fs.readFileSync(tempPath('out')))"),
    server: `https://127.0.0.1:${tlsServer.port}`,
    tls: {
      ca: { type: 'data', base64: Buffer.from(ca.pair.cert).toString('base64') },
      serverName: '',
      insecure: false,
    },
  })
  expect((await waitForState(session)).phase).toBe('ready')
  expect(tlsServer.requests[0]).toMatchObject({ client: 'jane' })
  expect(tlsServer.requests[0]?.headers.authorization).toBeUndefined()
})

test.skipIf(process.platform === 'win32')(
  "finds a plugin that is only on the login shell's PATH",
  async () => {
    writeFileSync(tempPath('.profile'), `PATH=${folder}:/bin`)
    const pluginPath = await createPluginPathLoader(
      { PATH: '/bin', SHELL: '/bin/sh', HOME: folder },
      systemClock,
    )()
    expect(pluginPath).toBe(`/bin:${folder}`)
    symlinkSync(process.execPath, tempPath('plugin'))
    const session = openSession(writePlugin(printCredential('{"token":"t"}'), { command: 'plugin' }), {
      pluginPath,
    })
    expect((await waitForState(session)).phase).toBe('ready')
  },
)

test.skipIf(process.platform === 'win32')(
  'reads the login environment only when started from a launcher',
  async () => {
    const env = { PATH: '/usr/bin:/bin', SHELL: '/bin/sh', HOME: folder }
    writeFileSync(tempPath('.profile'), 'echo Welcome; export KUBECONFIG=/a:/b NOTE="x\nKUBECONFIG=y"')
    expect(await loadShellEnvironment(env, 'darwin', systemClock)).toMatchObject({
      KUBECONFIG: '/a:/b',
      NOTE: 'x\nKUBECONFIG=y',
    })
    expect(await loadShellEnvironment({ ...env, TERM: 'xterm' }, 'darwin', systemClock)).toEqual({})
    expect(await loadShellEnvironment(env, 'win32', systemClock)).toEqual({})
    writeFileSync(tempPath('.profile'), 'sleep 100')
    expect(await loadShellEnvironment(env, 'linux', new TestClock(20))).toBeNull()
  },
)
