import { buildConnector, type Dispatcher, Pool, ProxyAgent, Socks5ProxyAgent } from 'undici'
import { decodeUrlPart } from '#shared/text/index.ts'
import type { TlsConnectOptions } from './tls.ts'
import { getTrustOptions } from './trust.ts'

export interface TransportTarget {
  /** Scheme, host and port. */
  readonly origin: string
  /** A Unix socket or named pipe to use instead of TCP, or ''. */
  readonly socketPath: string
  readonly proxyUrl: string
  readonly tls: TlsConnectOptions
  /** Logs a failure to load the system CAs for an HTTPS proxy. */
  readonly warn?: (message: string) => void
}

export const userAgent = `gatehouse (${process.platform})`

/** Matches Go's net/http limit. Cookies from an authenticating proxy can exceed Node's 16 KiB. */
const maxHeaderSize = 10 * 1024 * 1024
const connectTimeoutMs = 10_000
/** Below the idle time after which API servers and load balancers close a connection. */
const keepAliveMs = 30_000

/**
 * Creates an HTTP/1.1 connection pool, in which each watch uses its own connection.
 * Measured on Kubernetes 1.36 with undici 8, HTTP/2 opens 150 watches in 80 ms instead of 470 ms and lists at
 * the same speed. However, requests stall for 60 s when watches exhaust a connection's streams, and a dead
 * peer takes 60 s to detect. Isolated failures are worth the extra handshakes.
 */
export function createConnectionPool(target: TransportTarget): Dispatcher {
  const controller = new AbortController()
  return abortOnDestroy(controller, createDispatcher(target, controller.signal))
}

function createDispatcher(target: TransportTarget, signal: AbortSignal): Dispatcher {
  const { origin, socketPath, proxyUrl, tls, warn = () => undefined } = target
  const options = { keepAliveTimeout: keepAliveMs, keepAliveMaxTimeout: keepAliveMs, maxHeaderSize }
  const connectOptions = { timeout: connectTimeoutMs, signal }
  const requestTls = { ...tls, ...connectOptions, allowH2: false }
  if (socketPath !== '') {
    return new Pool(origin, { ...options, connect: buildConnector({ socketPath, ...connectOptions }) })
  }
  if (proxyUrl === '') {
    const connect = buildConnector({ ...requestTls, keepAlive: true, keepAliveInitialDelay: 15_000 })
    return new Pool(origin, { ...options, connect })
  }
  const proxy = new URL(proxyUrl)
  if (proxy.protocol.startsWith('socks')) {
    proxy.protocol = 'socks5:'
    const connect = buildConnector(connectOptions)
    return new Socks5ProxyAgent(proxy, { ...options, connect, connectTimeout: connectTimeoutMs, requestTls })
  }
  const { username, password } = proxy
  const credentials = Buffer.from(`${decodeLeniently(username)}:${decodeLeniently(password)}`)
  return new ProxyAgent({
    ...options,
    uri: proxy.origin,
    requestTls,
    proxyTls: {
      ...(proxy.protocol === 'https:' && getTrustOptions(undefined, warn)),
      ...connectOptions,
      allowH2: false,
    },
    clientFactory: (address, settings) =>
      // Time out if the proxy accepts the connection but never responds to CONNECT.
      new Pool(address, { ...settings, allowH2: false, headersTimeout: connectTimeoutMs }),
    ...(username === '' ? {} : { token: `Basic ${credentials.toString('base64')}` }),
  })
}

/** Leaves stray percent signs unchanged, because users often do not encode passwords. */
function decodeLeniently(text: string): string {
  return text.replace(/(?:%[0-9a-f]{2})+/gi, escapes => decodeUrlPart(escapes) ?? escapes)
}

/**
 * Aborts pending connection attempts when the transport is destroyed. undici would wait for their timeout, so
 * an unresponsive server or proxy could delay process exit by ten seconds.
 */
function abortOnDestroy(controller: AbortController, transport: Dispatcher): Dispatcher {
  const destroy = transport.destroy.bind(transport) as (...args: readonly unknown[]) => unknown
  // Forward the arguments, because undici calls `destroy` again with a callback.
  const abortAndDestroy = (...args: readonly unknown[]): unknown => {
    controller.abort()
    return destroy(...args)
  }
  return Object.assign(transport, { destroy: abortAndDestroy as Dispatcher['destroy'] })
}
