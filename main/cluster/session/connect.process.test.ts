import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Duplex } from 'node:stream'
import { afterEach, beforeEach, describe, expect, it, test } from 'vitest'
import { createDiagnostics } from '#main/platform/diagnostics/create.ts'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import {
  createTestContext,
  openTestSession,
  sendJson,
  TestClock,
  TestServer,
  tokenAuth,
  waitForState,
} from '#test/support/session/index.ts'
import type { ChannelRequest, ChannelSocket, OwnedSession } from './types.ts'

let folder: string
let settings: SettingsStore
let server: TestServer
let session: OwnedSession
let clock: TestClock
/** The number of pooled connections before any channel opens. */
let idleSocketCount: number

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'connect-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  server = await new TestServer().listen()
  clock = new TestClock()
  session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, clock })
  await waitForState(session, ({ userName }) => userName !== undefined)
  idleSocketCount = server.openSockets
})
afterEach(async () => {
  session.close()
  await server.close()
  rmSync(folder, { recursive: true, force: true })
})

const execRequest: ChannelRequest = {
  path: '/api/v1/namespaces/a/pods/x/exec',
  query: [
    ['command', 'sh'],
    ['command', '-c a&b'],
  ],
  protocols: ['v5.channel.k8s.io', 'v4.channel.k8s.io'],
  // Errors report this description in their `resource` field.
  purpose: 'open a shell in pod x',
}

const expectError = (work: Promise<unknown>): Promise<AppErrorBody> =>
  work.then(
    () => Promise.reject(new Error('expected a rejection')),
    (error: unknown) => (isAppError(error) ? error.body : Promise.reject(error)),
  )

async function readMessages(channel: ChannelSocket, count: number): Promise<readonly string[]> {
  const texts: string[] = []
  for await (const bytes of channel.messages) {
    texts.push(Buffer.from(bytes).toString())
    if (texts.length === count) break
  }
  return texts
}

/** Replaces the default session with a custom one. */
async function reopen(...args: Parameters<typeof createTestContext>): Promise<void> {
  session.close()
  session = openTestSession(createTestContext(...args), { settings, clock })
  await waitForState(session)
}

