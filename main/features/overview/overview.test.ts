import { expect, test } from 'vitest'
import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type {
  ReceivedItem,
  StoreFactory,
  Watches,
  WatchStore,
  WatchTarget,
} from '#main/cluster/watch/index.ts'
import { type Clock, Observable } from '#shared/async/index.ts'
import type { Discovery, Overview, SourcePhase } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { createOverview } from './index.ts'

const createResource = (group: string, resource: string, kind: string, namespaced = true): ResourceInfo => ({
  group,
  version: 'v1',
  resource,
  kind,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced,
  verbs: ['list', 'watch'],
  preferred: true,
  subresources: [],
})

const resources = [
  createResource('', 'pods', 'Pod'),
  createResource('apps', 'deployments', 'Deployment'),
  createResource('', 'nodes', 'Node', false),
  createResource('', 'persistentvolumeclaims', 'PersistentVolumeClaim'),
  createResource('apiregistration.k8s.io', 'apiservices', 'APIService', false),
]

interface FakeWatch {
  readonly target: WatchTarget
  readonly store: WatchStore
  readonly phase: Observable<SourcePhase>
  isSynced: boolean
}

/** Fake watches whose events are emitted by the test. Keyed by `<resource>` or `<resource> <namespace>`. */
class ManualWatches implements Pick<Watches, 'share'> {
  readonly active = new Map<string, FakeWatch>()

  share<S extends WatchStore>(api: ApiClient, target: WatchTarget, factory: StoreFactory<S>) {
    const key = `${target.resource.resource} ${target.namespace}`.trim()
    const store = factory.create(api, target)
    const phase = new Observable<SourcePhase>({ phase: 'loading', received: 0, total: null })
    const watch: FakeWatch = { target, store, phase, isSynced: false }
    if (this.active.has(key)) throw new Error(`${key} was opened twice`)
    this.active.set(key, watch)
    return {
      store,
      phase,
      get isSynced() {
        return watch.isSynced
      },
      release: () => void this.active.delete(key),
    }
  }

  get(key: string): FakeWatch {
    const watch = this.active.get(key)
    if (watch === undefined) throw new Error(`${key} is not open`)
    return watch
  }

  emitRows(
    key: string,
    columns: readonly string[],
    rows: readonly (readonly [string, ...unknown[]])[],
  ): void {
    const { store } = this.get(key)
    store.setColumns(columns.map(name => ({ name, type: 'string', description: '', priority: 0 })))
    store.begin()
    for (const [name, ...cells] of rows)
      store.put(
        createItem({
          name,
          cells: [name, ...cells],
          finalPhase: cells.includes('Completed') ? 'Succeeded' : '',
        }),
      )
    this.markLive(key)
  }

  emitObjects(key: string, objects: readonly KubeObject[]): void {
    const { store } = this.get(key)
    store.begin()
    for (const object of objects) store.put(createItem({ name: object.metadata.name, object }))
    this.markLive(key)
  }

  markLive(key: string): void {
    const watch = this.get(key)
    watch.store.commit()
    watch.isSynced = true
    watch.phase.set({ phase: 'live' })
  }
}

function createItem(overrides: Partial<ReceivedItem>): ReceivedItem {
  return {
    namespace: 'shop',
    name: '',
    uid: '',
    version: '1',
    created: 0,
    deleting: false,
    cells: [],
    object: null,
    ...overrides,
  }
}

/** A clock whose timers run on demand. */
class ManualClock implements Clock {
  time = 1_800_000_000_000
  readonly timers = new Set<{ dueAt: number; run: () => void }>()
  now = () => this.time
  elapsed = () => this.time
  after(ms: number, run: () => void) {
    const timer = { dueAt: this.time + ms, run }
    this.timers.add(timer)
    return { cancel: () => void this.timers.delete(timer) }
  }
  advance(ms: number): void {
    for (let step = 0; step < ms; step += 10) {
      this.time += 10
      for (const timer of [...this.timers].filter(item => item.dueAt <= this.time)) {
        this.timers.delete(timer)
        timer.run()
      }
    }
  }
}

function setup(responses: Readonly<Record<string, string | Error>> = {}) {
  const clock = new ManualClock()
  const watches = new ManualWatches()
  const discovery = new Observable<Discovery>({ resources, failures: [], readAt: 1 })
  const api = {
    context: 'test',
    discovery,
    session: {
      state: new Observable({ context: 'test', phase: 'ready', since: 0, serverVersion: 'v1.36.0' }),
      request: async ({ path }: { path: string }) => {
        const response = responses[path] ?? '{}'
        if (response instanceof Error) throw response
        return { text: async () => response }
      },
    },
    findKind: (group: string, kind: string) =>
      discovery.get().resources.find(item => item.group === group && item.kind === kind) ?? null,
  } as unknown as ApiClient
  const contexts: OpenContexts = { get: () => api }
  const decodeCaBundle = () => ({ certificates: [], invalidCount: 0, failure: 'notPem' as const })
  const { handlers } = createOverview({
    contexts,
    watches: watches as never,
    clock,
    decode: decodeCaBundle,
    getCertificates: () => null,
    getSnapshotTime: () => null,
  })
  let notifyCount = 0
  const view = handlers['overview.view']({ context: 'test' }, () => notifyCount++)
  const nextValue = (): Overview => {
    clock.advance(600)
    const value = view.nextValue()
    if (value === undefined) throw new Error('expected a new value')
    return value
  }
  return { clock, watches, discovery, handlers, view, nextValue, notifyCount: () => notifyCount }
}

