import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { Connection, type ErrorLogger } from '#main/platform/ipc/router.ts'
import type { Handlers } from '#shared/ipc/index.ts'
import { devOrigin } from '../development.ts'
import { serveStaticFile } from '../staticFiles.ts'
import { Authenticator } from './authenticator.ts'

export interface ServeOptions {
  readonly handlers: Handlers
  /** The renderer's build folder. */
  readonly rendererDir: string
  /** Use 0 to pick any free port. */
  readonly port: number
  readonly log: ErrorLogger
}

export interface ServeHost {
  /** The URL to open, with the one-time token in its fragment. */
  readonly address: string
  readonly port: number
  close(): Promise<void>
}

/** WebSocket close code for a missing or invalid token or session key. */
const unauthorizedCloseCode = 4401
const authTimeoutMs = 5000

/** Starts the server on the loopback interface. Rejects if the port is unavailable. */
export async function serve(options: ServeOptions): Promise<ServeHost> {
  const authenticator = new Authenticator()
  const server = createServer()
  await once(server.listen(options.port, '127.0.0.1'), 'listening')
  const port = (server.address() as AddressInfo).port
  const allowedHosts = new Set([`127.0.0.1:${port}`, `localhost:${port}`, `[::1]:${port}`])
  const origin = devOrigin || `http://127.0.0.1:${port}`
  if (devOrigin !== '') allowedHosts.add(new URL(devOrigin).host)
  const wsServer = new WebSocketServer({ noServer: true, maxPayload: 1024 * 1024, perMessageDeflate: false })
  const connections = new Set<Connection>()

  server.on(
    'request',
    (request, response) => void handleRequest(request, response, options.rendererDir, allowedHosts),
  )
  server.on('upgrade', (request, socket, head) => {
    // Without an error listener, a reset on a rejected socket would crash the process.
    socket.on('error', () => socket.destroy())
    const errorStatus = validateUpgrade(request, allowedHosts)
    if (errorStatus !== null) return rejectUpgrade(socket, errorStatus)
    wsServer.handleUpgrade(request, socket, head, webSocket =>
      authenticateSocket(webSocket, authenticator, options, connections),
    )
  })
  return {
    address: `${origin}/#token=${authenticator.token}`,
    port,
    close: async () => {
      // Release subscriptions now instead of waiting for each socket's close event.
      for (const connection of connections) connection.close()
      for (const client of wsServer.clients) client.terminate()
      wsServer.close()
      server.closeAllConnections()
      await new Promise<void>(resolve => server.close(() => resolve()))
    },
  }
}

async function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  rendererDir: string,
  allowedHosts: ReadonlySet<string>,
): Promise<void> {
  // Check the Host header to prevent DNS rebinding.
  const host = request.headers.host ?? ''
  if (!allowedHosts.has(host)) return sendText(response, 403, 'Invalid Host header.')
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return sendText(response, 405, 'Only GET is allowed.')
  const path = (request.url ?? '/').split(/[?#]/, 1)[0] ?? '/'
  const file = await serveStaticFile(rendererDir, path, [`ws://${host}`])
  response.writeHead(file.status, file.headers)
  response.end(request.method === 'HEAD' ? undefined : file.body)
}

function sendText(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' })
  response.end(text)
}

/**
 * Returns the HTTP status to reject the upgrade with, or null. Browsers always send Origin for WebSockets.
 */
function validateUpgrade(request: IncomingMessage, allowedHosts: ReadonlySet<string>): string | null {
  const host = request.headers.host ?? ''
  if (!allowedHosts.has(host)) return '403 Forbidden'
  if (request.headers.origin !== `http://${host}`) return '403 Forbidden'
  if (request.url !== '/ws') return '404 Not Found'
  return null
}

function rejectUpgrade(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`)
}

function authenticateSocket(
  socket: WebSocket,
  authenticator: Authenticator,
  options: ServeOptions,
  connections: Set<Connection>,
): void {
  const timer = setTimeout(() => socket.close(unauthorizedCloseCode, 'no first message'), authTimeoutMs)
  socket.once('message', data => {
    clearTimeout(timer)
    const sessionKey = authenticator.authenticate(data.toString())
    if (sessionKey === null) return socket.close(unauthorizedCloseCode, 'no valid token or session key')
    socket.send(JSON.stringify({ session: sessionKey }))
    attachRouter(socket, options, connections)
  })
  socket.on('error', () => socket.terminate())
  socket.once('close', () => clearTimeout(timer))
}

function attachRouter(socket: WebSocket, options: ServeOptions, connections: Set<Connection>): void {
  const connection = new Connection(
    options.handlers,
    frame => socket.send(frame),
    options.log,
    reason => socket.close(1008, reason.slice(0, 120)),
  )
  connections.add(connection)
  socket.on('message', data => connection.receive(data.toString()))
  socket.once('close', () => {
    connection.close()
    connections.delete(connection)
  })
}