describe('opening', () => {
  it("uses the session's URL, credentials and impersonation, without compression", async () => {
    const extra = { 'example.com/a': ['b'] }
    await reopen(`http://127.0.0.1:${server.port}/base/`, {
      authentication: tokenAuth('secret'),
      impersonation: { user: 'jane', uid: '', groups: ['g', 'h'], extra },
    })
    const channel = await session.connect(execRequest)
    expect(channel.protocol).toBe('v5.channel.k8s.io')
    const request = server.requests.at(-1)
    expect(request?.url).toBe('/base/api/v1/namespaces/a/pods/x/exec?command=sh&command=-c+a%26b')
    expect(request?.headers).toMatchObject({
      authorization: 'Bearer secret',
      'impersonate-user': 'jane',
      'impersonate-group': 'g, h',
      'impersonate-extra-example.com%2fa': 'b',
    })
    expect(request?.headers['sec-websocket-extensions']).toBeUndefined()
    channel.close()
  })

  it('renews rejected credentials once', async () => {
    const file = path.join(folder, 'token')
    writeFileSync(file, 'old')
    await reopen(`http://127.0.0.1:${server.port}`, {
      authentication: { type: 'tokenFile', file, fallback: '' },
    })
    writeFileSync(file, 'new')
    server.handler = ({ headers }, response) =>
      headers.authorization !== 'Bearer new' &&
      sendJson(response, 401, { kind: 'Status', message: 'Unauthorized' })
    const channel = await session.connect(execRequest)
    channel.close()
    writeFileSync(file, 'third')
    server.handler = (_request, response) =>
      sendJson(response, 401, { kind: 'Status', message: 'Unauthorized' })
    expect(await expectError(session.connect(execRequest))).toMatchObject({
      kind: 'loginNeeded',
      resource: execRequest.purpose,
    })
    expect(session.state.get().phase).toBe('loginNeeded')
  })

  it.each([
    [403, { reason: 'Forbidden', message: 'pods "x" is forbidden' }, 'denied', 'pods "x" is forbidden'],
    [404, { reason: 'NotFound', message: 'pods "x" not found' }, 'gone', 'pods "x" not found'],
    [400, { reason: 'BadRequest', message: 'container y is not valid' }, 'invalid', 'container y'],
    [500, { reason: 'InternalError', message: 'dial tcp: refused' }, 'serverFault', 'dial tcp: refused'],
    [200, {}, 'serverFault', 'does not support WebSockets'],
  ])("reports the server's error for status %d", async (code, fields, kind, message) => {
    server.handler = (request, response) =>
      request.url.includes('exec') && sendJson(response, code, { kind: 'Status', code, ...fields })
    const body = await expectError(session.connect(execRequest))
    expect(body).toMatchObject({
      kind,
      status: code,
      resource: execRequest.purpose,
      context: session.context,
    })
    expect(body.message).toContain(message)
    await expect.poll(() => server.openSockets).toBe(idleSocketCount)
  })

  it('aborts the handshake without leaking a connection', async () => {
    server.handler = request => request.url.includes('exec') // Never respond.
    const controller = new AbortController()
    const connectError = expectError(session.connect({ ...execRequest, signal: controller.signal }))
    await expect.poll(() => server.requestsTo(execRequest.path)).toHaveLength(1)
    controller.abort()
    expect(await connectError).toMatchObject({ kind: 'cancelled' })
    await expect.poll(() => server.openSockets).toBe(idleSocketCount)
    const secondError = expectError(session.connect(execRequest))
    await expect.poll(() => server.requestsTo(execRequest.path)).toHaveLength(2)
    session.close()
    expect(await secondError).toMatchObject({ reason: 'ContextClosed' })
    await expect.poll(() => server.openSockets).toBe(0)
  })

  it('records the request without its command', async () => {
    session.close()
    const logFile = path.join(folder, 'log')
    const { recorder } = createDiagnostics({ logFile, clock: systemClock, env: {} })
    session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, recorder })
    await waitForState(session, ({ userName }) => userName !== undefined)
    const channel = await session.connect({
      ...execRequest,
      query: [...execRequest.query, ['container', 'main']],
    })
    const timings = recorder.getTimings(session.context, true)
    expect(timings.streams.map(stream => stream.path)).toEqual([`${execRequest.path}?container=main`])
    channel.close()
    server.handler = (_request, response) => sendJson(response, 403, { kind: 'Status', message: 'Forbidden' })
    await expectError(session.connect(execRequest))
    const { requests, streams } = recorder.getTimings(session.context, true)
    expect(streams).toEqual([])
    expect(requests.slice(0, 2).map(({ status, failure }) => [status, failure])).toEqual([
      [403, 'denied'],
      [101, null],
    ])
    expect(JSON.stringify(requests)).not.toContain('a&b')
  })

  it('connects over a local socket', async () => {
    const socketServer = await new TestServer().listen(path.join(folder, 'socket'))
    const socketSession = openTestSession(
      { type: 'socket', socketPath: path.join(folder, 'socket') },
      { settings, clock },
    )
    const channel = await socketSession.connect(execRequest)
    await channel.send(Buffer.from('a'))
    expect(await readMessages(channel, 1)).toEqual(['a'])
    socketSession.close()
    await socketServer.close()
  })

  it('reports an invalid handshake and a closed server as unreachable', async () => {
    server.handler = (request, response) =>
      request.url.includes('exec') &&
      response.writeHead(101, { upgrade: 'websocket', connection: 'upgrade' }).end() !== undefined
    expect(await expectError(session.connect(execRequest))).toMatchObject({ kind: 'unreachable' })
    await server.close()
    expect(await expectError(session.connect(execRequest))).toMatchObject({ kind: 'unreachable' })
  })

  it.each(['signal', 'session'] as const)(
    'cancels a stalled TLS handshake through the %s',
    // Shorter than the connect timeout.
    { timeout: 9000 },
    async trigger => {
      const sockets: Socket[] = []
      const accepted = Promise.withResolvers<void>()
      const silentServer = createServer(socket => {
        sockets.push(socket)
        accepted.resolve()
      })
      await new Promise<void>(resolve => silentServer.listen(0, '127.0.0.1', resolve))
      const { port } = silentServer.address() as { port: number }
      const stalledSession = openTestSession(createTestContext(`https://127.0.0.1:${port}`), {
        settings,
        clock,
      })
      await accepted.promise
      const controller = new AbortController()
      const connectError = expectError(stalledSession.connect({ ...execRequest, signal: controller.signal }))
      await expect.poll(() => sockets.length, { timeout: 8000 }).toBe(2)
      if (trigger === 'signal') controller.abort()
      else stalledSession.close()
      expect((await connectError).kind).toBe('cancelled')
      stalledSession.close()
      for (const socket of sockets) socket.destroy()
      await new Promise(resolve => silentServer.close(resolve))
    },
  )

  it('stops reading an endless error body', { timeout: 10_000 }, async () => {
    server.handler = (request, response) => {
      if (!request.url.includes('exec')) return false
      response.writeHead(500, { 'content-type': 'text/plain' })
      const writeForever = (): void => {
        if (!response.destroyed) response.write('x'.repeat(20_000), () => setTimeout(writeForever, 1))
      }
      writeForever()
      return true
    }
    expect(await expectError(session.connect(execRequest))).toMatchObject({
      kind: 'serverFault',
      status: 500,
    })
    await expect.poll(() => server.openSockets, { timeout: 8000 }).toBe(idleSocketCount)
  })

  it('closes and rejects channels when the context becomes read-only', async () => {
    const channel = await session.connect(execRequest)
    // `protectedIds` and `ProtectedContext` are the released names for read-only contexts.
    settings.change({ protectedIds: [session.context] })
    expect(session.isReadOnly).toBe(true)
    expect((await channel.closed).error).toMatchObject({ kind: 'invalid', reason: 'ProtectedContext' })
    const before = server.requests.length
    expect(await expectError(session.connect(execRequest))).toMatchObject({
      kind: 'invalid',
      reason: 'ProtectedContext',
      message: expect.stringContaining('read-only'),
    })
    expect(server.requests.length).toBe(before)
  })
})

