import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { OpenState, Row, Tally } from '../shared/ipc/index.ts'
import { healthLabel, healthMeaning, healthOf } from '../shared/kinds/index.ts'
import type { Resource } from '../shared/kube/index.ts'
import { createEngine, type Engine } from './engine.ts'
import { sampleEntry } from './snapshot/index.ts'

const options = {
  groupBy: 'application' as const,
  expanded: [],
  collapsed: [],
  find: '',
  problemsOnly: false,
  group: '',
}
let home: string
let engine: Engine

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'engine-health-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home } })
})
afterAll(async () => {
  await engine.close()
  await rm(home, { recursive: true, force: true })
})

/** The first value of a stream that satisfies `isDone`. */
async function settled<Value>(
  open: (notify: () => void) => OpenState<never, Value>,
  isDone: (value: Value) => boolean,
  restart: (state: OpenState<never, Value>) => void = () => undefined,
): Promise<Value> {
  const state = open(() => undefined)
  const next = (): Value => {
    restart(state)
    const value = state.take()
    if (value === undefined || !isDone(value)) throw new Error('the stream has not settled')
    return value
  }
  return vi.waitFor(next, { timeout: 30_000, interval: 5 }).finally(() => state.close())
}

async function listRows(context: string, resource: Resource, filter: string): Promise<readonly Row[]> {
  const params = {
    ...{ sources: [{ context, resource, namespaces: [] }], labelSelector: '', fieldSelector: '', filter },
    ...{ sort: { column: 'Name', descending: false }, window: { start: 0, count: 1000 } },
  }
  const frame = await settled(
    notify => engine.handlers['tables.view'](params, notify),
    ({ sources }) => sources.every(({ status }) => status.phase === 'live'),
    // Frames contain only changed rows. An update makes the next one complete.
    state => state.update({} as never),
  )
  return frame.rows
}

/** Checks that list, header, tree and Overview agree, and returns the health by `Kind/name`. */
async function agreedHealth(context: string): Promise<Record<string, string>> {
  await engine.contexts.open(context)
  const overview = await settled(
    notify => engine.handlers['overview.view']({ context }, notify),
    ({ workloads, claims, nodes }) =>
      [...workloads, claims, nodes].every(({ source }) => source.state !== 'loading'),
  )
  const nodes = { ...overview.nodes, tallies: overview.nodes.statuses }
  const result: Record<string, string> = {}
  for (const { source, tallies, total } of [...overview.workloads, overview.claims, nodes]) {
    const { resource } = source
    if (resource === null || source.state !== 'live') continue
    expect(await listRows(context, resource, '')).toHaveLength(total)
    for (const tally of tallies) {
      const rows = await listRows(context, resource, tally.filter ?? '')
      expect(rows, `${source.kind} ${tally.state}`).toHaveLength(tally.count)
      for (const row of rows) result[`${source.kind}/${row.name}`] = await checkRow(resource, row, tally)
    }
  }
  return result
}

async function checkRow(resource: Resource, row: Row, tally: Tally): Promise<string> {
  const { context, namespace, name } = row
  const ref = { resource, namespace, name }
  const header = healthOf(await engine.contexts.get(context).get(ref))
  const tree = await settled(
    notify => engine.handlers['graph.map']({ context, scope: { type: 'object', ref }, options }, notify),
    ({ groups }) => groups[0]?.nodes[0]?.type === 'object',
  )
  const meaning = healthMeaning(header.state)
  expect(row.health?.state, name).toBe(header.state)
  expect(tally.meaning, name).toBe(meaning)
  expect(tree.groups[0]?.nodes[0]).toMatchObject({ isSubject: true, health: header })
  return `${header.state}: ${healthLabel(header)}`
}

test('list, header, tree and Overview agree on the sample cluster', async () => {
  const health = await agreedHealth(sampleEntry.id)
  expect(Object.keys(health).length).toBeGreaterThan(60)
  // All of its Pods are ready, but a policy denies the Pods of the new revision.
  expect(health['Deployment/catalog']).toMatch(/^degraded/)
}, 120_000)

