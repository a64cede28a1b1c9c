import { describe, expect, test } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ReceivedItem, TimeSlicer, type Watches, type WatchStore } from '#main/cluster/watch/index.ts'
import { type Clock, Observable } from '#shared/async/index.ts'
import type { Row, SourcePhase, TableFrame } from '#shared/ipc/index.ts'
import { seededRandom } from '#test/support/random.ts'
import { pods, TestApi, TestSession } from '#test/support/watch/index.ts'
import { getCellText } from './cells.ts'
import { parseFilter } from './filter.ts'
import { TableViewStream, type ViewParams } from './frames.ts'
import { createRowStoreFactory, RowStore, rowKey, type StoredRow } from './rowStore.ts'
import { SortedList } from './sortedList.ts'
import { createRowComparator } from './sorting.ts'

const columns = ['Name', 'Status', 'Restarts', 'Age'].map(name => ({
  name,
  type: 'string',
  description: '',
  priority: 0,
}))

/** A clock that tests advance by hand. */
class ManualClock implements Clock {
  time = Date.parse('2026-06-01T00:00:00Z')
  readonly pending: (() => void)[] = []
  now = () => this.time
  elapsed = () => this.time
  after(_milliseconds: number, run: () => void) {
    this.pending.push(run)
    return {
      cancel: () => {
        const index = this.pending.indexOf(run)
        if (index >= 0) this.pending.splice(index, 1)
      },
    }
  }
}

/** Exposes its stores so that tests can write to them directly. */
class FakeWatches implements Watches {
  fallbackOf = (): undefined => undefined
  readonly openCount = 0
  readonly connectionCount = 0
  readonly stores = new Map<string, RowStore>()
  readonly phases = new Map<string, Observable<SourcePhase>>()
  objects = (): never => {
    throw new Error('tables should not watch full objects')
  }
  share: Watches['share'] = (api, target, factory) => {
    const key = `${api.context}/${target.namespace}`
    const phase = this.phases.get(key) ?? new Observable<SourcePhase>({ phase: 'live' })
    const store = this.stores.get(key) ?? (factory.create(api, target) as unknown as RowStore)
    this.phases.set(key, phase)
    this.stores.set(key, store)
    return { store: store as unknown as never, phase, isSynced: true, release: () => undefined }
  }
}

function createApi(context: string): ApiClient {
  return new TestApi(new TestSession('http://127.0.0.1:1', context))
}

function setUp(contexts: readonly string[]) {
  const clock = new ManualClock()
  const watches = new FakeWatches()
  const apis = new Map(contexts.map(context => [context, createApi(context)]))
  const deps = {
    contexts: { get: (context: string) => apis.get(context)! },
    watches,
    clock,
    storeFactory: createRowStoreFactory(clock),
  }
  const params = (overrides: Partial<ViewParams> = {}): ViewParams => ({
    sources: contexts.map(context => ({ context, resource: pods, namespaces: [] })),
    labelSelector: '',
    fieldSelector: '',
    filter: '',
    sort: { column: 'Name', descending: false },
    window: { start: 0, count: 50 },
    ...overrides,
  })
  const open = (overrides: Partial<ViewParams> = {}) =>
    new TableViewStream(
      params(overrides),
      { deps, slicer: new TimeSlicer(), contextName: context => context },
      () => undefined,
    )
  return { clock, watches, apis, deps, open }
}

function item(name: string, overrides: Partial<ReceivedItem> = {}): ReceivedItem {
  const cells = [name, 'Running', '0', '1m']
  return {
    namespace: 'shop',
    name,
    uid: `u-${name}`,
    version: '1',
    created: Date.parse('2026-05-01T00:00:00Z'),
    deleting: false,
    cells,
    object: null,
    ...overrides,
  }
}

/** Applies incremental frames like the renderer. */
class FrameReceiver {
  rows: readonly Row[] = []
  frame: TableFrame | null = null

