import { describe, expect, it } from 'vitest'
import { encode, FrameDecoder, type Reply, type Request } from '#shared/ipc/index.ts'
import { EngineClient } from './client.ts'
import type { PaintScheduler } from './paint.ts'
import type { Transport, TransportEvents } from './transport.ts'

/** Creates a client with a fake transport, paint scheduler and clock. */
function setUp() {
  const requests: Request[] = []
  const decoder = new FrameDecoder()
  let events: TransportEvents | undefined
  const transport: Transport = {
    start: handlers => {
      events = handlers
    },
    send: frame => {
      const message = decoder.push(frame)
      if (message !== null) requests.push(message as Request)
    },
  }
  const beforePaintQueue: (() => void)[] = []
  const afterPaintQueue: (() => void)[] = []
  const scheduler: PaintScheduler = {
    beforePaint: run => beforePaintQueue.push(run),
    afterPaint: run => afterPaintQueue.push(run),
  }
  const timers = new Set<() => void>()
  const clock = {
    now: () => 5000,
    elapsed: () => 5000,
    after: (_milliseconds: number, run: () => void) => {
      timers.add(run)
      return { cancel: () => timers.delete(run) }
    },
  }
  const drain = (list: (() => void)[]) => {
    for (const run of list.splice(0)) run()
  }
  const client = new EngineClient(() => transport, scheduler, clock)
  client.start()
  return {
    client,
    requests,
    events: () => events as TransportEvents,
    ready: () => events?.ready(),
    reply: (reply: Reply) => {
      for (const frame of encode(reply)) events?.frame(frame)
    },
    runBeforePaint: () => drain(beforePaintQueue),
    runAfterPaint: () => drain(afterPaintQueue),
    timers,
    drainRequestTypes: () => requests.splice(0).map(request => request.type),
  }
}

const createRecorder = () => {
  const received: unknown[] = []
  return {
    received,
    value: (value: unknown, isOutdated: boolean) => received.push(isOutdated ? ['outdated', value] : value),
    end: (error?: unknown) => received.push(['end', error]),
    reopened: () => received.push('reopened'),
  }
}

describe('calls', () => {
  it('waits for the connection and resolves with the result', async () => {
    const engine = setUp()
    const call = engine.client.call('contexts.open', { context: 'c' })
    expect(engine.requests).toEqual([])
    engine.ready()
    engine.reply({ type: 'result', id: engine.requests[0]!.id, value: null })
    await expect(call).resolves.toBeNull()
    expect(engine.client.activeCount).toBe(0)
  })

  it('rejects with the error from the main process', async () => {
    const engine = setUp()
    engine.ready()
    const call = engine.client.call('contexts.open', { context: 'c' })
    engine.reply({
      type: 'error',
      id: engine.requests[0]!.id,
      error: { kind: 'denied', message: 'forbidden' },
    })
    await expect(call).rejects.toMatchObject({ body: { kind: 'denied' } })
  })

  it('sends a cancel message when the caller aborts', async () => {
    const engine = setUp()
    engine.ready()
    const controller = new AbortController()
    const call = engine.client.call('contexts.open', { context: 'c' }, controller.signal)
    controller.abort()
    await expect(call).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    expect(engine.drainRequestTypes()).toEqual(['call', 'cancel'])
  })

  it('fails an in-flight call when the connection is lost', async () => {
    const engine = setUp()
    engine.ready()
    const call = engine.client.call('contexts.open', { context: 'c' })
    engine.events().lost()
    await expect(call).rejects.toMatchObject({ body: { kind: 'unreachable' } })
    expect(engine.client.connection.get()).toEqual({ status: 'lost', since: 5000 })
  })

  it('fails immediately if the connection was rejected', async () => {
    const engine = setUp()
    engine.events().rejected()
    await expect(engine.client.call('contexts.open', { context: 'c' })).rejects.toMatchObject({
      body: { kind: 'unreachable' },
    })
  })
})