const podColumns = ['Name', 'Ready', 'Status', 'Restarts', 'Age']

test('counts Pods by state, worst first, with a matching filter', () => {
  const { watches, nextValue } = setup()
  watches.emitRows('pods', podColumns, [
    ['a', '1/1', 'Running'],
    ['b', '0/1', 'Running'],
    ['c', '0/1', 'CrashLoopBackOff'],
    ['d', '0/1', 'Completed'],
    ['e', '0/1', 'Pending'],
  ])
  const [pods] = nextValue().workloads
  expect(pods?.total).toBe(5)
  expect(pods?.stateCounts).toEqual([
    { state: 'CrashLoopBackOff', count: 1, tone: 'bad', filter: 'status=CrashLoopBackOff is:degraded' },
    { state: 'Pending', count: 1, tone: 'warning', filter: 'status=Pending is:progressing' },
    { state: 'Running, not ready', count: 1, tone: 'warning', filter: 'status=Running is:progressing' },
    { state: 'Completed', count: 1, tone: 'good', filter: 'status=Completed is:healthy' },
    { state: 'Running', count: 1, tone: 'good', filter: 'status=Running is:healthy' },
  ])
})

test('updates the counts when a Pod changes or disappears in a relist', () => {
  const { watches, nextValue } = setup()
  watches.emitRows('pods', podColumns, [
    ['a', '1/1', 'Running'],
    ['b', '1/1', 'Running'],
  ])
  nextValue()
  watches.get('pods').store.put(createItem({ name: 'a', cells: ['a', '0/1', 'Error'] }))
  expect(nextValue().workloads[0]?.stateCounts.map(({ state, count }) => [state, count])).toEqual([
    ['Error', 1],
    ['Running', 1],
  ])
  watches.emitRows('pods', podColumns, [['b', '1/1', 'Running']])
  expect(nextValue().workloads[0]?.stateCounts.map(({ state, count }) => [state, count])).toEqual([
    ['Running', 1],
  ])
})

test('counts Deployments by health and lists those scaled to zero separately', () => {
  const { watches, nextValue } = setup()
  const deployment = (name: string, readyReplicas: number, replicas: number): KubeObject => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { replicas },
    status: { readyReplicas, updatedReplicas: replicas },
  })
  watches.emitObjects('deployments', [deployment('a', 2, 3), deployment('b', 3, 3), deployment('c', 0, 0)])
  expect(nextValue().workloads[1]?.stateCounts.map(({ state, filter }) => [state, filter])).toEqual([
    ['progressing', 'is:progressing'],
    ['healthy', 'is:healthy'],
    ['scaled to zero', 'is:none'],
  ])
})

test('sends at most two updates per second after the first two seconds', () => {
  const { clock, watches, view, notifyCount } = setup()
  watches.emitRows('pods', podColumns, [['a', '1/1', 'Running']])
  clock.advance(2000)
  const initialCount = notifyCount()
  for (let step = 0; step < 100; step++) {
    watches.get('pods').store.put(createItem({ name: `p${step}`, cells: [`p${step}`, '1/1', 'Running'] }))
    clock.advance(50)
    view.nextValue()
  }
  expect(notifyCount() - initialCount).toBeLessThanOrEqual(10)
  expect(notifyCount() - initialCount).toBeGreaterThanOrEqual(9)
})

test('reports node status, roles and pressure as kubectl prints them', () => {
  const { watches, nextValue } = setup()
  const node = (name: string, ready: string, overrides: object = {}, conditions: object[] = []) =>
    ({
      metadata: { name, labels: { 'node-role.kubernetes.io/worker': '' } },
      status: {
        conditions: [{ type: 'Ready', status: ready }, ...conditions],
        nodeInfo: { kubeletVersion: 'v1.36.1' },
      },
      ...overrides,
    }) as unknown as KubeObject
  watches.emitObjects('nodes', [
    node('a', 'True'),
    node('b', 'Unknown', {}, [{ type: 'MemoryPressure', status: 'True' }]),
    node('e', 'True', {}, [{ type: 'DiskPressure', status: 'True' }]),
    node('c', 'True', { spec: { unschedulable: true } }),
    { metadata: { name: 'd' }, status: 'malformed' } as unknown as KubeObject,
  ])
  const { nodes } = nextValue()
  expect(nodes.statuses.map(({ state, count, tone }) => [state, count, tone])).toEqual([
    ['NotReady', 1, 'bad'],
    ['Ready, with problems', 1, 'bad'],
    ['Ready,SchedulingDisabled', 1, 'warning'],
    ['Unknown', 1, 'unknown'],
    ['Ready', 1, 'good'],
  ])
  expect(nodes.roles.map(({ state, filter }) => [state, filter])).toEqual([
    ['worker', 'roles=worker'],
    ['<none>', 'roles=<none>'],
  ])
  expect(nodes.pressures).toEqual([
    { condition: 'MemoryPressure', nodes: ['b'], filter: 'name=b' },
    { condition: 'DiskPressure', nodes: ['e'], filter: 'name=e' },
  ])
})

