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
    ready: () => events?.onReady(),
    reply: (reply: Reply) => {
      for (const frame of encode(reply)) events?.onFrame(frame)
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
    const harness = setUp()
    const call = harness.client.call('contexts.open', { context: 'c' })
    expect(harness.requests).toEqual([])
    harness.ready()
    harness.reply({ type: 'result', id: harness.requests[0]!.id, value: null })
    await expect(call).resolves.toBeNull()
    expect(harness.client.activeCount).toBe(0)
  })

  it('rejects with the error from the main process', async () => {
    const harness = setUp()
    harness.ready()
    const call = harness.client.call('contexts.open', { context: 'c' })
    harness.reply({
      type: 'error',
      id: harness.requests[0]!.id,
      error: { kind: 'denied', message: 'forbidden' },
    })
    await expect(call).rejects.toMatchObject({ body: { kind: 'denied' } })
  })

  it('sends a cancel message when the caller aborts', async () => {
    const harness = setUp()
    harness.ready()
    const controller = new AbortController()
    const call = harness.client.call('contexts.open', { context: 'c' }, controller.signal)
    controller.abort()
    await expect(call).rejects.toMatchObject({ body: { kind: 'cancelled' } })
    expect(harness.drainRequestTypes()).toEqual(['call', 'cancel'])
  })

  it('fails an in-flight call when the connection is lost', async () => {
    const harness = setUp()
    harness.ready()
    const call = harness.client.call('contexts.open', { context: 'c' })
    harness.events().onDisconnect()
    await expect(call).rejects.toMatchObject({ body: { kind: 'unreachable' } })
    expect(harness.client.connection.get()).toEqual({ status: 'disconnected', since: 5000 })
  })

  it('fails immediately if the connection was rejected', async () => {
    const harness = setUp()
    harness.events().onRejected()
    await expect(harness.client.call('contexts.open', { context: 'c' })).rejects.toMatchObject({
      body: { kind: 'unreachable' },
    })
  })
})

describe('streams', () => {
  it('applies a value before paint and acknowledges it afterward', () => {
    const harness = setUp()
    harness.ready()
    const recorder = createRecorder()
    harness.client.openStream('settings.get', {}, recorder)
    const id = harness.requests[0]!.id
    harness.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    expect(recorder.received).toEqual([])
    harness.runBeforePaint()
    expect(recorder.received).toEqual(['a'])
    expect(harness.drainRequestTypes()).toEqual(['open'])
    harness.runAfterPaint()
    expect(harness.requests).toEqual([{ type: 'ack', id, revision: 1 }])
  })

  it('marks values that predate the latest update as outdated', () => {
    const harness = setUp()
    harness.ready()
    const recorder = createRecorder()
    const stream = harness.client.openStream('settings.get', {}, recorder)
    const id = harness.requests[0]!.id
    stream.update({})
    harness.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    harness.reply({ type: 'next', id, seq: 1, revision: 2, value: 'b' })
    harness.runBeforePaint()
    expect(recorder.received).toEqual([['outdated', 'a'], 'b'])
  })

  it('reopens with the updated params after a reconnect', () => {
    const harness = setUp()
    harness.ready()
    const recorder = createRecorder()
    const params = {
      sources: [],
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      window: { start: 0, count: 50 },
    }
    const stream = harness.client.openStream('tables.view', params, recorder)
    stream.update({ filter: 'web' })
    harness.requests.length = 0
    harness.events().onDisconnect()
    harness.ready()
    expect(harness.requests).toEqual([
      { type: 'open', id: expect.any(Number), stream: 'tables.view', params: { ...params, filter: 'web' } },
    ])
    expect(recorder.received).toEqual(['reopened'])
  })

  it('reopens with changedParams if an update provides them', () => {
    const harness = setUp()
    harness.ready()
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
    harness.client.openStream('graph.map', params, createRecorder()).update(changed, { options: changed })
    expect(harness.requests.at(-1)).toMatchObject({ type: 'update', params: changed })
    harness.requests.length = 0
    harness.events().onDisconnect()
    harness.ready()
    expect(harness.requests).toEqual([
      { type: 'open', id: expect.any(Number), stream: 'graph.map', params: { ...params, options: changed } },
    ])
  })

  it('delays acknowledgments in the background and flushes them in the foreground', () => {
    const harness = setUp()
    harness.ready()
    const stream = harness.client.openStream('settings.get', {}, createRecorder())
    stream.setBackground(true)
    const id = harness.requests[0]!.id
    harness.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    harness.runBeforePaint()
    harness.runAfterPaint()
    expect(harness.drainRequestTypes()).toEqual(['open'])
    expect(harness.timers.size).toBe(1)
    stream.setBackground(false)
    expect(harness.drainRequestTypes()).toEqual(['ack'])
    expect(harness.timers.size).toBe(0)
  })

  it('delivers queued values before ending', () => {
    const harness = setUp()
    harness.ready()
    const recorder = createRecorder()
    harness.client.openStream('settings.get', {}, recorder)
    const id = harness.requests[0]!.id
    harness.reply({ type: 'next', id, seq: 0, revision: 1, value: 'a' })
    harness.reply({ type: 'end', id, error: { kind: 'gone', message: 'gone' } })
    expect(recorder.received).toEqual(['a', ['end', { kind: 'gone', message: 'gone' }]])
    expect(harness.client.activeCount).toBe(0)
  })

  it('releases a stream when it is closed', () => {
    const harness = setUp()
    harness.ready()
    harness.client.openStream('settings.get', {}, createRecorder()).close()
    expect(harness.drainRequestTypes()).toEqual(['open', 'close'])
    expect(harness.client.activeCount).toBe(0)
  })
})