test('list, header and map agree on custom resources and on kinds whose cells hide the state', async () => {
  const conditions = (...entries: readonly (readonly [string, string])[]) => ({
    conditions: entries.map(([type, status]) => ({ type, status })),
  })
  const cases = [
    ['example.com/v1/widgets', 'Widget', { status: conditions(['Stalled', 'True']) }, 'degraded'],
    ['example.com/v1/gadgets', 'Gadget', { status: { phase: 'Ready' } }, 'healthy'],
    ['example.com/v1/settings', 'Setting', {}, null],
    ['/v1/services', 'Service', { spec: { type: 'LoadBalancer' } }, 'progressing'],
    ['/v1/nodes', 'Node', { status: conditions(['Ready', 'True'], ['DiskPressure', 'True']) }, 'degraded'],
    [
      'apps/v1/replicasets',
      'ReplicaSet',
      { status: { readyReplicas: 1, ...conditions(['ReplicaFailure', 'True']) } },
      'degraded',
    ],
  ] as const
  const items = cases.map(([path, kind, fields]) => ({
    apiVersion: path.replace(/^\/|\/\w+$/g, ''),
    kind,
    metadata: { name: 'x', uid: kind, ...(kind !== 'Node' && { namespace: 'a' }) },
    ...fields,
  }))
  const file = join(home, 'kinds.json')
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const { context } = await engine.handlers['snapshots.add']({ paths: [file] }, new AbortController().signal)
  expect(await agreedHealth(context)).toMatchObject({ 'Node/x': 'degraded: DiskPressure' })
  for (const [path, kind, , state] of cases) {
    const [group = '', version = '', resource = ''] = path.split('/')
    const rows = await listRows(context, { group, version, resource }, `is:${state ?? 'none'}`)
    expect(rows, kind).toHaveLength(1)
    const tally = { state: '', count: 1, meaning: healthMeaning(state), filter: null }
    for (const row of rows) await checkRow({ group, version, resource }, row, tally)
  }
}, 120_000)

test('list, header, tree and Overview agree on partial, stuck and denied rollouts', async () => {
  const deployment = (name: string, status: object, spec: object = {}) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'a', uid: name },
    spec: { replicas: 3, selector: { matchLabels: { app: name } }, ...spec },
    status: { readyReplicas: 3, updatedReplicas: 3, ...status },
  })
  const condition = (type: string, status: string, reason: string) => ({
    conditions: [{ type, status, reason }],
  })
  const items = [
    deployment('fine', {}),
    deployment('partial', { readyReplicas: 2 }),
    deployment('down', { readyReplicas: 0 }),
    deployment('stuck', condition('Progressing', 'False', 'ProgressDeadlineExceeded')),
    deployment('denied', condition('ReplicaFailure', 'True', 'FailedCreate')),
    deployment('rolling', { updatedReplicas: 1 }),
    deployment('paused', {}, { paused: true }),
    deployment('zero', { readyReplicas: 0 }, { replicas: 0 }),
  ]
  const file = join(home, 'rollouts.json')
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const { context } = await engine.handlers['snapshots.add']({ paths: [file] }, new AbortController().signal)
  expect(await agreedHealth(context)).toEqual({
    'Deployment/fine': 'healthy: 3/3',
    'Deployment/partial': 'progressing: 2/3',
    'Deployment/down': 'degraded: 0/3',
    'Deployment/stuck': 'degraded: 3/3, ProgressDeadlineExceeded',
    'Deployment/denied': 'degraded: 3/3, FailedCreate',
    'Deployment/rolling': 'progressing: 3/3, 1 updated',
    'Deployment/paused': 'suspended: 3/3, Paused',
    'Deployment/zero': 'null: 0/0',
  })
}, 120_000)
