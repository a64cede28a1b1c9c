/** Servers and clients for port-forward tests. The clients time out instead of hanging. */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { request } from 'node:http'
import { connect, createServer, type Server } from 'node:net'

const patience = 40_000

/** Starts a TCP echo server on a free local port. */
export async function echoServer(): Promise<Server> {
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
export function socketsAt(port: number): number {
  const table = '/proc/net/tcp'
  if (!existsSync(table)) return 0
  const ours = port.toString(16).toUpperCase().padStart(4, '0')
  // Sockets in FIN_WAIT2 or TIME_WAIT no longer belong to a process.
  const waits = new Set(['05', '06'])
  return readFileSync(table, 'utf8')
    .split('\n')
    .filter(line => {
      const [, local = '', , state = ''] = line.trim().split(/\s+/)
      return local.endsWith(`:${ours}`) && !waits.has(state)
    }).length
}

/** Generates seeded pseudorandom bytes (xorshift32). */
export function randomBytes(length: number, seed: number): Buffer {
  const words = new Uint32Array(Math.ceil(length / 4))
  let state = (seed + 1) * 2_654_435_761
  for (let at = 0; at < words.length; at++) {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    words[at] = state
  }
  return Buffer.from(words.buffer, 0, length)
}

export interface Echo {
  /** Resolves with the echoed bytes. Rejects if the connection closes early. */
  readonly whole: Promise<Buffer>
  readonly over: Promise<void>
}

/** Sends bytes to a local port and reads the same number back. */
export function echoed(port: number, bytes: Buffer, { stayOpen = false } = {}): Echo {
  const whole = Promise.withResolvers<Buffer>()
  const over = Promise.withResolvers<void>()
  const chunks: Buffer[] = []
  let received = 0
  const socket = connect(port, '127.0.0.1', () => socket.write(bytes))
  socket.setTimeout(patience, () => socket.destroy(new Error(`nothing came for ${patience} ms`)))
  socket.on('data', chunk => {
    chunks.push(chunk)
    received += chunk.byteLength
    if (received < bytes.byteLength) return
    whole.resolve(Buffer.concat(chunks))
    if (!stayOpen) socket.destroy()
  })
  socket.on('error', whole.reject)
  socket.on('close', () => {
    whole.reject(new Error(`the connection ended after ${received} of ${bytes.byteLength} bytes`))
    over.resolve()
  })
  return { whole: whole.promise, over: over.promise }
}

/** Sends a GET request to a local port and parses the JSON response. */
export async function requested(port: number): Promise<unknown> {
  const sent = request({ host: '127.0.0.1', port, path: '/', agent: false, timeout: patience })
  sent.on('timeout', () => sent.destroy(new Error(`no answer in ${patience} ms`)))
  sent.end()
  const [answer] = (await once(sent, 'response')) as [AsyncIterable<Buffer>]
  const chunks: Buffer[] = []
  for await (const chunk of answer) chunks.push(chunk)
  return JSON.parse(Buffer.concat(chunks).toString())
}
