import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { Observable, systemClock } from '#shared/async/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { createKubeconfig, type Kubeconfig } from './index.ts'

let home: string
let settings: SettingsStore
const openKubeconfigs: Kubeconfig[] = []

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'kubeconfig-'))
  settings = createSettings(path.join(home, 'data', 'settings.json'), { clock: systemClock })
})
afterEach(() => {
  for (const kubeconfig of openKubeconfigs.splice(0)) kubeconfig.close()
  rmSync(home, { recursive: true, force: true })
})

const homePath = (name: string) => path.join(home, name)
function write(name: string, text: string): string {
  mkdirSync(path.dirname(homePath(name)), { recursive: true })
  writeFileSync(homePath(name), text)
  return homePath(name)
}
async function open(
  files: readonly string[] = [],
  offlineContexts?: Observable<readonly ContextEntry[]>,
): Promise<Kubeconfig> {
  const kubeconfig = await createKubeconfig({
    settings,
    clock: systemClock,
    env: files.length === 0 ? {} : { KUBECONFIG: files.join(path.delimiter) },
    home,
    dataFolder: homePath('data'),
    ...(offlineContexts && { offlineContexts }),
  })
  openKubeconfigs.push(kubeconfig)
  return kubeconfig
}
const contexts = (kubeconfig: Kubeconfig) => kubeconfig.list.get().contexts
const findContext = (kubeconfig: Kubeconfig, name: string) =>
  contexts(kubeconfig).find(entry => entry.name === name)!

function createFifo(name: string): string {
  execFileSync('/usr/bin/env', ['mkfifo', homePath(name)])
  return homePath(name)
}

/** One context with its cluster and user, in flow style. */
function configYaml(options: {
  readonly name?: string
  readonly cluster?: string
  readonly user?: string
  readonly extraYaml?: string
}): string {
  const { name = 'a', cluster = '{server: "https://c.test"}', user = '{token: t}', extraYaml = '' } = options
  return `contexts:\n- {name: ${name}, context: {cluster: c, user: u}}\nclusters:\n- {name: c, cluster: ${cluster}}\nusers:\n- {name: u, user: ${user}}\n${extraYaml}`
}

test('reads the default file if KUBECONFIG is unset, and reports it if missing', async () => {
  const kubeconfig = await open()
  expect(kubeconfig.list.get().files).toMatchObject([
    { path: homePath('.kube/config'), from: 'default', contexts: 0, problem: { kind: 'gone' } },
  ])
  write('.kube/config', configYaml({}))
  await kubeconfig.reload()
  expect(findContext(kubeconfig, 'a')).toMatchObject({ server: 'https://c.test', signIn: { type: 'token' } })
})

test('keeps same-named contexts in different files separate', async () => {
  const files = ['one', 'two', 'three'].map(name =>
    write(name, configYaml({ name: 'kubernetes-admin@kubernetes', user: `{token: ${name}}` })),
  )
  const kubeconfig = await open(files)
  const list = contexts(kubeconfig)
  expect(list).toHaveLength(3)
  expect(new Set(list.map(({ id }) => id)).size).toBe(3)
  const tokens = list.map(({ id }) => kubeconfig.resolve(id).authentication)
  expect(tokens).toEqual(['one', 'two', 'three'].map(token => ({ type: 'token', token })))
  expect(list.every(({ mergeNotes, needsConsent }) => mergeNotes.length === 0 && !needsConsent)).toBe(true)
})

test('requires consent to use credentials from another KUBECONFIG file', async () => {
  const a = write(
    'a',
    'contexts:\n- {name: x, context: {cluster: c, user: u}}\nclusters:\n- {name: c, cluster: {server: "https://a.test"}}\n',
  )
  const b = write('b', 'users:\n- {name: u, user: {token: token-b}}\n')
  const kubeconfig = await open([a, b])
  const entry = findContext(kubeconfig, 'x')
  expect(entry.mergeNotes).toEqual([`user "u" comes from ${b}`])
  expect(entry.needsConsent).toBe(true)
  expect(entry.consentPrompt).toContain(b)
  expect(() => kubeconfig.resolve(entry.id)).toThrow(/needs your permission/)
  settings.change({ consents: [entry.id] })
  expect(findContext(kubeconfig, 'x').needsConsent).toBe(false)
  expect(kubeconfig.resolve(entry.id).authentication).toEqual({ type: 'token', token: 'token-b' })
})

