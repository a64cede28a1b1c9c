import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ClusterUsage } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { type FakePrometheus, serveMetrics, setMetrics, startPrometheus } from './fakeMetrics.ts'
import { reportFigure } from './figures.ts'
import { type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let app: RunningApp
let context: string
let prometheus: FakePrometheus | undefined

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  await cluster.apply(manifests)
  context = (await app.openContext()).id
})

afterAll(async () => {
  await app?.stop()
  await prometheus?.stop()
})

const podNames = ['plain', 'sidecar', 'with-init', 'pod-level', 'two']
const podsResource = { group: '', version: 'v1', resource: 'pods' }

async function kubectl(...args: readonly string[]): Promise<string> {
  const { stdout, stderr, code } = await cluster.kubectl(args)
  if (code !== 0) throw new Error(stderr)
  return stdout
}

const openClusterUsage = () => app.client.open('usage.cluster', { context })

it('reports missing metrics, and node totals match kubectl describe', async () => {
  const stream = openClusterUsage()
  const usage = await stream.until(value => value.metrics.state === 'absent' && hasScheduledPods(value))
  const nodes = (await kubectl('get', 'nodes', '-o', 'name')).trim().split('\n')
  let matched = 0
  for (const node of nodes) {
    const name = node.replace('node/', '')
    const expected = parseAllocated(await kubectl('describe', 'node', name))
    const result = usage.nodes.find(item => item.name === name)
    const actual = [result?.cpu, result?.memory].flatMap(item => [item?.requests, item?.limits])
    expect(actual, name).toEqual(expected)
    matched++
  }
  stream.close()
  reportFigure('usage.allocated', `${matched}/${nodes.length}`, 'nodes', 'all')
})

it('usage matches kubectl top, and lists sort by it', async () => {
  await serveMetrics(cluster)
  // Discovery lists a CRD some time after the CRD is Established.
  await expect
    .poll(() => cluster.kubectl(['get', 'pods.metrics.k8s.io,nodes.metrics.k8s.io']))
    .toMatchObject({ code: 0 })
  const podMetrics = podNames.map((name, index) => ({
    namespace: 'shop',
    name,
    containers: {
      main: { cpu: `${(7 - index) * 12_345_678}n`, memory: `${(index + 1) * 45_678}Ki` },
      ...(name === 'sidecar' || name === 'two' ? { second: { cpu: '7m', memory: '12Mi' } } : {}),
    },
  }))
  const nodes = (await kubectl('get', 'nodes', '-o', 'name')).trim().replaceAll('node/', '').split('\n')
  await setMetrics(
    cluster,
    podMetrics,
    Object.fromEntries(
      nodes.map((name, index) => [name, { cpu: `${index + 1}23456789n`, memory: '345678Ki' }]),
    ),
  )
  const stream = openClusterUsage()
  const { nodes: nodeUsage } = await stream.until(
    value => value.nodes.filter(item => item.cpu.used !== null).length === nodes.length,
    60_000,
  )
  stream.close()
  const expected = [
    ...(await kubectl('top', 'nodes', '--no-headers')).trim().split('\n').map(parseNodeRow),
    ...(await kubectl('top', 'pods', '-n', 'shop', '--no-headers')).trim().split('\n').map(parsePodRow),
  ]
  const namespaceStream = app.client.open('usage.object', {
    context,
    ref: { resource: { group: '', version: 'v1', resource: 'namespaces' }, namespace: '', name: 'shop' },
    labelSelector: '',
  })
  const namespaceUsage = await namespaceStream.until(
    ({ podList }) => podList.filter(pod => pod.cpu.used !== null).length === podNames.length,
  )
  namespaceStream.close()
  const actual = new Map([...nodeUsage, ...namespaceUsage.podList].map(item => [item.name, item] as const))
  // kubectl top rounds CPU up to millicores and memory down to MiB.
  const matched = expected.filter(({ name, cpu, memory }) => {
    const result = actual.get(name)
    return (
      Math.ceil((result?.cpu.used ?? -1) - 1e-6) === cpu &&
      Math.floor((result?.memory.used ?? -1) / 2 ** 20) === memory
    )
  })
  reportFigure('usage.top', `${matched.length}/${expected.length}`, 'rows', 'all')
  expect(matched).toEqual(expected)
  await expectSortedByUsage()
})

