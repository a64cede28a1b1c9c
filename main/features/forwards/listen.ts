import { once } from 'node:events'
import { createServer, type Server, type Socket } from 'node:net'
import { AppError } from '#shared/errors/index.ts'
import { findPortOwner } from './portOwner.ts'

/** Per port. High enough for a load test. */
const maxConnections = 2000

export interface Listener {
  readonly port: number
  close(): void
}

export interface ListenOptions {
  readonly address: string
  /** 0 picks any free port. */
  readonly port: number
  /** Receives a paused socket that allows half-open connections. */
  readonly onConnection: (socket: Socket) => void
  /** Called if the OS fails to accept a connection, e.g. with too many open files. */
  readonly onAcceptError: (error: Error) => void
  /** Describes the port forward that uses a local port, or returns null. */
  readonly describeForwardOnPort: (port: number) => string | null
}

/** @throws AppError `conflict` if the port is in use, naming its owner if known */
export async function listen(options: ListenOptions): Promise<Listener> {
  const { address, port, onConnection, onAcceptError } = options
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, onConnection)
  server.maxConnections = maxConnections
  try {
    const boundPort = await bind(server, address, port)
    server.on('error', onAcceptError)
    return { port: boundPort, close: () => server.close() }
  } catch (error) {
    server.close()
    throw await toListenError(error, options)
  }
}

/** Tries `preferred`, then `preferred + 8000` for privileged ports, then any free loopback port. */
export async function findFreePort(preferred: number, excluded: ReadonlySet<number>): Promise<number> {
  for (const port of [preferred, preferred < 1024 ? preferred + 8000 : 0, 0]) {
    if (port > 65_535 || excluded.has(port)) continue
    const server = createServer()
    try {
      const boundPort = await bind(server, '127.0.0.1', port)
      if (!excluded.has(boundPort)) return boundPort
    } catch {
      // In use or not permitted. Try the next port.
    } finally {
      server.close()
    }
  }
  return 0
}

async function bind(server: Server, address: string, port: number): Promise<number> {
  await once(server.listen({ host: address, port, ipv6Only: true, exclusive: true }), 'listening')
  const bound = server.address()
  return typeof bound === 'object' && bound !== null ? bound.port : port
}

async function toListenError(error: unknown, { address, port, describeForwardOnPort }: ListenOptions) {
  const code = (error as NodeJS.ErrnoException).code
  const resource = `listen on ${address}:${port}` // An AppError's `resource` describes the failed action.
  switch (code) {
    case 'EADDRINUSE': {
      const owner = describeForwardOnPort(port) ?? (await findPortOwner(port)) ?? 'another program'
      const message = `Local port ${port} is in use by ${owner}. Choose another port.`
      return new AppError({ kind: 'conflict', reason: 'PortInUse', resource, message })
    }
    case 'EACCES': {
      const message = `No permission to listen on local port ${port}. Choose port 1024 or higher.`
      return new AppError({ kind: 'invalid', reason: 'PortNotAllowed', resource, message })
    }
    case 'EADDRNOTAVAIL':
    case 'EAFNOSUPPORT': {
      const message = `The local address ${address} is not available. Choose another address.`
      return new AppError({ kind: 'invalid', reason: 'NoAddress', resource, message })
    }
    default:
      return error
  }
}