describe('streams', () => {
  it('applies a value before paint and acknowledges it afterward', () => {
    const engine = setUp()
    engine.ready()
    const recorder = createRecorder()
    engine.client.openStream('settings.get', {}, recorder)
    const id = engine.requests[0]!.id
    engine.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    expect(recorder.received).toEqual([])
    engine.runBeforePaint()
    expect(recorder.received).toEqual(['a'])
    expect(engine.drainRequestTypes()).toEqual(['open'])
    engine.runAfterPaint()
    expect(engine.requests).toEqual([{ type: 'ack', id, revision: 1 }])
  })

  it('marks values that predate the latest update as outdated', () => {
    const engine = setUp()
    engine.ready()
    const recorder = createRecorder()
    const stream = engine.client.openStream('settings.get', {}, recorder)
    const id = engine.requests[0]!.id
    stream.update({})
    engine.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    engine.reply({ type: 'next', id, seq: 1, revision: 2, value: 'b' })
    engine.runBeforePaint()
    expect(recorder.received).toEqual([['outdated', 'a'], 'b'])
  })

  it('reopens with the updated params after a reconnect', () => {
    const engine = setUp()
    engine.ready()
    const recorder = createRecorder()
    const params = {
      sources: [],
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      window: { start: 0, count: 50 },
    }
    const stream = engine.client.openStream('tables.view', params, recorder)
    stream.update({ filter: 'web' })
    engine.requests.length = 0
    engine.events().lost()
    engine.ready()
    expect(engine.requests).toEqual([
      { type: 'open', id: expect.any(Number), stream: 'tables.view', params: { ...params, filter: 'web' } },
    ])
    expect(recorder.received).toEqual(['reopened'])
  })

  it('reopens with changedParams if an update provides them', () => {
    const engine = setUp()
    engine.ready()
    const options = {
      groupBy: 'application' as const,
      expanded: [],
      collapsed: [],
      find: '',
      problemsOnly: false,
      group: '',
    }
    const params = { context: 'c', scope: { type: 'namespace' as const, namespace: '' }, options }
    const changed = { ...options, find: 'web' }
    engine.client.openStream('graph.map', params, createRecorder()).update(changed, { options: changed })
    expect(engine.requests.at(-1)).toMatchObject({ type: 'update', params: changed })
    engine.requests.length = 0
    engine.events().lost()
    engine.ready()
    expect(engine.requests).toEqual([
      { type: 'open', id: expect.any(Number), stream: 'graph.map', params: { ...params, options: changed } },
    ])
  })

  it('delays acknowledgments in the background and flushes them in the foreground', () => {
    const engine = setUp()
    engine.ready()
    const stream = engine.client.openStream('settings.get', {}, createRecorder())
    stream.setBackground(true)
    const id = engine.requests[0]!.id
    engine.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    engine.runBeforePaint()
    engine.runAfterPaint()
    expect(engine.drainRequestTypes()).toEqual(['open'])
    expect(engine.timers.size).toBe(1)
    stream.setBackground(false)
    expect(engine.drainRequestTypes()).toEqual(['ack'])
    expect(engine.timers.size).toBe(0)
  })

  it('delivers queued values before ending', () => {
    const engine = setUp()
    engine.ready()
    const recorder = createRecorder()
    engine.client.openStream('settings.get', {}, recorder)
    const id = engine.requests[0]!.id
    engine.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    engine.reply({ type: 'end', id, error: { kind: 'gone', message: 'gone' } })
    expect(recorder.received).toEqual(['a', ['end', { kind: 'gone', message: 'gone' }]])
    expect(engine.client.activeCount).toBe(0)
  })

  it('releases a stream when it is closed', () => {
    const engine = setUp()
    engine.ready()
    engine.client.openStream('settings.get', {}, createRecorder()).close()
    expect(engine.drainRequestTypes()).toEqual(['open', 'close'])
    expect(engine.client.activeCount).toBe(0)
  })
})