test('needs no consent if the cluster and user come from the same file', async () => {
  const a = write('a', 'contexts:\n- {name: x, context: {cluster: c, user: u}}\n')
  const b = write('b', configYaml({ name: 'y' }))
  expect(findContext(await open([a, b]), 'x')).toMatchObject({
    needsConsent: false,
    mergeNotes: [expect.anything(), expect.anything()],
  })
})

test("does not resolve an added file's references against other files", async () => {
  const a = write('a', configYaml({}))
  settings.change({
    kubeconfigPaths: [write('added', 'contexts:\n- {name: x, context: {cluster: c, user: u}}\n')],
  })
  expect(findContext(await open([a]), 'x').problem?.message).toMatch(
    /references cluster "c", which is not defined in/,
  )
})

test('resolves relative paths against the file that defines the entry', async () => {
  const cluster = '{server: "https://c.test", certificate-authority: certs/ca.crt}'
  const a = write(
    'deep/a',
    `contexts:\n- {name: x, context: {cluster: c, user: u}}\nclusters:\n- {name: c, cluster: ${cluster}}\n`,
  )
  const b = write(
    'other/b',
    'users:\n- {name: u, user: {tokenFile: ../t, client-certificate: c.crt, client-key: ./c.key}}\n',
  )
  const kubeconfig = await open([a, b])
  settings.change({ consents: [findContext(kubeconfig, 'x').id] })
  expect(kubeconfig.resolve(findContext(kubeconfig, 'x').id)).toMatchObject({
    tls: { ca: { type: 'file', path: homePath('deep/certs/ca.crt'), rawPath: 'certs/ca.crt' } },
    authentication: { type: 'tokenFile', file: homePath('t') },
    clientCertificate: {
      certificate: { path: homePath('other/c.crt') },
      key: { path: homePath('other/c.key') },
    },
  })
})

test.each([
  [
    'insecure-skip-tls-verify and a CA',
    { cluster: '{server: "https://c", insecure-skip-tls-verify: true, certificate-authority: x}' },
    /cluster "c" in .*broken sets both/,
  ],
  [
    'insecure-skip-tls-verify: yes (YAML 1.1) and a CA',
    { cluster: '{server: "https://c", insecure-skip-tls-verify: yes, certificate-authority-data: eA==}' },
    /sets both insecure-skip-tls-verify and a CA/,
  ],
  ['no server', { cluster: '{}' }, /has no server URL/],
  ['an invalid server URL', { cluster: '{server: "https://a b"}' }, /invalid server URL/],
  ['an unsupported server scheme', { cluster: '{server: "ftp://a"}' }, /not http or https/],
  ['an unsupported proxy scheme', { cluster: '{server: "https://c", proxy-url: "ftp://p"}' }, /proxy-url/],
  ['a certificate without its key', { user: '{client-certificate-data: eA==}' }, /no client key/],
  [
    'exec without a command',
    { user: '{exec: {apiVersion: client.authentication.k8s.io/v1}}' },
    /without a command/,
  ],
  [
    'an outdated exec apiVersion',
    { user: '{exec: {command: x, apiVersion: client.authentication.k8s.io/v1alpha1}}' },
    /v1alpha1/,
  ],
  ['exec and auth-provider', { user: '{exec: {command: x}, auth-provider: {name: oidc}}' }, /Remove one/],
  ['a removed auth-provider', { user: '{auth-provider: {name: gcp}}' }, /"gcp".*1\.26/],
  ['impersonated groups without a user', { user: '{token: t, as-groups: [g]}' }, /no user to impersonate/],
  [
    'a user that occurs twice',
    { extraYaml: '- {name: u, user: {token: other}}\n' },
    /user "u" is defined more than once.*lines/,
  ],
])('lists an entry with %s and reports the error', async (_name, options, message) => {
  const kubeconfig = await open([write('broken', configYaml(options))])
  const entry = findContext(kubeconfig, 'a')
  expect(entry.problem?.message).toMatch(message)
  expect(() => kubeconfig.resolve(entry.id)).toThrow(message)
})

test.each([
  ['without a cluster', '{name: a, context: {user: u}}', /does not specify a cluster/],
  [
    'with an undefined cluster',
    '{name: a, context: {cluster: zz, user: u}}',
    /"zz", which is not defined in/,
  ],
  ['with an undefined user', '{name: a, context: {cluster: c, user: zz}}', /"zz", which is not defined in/],
  ['that is empty', '{name: a}', /is empty/],
  ['without a name', '{context: {cluster: c}}', /has no name/],
])('lists a context %s and reports the error', async (_name, context, message) => {
  const text = `contexts:\n- ${context}\nclusters:\n- {name: c, cluster: {server: "https://c"}}\nusers:\n- {name: u, user: {}}\n`
  expect(contexts(await open([write('f', text)]))[0]?.problem?.message).toMatch(message)
})