test('reports a forbidden list and falls back to readable namespaces', () => {
  const { watches, nextValue } = setup()
  const error = {
    kind: 'denied',
    message: 'pods is forbidden: User "x" cannot list pods',
    status: 403,
  } as const
  watches.get('pods').phase.set({ phase: 'denied', error, readableNamespaces: [] })
  expect(nextValue().workloads[0]?.source).toMatchObject({ state: 'unreadable', error })
  watches.get('pods').phase.set({ phase: 'denied', error, readableNamespaces: ['shop', 'lab'] })
  watches.emitRows('pods shop', podColumns, [['a', '1/1', 'Running']])
  watches.emitRows('pods lab', podColumns, [['a', '1/1', 'Running']])
  const [pods] = nextValue().workloads
  expect(pods?.source).toMatchObject({ state: 'live', namespaces: ['shop', 'lab'], error })
  expect(pods?.total).toBe(2)
  watches.emitRows('pods', podColumns, [['b', '1/1', 'Running']])
  expect(nextValue().workloads[0]).toMatchObject({ total: 1, source: { state: 'live', namespaces: [] } })
  expect([...watches.active.keys()].filter(key => key.startsWith('pods '))).toEqual([])
})

test('reports an unserved kind and watches it once it is served', () => {
  const { watches, discovery, nextValue } = setup()
  expect(nextValue().workloads.find(({ source }) => source.kind === 'Job')?.source.state).toBe('notServed')
  discovery.set({ ...discovery.get(), resources: [...resources, createResource('batch', 'jobs', 'Job')] })
  watches.emitRows('jobs', ['Name', 'Status'], [['a', 'Failed']])
  expect(nextValue().workloads.find(({ source }) => source.kind === 'Job')?.stateCounts).toEqual([
    { state: 'Failed', count: 1, tone: 'bad', filter: 'status=Failed is:degraded' },
  ])
})

test('reports each health check and unreadable CA bundles, and releases its watches', async () => {
  const { clock, watches, handlers, view } = setup({
    '/livez': '[+]ping ok\n[+]etcd ok\nlivez check passed\n',
  })
  view.close()
  const stream = handlers['overview.controlPlane']({ context: 'test' }, () => undefined)
  watches.emitObjects('apiservices', [
    { metadata: { name: 'v1.' } } as KubeObject,
    { metadata: { name: 'malformed' }, spec: 'x' } as unknown as KubeObject,
    { metadata: { name: 'v1beta1.metrics.k8s.io' }, spec: { caBundle: 'eA==' } } as unknown as KubeObject,
  ])
  await new Promise(resolve => setTimeout(resolve, 5))
  clock.advance(600)
  const controlPlane = stream.nextValue()
  expect(controlPlane?.health[0]).toMatchObject({
    state: 'good',
    checks: [{ name: 'ping' }, { name: 'etcd' }],
  })
  expect(controlPlane?.certificates.undecodable).toEqual(['v1beta1.metrics.k8s.io'])
  stream.close()
  expect(watches.active.size).toBe(0)
  expect(clock.timers.size).toBe(0)
})

test('closing the view releases every watch and every timer', async () => {
  const { clock, watches, view } = setup()
  expect(watches.active.size).toBe(4)
  await new Promise(resolve => setTimeout(resolve, 5))
  view.close()
  expect(watches.active.size).toBe(0)
  expect(clock.timers.size).toBe(0)
})

test('tolerates malformed objects', () => {
  const { watches, nextValue } = setup()
  const malformed = [
    null,
    1,
    'x',
    [],
    {},
    { metadata: 1, spec: 'x', status: [], involvedObject: 3, type: 'Warning' },
  ]
  for (const key of ['nodes', 'deployments']) {
    const { store } = watches.get(key)
    store.begin()
    malformed.forEach((object, index) => {
      store.put(createItem({ name: `o${index}`, object: object as unknown as KubeObject }))
    })
    watches.markLive(key)
  }
  watches.emitRows('pods', podColumns, [['a', null, { x: 1 }], ['b'], ['__proto__', '1/1', '__proto__']])
  const overview = nextValue()
  expect(overview.nodes.total).toBe(malformed.length)
  expect(overview.workloads[0]?.total).toBe(3)
})

test('uses a shorter debounce right after the view opens', () => {
  const { clock, watches, notifyCount } = setup()
  clock.advance(100)
  const initialCount = notifyCount()
  watches.emitRows('pods', podColumns, [['a', '1/1', 'Running']])
  clock.advance(60)
  watches.get('pods').store.put(createItem({ name: 'b', cells: ['b', '1/1', 'Running'] }))
  clock.advance(60)
  expect(notifyCount() - initialCount).toBe(2)
})