describe('an open channel', () => {
  it('carries messages of any size both ways, in order', async () => {
    const channel = await session.connect(execRequest)
    const sizes = [0, 1, 125, 126, 65_535, 65_536, 3_000_000]
    const sent = sizes.map((size, index) => Buffer.alloc(size, index + 1))
    for (const bytes of sent) await channel.send(bytes)
    const received: Buffer[] = []
    for await (const bytes of channel.messages) {
      received.push(Buffer.from(bytes))
      if (received.length === sent.length) break
    }
    expect(received.map(bytes => bytes.length)).toEqual(sizes)
    expect(received.every((bytes, index) => bytes.equals(sent[index]!))).toBe(true)
    channel.close()
    expect(await channel.closed).toEqual({ code: 1000, reason: '' })
    await expect.poll(() => server.openSockets).toBe(idleSocketCount)
    await expect.poll(() => clock.activeTimers).toBe(0)
  })

  it('applies backpressure without losing data or timing out', async () => {
    let sent = 0
    const total = 400
    session.close()
    clock = new TestClock(400)
    session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, clock })
    await waitForState(session, ({ phase }) => phase === 'ready')
    server.onChannel = socket => {
      socket.on('error', () => undefined)
      const next = (): void => {
        if (sent === total) socket.close(1000)
        else socket.send(Buffer.alloc(100_000, sent++), () => next())
      }
      next()
    }
    const channel = await session.connect(execRequest)
    const sentBeforeStall = await waitUntilStable(() => sent)
    expect(sentBeforeStall).toBeLessThan(total / 2)
    let index = 0
    for await (const bytes of channel.messages) {
      expect([bytes.byteLength, bytes[0]]).toEqual([100_000, index % 256])
      index++
    }
    expect(index).toBe(total)
    expect(await channel.closed).toEqual({ code: 1000, reason: '' })
  })

  it('delivers buffered messages after closing', async () => {
    server.onChannel = socket => {
      socket.send('a')
      socket.send('b')
      socket.close(4000, 'shutting down')
    }
    const channel = await session.connect(execRequest)
    expect(await channel.closed).toEqual({ code: 4000, reason: 'shutting down' })
    expect(await readMessages(channel, 9)).toEqual(['a', 'b'])
    expect(await expectError(channel.send(Buffer.from('c')))).toMatchObject({ kind: 'unreachable' })
  })

  it('reports code 1006 if the socket closes without a close frame', async () => {
    server.onChannel = (_socket, connection) => connection.destroy()
    const channel = await session.connect(execRequest)
    const { code, error } = await channel.closed
    expect([code, error?.kind, error?.resource]).toEqual([1006, 'unreachable', execRequest.purpose])
    expect(await readMessages(channel, 1)).toEqual([])
  })

  it('fails on invalid frames', async () => {
    server.onChannel = (_socket, connection) => connection.write(Buffer.alloc(100, 0xff))
    const { closed } = await session.connect(execRequest)
    expect((await closed).error?.kind).toBe('unreachable')
  })

  it('closes with its session and leaks no sockets or timers', async () => {
    const channels = await Promise.all([1, 2, 3].map(() => session.connect(execRequest)))
    session.close()
    for (const channel of channels)
      expect((await channel.closed).error).toMatchObject({ kind: 'cancelled', reason: 'ContextClosed' })
    await expect.poll(() => server.openSockets).toBe(0)
    await expect.poll(() => clock.activeTimers).toBe(0)
  })

  it('survives a system wake-up', async () => {
    const channel = await session.connect(execRequest)
    session.wake()
    await expect.poll(() => server.requestsTo('/version').length).toBe(2)
    await channel.send(Buffer.from('a'))
    expect(await readMessages(channel, 1)).toEqual(['a'])
    channel.close()
  })
})