  apply(frame: TableFrame | undefined): boolean {
    if (frame === undefined) return false
    const rowsByKey = new Map([...this.rows, ...frame.rows].map(row => [row.key, row]))
    this.rows = frame.keys.map(key => rowsByKey.get(key)!)
    this.frame = frame
    expect(this.rows.every(row => row !== undefined)).toBe(true)
    return true
  }

  get names(): readonly string[] {
    return this.rows.map(({ name }) => name)
  }
}

describe('incremental sorting and filtering', () => {
  test.each([1, 2, 3, 4, 5])(
    'matches a full sort and filter after every batch of changes (seed %i)',
    seed => {
      const random = seededRandom(seed)
      const pick = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!
      const { watches, open } = setUp(['blue', 'green'])
      const stream = open()
      const receiver = new FrameReceiver()
      for (const store of watches.stores.values()) {
        store.begin()
        store.setColumns(columns)
        store.commit()
      }
      let filter = ''
      let sort = { column: 'Name', descending: false }
      let window = { start: 0, count: 50 }
      const applyRandomChange = (store: WatchStore) => {
        const name = `pod-${Math.floor(random() * 120)}`
        const namespace = pick(['shop', 'staging'])
        if (random() < 0.25) {
          store.remove(namespace, name)
          return
        }
        const cells = [
          name,
          pick(['Running', 'Pending', 'Failed']),
          pick(['0', '3 (5m ago)', '12', '<none>']),
          '1m',
        ]
        const created = random() < 0.1 ? 0 : 1_700_000_000_000 + Math.floor(random() * 50) * 1000
        store.put(item(name, { namespace, cells, created, uid: pick(['a', 'b']) + name }))
      }
      for (let round = 0; round < 400; round++) {
        for (let count = 0; count < 1 + random() * 8; count++)
          applyRandomChange(pick([...watches.stores.values()]))
        if (random() < 0.1) {
          filter = pick([
            '',
            'pod-1',
            'running|failed',
            'status=pending',
            'status!=running shop',
            'context=blue 7',
          ])
          sort = {
            column: pick(['Name', 'Namespace', 'Context', 'Age', 'Status', 'Restarts', 'None']),
            descending: random() < 0.5,
          }
          window = { start: Math.floor(random() * 150), count: pick([0, 1, 20, 50]) }
          stream.update({ filter, sort, window })
        }
        receiver.apply(stream.nextValue())
        const matchesFilter = parseFilter(filter, context => context)
        const allRows = [...watches.stores.values()].flatMap(store => [...store.rows()])
        const expected = allRows.filter(matchesFilter).sort(createRowComparator(sort))
        const start = Math.max(0, Math.min(window.start, expected.length - window.count))
        expect(receiver.rows.map(({ key }) => key)).toEqual(
          expected.slice(start, start + window.count).map(rowKey),
        )
        expect(receiver.frame).toMatchObject({ matchCount: expected.length, total: allRows.length, start })
        expect(receiver.rows.map(({ uid, cells }) => [uid, ...cells.slice(2)])).toEqual(
          expected.slice(start, start + window.count).map(({ uid, cells }) => [uid, ...cells]),
        )
        expect(stream.nextValue()).toBeUndefined()
      }
      stream.close()
    },
  )

  test('re-sorts a large table in time slices while it changes', async () => {
    const random = seededRandom(9)
    const { watches, open } = setUp(['blue'])
    const stream = open({ window: { start: 0, count: 100 } })
    const store = watches.stores.get('blue/')!
    store.setColumns(columns)
    for (let index = 0; index < 30_000; index++) store.put(item(`pod-${index}`))
    const receiver = new FrameReceiver()
    receiver.apply(stream.nextValue())
    expect(receiver.names.slice(0, 3)).toEqual(['pod-0', 'pod-1', 'pod-2'])
    stream.update({ sort: { column: 'Name', descending: true }, filter: 'pod-1|pod-2' })
    expect(stream.nextValue()).toBeUndefined()
    for (let round = 0; round < 200; round++) {
      const index = Math.floor(random() * 31_000)
      if (random() < 0.5) store.remove('shop', `pod-${index}`)
      else store.put(item(`pod-${index}`, { uid: `recreated-${round}` }))
      await new Promise(resolve => setImmediate(resolve))
    }
    let hasFrame = false
    for (let attempt = 0; attempt < 2000 && !hasFrame; attempt++) {
      await new Promise(resolve => setImmediate(resolve))
      hasFrame = receiver.apply(stream.nextValue())
    }
    const expected = [...store.rows()]
      .filter(parseFilter('pod-1|pod-2', context => context))
      .sort(createRowComparator({ column: 'Name', descending: true }))
    expect(receiver.names).toEqual(expected.slice(0, 100).map(({ name }) => name))
    expect(receiver.frame?.matchCount).toBe(expected.length)
    stream.close()
  })
})

