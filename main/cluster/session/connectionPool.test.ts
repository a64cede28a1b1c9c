import { createServer, type Server, type Socket } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { createConnectionPool } from './connectionPool.ts'

const servers: Server[] = []
afterEach(() => {
  for (const server of servers.splice(0)) server.close()
})

/** Starts a server that sends each of `replies` in turn and then stops responding. */
async function startHangingServer(replies: readonly (string | Uint8Array)[]): Promise<{
  readonly port: number
  readonly openSockets: ReadonlySet<Socket>
  readonly messageCount: () => number
}> {
  const openSockets = new Set<Socket>()
  let messageCount = 0
  const server = createServer(socket => {
    const pendingReplies = [...replies]
    openSockets.add(socket)
    socket.on('data', () => {
      messageCount++
      const reply = pendingReplies.shift()
      if (reply !== undefined) socket.write(reply)
    })
    socket.on('error', () => undefined)
    socket.on('close', () => openSockets.delete(socket))
  })
  servers.push(server)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  return {
    port: typeof address === 'object' && address !== null ? address.port : 0,
    openSockets,
    messageCount: () => messageCount,
  }
}

const connectReply = 'HTTP/1.1 200 Connection established\r\n\r\n'
const socksNoAuthReply = Uint8Array.of(5, 0)
const socksSuccessReply = Uint8Array.of(5, 0, 0, 1, 127, 0, 0, 1, 0, 80)

test.each<{
  readonly name: string
  readonly scheme: 'http' | 'https'
  /** Empty for a direct connection. */
  readonly proxyScheme: string
  readonly replies: readonly (string | Uint8Array)[]
  readonly messagesBeforeHang: number
}>([
  { name: 'an HTTP server', scheme: 'http', proxyScheme: '', replies: [], messagesBeforeHang: 1 },
  { name: 'an HTTPS server', scheme: 'https', proxyScheme: '', replies: [], messagesBeforeHang: 1 },
  { name: 'a CONNECT proxy', scheme: 'https', proxyScheme: 'http', replies: [], messagesBeforeHang: 1 },
  { name: 'a proxy with TLS', scheme: 'https', proxyScheme: 'https', replies: [], messagesBeforeHang: 1 },
  {
    name: 'a server behind a tunnel',
    scheme: 'https',
    proxyScheme: 'http',
    replies: [connectReply],
    messagesBeforeHang: 2,
  },
  { name: 'a forwarding proxy', scheme: 'http', proxyScheme: 'http', replies: [], messagesBeforeHang: 1 },
  { name: 'a SOCKS proxy', scheme: 'https', proxyScheme: 'socks5', replies: [], messagesBeforeHang: 1 },
  {
    name: 'a SOCKS CONNECT request',
    scheme: 'https',
    proxyScheme: 'socks5',
    replies: [socksNoAuthReply],
    messagesBeforeHang: 2,
  },
  {
    name: 'a server behind a SOCKS proxy',
    scheme: 'https',
    proxyScheme: 'socks5',
    replies: [socksNoAuthReply, socksSuccessReply],
    messagesBeforeHang: 3,
  },
])('closes pending connections on destroy if $name hangs', async testCase => {
  const { port, openSockets, messageCount } = await startHangingServer(testCase.replies)
  const origin = `${testCase.scheme}://127.0.0.1:${testCase.proxyScheme === '' ? port : 1}`
  const proxyUrl = testCase.proxyScheme === '' ? '' : `${testCase.proxyScheme}://127.0.0.1:${port}`
  const transport = createConnectionPool({ origin, socketPath: '', proxyUrl, tls: {} })
  const request = transport.request({ origin, path: '/version', method: 'GET' })
  request.catch(() => undefined)
  await expect.poll(messageCount).toBe(testCase.messagesBeforeHang)
  const start = performance.now()
  await transport.destroy()
  await expect(request).rejects.toThrow()
  await expect.poll(() => openSockets.size).toBe(0)
  reportBudget('transport.timeout', performance.now() - start, 'ms', 2000)
})
