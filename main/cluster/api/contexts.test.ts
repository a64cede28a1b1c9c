import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createKubeconfig, type Kubeconfig } from '#main/cluster/kubeconfig/index.ts'
import { openSession } from '#main/cluster/session/index.ts'
import { silentLog } from '#main/platform/diagnostics/log.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { TestCa, TestServer } from '#test/support/session/index.ts'
import { Contexts, type ContextsDependencies, contextHandlers } from './index.ts'

const ca = new TestCa()
const keyPair = ca.issue('IP:127.0.0.1')

let folder: string
let settings: SettingsStore
let kubeconfig: Kubeconfig
let contexts: Contexts
let deps: ContextsDependencies
let servers: TestServer[]
let activeWatches = 0

const tempPath = (name: string) => path.join(folder, name)
const hasPluginRun = () => existsSync(tempPath('runs'))
/** Context c0 uses `token`, c1 uses an exec plugin, and c2 uses a token file that does not exist. */
const kubeconfigYaml = (token: string) => {
  const names = servers.map((_server, index) => `c${index}`)
  return `contexts:\n${names.map(name => `- {name: ${name}, context: {cluster: ${name}, user: ${name}}}\n`).join('')}clusters:\n${servers
    .map(
      ({ port }, index) =>
        `- {name: c${index}, cluster: {server: "https://127.0.0.1:${port}", insecure-skip-tls-verify: true}}\n`,
    )
    .join(
      '',
    )}users:\n- {name: c0, user: {token: ${token}}}\n- {name: c1, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: ${JSON.stringify(process.execPath)}, args: ${JSON.stringify([tempPath('plugin.cjs')])}, interactiveMode: Never}}}\n- {name: c2, user: {tokenFile: missing}}\n`
}

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'contexts-'))
  servers = await Promise.all([0, 1, 2].map(() => new TestServer(keyPair).listen()))
  writeFileSync(tempPath('plugin.cjs'), "require('fs').writeFileSync(__dirname + '/runs', '')")
  writeFileSync(tempPath('config'), kubeconfigYaml('one'))
  settings = createSettings(tempPath('settings.json'), { clock: systemClock })
  kubeconfig = await createKubeconfig({
    settings,
    clock: systemClock,
    env: { KUBECONFIG: tempPath('config') },
    home: folder,
    dataFolder: tempPath('data'),
  })
  deps = {
    kubeconfig,
    clock: systemClock,
    resolveTarget: async context => ({ type: 'kubeconfig', resolved: kubeconfig.resolve(context) }),
    openSession: (entry, target) =>
      openSession({
        entry,
        target,
        settings,
        clock: systemClock,
        env: {},
        log: silentLog,
        random: Math.random,
      }),
    watchDiscovery: () => {
      activeWatches++
      return () => {
        activeWatches--
      }
    },
    onOpen: context => settings.change({ lastOpened: { [context]: 1 } }),
    onConsent: context => settings.change({ consents: [context] }),
    onInternalError: error => {
      throw error
    },
  }
  contexts = new Contexts(deps)
})
afterEach(async () => {
  contexts.closeAll()
  kubeconfig.close()
  for (const server of servers) await server.close()
  rmSync(folder, { recursive: true, force: true })
})
const idOf = (name: string) => kubeconfig.list.get().contexts.find(entry => entry.name === name)!.id
const getPhase = (name: string) => contexts.sessions.get().find(state => state.context === idOf(name))?.phase

test('connects only to the opened context, and runs no plugin while listing', async () => {
  await new Promise(resolve => setTimeout(resolve, 300))
  expect(servers.map(({ connections }) => connections)).toEqual([0, 0, 0])
  expect(hasPluginRun()).toBe(false)
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  expect(servers[0]?.requests[0]?.headers.authorization).toBe('Bearer one')
  expect(servers.slice(1).map(({ connections }) => connections)).toEqual([0, 0])
  expect(hasPluginRun()).toBe(false)
})

