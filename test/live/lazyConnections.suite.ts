/** No server may be contacted until a context is opened, and then only that context's server. */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'
import { reportBudget } from '../support/budget.ts'
import { reportFigure } from './figures.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const fileCount = 20
const contextsPerFile = 25

let cluster: Cluster
let app: RunningApp
let folder: string
let pluginLog: string
/** Accepts and counts connections, but never responds. */
let silentListener: Server
let connectionCount = 0
const openSockets = new Set<Socket>()

beforeAll(async () => {
  cluster = sharedCluster()
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-lazy-connections-'))
  pluginLog = join(folder, 'runs')
  await writeFile(pluginLog, '')
  silentListener = createServer(socket => {
    connectionCount++
    openSockets.add(socket.resume())
    socket.on('close', () => openSockets.delete(socket))
    socket.on('error', () => undefined)
  })
  await new Promise<void>(resolve => silentListener.listen(0, '127.0.0.1', resolve))
  await writePlugin('plugin', `printf '%s' '${credential}'`)
  await writePlugin('hanging', 'sleep 600')
  const paths = await Promise.all(Array.from({ length: fileCount }, (_, index) => writeKubeconfig(index)))
  app = await startGatehouse({ kubeconfig: paths.join(':') })
})
afterAll(async () => {
  await app?.stop()
  silentListener?.close()
  await rm(folder, { recursive: true, force: true })
})

const credential = JSON.stringify({
  apiVersion: 'client.authentication.k8s.io/v1',
  kind: 'ExecCredential',
  status: { token: 'admin-token' },
})

/** Writes an exec plugin that logs its first argument on each run. */
async function writePlugin(name: string, body: string): Promise<void> {
  await writeFile(join(folder, name), `#!/bin/sh\necho "$1" >> '${pluginLog}'\n${body}\n`, { mode: 0o755 })
}

const execUser = (plugin: string, name: string): object => ({
  exec: {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: join(folder, plugin),
    args: [name],
    interactiveMode: 'Never',
  },
})

const buildKubeconfig = (
  entries: readonly { readonly name: string; readonly server: object; readonly user: object }[],
): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: entries.map(({ name, server }) => ({ name, cluster: server })),
    users: entries.map(({ name, user }) => ({ name, user })),
    contexts: entries.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
  })

const silentServer = (): object => ({
  server: `https://127.0.0.1:${(silentListener.address() as { readonly port: number }).port}`,
})
const realServer = (): object => ({ server: cluster.server, 'certificate-authority': cluster.caFile })

/** Writes contexts that point to the silent server. The first file also has the special cases. */
async function writeKubeconfig(index: number): Promise<string> {
  const specialContexts = [
    { name: 'real', server: realServer(), user: execUser('plugin', 'real') },
    { name: 'second', server: realServer(), user: execUser('plugin', 'second') },
    { name: 'refusing', server: { server: 'https://127.0.0.1:1' }, user: execUser('plugin', 'refusing') },
    { name: 'hanging', server: realServer(), user: execUser('hanging', 'hanging') },
  ]
  const silentContexts = Array.from(
    { length: contextsPerFile - (index === 0 ? specialContexts.length : 0) },
    (_, position) => {
      const name = `silent-${index}-${position}`
      return { name, server: silentServer(), user: execUser('plugin', name) }
    },
  )
  const path = join(folder, `config-${index}`)
  await writeFile(
    path,
    buildKubeconfig(index === 0 ? [...specialContexts, ...silentContexts] : silentContexts),
  )
  return path
}

const readPluginRuns = async (): Promise<readonly string[]> =>
  (await readFile(pluginLog, 'utf8')).split('\n').filter(line => line !== '')

const wait = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))

const contextIdOf = (name: string): string => app.contexts.find(context => context.name === name)!.id

it('lists 500 contexts from 20 files without contacting a server or running a plugin', async () => {
  const list = await app.client
    .open('contexts.list', {})
    .until(({ contexts }) => contexts.length >= fileCount * contextsPerFile)
  const fromKubeconfig = list.contexts.filter(({ origin }) => origin === 'kubeconfig')
  reportFigure('contexts.listed', fromKubeconfig.length, 'contexts', String(fileCount * contextsPerFile))
  expect(fromKubeconfig.length).toBe(fileCount * contextsPerFile)
  expect(fromKubeconfig.filter(({ problem, needsConsent }) => problem !== undefined || needsConsent)).toEqual(
    [],
  )
  await wait(2000)
  reportFigure('contacts.before', connectionCount, 'connections', '0')
  reportFigure('plugins.before', (await readPluginRuns()).length, 'runs', '0')
  expect([connectionCount, await readPluginRuns()]).toEqual([0, []])
})

