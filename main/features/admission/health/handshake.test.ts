import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type TLSSocket, type Server as TlsServer } from 'node:tls'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { TestCa } from '#test/support/session/index.ts'
import { fetchCertificateChain } from './handshake.ts'

let ca: TestCa
let server: TlsServer
const handles: (Server | Socket)[] = []
/** The SNI names and the number of application bytes that the server received. */
const received: { names: (string | false | null)[]; bytes: number } = { names: [], bytes: 0 }
const signal = new AbortController().signal

beforeAll(async () => {
  ca = new TestCa('webhook-ca')
  const { cert, key } = ca.issue('DNS:hook.acme.svc', { isExpired: true })
  server = createTlsServer({ cert: cert + ca.pair.cert, key }, (socket: TLSSocket) => {
    received.names.push(socket.servername)
    socket.on('data', bytes => {
      received.bytes += bytes.byteLength
    })
    socket.on('error', () => undefined)
  })
  server.on('tlsClientError', () => undefined)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
})
afterEach(() => {
  for (const handle of handles.splice(0)) 'destroy' in handle ? handle.destroy() : handle.close()
})
afterAll(() => {
  server.close()
})

function connectTo(target: Server): Socket {
  const { port } = target.address() as { port: number }
  const socket = connect(port, '127.0.0.1')
  handles.push(socket)
  return socket
}

async function startTcpServer(onConnection: (socket: Socket) => void): Promise<Server> {
  const target = createServer(onConnection).listen(0, '127.0.0.1')
  handles.push(target)
  await once(target, 'listening')
  return target
}

it('sends SNI, returns an untrusted chain and sends no application data', async () => {
  const stream = connectTo(server)
  const chain = await fetchCertificateChain(stream, 'hook.acme.svc', signal)
  expect(chain.map(({ subject }) => subject)).toEqual(['CN=test', 'CN=webhook-ca'])
  expect(chain[0]?.subjectAltName).toBe('DNS:hook.acme.svc')
  await expect.poll(() => [stream.destroyed, received.names]).toEqual([true, ['hook.acme.svc']])
  expect(received.bytes).toBe(0)
})

it('rejects if the server does not speak TLS', async () => {
  const target = await startTcpServer(socket => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'))
  await expect(fetchCertificateChain(connectTo(target), 'a.b.svc', signal)).rejects.toMatchObject({
    body: { kind: 'unreachable', message: expect.stringMatching(/^The TLS handshake failed: /) },
  })
})

it('rejects if the server closes the connection immediately', async () => {
  const target = await startTcpServer(socket => socket.destroy())
  await expect(fetchCertificateChain(connectTo(target), 'a.b.svc', signal)).rejects.toMatchObject({
    body: { kind: 'unreachable' },
  })
})

it('destroys the stream if aborted while the server is unresponsive', async () => {
  const target = await startTcpServer(socket => handles.push(socket))
  const controller = new AbortController()
  const stream = connectTo(target)
  const chain = fetchCertificateChain(stream, 'a.b.svc', controller.signal)
  await once(target, 'connection')
  controller.abort()
  await expect(chain).rejects.toThrow()
  expect(stream.destroyed).toBe(true)
})