test('records lastOpened, reuses the client, and releases resources on close', async () => {
  const [api, second] = await Promise.all([contexts.open(idOf('c0')), contexts.open(idOf('c0'))])
  expect(second).toBe(api)
  expect(contexts.get(idOf('c0'))).toBe(api)
  expect(kubeconfig.find(idOf('c0'))?.lastOpened).toBe(1)
  expect(activeWatches).toBe(1)
  await expect.poll(() => getPhase('c0')).toBe('ready')
  contexts.close(idOf('c0'))
  expect(activeWatches).toBe(0)
  expect(contexts.sessions.get()).toEqual([])
  expect(() => contexts.get(idOf('c0'))).toThrow(/not open/)
  await expect.poll(() => servers[0]?.openSockets).toBe(0)
})

test('applies changed credentials to an open context', async () => {
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  writeFileSync(tempPath('config'), kubeconfigYaml('two'))
  await expect.poll(() => servers[0]?.requests.at(-1)?.headers.authorization).toBe('Bearer two')
})

test('does not reconnect when another context changes', async () => {
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  writeFileSync(tempPath('config'), kubeconfigYaml('one').replace('tokenFile: missing', 'token: other'))
  await expect.poll(() => kubeconfig.find(idOf('c2'))?.signIn.type).toBe('token')
  expect(servers[0]?.requestsTo('/version')).toHaveLength(1)
})

const getEntryChange = (name: string) =>
  contexts.sessions.get().find(state => state.context.endsWith(`#${name}`))?.entryChange

test('reports changed credentials, but not a rewrite with the same entry', async () => {
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  writeFileSync(tempPath('config'), `${kubeconfigYaml('one')}\n# touched\ncurrent-context: c1\n`)
  await expect.poll(() => kubeconfig.find(idOf('c1'))?.isCurrent).toBe(true)
  expect(getEntryChange('c0')).toBeUndefined()
  expect(servers[0]?.requestsTo('/version')).toHaveLength(1)
  writeFileSync(tempPath('config'), kubeconfigYaml('two'))
  await expect.poll(() => getEntryChange('c0')).toMatchObject({ type: 'applied', parts: ['credentials'] })
})

test('reports a changed server and switches to it only after a reopen', async () => {
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  const movedConfig = kubeconfigYaml('one').replace(`:${servers[0]?.port}"`, `:${servers[2]?.port}"`)
  writeFileSync(tempPath('config'), movedConfig)
  await expect.poll(() => getEntryChange('c0')).toMatchObject({ type: 'changed', parts: ['server'] })
  expect(getPhase('c0')).toBe('ready')
  expect(servers[2]?.connections).toBe(0)
  writeFileSync(tempPath('config'), kubeconfigYaml('one'))
  await expect.poll(() => getEntryChange('c0')).toBeUndefined()
  writeFileSync(tempPath('config'), movedConfig)
  await expect.poll(() => getEntryChange('c0')).toMatchObject({ type: 'changed' })
  contexts.close(idOf('c0'))
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  expect(getEntryChange('c0')).toBeUndefined()
  expect(servers[2]?.connections).toBeGreaterThan(0)
})

