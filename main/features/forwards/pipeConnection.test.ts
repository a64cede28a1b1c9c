import { connect, createServer, type Server, type Socket } from 'node:net'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { AppError } from '#shared/errors/index.ts'
import { TestClock } from '#test/support/session/index.ts'
import { pipeConnection } from './pipeConnection.ts'

let server: Server
const sockets: Socket[] = []
beforeAll(async () => {
  server = createServer({ allowHalfOpen: true })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
})
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy()
})
afterAll(() => server.close())

async function createSocketPair(): Promise<readonly [Socket, Socket]> {
  const accepted = new Promise<Socket>(resolve => server.once('connection', resolve))
  const { port } = server.address() as { port: number }
  const clientSide = connect({ port, host: '127.0.0.1', allowHalfOpen: true })
  const serverSide = await accepted
  for (const socket of [clientSide, serverSide]) {
    socket.on('error', () => undefined)
    sockets.push(socket)
  }
  return [clientSide, serverSide]
}

/** Connects client ↔ local ↔ remote ↔ pod, piping the middle pair. Timers run 100 times faster. */
async function setUp() {
  const clock = new TestClock(100)
  const [client, local] = await createSocketPair()
  const [remote, pod] = await createSocketPair()
  const bytes = { sent: 0, received: 0 }
  const counters = {
    onSent: (count: number) => {
      bytes.sent += count
    },
    onReceived: (count: number) => {
      bytes.received += count
    },
  }
  const result = pipeConnection(local, remote, counters, clock)
  return { client, local, remote, pod, bytes, result, clock }
}

const readToEnd = (socket: Socket): Promise<string> => {
  let text = ''
  socket.on('data', chunk => {
    text += chunk.toString()
  })
  return new Promise((resolve, reject) => {
    socket.on('end', () => resolve(text))
    socket.on('error', reject)
  })
}

it('pipes and counts bytes in both directions until the Pod closes', async () => {
  const { client, pod, bytes, result, clock } = await setUp()
  const received = readToEnd(client)
  pod.on('data', chunk => pod.end(`reply to ${chunk}`))
  client.write('hello')
  expect(await received).toBe('reply to hello')
  client.end()
  expect(await result).toBeNull()
  expect(bytes).toEqual({ sent: 5, received: 14 })
  expect(clock.activeTimers).toBe(0)
})

it('delivers the response after the client half-closes', async () => {
  const { client, pod, result } = await setUp()
  const received = readToEnd(client)
  client.end('request')
  await new Promise<void>(resolve => pod.once('data', () => resolve()))
  pod.end('response')
  expect(await received).toBe('response')
  expect(await result).toBeNull()
})

it('times out if the Pod is silent after the client half-closes', async () => {
  const { client, remote, result } = await setUp()
  client.end()
  expect(await result).toBeNull()
  expect(remote.destroyed).toBe(true)
})

it('closes the Pod connection when the client disconnects', async () => {
  const { client, pod, result } = await setUp()
  pod.resume()
  const podClosed = new Promise(resolve => pod.once('close', resolve))
  pod.end()
  client.resetAndDestroy()
  expect(await result).toBeNull()
  await podClosed
})

it('reports a remote error and resets the client connection', async () => {
  const { client, remote, result } = await setUp()
  const received = readToEnd(client)
  const body = { kind: 'unreachable', message: 'connection lost' } as const
  remote.destroy(new AppError(body))
  expect(await result).toEqual(body)
  await expect(received).rejects.toMatchObject({ code: 'ECONNRESET' })
})

it('applies backpressure to the Pod when the client does not read', async () => {
  const { client, local, remote, pod, bytes } = await setUp()
  client.pause()
  const chunk = Buffer.alloc(1_048_576)
  while (bytes.received < 200 * chunk.byteLength) {
    if (!pod.write(chunk) && (await isBlocked(pod, () => bytes.received))) break
  }
  expect(pod.writableNeedDrain).toBe(true)
  expect(local.writableLength).toBeLessThan(4 * chunk.byteLength)
  const receivedWhilePaused = bytes.received
  client.resume()
  await expect.poll(() => bytes.received).toBeGreaterThan(receivedWhilePaused)
  remote.destroy()
})

const requiredIdlePolls = 20

/** Returns true if the socket stays full and no data arrives, or false once it drains. */
async function isBlocked(socket: Socket, getReceivedBytes: () => number): Promise<boolean> {
  let previousBytes = -1
  for (let idlePolls = 0; idlePolls < requiredIdlePolls; ) {
    if (!socket.writableNeedDrain) return false
    idlePolls = getReceivedBytes() === previousBytes ? idlePolls + 1 : 0
    previousBytes = getReceivedBytes()
    await new Promise(resolve => setTimeout(resolve, 25))
  }
  return true
}
