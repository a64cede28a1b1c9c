import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { createWatches, type Watches } from '#main/cluster/watch/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf, StreamSource, TableFrame } from '#shared/ipc/index.ts'
import { pods, ScriptedServer, TestApi, TestSession } from '#test/support/watch/index.ts'
import type { ViewParams, ViewUpdate } from './frames.ts'
import { createTableHandlers } from './handlers.ts'

let server: ScriptedServer
let baseUrl: string
let apis: Map<string, TestApi>
let watches: Watches
let tables: HandlersOf<'tables'>
let stream: StreamSource<ViewUpdate, TableFrame> | null

beforeEach(async () => {
  server = new ScriptedServer()
  baseUrl = await server.start()
  apis = new Map([['blue', new TestApi(new TestSession(baseUrl, 'blue'))]])
  watches = createWatches({ clock: systemClock, random: () => 0.5, log: () => undefined })
  const get = (context: string) => {
    const api = apis.get(context)
    if (api === undefined) throw new AppError({ kind: 'notOpen', message: `${context} is not open` })
    return api
  }
  tables = createTableHandlers({
    contexts: { get },
    watches,
    clock: systemClock,
    onInternalError: error => {
      throw error
    },
  })
  stream = null
  for (const name of ['a-1', 'a-10', 'a-9']) server.put(`shop/${name}`)
})

afterEach(async () => {
  stream?.close()
  expect(watches.openCount).toBe(0)
  for (const api of apis.values()) {
    expect(api.session.state.listenerCount + api.session.resumeCount.listenerCount).toBe(0)
    api.close()
  }
  await server.stop()
})

const params = (overrides: Partial<ViewParams> = {}): ViewParams => ({
  sources: [{ context: 'blue', resource: pods, namespaces: [] }],
  labelSelector: '',
  fieldSelector: '',
  filter: '',
  sort: { column: 'Name', descending: false },
  window: { start: 0, count: 50 },
  ...overrides,
})

async function waitForFrame(
  predicate: (frame: TableFrame) => boolean,
  overrides: Partial<ViewParams> = {},
): Promise<TableFrame> {
  let onNotify: () => void = () => undefined
  stream ??= tables['tables.view'](params(overrides), () => onNotify())
  const deadline = Date.now() + 4000
  for (;;) {
    const frame = stream.nextValue()
    if (frame !== undefined && predicate(frame)) return frame
    if (Date.now() > deadline) throw new Error(`no matching frame, last frame: ${JSON.stringify(frame)}`)
    await new Promise<void>(resolve => {
      onNotify = resolve
      setTimeout(resolve, 20)
    })
  }
}

const isLive = (frame: TableFrame) => frame.sources.every(({ status }) => status.phase === 'live')

describe('tables.view', () => {
  test('sorts rows naturally and streams changes', async () => {
    const first = await waitForFrame(isLive)
    expect(first.columns.map(({ name }) => name)).toEqual(['Namespace', 'Name', 'Status', 'Age'])
    expect(first.keys.map(key => key.split('|').at(-1))).toEqual(['a-1', 'a-9', 'a-10'])
    server.put('shop/a-5', 'Failed')
    const next = await waitForFrame(frame => frame.total === 4)
    expect(next.rows.map(({ name, cells }) => [name, cells[2]])).toEqual([['a-5', 'Failed']])
  })

  test('reports the expected total while loading', async () => {
    // Keep the streaming list open without sending events. Returning false uses the default response.
    server.intercept = ({ query }, response) => {
      if (query.get('sendInitialEvents') !== 'true') return false
      response.writeHead(200).flushHeaders()
      return true
    }
    const frame = await waitForFrame(
      ({ sources }) => sources[0]?.status.phase === 'loading' && sources[0].status.total !== null,
    )
    expect(frame.sources[0]?.status).toEqual({ phase: 'loading', received: 0, total: 3 })
  })

  test('waits for a context to open', async () => {
    const api = apis.get('blue')!
    apis.delete('blue')
    expect((await waitForFrame(() => true)).sources).toEqual([
      { context: 'blue', namespace: '', status: { phase: 'waiting' } },
    ])
    apis.set('blue', api)
    expect((await waitForFrame(isLive)).total).toBe(3)
  })

  test('switches to the new session when a context is reopened', async () => {
    await waitForFrame(isLive)
    const oldApi = apis.get('blue')!
    apis.set('blue', new TestApi(new TestSession(baseUrl, 'blue')))
    oldApi.session.setPhase('closed')
    const frame = await waitForFrame(isLive)
    expect(frame.total).toBe(3)
    expect(oldApi.session.state.listenerCount).toBe(0)
    oldApi.close()
  })

  test('requests only the selected namespaces', async () => {
    server.put('staging/x')
    const sources = [{ context: 'blue', resource: pods, namespaces: ['shop', 'staging', 'shop'] }]
    await waitForFrame(isLive, { sources })
    const paths = new Set(server.requests.map(({ path }) => path))
    expect([...paths].sort()).toEqual(['/api/v1/namespaces/shop/pods', '/api/v1/namespaces/staging/pods'])
  })
})

describe('tables.copy', () => {
  const copy = (overrides: object) =>
    tables['tables.copy'](
      { ...params(), format: 'names', keys: [], ...overrides },
      new AbortController().signal,
    )

  test('copies the names of all matching or selected rows', async () => {
    expect(await copy({})).toBe('a-1\na-9\na-10')
    expect(await copy({ filter: 'a-1' })).toBe('a-1\na-10')
    const frame = await waitForFrame(isLive)
    expect(await copy({ keys: [frame.keys[1]] })).toBe('a-9')
  })

  test("copies the table's columns as CSV", async () => {
    expect((await copy({ format: 'csv', filter: 'a-9' })).split('\r\n')).toEqual([
      'Namespace,Name,Status,Age',
      'shop,a-9,Running,2026-01-01T00:00:00.000Z',
      '',
    ])
  })

  test('releases the watch on abort', async () => {
    // `afterEach` asserts that no watch is left open.
    const controller = new AbortController()
    apis.get('blue')!.session.setPhase('connecting')
    const result = tables['tables.copy']({ ...params(), format: 'names', keys: [] }, controller.signal)
    controller.abort()
    await expect(result).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  })
})
