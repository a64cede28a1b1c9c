import { Buffer } from 'node:buffer'
import type { Duplex } from 'node:stream'
import { expect, it } from 'vitest'
import type { ChannelRequest, ChannelSocket, ClusterSession } from '#main/cluster/session/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { openPort } from './portforward.ts'

type CloseResult = Awaited<ChannelSocket['closed']>
const normalClose: CloseResult = { code: 1000, reason: '' }

/** Creates a fake connection that sends `messages` and then closes. */
function createFakeConnection(
  messages: readonly (readonly number[] | Uint8Array)[],
  closeResult: CloseResult = normalClose,
) {
  const sent: Uint8Array[] = []
  const requests: ChannelRequest[] = []
  const state = { consumed: 0, isClosed: false }
  const session = {
    context: 'c',
    connect: async (request: ChannelRequest): Promise<ChannelSocket> => {
      requests.push(request)
      return {
        protocol: 'v4.channel.k8s.io',
        messages: (async function* () {
          for (const message of messages) {
            state.consumed += 1
            yield Uint8Array.from(message)
          }
        })(),
        send: async bytes => {
          sent.push(Buffer.from(bytes))
        },
        closed: Promise.resolve(closeResult),
        close: () => {
          state.isClosed = true
        },
      }
    },
  } as unknown as ClusterSession
  const open = (): Promise<Duplex> => openPort(session, { namespace: 'shop', pod: 'web', port: 8080 })
  return { open, sent, requests, state }
}

const textFrame = (channel: number, content: string): Uint8Array =>
  Buffer.from(`${String.fromCharCode(channel)}${content}`)
/** Each channel starts with the port number: 8080, little-endian. */
const portHeader = (channel: number): readonly number[] => [channel, 0x90, 0x1f]

async function read(stream: Duplex): Promise<string> {
  const chunks: Buffer[] = []
  for await (const chunk of stream) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks).toString()
}

it('requests the port and strips the port header from the data', async () => {
  const { open, requests } = createFakeConnection([
    portHeader(0),
    portHeader(1),
    textFrame(0, 'hello '),
    textFrame(0, 'world'),
  ])
  expect(await read(await open())).toBe('hello world')
  expect(requests).toMatchObject([
    {
      path: '/api/v1/namespaces/shop/pods/web/portforward',
      query: [['ports', '8080']],
      protocols: ['v4.channel.k8s.io'],
    },
  ])
})

it('handles a port header split across messages', async () => {
  const { open } = createFakeConnection([[0, 0x90], [0, 0x1f, 0x68], textFrame(0, 'i')])
  expect(await read(await open())).toBe('hi')
})

it.each([
  [
    'the connection is refused',
    'dial tcp4 127.0.0.1:8080: connect: connection refused',
    /no process is listening on port 8080/,
  ],
  ['the kubelet closes the connection', 'lost the container', /The kubelet closed the connection/],
])("fails with the kubelet's error when %s", async (_label, kubeletError, message) => {
  const { open } = createFakeConnection([
    portHeader(0),
    portHeader(1),
    textFrame(0, 'x'),
    textFrame(1, kubeletError),
  ])
  const failure = await read(await open()).catch((error: AppError) => error.body)
  expect(failure).toMatchObject({
    kind: 'unreachable',
    message: expect.stringMatching(message),
    causes: [kubeletError],
  })
})

it('fails if the connection is lost', async () => {
  const error = { kind: 'unreachable', message: 'connection lost' } as const
  const { open } = createFakeConnection([portHeader(0), textFrame(0, 'partial')], {
    code: 1006,
    reason: '',
    error,
  })
  await expect(read(await open())).rejects.toMatchObject({ body: error })
})

it('rejects a response for a different port', async () => {
  const { open } = createFakeConnection([[0, 1, 0], textFrame(0, 'x')])
  await expect(read(await open())).rejects.toBeInstanceOf(AppError)
})

it('splits writes into 64 KB messages on channel 0 and skips empty writes', async () => {
  const { open, sent } = createFakeConnection([portHeader(0)])
  const stream = await open()
  const bytes = Buffer.alloc(150_000, 'x')
  await new Promise<void>((resolve, reject) =>
    stream.write(bytes, error => (error ? reject(error) : resolve())),
  )
  await new Promise<void>(resolve => stream.write(Buffer.alloc(0), () => resolve()))
  expect(sent.map(message => [message[0], message.byteLength])).toEqual([
    [0, 65_537],
    [0, 65_537],
    [0, 18_929],
  ])
})

it('applies backpressure and closes the socket on destroy', async () => {
  const messages = Array.from({ length: 100 }, () => textFrame(0, 'x'.repeat(65_536)))
  const { open, state } = createFakeConnection([portHeader(0), ...messages])
  const stream = await open()
  stream.once('readable', () => undefined)
  await expect.poll(() => state.consumed).toBeGreaterThan(1)
  const consumed = state.consumed
  await new Promise(resolve => setImmediate(resolve))
  expect([state.consumed, consumed < 10]).toEqual([consumed, true])
  stream.destroy()
  await expect.poll(() => state.isClosed).toBe(true)
})
