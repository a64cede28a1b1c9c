import { afterEach, describe, expect, it, vi } from 'vitest'
import { AppError } from '#shared/errors/index.ts'
import {
  encode,
  FrameDecoder,
  type Handlers,
  type Reply,
  type Request,
  type StreamSource,
} from '#shared/ipc/index.ts'
import { Connection } from './router.ts'

interface FakeSource {
  readonly notify: () => void
  readonly state: { value: unknown; closeCount: number; updates: unknown[]; takeCount: number }
}

/** Connects to stub handlers and records the replies. */
function connect(handlers: Record<string, unknown>) {
  const replies: Reply[] = []
  const protocolErrors: string[] = []
  const loggedErrors: string[] = []
  const decoder = new FrameDecoder()
  const connection: Connection = new Connection(
    handlers as unknown as Handlers,
    frame => {
      const message = decoder.push(frame)
      if (message !== null) replies.push(message as Reply)
    },
    { error: message => void loggedErrors.push(message) },
    reason => protocolErrors.push(reason),
  )
  const send = (request: Request): void => {
    for (const frame of encode(request)) connection.receive(frame)
  }
  return { connection, send, replies, protocolErrors, logged: loggedErrors }
}

function createFakeStream(): {
  open: (params: unknown, notify: () => void) => StreamSource<unknown, unknown>
  sources: FakeSource[]
} {
  const sources: FakeSource[] = []
  return {
    sources,
    open: (_params, notify) => {
      const state = { value: 0 as unknown, closeCount: 0, updates: [] as unknown[], takeCount: 0 }
      let lastValue: unknown
      sources.push({ notify, state })
      return {
        nextValue: () => {
          state.takeCount += 1
          if (state.value === lastValue) return undefined
          lastValue = state.value
          return state.value
        },
        update: update => state.updates.push(update),
        close: () => {
          state.closeCount += 1
        },
      }
    },
  }
}

const tick = (): Promise<void> => new Promise(resolve => setTimeout(resolve, 5))
afterEach(() => vi.restoreAllMocks())

describe('calls', () => {
  it('passes parsed params to the handler and replies with its result', async () => {
    const received: unknown[] = []
    const { send, replies } = connect({
      'contexts.open': async (params: unknown) => {
        received.push(params)
        return null
      },
    })
    send({ type: 'call', id: 1, method: 'contexts.open', params: { context: 'a' } })
    await tick()
    expect(replies).toEqual([{ type: 'result', id: 1, value: null }])
    expect(received).toEqual([{ context: 'a' }])
  })

  it.each([
    ['an unknown method', 'contexts.format', {}],
    ['a prototype property name', 'constructor', {}],
    ['a stream called as a method', 'contexts.list', {}],
    ['a missing parameter', 'contexts.open', {}],
    ['an unknown parameter', 'contexts.open', { context: 'a', force: true }],
    ['a parameter of the wrong type', 'contexts.open', { context: 4 }],
  ])('rejects %s as invalid', async (_name, method, params) => {
    const { send, replies } = connect({ 'contexts.open': async () => null })
    send({ type: 'call', id: 1, method, params })
    await tick()
    expect(replies).toMatchObject([{ type: 'error', id: 1, error: { kind: 'invalid' } }])
  })

  it('forwards an AppError, but logs and hides an unexpected error', async () => {
    const denied = { kind: 'denied', message: 'forbidden' } as const
    const failing = connect({
      'contexts.open': async () => Promise.reject(new AppError(denied)),
      'contexts.close': async () => Promise.reject(new TypeError('secret detail')),
    })
    failing.send({ type: 'call', id: 1, method: 'contexts.open', params: { context: 'a' } })
    failing.send({ type: 'call', id: 2, method: 'contexts.close', params: { context: 'a' } })
    await tick()
    expect(failing.replies[0]).toEqual({ type: 'error', id: 1, error: denied })
    expect(failing.replies[1]).toMatchObject({ id: 2, error: { kind: 'internal' } })
    expect(JSON.stringify(failing.replies)).not.toContain('secret detail')
    expect(failing.logged).toEqual(['a handler failed'])
  })

  it('aborts the handler on cancel and on disconnect', async () => {
    let abortCount = 0
    const waitForAbort = (_params: unknown, signal: AbortSignal) =>
      new Promise((_resolve, reject) => {
        signal.addEventListener('abort', () => {
          abortCount += 1
          reject(new DOMException('aborted', 'AbortError'))
        })
      })
    const { send, replies, connection } = connect({ 'contexts.open': waitForAbort })
    send({ type: 'call', id: 1, method: 'contexts.open', params: { context: 'a' } })
    send({ type: 'call', id: 2, method: 'contexts.open', params: { context: 'b' } })
    send({ type: 'cancel', id: 1 })
    await tick()
    expect(replies).toMatchObject([{ type: 'error', id: 1, error: { kind: 'cancelled' } }])
    connection.close()
    expect(abortCount).toBe(2)
  })
})