async function expectSortedByUsage(): Promise<void> {
  const view = app.client.open('tables.view', {
    ...tableViewParams(context, podsResource, { namespaces: ['shop'] }),
    sort: { column: 'CPU', descending: true },
  })
  // An update contains only the changed rows, but always all keys.
  const waitForOrder = (order: string) =>
    view.until(({ keys }) => keys.map(key => key.split('|').at(-1)).join() === order)
  // CPU in millicores: `plain` uses 7 × 12.3, just above `sidecar` with 6 × 12.3 + 7.
  await waitForOrder('plain,sidecar,with-init,pod-level,two')
  view.update({ sort: { column: 'Memory', descending: true } })
  await waitForOrder('two,pod-level,with-init,sidecar,plain')
  view.close()
}

it('sends usage, requests, limits and history only for visible rows', async () => {
  const rows = app.client.open('usage.rows', { context, kind: 'pods', namespaces: ['shop'], rows: [] })
  await rows.until(({ metrics }) => metrics.state === 'live')
  rows.update({ rows: ['shop/plain', 'shop/none'] })
  const { rows: usageByPod } = await rows.until(value => value.rows['shop/plain']?.cpu.limits === 200)
  expect(Object.keys(usageByPod)).toEqual(['shop/plain'])
  expect(usageByPod['shop/plain']?.cpu).toMatchObject({ requests: 100, limits: 200 })
  expect(usageByPod['shop/plain']?.cpu.history.length).toBeGreaterThan(0)
  rows.close()
})

it('reports forbidden metrics and still shows requests and limits', async () => {
  await cluster.apply(viewerRbac)
  const viewer = await startGatehouse({ kubeconfig: cluster.userKubeconfig('viewer') })
  try {
    const { id } = await viewer.openContext()
    const stream = viewer.client.open('usage.cluster', { context: id })
    const usage = await stream.until(value => value.metrics.state === 'denied' && hasScheduledPods(value))
    expect(usage.metrics.error?.message).toMatch(
      /cannot list resource "(pods|nodes)" in API group "metrics.k8s.io"/,
    )
    expect(usage.nodes.every(({ cpu }) => cpu.used === null)).toBe(true)
    expect(usage.namespaces.find(({ name }) => name === 'shop')?.cpu.requests).toBeGreaterThan(0)
    stream.close()
  } finally {
    await viewer.stop()
  }
})

it('sends Prometheus only range queries, only after consent, and never in a read-only context', async ({
  skip,
}) => {
  skip(cluster.webhook.serviceAddress === '', 'this machine has only a loopback address')
  prometheus = await startPrometheus(cluster, { main: 0.25 })
  const { client } = app
  const fetchHistory = () =>
    client.call('usage.history', {
      context,
      ref: { resource: podsResource, namespace: 'shop', name: 'plain' },
      range: '1h',
    })
  const stream = client.open('usage.prometheus', { context })
  const result = await stream.until(value => value.state === 'found')
  expect(result).toMatchObject({ approvedId: null, isReadOnly: false })
  await expect(fetchHistory()).rejects.toMatchObject({ body: { reason: 'NotApproved' } })
  const service = 'monitoring/http:prometheus-operated:9090'
  await client.call('usage.approvePrometheus', { context, service })
  await stream.until(value => value.state === 'found' && value.approvedId === service)
  const { series, times } = await fetchHistory()
  expect(times).toHaveLength(241)
  expect(series).toEqual([{ name: 'main', cpu: times.map(() => 250), memory: times.map(() => 250_000_000) }])
  expect(prometheus.requests.every(line => line.startsWith('GET /api/v1/query_range?'))).toBe(true)
  const requestCount = prometheus.requests.length
  // `protectedIds` is the settings key for read-only contexts.
  await client.call('settings.change', { protectedIds: [context] })
  await stream.until(value => value.state === 'found' && value.isReadOnly)
  await expect(fetchHistory()).rejects.toMatchObject({ body: { reason: 'ProtectedContext' } })
  expect(prometheus.requests.length).toBe(requestCount)
  await client.call('settings.change', { protectedIds: [] })
  stream.close()
})