/** Polls until the value stops changing. */
async function waitUntilStable(getValue: () => number): Promise<number> {
  for (let stableCount = 0, previous = -1; ; ) {
    await new Promise(resolve => setTimeout(resolve, 20))
    stableCount = getValue() === previous && previous > 0 ? stableCount + 1 : 0
    previous = getValue()
    if (stableCount === 25) return previous
  }
}

describe('heartbeat', () => {
  beforeEach(async () => {
    session.close()
    clock = new TestClock(100)
    session = openTestSession(createTestContext(`http://127.0.0.1:${server.port}`), { settings, clock })
    await waitForState(session, ({ userName }) => userName !== undefined)
    idleSocketCount = server.openSockets
  })

  test('keeps an idle channel open while the server responds to pings', async () => {
    let pings = 0
    server.onChannel = socket => socket.on('ping', () => pings++)
    const channel = await session.connect(execRequest)
    await expect.poll(() => pings, { timeout: 10_000 }).toBeGreaterThan(20)
    await channel.send(Buffer.from('still there'))
    channel.close()
  })

  test('fails if the server stops responding', async () => {
    let connection: Duplex | undefined
    server.onChannel = (_socket, rawSocket) => {
      connection = rawSocket.pause()
    }
    const channel = await session.connect(execRequest)
    const { error } = await channel.closed
    expect(error).toMatchObject({ kind: 'unreachable', reason: 'CHANNEL_SILENT' })
    connection?.resume()
    await expect.poll(() => server.openSockets).toBe(idleSocketCount)
  })

  test('probes the server if unread input could explain the missed pings', async () => {
    let connection: Duplex | undefined
    server.onChannel = (_socket, rawSocket) => {
      connection = rawSocket.pause()
    }
    const channel = await session.connect(execRequest)
    await channel.send(Buffer.alloc(5000))
    const initialProbes = server.requestsTo('/version').length
    await expect
      .poll(() => server.requestsTo('/version').length, { timeout: 10_000 })
      .toBeGreaterThan(initialProbes + 2)
    connection?.resume()
    await channel.send(Buffer.from('a'))
    expect(session.state.get().phase).toBe('ready')
    channel.close()
  })
})