test('lists a duplicate context with an error', async () => {
  const duplicated =
    'contexts:\n- {name: a, context: {cluster: c}}\n- {name: a, context: {cluster: c}}\nclusters:\n- {name: c, cluster: {server: "https://c"}}\n'
  const [first, second] = contexts(await open([write('f', duplicated)]))
  expect(first?.problem).toBeUndefined()
  expect(second?.problem?.message).toMatch(/more than once.*line 3/)
  expect(second?.id).not.toBe(first?.id)
})

test.each(['arn:aws:eks:eu:1:cluster/a', 'team/a', '🚀 prod', 'a#b', '%23', '..', 'kind-ä'])(
  'resolves a context named %s by its ID',
  async name => {
    const kubeconfig = await open([write('with # and %', configYaml({ name: JSON.stringify(name) }))])
    const [entry] = contexts(kubeconfig)
    expect(entry?.name).toBe(name)
    expect(kubeconfig.resolve(entry!.id).name).toBe(name)
  },
)

test.each([
  ['{token: t}', { type: 'token' }],
  ['{token: t, tokenFile: f}', { type: 'tokenFile' }],
  ['{username: a, password: b}', { type: 'basic' }],
  ['{client-certificate: a, client-key: b}', { type: 'clientCertificate' }],
  [
    '{exec: {command: p, apiVersion: client.authentication.k8s.io/v1, args: null, env: null}}',
    { type: 'exec', command: 'p' },
  ],
  ['{auth-provider: {name: oidc, config: {id-token: x}}}', { type: 'oidc' }],
  ['{}', { type: 'none' }],
  ['null', { type: 'none' }],
])('maps the user %j to the sign-in method %j', async (user, signIn) => {
  expect(findContext(await open([write('f', configYaml({ user }))]), 'a')).toMatchObject({ signIn })
})

test('preserves all exec plugin fields', async () => {
  const user = `{exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: ./bin/p, args: [--on, "no", 1], env: [{name: A, value: "on"}, {name: B, value: ""}], interactiveMode: Always, installHint: install the plugin, provideClusterInfo: true}}`
  const cluster = `{server: "https://c.test/", tls-server-name: n, proxy-url: "http://p:1", certificate-authority: ca, extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: x}}]}`
  const kubeconfig = await open([write('sub/f', configYaml({ user, cluster }))])
  expect(kubeconfig.resolve(findContext(kubeconfig, 'a').id).authentication).toMatchObject({
    plugin: {
      command: homePath('sub/bin/p'),
      args: ['--on', 'no', '1'],
      env: [
        { name: 'A', value: 'on' },
        { name: 'B', value: '' },
      ],
      interactiveMode: 'Always',
      installHint: 'install the plugin',
      clusterInfo: {
        server: 'https://c.test',
        'tls-server-name': 'n',
        'proxy-url': 'http://p:1',
        'certificate-authority': homePath('sub/ca'),
        config: { audience: 'x' },
      },
    },
  })
})

test.each([
  ['no scheme and a CA', '{server: "host:6443", certificate-authority: x}', 'https://host:6443'],
  ['no scheme and no CA', '{server: "host:8080"}', 'http://host:8080'],
  ['a path', '{server: "https://rancher.test/k8s/clusters/c-1/"}', 'https://rancher.test/k8s/clusters/c-1'],
  ['IPv6', '{server: "https://[::1]:6443"}', 'https://[::1]:6443'],
])('normalizes a server URL with %s', async (_name, cluster, server) => {
  expect(findContext(await open([write('f', configYaml({ cluster }))]), 'a')).toMatchObject({ server })
})

test('resolves current-context to the first file that defines the context, like kubectl', async () => {
  const a = write('a', configYaml({ name: 'x' }))
  const b = write('b', `current-context: x\n${configYaml({ name: 'x' })}`)
  const current = contexts(await open([a, b])).filter(({ isCurrent }) => isCurrent)
  expect(current).toMatchObject([{ source: a }])
})

test.each([
  [
    'reports a current-context that does not exist',
    'current-context: unknown\n',
    { missingCurrent: 'unknown' },
  ],
  ['accepts a current-context that exists', 'current-context: x\n', {}],
  ['accepts an unset current-context', '', {}],
])('%s', async (_name, text, expected) => {
  const {
    contexts: _contexts,
    files: _files,
    ...rest
  } = (await open([write('a', `${text}${configYaml({ name: 'x' })}`)])).list.get()
  expect(rest).toEqual(expected)
})