it("groups cluster events and lists an object's events individually", async () => {
  const groups = app.client.open('events.groups', {
    context,
    filter: { types: [], reasons: ['Scheduled'], kinds: [], namespaces: ['shop'], text: '' },
  })
  const { groups: result } = await groups.until(({ matchCount }) => matchCount === podNames.length)
  expect(new Set(result.map(({ name }) => name))).toEqual(new Set(podNames))
  groups.update({ types: [], reasons: [], kinds: [], namespaces: ['shop'], text: 'plain assigned' })
  await groups.until(({ matchCount }) => matchCount === 1)
  groups.close()
  const uid = (await kubectl('get', 'pod', '-n', 'shop', 'plain', '-o', 'jsonpath={.metadata.uid}')).trim()
  const events = app.client.open('events.object', { context, namespace: 'shop', uid })
  const { events: podEvents } = await events.until(value =>
    value.events.some(({ reason }) => reason === 'Scheduled'),
  )
  expect(podEvents.every(({ firstSeen, lastSeen }) => firstSeen > 0 && lastSeen >= firstSeen)).toBe(true)
  events.close()
})

function hasScheduledPods(usage: ClusterUsage): boolean {
  // The Pods can load before the Nodes.
  if (usage.sources.some(({ state }) => state === 'loading')) return false
  return usage.nodes.reduce((sum, node) => sum + node.podCount, 0) >= podNames.length
}

/** Parses CPU (millicores) and memory (bytes) requests and limits from `kubectl describe node`. */
function parseAllocated(output: string): readonly number[] {
  const section = output.slice(output.indexOf('Allocated resources'))
  const quantities = (resource: string): readonly string[] => {
    const [, requests = '', limits = ''] =
      new RegExp(`^\\s*${resource}\\s+(\\S+) \\(.*?\\)\\s+(\\S+) \\(`, 'm').exec(section) ?? []
    return [requests, limits]
  }
  const toMillicores = (text: string): number =>
    text.endsWith('m') ? Number(text.slice(0, -1)) : Number(text) * 1000
  const toBytes = (text: string): number => {
    const [, digits = '', unit = ''] = /^(\d+)(\D*)$/.exec(text) ?? []
    return Number(digits) * ({ Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30 }[unit] ?? 1)
  }
  return [...quantities('cpu').map(toMillicores), ...quantities('memory').map(toBytes)]
}

interface TopRow {
  readonly name: string
  readonly cpu: number
  readonly memory: number
}

function parseNodeRow(line: string): TopRow {
  const [name = '', cpu = '', , memory = ''] = line.trim().split(/\s+/)
  return { name, cpu: Number.parseInt(cpu, 10), memory: Number.parseInt(memory, 10) }
}

function parsePodRow(line: string): TopRow {
  const [name = '', cpu = '', memory = ''] = line.trim().split(/\s+/)
  return { name, cpu: Number.parseInt(cpu, 10), memory: Number.parseInt(memory, 10) }
}

const pod = (name: string, spec: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: shop}
spec: ${spec}
`

const sleepContainer = 'image: "sleep:1", command: ["sleep", "600"]'

const manifests = `
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: heavy}
handler: heavy
overhead: {podFixed: {cpu: 25m, memory: 10Mi}}
---${pod(
  'plain',
  `{runtimeClassName: heavy, containers: [{name: main, ${sleepContainer}, resources: {requests: {cpu: 75m, memory: 64Mi}, limits: {cpu: 175m, memory: 128Mi}}}]}`,
)}---${pod(
  'sidecar',
  `{initContainers: [{name: second, ${sleepContainer}, restartPolicy: Always, resources: {requests: {cpu: 50m, memory: 32Mi}}}], containers: [{name: main, ${sleepContainer}, resources: {requests: {cpu: "0.2", memory: 1e8}}}]}`,
)}---${pod(
  'with-init',
  `{initContainers: [{name: first, image: "true:1", command: ["true"], resources: {requests: {cpu: 700m, memory: 16Mi}}}], containers: [{name: main, ${sleepContainer}, resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 64Mi}}}]}`,
)}---${pod(
  'pod-level',
  `{resources: {requests: {cpu: 300m, memory: 200Mi}, limits: {cpu: "1", memory: 256Mi}}, containers: [{name: main, ${sleepContainer}, resources: {requests: {cpu: 100m}}}]}`,
)}---${pod('two', `{containers: [{name: main, ${sleepContainer}}, {name: second, ${sleepContainer}, resources: {limits: {cpu: 150m}}}]}`)}`

const viewerRbac = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: pod-reader}
rules:
  - {apiGroups: [""], resources: [pods, nodes, resourcequotas], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: viewer-pod-reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pod-reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`