test('applies a changed server if the context never connected', async () => {
  const broken = kubeconfigYaml('one').replace(`:${servers[0]?.port}"`, ':1"')
  writeFileSync(tempPath('config'), broken)
  await expect.poll(() => kubeconfig.find(idOf('c0'))?.server).toContain(':1')
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('unreachable')
  writeFileSync(tempPath('config'), kubeconfigYaml('one'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
})

test('keeps a renamed context connected, and reports renamed and invalid entries', async () => {
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  const contextId = contexts.sessions.get()[0]!.context
  writeFileSync(
    tempPath('config'),
    kubeconfigYaml('one').replace('- {name: c0, context', '- {name: renamed, context'),
  )
  await expect
    .poll(() => getEntryChange('c0'))
    .toMatchObject({ type: 'gone', entry: { name: 'c0' }, renamedTo: contextId.replace('#c0', '#renamed') })
  expect(contexts.get(contextId).session.state.get().phase).toBe('ready')
  writeFileSync(tempPath('config'), kubeconfigYaml('one'))
  await expect.poll(() => getEntryChange('c0')).toBeUndefined()
  writeFileSync(
    tempPath('config'),
    kubeconfigYaml('one').replace('cluster: c0, user: c0', 'cluster: unknown, user: c0'),
  )
  await expect.poll(() => getEntryChange('c0')).toMatchObject({ type: 'broken' })
  contexts.close(contextId)
  expect(contexts.sessions.get()).toEqual([])
})

test('applies namespace and read-only settings to an open session', async () => {
  const { session } = await contexts.open(idOf('c0'))
  expect(session.knownNamespaces()).toEqual(['default'])
  settings.change({
    usedNamespaces: { [idOf('c0')]: ['shop'] },
    defaultNamespaces: { [idOf('c0')]: ['pay', 'shop'] },
  })
  expect(session.knownNamespaces()).toEqual(['default', 'pay', 'shop'])
  expect(session.isReadOnly).toBe(false)
  // `protectedIds` is the stored key for read-only contexts.
  settings.change({ protectedIds: [idOf('c0')] })
  expect(session.isReadOnly).toBe(true)
  expect(kubeconfig.find(idOf('c0'))?.isReadOnly).toBe(true)
})

test('cancels a pending open on close, and allows reopening', async () => {
  const opening = contexts.open(idOf('c0'))
  contexts.close(idOf('c0'))
  await expect(opening).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  expect(contexts.sessions.get()).toEqual([])
  await contexts.open(idOf('c0'))
  await expect.poll(() => getPhase('c0')).toBe('ready')
})

test('cancels only the first open in an open, close, open sequence', async () => {
  const first = contexts.open(idOf('c0'))
  contexts.close(idOf('c0'))
  const second = contexts.open(idOf('c0'))
  const [cancelled, opened] = await Promise.allSettled([first, second])
  expect(cancelled).toMatchObject({ status: 'rejected', reason: { body: { kind: 'cancelled' } } })
  expect(opened).toMatchObject({ status: 'fulfilled', value: contexts.get(idOf('c0')) })
  expect(await contexts.open(idOf('c0'))).toBe(contexts.get(idOf('c0')))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  contexts.close(idOf('c0'))
  expect(contexts.sessions.get()).toEqual([])
})

test('reports an unexpected error for one context and still updates the others', async () => {
  const errors: unknown[] = []
  const failingId = idOf('c1')
  let isBroken = false
  contexts.closeAll()
  contexts = new Contexts({
    ...deps,
    resolveTarget: context => {
      if (isBroken && context === failingId) throw new TypeError('unexpected failure')
      return deps.resolveTarget(context)
    },
    onInternalError: error => errors.push(error),
  })
  for (const name of ['c1', 'c0']) await contexts.open(idOf(name))
  await expect.poll(() => getPhase('c0')).toBe('ready')
  isBroken = true
  writeFileSync(tempPath('config'), kubeconfigYaml('two'))
  await expect.poll(() => servers[0]?.requests.at(-1)?.headers.authorization).toBe('Bearer two')
  expect(errors).toEqual([new TypeError('unexpected failure')])
})

test('reports connection errors per context and rejects unknown contexts', async () => {
  const handlers = contextHandlers(contexts, deps)
  const { signal } = new AbortController()
  await handlers['contexts.open']({ context: idOf('c2') }, signal)
  await expect.poll(() => getPhase('c2')).toBe('unreachable')
  await handlers['contexts.open']({ context: idOf('c1') }, signal)
  await expect.poll(() => getPhase('c1')).toBe('loginNeeded')
  await expect(handlers['contexts.open']({ context: 'unknown' }, signal)).rejects.toMatchObject({
    body: { kind: 'gone' },
  })
  writeFileSync(tempPath('missing'), 'token')
  await handlers['contexts.retry']({ context: idOf('c2') }, signal)
  await expect.poll(() => getPhase('c2')).toBe('ready')
})

test('rejects a pending open after closeAll', async () => {
  const opening = contexts.open(idOf('c0'))
  contexts.closeAll()
  await expect(opening).rejects.toThrow('not open')
  expect(contexts.sessions.get()).toEqual([])
  expect(servers[0]?.connections).toBe(0)
})
