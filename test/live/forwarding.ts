/** Servers and clients for port-forward tests. The clients time out instead of hanging. */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { request } from 'node:http'
import { connect, createServer, type Server } from 'node:net'

const idleTimeoutMs = 40_000

/** Starts a TCP echo server on a free local port. */
export async function startEchoServer(): Promise<Server> {
  const server = createServer(socket => {
    socket.on('error', () => undefined)
    socket.pipe(socket)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return server
}

export function portOf(server: Server): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}

/** Counts the open sockets on a local port. Returns 0 on systems other than Linux. */
export function countSockets(port: number): number {
  const table = '/proc/net/tcp'
  if (!existsSync(table)) return 0
  const hexPort = port.toString(16).toUpperCase().padStart(4, '0')
  // Sockets in FIN_WAIT2 or TIME_WAIT no longer belong to a process.
  const closingStates = new Set(['05', '06'])
  return readFileSync(table, 'utf8')
    .split('\n')
    .filter(line => {
      const [, local = '', , state = ''] = line.trim().split(/\s+/)
      return local.endsWith(`:${hexPort}`) && !closingStates.has(state)
    }).length
}

/** Generates seeded pseudorandom bytes (xorshift32). */
export function randomBytes(length: number, seed: number): Buffer {
  const values = new Uint32Array(Math.ceil(length / 4))
  let state = (seed + 1) * 2_654_435_761
  for (let index = 0; index < values.length; index++) {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    values[index] = state
  }
  return Buffer.from(values.buffer, 0, length)
}

export interface EchoExchange {
  /** Resolves with the echoed bytes. Rejects if the connection closes early. */
  readonly response: Promise<Buffer>
  readonly closed: Promise<void>
}

/** Sends bytes to a local port and reads the same number back. */
export function sendEcho(port: number, bytes: Buffer, { stayOpen = false } = {}): EchoExchange {
  const response = Promise.withResolvers<Buffer>()
  const closed = Promise.withResolvers<void>()
  const chunks: Buffer[] = []
  let receivedBytes = 0
  const socket = connect(port, '127.0.0.1', () => socket.write(bytes))
  socket.setTimeout(idleTimeoutMs, () =>
    socket.destroy(new Error(`no data received for ${idleTimeoutMs} ms`)),
  )
  socket.on('data', chunk => {
    chunks.push(chunk)
    receivedBytes += chunk.byteLength
    if (receivedBytes < bytes.byteLength) return
    response.resolve(Buffer.concat(chunks))
    if (!stayOpen) socket.destroy()
  })
  socket.on('error', response.reject)
  socket.on('close', () => {
    response.reject(new Error(`the connection ended after ${receivedBytes} of ${bytes.byteLength} bytes`))
    closed.resolve()
  })
  return { response: response.promise, closed: closed.promise }
}

/** Sends a GET request to a local port and parses the JSON response. */
export async function getJson(port: number): Promise<unknown> {
  const outgoing = request({ host: '127.0.0.1', port, path: '/', agent: false, timeout: idleTimeoutMs })
  outgoing.on('timeout', () => outgoing.destroy(new Error(`no response in ${idleTimeoutMs} ms`)))
  outgoing.end()
  const [response] = (await once(outgoing, 'response')) as [AsyncIterable<Buffer>]
  const chunks: Buffer[] = []
  for await (const chunk of response) chunks.push(chunk)
  return JSON.parse(Buffer.concat(chunks).toString())
}