it('opening a context contacts only its server and runs only its plugin, once', async () => {
  const startedAt = performance.now()
  const { id } = await app.openContext('real')
  const elapsedMs = Math.round(performance.now() - startedAt)
  reportFigure('contexts.open', elapsedMs, 'ms', '<= 5000')
  const view = app.client.open(
    'tables.view',
    tableViewParams(id, { group: '', version: 'v1', resource: 'nodes' }),
  )
  await view.until(isLive)
  view.close()
  await wait(1000)
  reportFigure('plugins.opened', (await readPluginRuns()).length, 'runs', '1')
  reportFigure('contacts.others', connectionCount, 'connections', '0')
  expect(await readPluginRuns()).toEqual(['real'])
  expect(connectionCount).toBe(0)
})

it('slow and unreachable contexts do not delay others', async () => {
  for (const name of ['silent-3-1', 'silent-7-2', 'silent-9-9', 'refusing', 'hanging'])
    await app.client.call('contexts.open', { context: contextIdOf(name) })
  await expect.poll(() => connectionCount, { timeout: 5000 }).toBeGreaterThan(0)
  const startedAt = performance.now()
  const { id } = await app.openContext('second')
  const view = app.client.open(
    'tables.view',
    tableViewParams(id, { group: '', version: 'v1', resource: 'nodes' }),
  )
  await view.until(isLive)
  const elapsedMs = Math.round(performance.now() - startedAt)
  reportBudget('contexts.open.beside-dead', elapsedMs, 'ms', 5000)
  view.close()

  const sessions = app.client.open('contexts.sessions', {})
  const states = await sessions.until(all =>
    all.some(({ context, phase }) => context === contextIdOf('refusing') && phase === 'unreachable'),
  )
  const phaseOf = (name: string) => states.find(({ context }) => context === contextIdOf(name))?.phase
  expect([phaseOf('hanging'), phaseOf('real'), phaseOf('second')]).toEqual(['connecting', 'ready', 'ready'])
  sessions.close()
})

it('closing contexts immediately closes their connections and stops their plugins', async () => {
  for (const name of ['silent-3-1', 'silent-7-2', 'silent-9-9', 'refusing', 'hanging'])
    await app.client.call('contexts.close', { context: contextIdOf(name) })
  const readChildPids = async (): Promise<string> => {
    const pids = await readFile(`/proc/${app.app.pid}/task/${app.app.pid}/children`, 'utf8')
    return pids.trim()
  }
  await expect.poll(() => openSockets.size, { timeout: 2000 }).toBe(0)
  await expect.poll(readChildPids, { timeout: 2000 }).toBe('')
})

it('picks up added and removed contexts automatically', async () => {
  const path = join(folder, 'config-5')
  const text = await readFile(path, 'utf8')
  const list = app.client.open('contexts.list', {})
  const hasContext =
    (name: string) =>
    ({ contexts }: { readonly contexts: readonly { readonly name: string }[] }) =>
      contexts.some(context => context.name === name)
  await list.until(hasContext('silent-5-0'))
  const { contexts: entries, clusters, users, ...rest } = parse(text) as Record<string, readonly object[]>
  const added = { name: 'added', context: { cluster: 'silent-5-1', user: 'silent-5-1' } }
  const startedAt = performance.now()
  await writeFile(path, JSON.stringify({ ...rest, clusters, users, contexts: [...entries!.slice(1), added] }))
  await list.until(value => hasContext('added')(value) && !hasContext('silent-5-0')(value))
  reportFigure('contexts.reload', Math.round(performance.now() - startedAt), 'ms', '<= 5000')
  await rm(join(folder, 'config-6'))
  await list.until(value => !hasContext('silent-6-0')(value))
  await writeFile(join(folder, 'config-6'), text.replaceAll('silent-5', 'silent-6'))
  await list.until(hasContext('silent-6-0'))
  list.close()
})

it('removing an open context from its file does not affect the others', async () => {
  const path = join(folder, 'config-0')
  const { contexts: entries, ...rest } = parse(await readFile(path, 'utf8')) as Record<
    string,
    readonly { readonly name: string }[]
  >
  const list = app.client.open('contexts.list', {})
  await list.until(({ contexts }) => contexts.some(({ name }) => name === 'second'))
  await writeFile(
    path,
    JSON.stringify({ ...rest, contexts: entries!.filter(({ name }) => name !== 'second') }),
  )
  await list.until(({ contexts }) => !contexts.some(({ name }) => name === 'second'))
  const view = app.client.open(
    'tables.view',
    tableViewParams(contextIdOf('real'), { group: '', version: 'v1', resource: 'nodes' }),
  )
  await view.until(isLive)
  view.close()
  list.close()
})