describe('frames', () => {
  test('contain only changed rows', () => {
    const { watches, open } = setUp(['blue'])
    const stream = open({ window: { start: 0, count: 2 } })
    const store = watches.stores.get('blue/')!
    store.setColumns(columns)
    for (const name of ['a', 'b', 'c']) store.put(item(name))
    store.begin()
    for (const name of ['a', 'b', 'c']) store.put(item(name))
    store.commit()
    expect(stream.nextValue()?.rows).toHaveLength(2)
    store.put(item('b', { cells: ['b', 'Failed', '0', '1m'] }))
    expect(stream.nextValue()?.rows.map(({ name, changedAt }) => [name, changedAt > 0])).toEqual([
      ['b', true],
    ])
    store.put(item('b', { cells: ['b', 'Failed', '0', '1m'] }))
    expect(stream.nextValue()).toBeUndefined()
    stream.close()
  })

  test('contain the whole window after an update', () => {
    const { watches, open } = setUp(['blue'])
    const stream = open()
    const store = watches.stores.get('blue/')!
    store.setColumns(columns)
    for (const name of ['a', 'b']) store.put(item(name))
    stream.nextValue()
    stream.update({ window: { start: 0, count: 50 } })
    expect(stream.nextValue()?.rows).toHaveLength(2)
    stream.close()
  })

  test('include Context and Namespace columns for multiple contexts and all namespaces', () => {
    const { watches, open } = setUp(['blue', 'green'])
    const stream = open()
    for (const store of watches.stores.values()) {
      store.setColumns(columns)
      store.put(item('a'))
    }
    const frame = stream.nextValue()!
    expect(frame.columns.map(({ name }) => name)).toEqual([
      'Context',
      'Namespace',
      ...columns.map(({ name }) => name),
    ])
    expect(frame.rows.map(({ cells }) => cells.slice(0, 3))).toEqual([
      ['blue', 'shop', 'a'],
      ['green', 'shop', 'a'],
    ])
    expect(new Set(frame.keys).size).toBe(2)
    stream.close()
  })

  test('keep the key of a recreated object and mark it as changed', () => {
    const { watches, open } = setUp(['blue'])
    const stream = open()
    const store = watches.stores.get('blue/')!
    store.setColumns(columns)
    store.begin()
    store.put(item('a'))
    store.commit()
    const before = stream.nextValue()!.rows[0]!
    store.put(item('a', { uid: 'other' }))
    const after = stream.nextValue()!.rows[0]!
    expect(after).toMatchObject({ key: before.key, uid: 'other' })
    expect(after.changedAt).toBeGreaterThan(0)
    stream.close()
  })

  test('fall back to readable namespaces when the cluster-wide list is forbidden', () => {
    const { watches, open } = setUp(['blue'])
    const stream = open()
    const error = { kind: 'denied', message: 'pods is forbidden' } as const
    watches.phases.get('blue/')!.set({ phase: 'denied', error, readableNamespaces: ['shop', 'staging'] })
    for (const namespace of ['shop', 'staging']) {
      const store = watches.stores.get(`blue/${namespace}`)!
      store.setColumns(columns)
      store.put(item('a', { namespace }))
    }
    const frame = stream.nextValue()!
    expect(frame.rows.map(({ namespace }) => namespace)).toEqual(['shop', 'staging'])
    expect(frame.sources.map(({ namespace, status }) => [namespace, status.phase])).toEqual([
      ['', 'denied'],
      ['shop', 'live'],
      ['staging', 'live'],
    ])
    watches.phases.get('blue/')!.set({ phase: 'live' })
    expect(stream.nextValue()?.sources).toHaveLength(1)
    stream.close()
  })

  test('report the change rate, which decays when idle', () => {
    const { clock, watches, open } = setUp(['blue'])
    const stream = open()
    const store = watches.stores.get('blue/')!
    store.setColumns(columns)
    store.commit()
    for (let index = 0; index < 50; index++) store.put(item(`p${index}`))
    // The clock is at the start of a second, so the rate interval is four seconds long.
    expect(stream.nextValue()?.changesPerSecond).toBe(Math.ceil(50 / 4))
    clock.time += 6000
    for (const run of clock.pending.splice(0)) run()
    expect(stream.nextValue()?.changesPerSecond).toBe(0)
    stream.close()
    expect(clock.pending).toHaveLength(0)
  })
})