describe('duplicate IDs', () => {
  it('logs the duplicate and leaves the existing stream open', async () => {
    const { open, sources } = createFakeStream()
    const { send, connection, replies, logged: loggedErrors } = connect({ 'contexts.list': open })
    send({ type: 'open', id: 5, stream: 'contexts.list', params: {} })
    await tick()
    send({ type: 'open', id: 5, stream: 'contexts.list', params: {} })
    send({ type: 'ack', id: 5, revision: 1 })
    sources[0]!.state.value = 'updated'
    sources[0]!.notify()
    await tick()
    expect(replies).toMatchObject([
      { type: 'next', id: 5, value: 0 },
      { type: 'next', id: 5, value: 'updated' },
    ])
    expect([sources.length, connection.activeCount, loggedErrors.length]).toEqual([1, 1, 1])
  })

  it('logs the duplicate and completes the existing call', async () => {
    const received: string[] = []
    let resolveCall: (value: null) => void = () => undefined
    const {
      send,
      replies,
      logged: loggedErrors,
    } = connect({
      'contexts.open': ({ context }: { context: string }) => {
        received.push(context)
        return new Promise(resolve => {
          resolveCall = resolve
        })
      },
    })
    send({ type: 'call', id: 1, method: 'contexts.open', params: { context: 'a' } })
    send({ type: 'call', id: 1, method: 'contexts.open', params: { context: 'b' } })
    resolveCall(null)
    await tick()
    expect(received).toEqual(['a'])
    expect(replies).toEqual([{ type: 'result', id: 1, value: null }])
    expect(loggedErrors).toHaveLength(1)
  })
})

it('rejects calls over the concurrency limit without affecting active calls', async () => {
  const resolvers: ((value: null) => void)[] = []
  const { send, connection, replies } = connect({
    'contexts.open': () => new Promise(resolve => resolvers.push(resolve)),
  })
  const call = (id: number) => send({ type: 'call', id, method: 'contexts.open', params: { context: 'a' } })
  for (let id = 1; id <= 2002; id++) call(id)
  await tick()
  expect(replies).toMatchObject([
    { type: 'error', id: 2001, error: { kind: 'invalid' } },
    { type: 'error', id: 2002, error: { kind: 'invalid' } },
  ])
  expect([resolvers.length, connection.activeCount]).toEqual([2000, 2000])
  resolvers[0]?.(null)
  await tick()
  call(2003)
  expect(resolvers).toHaveLength(2001)
  connection.close()
})

describe('state streams', () => {
  it('sends the latest value only after the previous one is acknowledged', async () => {
    const { open, sources } = createFakeStream()
    const { send, replies } = connect({ 'contexts.list': open })
    send({ type: 'open', id: 5, stream: 'contexts.list', params: {} })
    await tick()
    const { notify, state } = sources[0]!
    for (const value of [1, 2, 3]) {
      state.value = value
      notify()
    }
    await tick()
    expect(replies).toEqual([{ type: 'next', id: 5, seq: 0, revision: 1, value: 0 }])
    send({ type: 'ack', id: 5, revision: 1 })
    await tick()
    expect(replies[1]).toEqual({ type: 'next', id: 5, seq: 0, revision: 2, value: 3 })
    expect(replies).toHaveLength(2)
  })

  it('coalesces notifications within one tick', async () => {
    const { open, sources } = createFakeStream()
    const { send } = connect({ 'contexts.list': open })
    send({ type: 'open', id: 5, stream: 'contexts.list', params: {} })
    send({ type: 'ack', id: 5, revision: 0 })
    const { notify, state } = sources[0]!
    for (let value = 1; value < 100; value++) {
      state.value = value
      notify()
    }
    await tick()
    expect(state.takeCount).toBe(1)
  })

  it('includes the sequence number of the last applied update', async () => {
    const { open, sources } = createFakeStream()
    const { send, replies } = connect({ 'tables.view': open })
    const params = {
      sources: [{ context: 'a', resource: { group: '', version: 'v1', resource: 'pods' }, namespaces: [] }],
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      window: { start: 0, count: 10 },
    }
    send({ type: 'open', id: 5, stream: 'tables.view', params })
    await tick()
    send({ type: 'ack', id: 5, revision: 1 })
    sources[0]!.state.value = 'moved'
    send({ type: 'update', id: 5, seq: 3, params: { window: { start: 10, count: 10 } } })
    await tick()
    expect(sources[0]!.state.updates).toEqual([{ window: { start: 10, count: 10 } }])
    expect(replies.at(-1)).toMatchObject({ seq: 3, value: 'moved' })
  })

  it('closes the source exactly once on close, error or disconnect', async () => {
    const { open, sources } = createFakeStream()
    const failing = (params: unknown, notify: () => void) => ({
      ...open(params, notify),
      nextValue: () => {
        throw new AppError({ kind: 'notOpen', message: 'closed' })
      },
    })
    const { send, replies, connection } = connect({ 'contexts.list': open, 'contexts.sessions': failing })
    send({ type: 'open', id: 1, stream: 'contexts.list', params: {} })
    send({ type: 'open', id: 2, stream: 'contexts.list', params: {} })
    send({ type: 'open', id: 3, stream: 'contexts.sessions', params: {} })
    await tick()
    expect(replies.find(reply => reply.id === 3)).toMatchObject({ type: 'end', error: { kind: 'notOpen' } })
    send({ type: 'close', id: 1 })
    send({ type: 'close', id: 1 })
    expect(connection.activeCount).toBe(1)
    connection.close()
    expect(sources.map(({ state }) => state.closeCount)).toEqual([1, 1, 1])
    expect(connection.activeCount).toBe(0)
  })
})

describe('frames', () => {
  it.each([
    ['not JSON', 'hello'],
    ['a reply', JSON.stringify({ type: 'result', id: 1, value: 1 })],
    ['an unknown field', JSON.stringify({ type: 'cancel', id: 1, extra: true })],
    ['a non-numeric ID', JSON.stringify({ type: 'cancel', id: 'x' })],
  ])('closes the connection on an invalid frame (%s)', async (_name, frame) => {
    const { open, sources } = createFakeStream()
    const { send, connection, protocolErrors } = connect({ 'contexts.list': open })
    send({ type: 'open', id: 1, stream: 'contexts.list', params: {} })
    connection.receive(frame)
    expect(protocolErrors).toHaveLength(1)
    expect(sources[0]!.state.closeCount).toBe(1)
  })
})
