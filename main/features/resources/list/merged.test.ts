import { afterEach, beforeEach, expect, test } from 'vitest'
import { createWatches } from '#main/cluster/watch/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf, TableFrame } from '#shared/ipc/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { pods, ScriptedServer, TestApi, TestSession } from '#test/support/watch/index.ts'
import { createTableHandlers } from './handlers.ts'
import { RowStore } from './rowStore.ts'
import { createRowComparator } from './sorting.ts'

let servers: ScriptedServer[]
let apis: Map<string, TestApi>
let tables: HandlersOf<'tables'>

beforeEach(async () => {
  servers = [new ScriptedServer(), new ScriptedServer()]
  apis = new Map()
  for (const [index, context] of ['blue', 'green'].entries())
    apis.set(context, new TestApi(new TestSession(await servers[index]!.start(), context)))
  tables = createTableHandlers({
    contexts: {
      get: context => {
        const api = apis.get(context)
        if (api === undefined) throw new AppError({ kind: 'notOpen', message: `${context} is not open` })
        return api
      },
    },
    watches: createWatches({ clock: systemClock, random: () => 0.5, log: () => undefined }),
    clock: systemClock,
    onInternalError: error => {
      throw error
    },
  })
  servers[0]!.put('shop/a')
  servers[1]!.put('shop/b')
})

afterEach(async () => {
  for (const api of apis.values()) api.close()
  for (const server of servers) await server.stop()
})

const baseParams = {
  labelSelector: '',
  fieldSelector: '',
  filter: '',
  sort: { column: 'Name', descending: false },
}
const createSource = (
  context: string,
  resource: { group: string; version: string; resource: string } = pods,
) => ({
  context,
  resource: { group: resource.group, version: resource.version, resource: resource.resource },
  namespaces: [],
})

async function waitForFrame(
  contexts: readonly string[],
  predicate: (frame: TableFrame) => boolean,
  resource = createSource('').resource,
): Promise<TableFrame> {
  const view = tables['tables.view'](
    {
      ...baseParams,
      sources: contexts.map(context => createSource(context, resource)),
      window: { start: 0, count: 50 },
    },
    () => undefined,
  )
  try {
    for (let attempt = 0; attempt < 200; attempt++) {
      const frame = view.nextValue()
      if (frame !== undefined && predicate(frame)) return frame
      await new Promise(resolve => setTimeout(resolve, 20))
    }
    throw new Error('timed out waiting for a matching frame')
  } finally {
    view.close()
  }
}

const phaseOf = (frame: TableFrame, context: string) =>
  frame.sources.find(source => source.context === context)?.status.phase

test('shows rows from open contexts while another context is closed', async () => {
  const frame = await waitForFrame(
    ['blue', 'closed'],
    candidate => phaseOf(candidate, 'blue') === 'live' && candidate.total > 0,
  )
  expect(phaseOf(frame, 'closed')).toBe('waiting')
  expect(frame.keys).toHaveLength(1)
})

test('shows the other contexts when the first is closed', async () => {
  const frame = await waitForFrame(
    ['closed', 'green'],
    candidate => phaseOf(candidate, 'green') === 'live' && candidate.total > 0,
  )
  expect(frame.columns.map(({ name }) => name)).toContain('Context')
})

test('falls back to the served version and reports it', async () => {
  const requested = { ...createSource('').resource, version: 'v9' }
  const frame = await waitForFrame(['blue', 'green'], candidate => candidate.total === 2, requested)
  expect(frame.sources.map(({ resource }) => resource?.version)).toEqual(['v1', 'v1'])
  expect(servers[0]!.requests.every(({ path }) => path.startsWith('/api/v1/'))).toBe(true)
})

test('switches to the served version when discovery arrives late', async () => {
  const api = apis.get('blue')!
  const discovery = api.discovery.get()
  api.discovery.set({ resources: [], failures: [], readAt: 0 })
  const requested = { ...createSource('').resource, version: 'v9' }
  setTimeout(() => api.discovery.set(discovery), 50)
  const frame = await waitForFrame(
    ['blue'],
    candidate => candidate.sources[0]?.resource !== undefined && candidate.total === 1,
    requested,
  )
  expect(phaseOf(frame, 'blue')).toBe('live')
})

test('copies rows without waiting for closed contexts', async () => {
  const startedAt = performance.now()
  const text = await tables['tables.copy'](
    {
      ...baseParams,
      sources: ['blue', 'closed', 'green'].map(context => createSource(context)),
      format: 'names',
      keys: [],
    },
    new AbortController().signal,
  )
  expect(text).toBe('a\nb')
  reportBudget('tables.merge', performance.now() - startedAt, 'ms', 5000)
})

test('puts rows that lack the sort column last, in both directions', () => {
  const createRows = (context: string, columns: readonly string[], rows: readonly (readonly string[])[]) => {
    const store = new RowStore(context, pods, true, systemClock)
    store.setColumns(columns.map(name => ({ name, type: 'string', description: '', priority: 0 })))
    for (const cells of rows)
      store.put({
        namespace: '',
        name: cells[0]!,
        uid: cells[0]!,
        version: '1',
        created: 0,
        deleting: false,
        cells,
        object: null,
      })
    return [...store.rows()]
  }
  const rows = [
    ...createRows('old', ['Name'], [['a'], ['z']]),
    ...createRows(
      'new',
      ['Name', 'Phase'],
      [
        ['m', 'Ready'],
        ['n', 'Failed'],
      ],
    ),
  ]
  const sortedNames = (descending: boolean) =>
    [...rows].sort(createRowComparator({ column: 'Phase', descending })).map(({ name }) => name)
  expect(sortedNames(false)).toEqual(['n', 'm', 'a', 'z'])
  expect(sortedNames(true)).toEqual(['m', 'n', 'z', 'a'])
})