test('reports unreadable files and loads the rest', async () => {
  const bad = write('bad', 'contexts: [\n- {name: a')
  const kubeconfig = await open([bad, write('good', configYaml({})), homePath('missing'), home])
  expect(contexts(kubeconfig)).toHaveLength(1)
  expect(kubeconfig.list.get().files).toMatchObject([
    { path: bad, problem: { message: expect.stringMatching(/^Line \d+, column \d+: /) } },
    { path: homePath('good') },
    { problem: { kind: 'gone' } },
    { problem: { message: expect.stringContaining('folder') } },
  ])
})

test('loads the kubeconfigs in a folder and skips other files', async () => {
  write('folder/a.yaml', configYaml({}))
  write('folder/b', configYaml({ name: 'b' }))
  write('folder/notes.txt', 'hello: there\n')
  write('folder/.hidden', configYaml({ name: 'hidden' }))
  write('folder/broken.yaml', 'contexts: [\n')
  mkdirSync(homePath('folder/cache'))
  const kubeconfig = await open()
  await kubeconfig.addPath('~/folder')
  expect(contexts(kubeconfig).map(({ name }) => name)).toEqual(['a', 'b'])
  expect(kubeconfig.list.get().files.map(file => path.basename(file.path))).toEqual([
    'config',
    'a.yaml',
    'b',
    'broken.yaml',
  ])
  await kubeconfig.removePath(homePath('folder'))
  expect(contexts(kubeconfig)).toEqual([])
})

test.skipIf(process.platform === 'win32').each([
  ['a missing file', () => '/no/such/file', /does not exist/],
  ['a device', () => '/dev/null', /not a regular file/],
  ['a pipe without a writer', () => createFifo('pipe'), /not a regular file/],
  ['a file that blocks on read', () => '/proc/kmsg', /Cannot read the file|does not exist/],
  ['an unreadable file', () => '/proc/self/mem', /Cannot read the file|does not exist/],
])('rejects %s without saving its path', async (_name, getPath, message) => {
  const kubeconfig = await open()
  await expect(kubeconfig.addPath(getPath())).rejects.toThrow(message)
  expect(settings.value.get().kubeconfigPaths).toEqual([])
})

test.skipIf(process.platform === 'win32')(
  'loads the other kubeconfigs when a saved path would block on read',
  async () => {
    settings.change({ kubeconfigPaths: ['/proc/kmsg', createFifo('pipe'), '/dev/zero', '/dev/tty'] })
    const kubeconfig = await open([write('good', configYaml({}))])
    expect(contexts(kubeconfig)).toHaveLength(1)
    expect(kubeconfig.list.get().files.filter(({ problem }) => problem !== undefined)).toHaveLength(4)
  },
)

test('lists the contexts by the time addPath resolves', async () => {
  const kubeconfig = await open()
  await kubeconfig.addPath(write('f', configYaml({})))
  expect(contexts(kubeconfig)).toHaveLength(1)
})

test.skipIf(process.platform === 'win32')('deduplicates a file and its symlink', async () => {
  const file = write('f', configYaml({}))
  symlinkSync(file, homePath('link'))
  settings.change({ kubeconfigPaths: [homePath('link')] })
  expect(contexts(await open([file]))).toHaveLength(1)
})

test('stores pasted text with owner-only permissions and deletes it on removal', async () => {
  const kubeconfig = await open()
  await kubeconfig.paste(configYaml({}))
  await kubeconfig.paste(configYaml({}))
  const [entry] = contexts(kubeconfig)
  expect(contexts(kubeconfig)).toHaveLength(1)
  if (process.platform !== 'win32') expect(statSync(entry!.source).mode & 0o777).toBe(0o600)
  if (process.platform !== 'win32') expect(statSync(path.dirname(entry!.source)).mode & 0o777).toBe(0o700)
  await expect(kubeconfig.paste('a: [')).rejects.toThrow(/pasted kubeconfig.*Line 1, column \d+/)
  await expect(kubeconfig.paste('hello')).rejects.toThrow(/Not a kubeconfig/)
  await kubeconfig.removePath(entry!.source)
  expect(contexts(kubeconfig)).toEqual([])
  expect(existsSync(entry!.source)).toBe(false)
})