describe('filters', () => {
  const store = new RowStore('prod', pods, true, new ManualClock())
  store.setColumns([...columns, { name: 'Nominated Node', type: 'string', description: '', priority: 1 }])
  store.put(item('web-1', { cells: ['web-1', 'Running', '3 (5m ago)', '1m', 'node-a'] }))
  const row = [...store.rows()][0]!
  test.each([
    ['', true],
    ['  ', true],
    ['web', true],
    ['WEB', true],
    ['web db', false],
    ['db|web', true],
    ['db|web running', true],
    ['status=running', true],
    ['Status=Run', false],
    ['status=failed|running', true],
    ['status!=running', false],
    ['status!=failed', true],
    ['restarts=3', true],
    ['nominatednode=node-a', true],
    ['namespace=shop', true],
    ['context=prod', true],
    ['name=web-1', true],
    ['label=web', false],
    ['"web"', true],
    ['"running 3"', false],
    ['|', true],
    ['=', false],
    ['(', false],
  ])('evaluates the filter %j to %s', (filter, expected) => {
    expect(parseFilter(filter, context => context)(row)).toBe(expected)
  })
})

test('sorts quantities numerically, with missing values last', () => {
  const store = new RowStore('prod', pods, true, new ManualClock())
  store.setColumns(['Name', 'Capacity'].map(name => ({ name, type: 'string', description: '', priority: 0 })))
  for (const [name, capacity] of [
    ['a', '10Gi'],
    ['b', '500Mi'],
    ['c', '<none>'],
    ['d', '2Gi'],
  ])
    store.put(item(name!, { cells: [name, capacity] }))
  const names = (descending: boolean) =>
    [...store.rows()].sort(createRowComparator({ column: 'capacity', descending })).map(({ name }) => name)
  expect(names(false)).toEqual(['b', 'd', 'a', 'c'])
  expect(names(true)).toEqual(['a', 'd', 'b', 'c'])
})

test('SortedList matches a sorted array across many chunks', () => {
  const random = seededRandom(4)
  const list = new SortedList<{ readonly key: number; readonly round: number }>((a, b) => a.key - b.key)
  const model = new Map<number, { readonly key: number; readonly round: number }>()
  for (let round = 0; round < 20_000; round++) {
    const element = { key: Math.floor(random() * 5000), round }
    if (random() < 0.4) expect(list.remove(element)).toBe(model.delete(element.key))
    else {
      list.insert(element)
      model.set(element.key, element)
    }
  }
  const expected = [...model.values()].sort((a, b) => a.key - b.key)
  expect(list.slice(0, Number.POSITIVE_INFINITY)).toEqual(expected)
  expect(list.size).toBe(expected.length)
  expect(list.slice(1234, 10)).toEqual(expected.slice(1234, 1244))
})

test('converts cells to text', () => {
  const row: Pick<StoredRow, 'cells'> = { cells: ['a', 3, true, null] }
  expect(row.cells.map(getCellText)).toEqual(['a', '3', 'true', ''])
})
