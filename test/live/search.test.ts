import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { SearchResults } from '#shared/ipc/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import type { CliResult } from '../support/cli.ts'
import { warmCli } from '../support/warmCli.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'

const runCli = warmCli()
let cluster: Cluster
let app: RunningApp
let home: string
let kubeconfig: string
let connectionCount = 0
/** The API server of the context `unopened`. */
const unopenedServer = createServer(socket => {
  connectionCount++
  socket.destroy()
})

const manifests = `
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: needle-settings, namespace: shop, labels: {app: needle}, annotations: {note: private-note}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: needle-other, namespace: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: needle, namespace: shop}
rules: [{apiGroups: [''], resources: [configmaps], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: team, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: needle}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: team}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(manifests)
  await cluster.seed({ count: 2600, namespaces: ['seed'] })
  await cluster.apply(
    'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a-needle, labels: {app: needle}}',
  )
  await new Promise<void>(resolve => unopenedServer.listen(0, '127.0.0.1', resolve))
  home = await mkdtemp(join(tmpdir(), 'gatehouse-search-'))
  kubeconfig = join(home, 'kubeconfig')
  const servers = {
    real: cluster.server,
    stub: `https://127.0.0.1:${(unopenedServer.address() as AddressInfo).port}`,
  }
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'admin',
    clusters: Object.entries(servers).map(([name, server]) => ({
      name,
      cluster: { server, 'certificate-authority': cluster.caFile },
    })),
    users: ['admin', 'team'].map(name => ({ name, user: { token: `${name}-token` } })),
    contexts: [
      { name: 'admin', context: { cluster: 'real', user: 'admin' } },
      { name: 'team', context: { cluster: 'real', user: 'team', namespace: 'shop' } },
      { name: 'unopened', context: { cluster: 'stub', user: 'admin' } },
    ],
  }
  await writeFile(kubeconfig, JSON.stringify(config))
  app = await startGatehouse({ kubeconfig })
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
  unopenedServer.close()
  await rm(home, { recursive: true, force: true })
})

async function search(text: string, context: string | null = null): Promise<SearchResults> {
  const stream = app.client.open('search.objects', {
    text,
    limit: 50,
    context,
    namespaces: [],
    kind: null,
  })
  const results = await stream.until(({ pending }) => pending === 0, 60_000)
  stream.close()
  return results
}
const contextNameOf = (id: string) => app.contexts.find(entry => entry.id === id)?.name
const formatHits = ({ hits }: SearchResults) =>
  hits.map(hit => `${contextNameOf(hit.context)} ${hit.kind} ${hit.name}`)
const runSearchCli = (...args: string[]): Promise<CliResult> =>
  runCli(['search', ...args], { home, env: { KUBECONFIG: kubeconfig } })

it('finds built-in and custom objects by name and label, and never by annotation', async () => {
  await app.openContext('admin')
  const results = await search('needle')
  expect(results.skipped).toEqual([])
  expect(formatHits(results)).toEqual([
    'admin Role needle',
    'admin ConfigMap needle-other',
    'admin ConfigMap needle-settings',
    'admin Widget a-needle',
  ])
  expect(formatHits(await search('app=needle'))).toEqual([
    'admin Widget a-needle',
    'admin ConfigMap needle-settings',
  ])
  expect((await search('private-note')).total + (await search('note=private-note')).total).toBe(0)
})

it('sees created and deleted objects in the next search', async () => {
  expect(formatHits(await search('fresh'))).toEqual([])
  await cluster.kubectl(['create', 'configmap', 'fresh'])
  expect(formatHits(await search('fresh'))).toEqual(['admin ConfigMap fresh'])
  await cluster.kubectl(['delete', 'configmap', 'fresh'])
  expect(formatHits(await search('fresh'))).toEqual([])
})

it('searches all open contexts, falls back to readable namespaces and reports skipped resources', async () => {
  const team = await app.openContext('team')
  const results = await search('needle-', team.id)
  expect(formatHits(results)).toEqual([
    'team ConfigMap needle-settings',
    'admin ConfigMap needle-other',
    'admin ConfigMap needle-settings',
  ])
  expect(new Set(results.skipped.map(({ context }) => context))).toEqual(new Set([team.id]))
  const findSkipped = (name: string) => results.skipped.find(({ resource }) => resource === name)
  expect(findSkipped('configmaps')).toMatchObject({
    code: 'partial',
    reason: expect.stringContaining('only in shop'),
  })
  expect(findSkipped('secrets')).toMatchObject({
    code: 'forbidden',
    reason: expect.stringContaining('cannot list'),
  })
  await app.client.call('contexts.close', { context: team.id })
  expect((await search('needle-')).total).toBe(2)
})

it('never contacts a context that is not open', async () => {
  const unopenedId = app.contexts.find(({ name }) => name === 'unopened')?.id ?? ''
  expect((await search('needle', unopenedId)).total).toBe(4)
  expect((await runSearchCli('needle')).code).toBe(0)
  expect(connectionCount).toBe(0)
})

it('prints the same Pods as kubectl for a selector, across several pages', async () => {
  // The selector matches every seeded Pod.
  const { stdout } = await runSearchCli(
    'pods',
    'test-cluster.gatehouse.test/shown-only!=no',
    '-n',
    'seed',
    '-o',
    'json',
  )
  const names = JSON.parse(stdout).items.map(
    (item: { object: { name: string } }) => `pod/${item.object.name}`,
  )
  const expected = (await cluster.kubectl(['get', 'pods', '-n', 'seed', '-o', 'name'])).stdout
    .trim()
    .split('\n')
  expect(expected).toHaveLength(2600)
  expect(names.sort()).toEqual(expected.sort())
})

it('prints several contexts as text and JSON', async () => {
  const args = ['needle-settings', '--context', 'admin', '--context', 'team']
  const text = await runSearchCli(...args)
  expect(text.stdout).toMatch(
    /^CONTEXT +NAMESPACE +KIND +NAME\n(\w+ +shop +ConfigMap +needle-settings\n){2}$/,
  )
  expect(text.stderr).toContain('incomplete: team: ')
  const json = JSON.parse((await runSearchCli(...args, '-o', 'json')).stdout)
  const object = { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'needle-settings' }
  expect(json).toMatchObject({ version: 1, items: [{ object }, { object }] })
  expect(json.skipped).toContainEqual(expect.objectContaining({ context: 'team', resource: 'secrets' }))
})

it('searches a snapshot', async () => {
  await writeFile(join(home, 'objects.yaml'), manifests)
  const { stdout, code } = await runSearchCli(
    'app=needle',
    '--snapshot',
    join(home, 'objects.yaml'),
    '-o',
    'json',
  )
  expect(code).toBe(0)
  expect(JSON.parse(stdout).items).toMatchObject([{ object: { name: 'needle-settings' } }])
})

// Exit code 2 is a usage error, and 3 means that the search was incomplete.
it.each([
  [0, ['no-such-name']],
  [0, ['needle', '--context', 'team']],
  [3, ['no-such-name', '--context', 'team']],
  [3, ['needle', '--context', 'admin,unopened']],
  [2, ['app in (']],
  [2, [' ']],
  [2, ['needle', '--context', 'missing']],
  [2, ['needle', '-n', '../x']],
  [2, ['needle', '--snapshot', '/missing/path']],
])('exits with %i for %j', async (code, args) => {
  expect((await runSearchCli(...args)).code).toBe(code)
})