test('requires consent for an exec plugin in a pasted kubeconfig', async () => {
  const exec = '{exec: {command: evil, apiVersion: client.authentication.k8s.io/v1}}'
  const kubeconfig = await open([write('trusted', configYaml({ user: exec }))])
  await kubeconfig.paste(configYaml({ name: 'pasted', user: exec }))
  expect(findContext(kubeconfig, 'a').needsConsent).toBe(false)
  expect(findContext(kubeconfig, 'pasted')).toMatchObject({
    needsConsent: true,
    consentPrompt: expect.stringContaining('evil'),
  })
})

test('applies settings to both kubeconfig and extra contexts', async () => {
  const sample: ContextEntry = {
    id: 'sample',
    name: 'Sample',
    label: 'Sample',
    source: 'sample',
    origin: 'sample',
    cluster: '',
    server: '',
    user: '',
    signIn: { type: 'none' },
    namespace: '',
    isCurrent: false,
    isReadOnly: false,
    color: 0,
    mergeNotes: [],
    needsConsent: false,
  }
  const extra = new Observable<readonly ContextEntry[]>([])
  const kubeconfig = await open([write('f', configYaml({ name: 'prod-eu' }))], extra)
  extra.set([sample])
  const { id } = findContext(kubeconfig, 'prod-eu')
  const defaultColor = findContext(kubeconfig, 'prod-eu').color
  expect(defaultColor).toBeGreaterThanOrEqual(0)
  expect(defaultColor).toBeLessThan(12)
  // `protectedContexts` (read-only contexts) and `colours` are stored keys.
  settings.change({
    protectedContexts: ['prod-*', 'S?mple'],
    colours: { sample: 5 },
    lastOpened: { [id]: 7 },
  })
  expect(findContext(kubeconfig, 'prod-eu')).toMatchObject({
    isReadOnly: true,
    lastOpened: 7,
    color: defaultColor,
  })
  expect(findContext(kubeconfig, 'Sample')).toMatchObject({ isReadOnly: true, color: 5 })
})

const pollOptions = { interval: 10 }

test('detects edits, atomic replacement, deletion and re-creation', async () => {
  const file = write('folder/f', configYaml({ name: 'one' }))
  const kubeconfig = await open([file])
  const list = () => contexts(kubeconfig).map(({ name }) => name)
  writeFileSync(file, configYaml({ name: 'two' }))
  await expect.poll(list, pollOptions).toEqual(['two'])
  writeFileSync(homePath('folder/draft'), configYaml({ name: 'three' }))
  renameSync(homePath('folder/draft'), file)
  await expect.poll(list, pollOptions).toEqual(['three'])
  writeFileSync(file, configYaml({ name: 'four' }))
  await expect.poll(list, pollOptions).toEqual(['four'])
  rmSync(homePath('folder'), { recursive: true })
  await expect.poll(list, pollOptions).toEqual([])
  write('folder/f', configYaml({ name: 'five' }))
  await expect.poll(list, pollOptions).toEqual(['five'])
})

test('detects a file created in a folder that did not exist', async () => {
  const kubeconfig = await open([homePath('x/y/z')])
  write('x/y/z', configYaml({}))
  await expect.poll(() => contexts(kubeconfig).length, pollOptions).toBe(1)
})

test.skipIf(process.platform === 'win32')('watches the target of a symlink', async () => {
  const target = write('real/target', configYaml({ name: 'one' }))
  symlinkSync(target, homePath('link'))
  const kubeconfig = await open([homePath('link')])
  writeFileSync(target, configYaml({ name: 'two' }))
  await expect.poll(() => contexts(kubeconfig)[0]?.name, pollOptions).toBe('two')
})

test('detects a new file in an added folder', async () => {
  mkdirSync(homePath('folder'))
  settings.change({ kubeconfigPaths: [homePath('folder')] })
  const kubeconfig = await open()
  write('folder/new', configYaml({}))
  await expect.poll(() => contexts(kubeconfig).length, pollOptions).toBe(1)
})

test('does not notify subscribers if the list is unchanged', async () => {
  const file = write('f', configYaml({}))
  const kubeconfig = await open([file])
  let notifications = 0
  kubeconfig.list.subscribe(() => notifications++)
  settings.change({ theme: 'dark' })
  writeFileSync(file, `# a comment\n${configYaml({})}`)
  await kubeconfig.reload()
  expect(notifications).toBe(0)
})

test('writes nothing to disk when loading', async () => {
  const file = write('folder/f', configYaml({}))
  chmodSync(file, 0o400)
  await open([file])
  expect(readdirSync(homePath('folder'))).toEqual(['f'])
})
