import { createHash, randomBytes } from 'node:crypto'
import type { Duplex } from 'node:stream'
import type { Dispatcher } from 'undici'
import { asError } from '#shared/errors/index.ts'
import { userAgent } from './connectionPool.ts'
import { raceWithAbort } from './raceWithAbort.ts'
import type { RequestConfig } from './transport.ts'
import type { ChannelRequest } from './types.ts'

type ResponseHeaders = Dispatcher.ResponseData['headers']

export interface HandshakeResponse {
  readonly status: number
  readonly headers: ResponseHeaders
  /** The upgraded socket, or null if the status is not 101. */
  readonly socket: Duplex | null
  /** The body of a non-101 response, truncated if very long. */
  readonly text: string
}

/** Allows time for the API server to connect to the kubelet first. */
const handshakeTimeoutMs = 30_000
const maxErrorBytes = 200_000

/**
 * Sends a WebSocket upgrade request. Resolves for any HTTP status.
 * @throws the undici error if there is no response, or the signal's reason if it aborts
 */
export async function handshake(
  config: RequestConfig,
  request: ChannelRequest,
  signal: AbortSignal,
): Promise<HandshakeResponse> {
  const response = dispatchUpgrade(config, request, signal)
  try {
    return await raceWithAbort(response, signal)
  } catch (error) {
    response.then(
      ({ socket }) => socket?.destroy(),
      () => undefined,
    )
    throw error
  }
}

/** undici can abort a request only after connecting, so `handshake` also races against the signal. */
function dispatchUpgrade(
  config: RequestConfig,
  request: ChannelRequest,
  signal: AbortSignal,
): Promise<HandshakeResponse> {
  const { promise, resolve, reject } = Promise.withResolvers<HandshakeResponse>()
  const key = randomBytes(16).toString('base64')
  let responseHead: { readonly status: number; readonly headers: ResponseHeaders } | null = null
  let text = ''
  let abort = (): void => undefined
  const cleanup = (): void => signal.removeEventListener('abort', abort)
  const finish = (): void => {
    cleanup()
    if (responseHead !== null) resolve({ ...responseHead, socket: null, text })
  }
  const options = {
    origin: config.origin,
    path: `${config.basePath}${request.path}?${new URLSearchParams(request.query.map(([name, value]) => [name, value] as [string, string]))}`,
    method: 'GET' as const,
    upgrade: 'websocket',
    headersTimeout: handshakeTimeoutMs,
    bodyTimeout: handshakeTimeoutMs,
    headers: {
      'user-agent': userAgent,
      'sec-websocket-key': key,
      'sec-websocket-version': '13',
      'sec-websocket-protocol': request.protocols.join(', '),
      ...(config.headers as Record<string, string | string[]>),
    },
  }
  config.webSocketDispatcher.dispatch(options, {
    onRequestStart: controller => {
      abort = () => controller.abort(asError(signal.reason))
      if (signal.aborted) abort()
      else signal.addEventListener('abort', abort, { once: true })
    },
    onRequestUpgrade: (_controller, status, headers, socket) => {
      cleanup()
      const isValid = headers['sec-websocket-accept'] === computeAcceptKey(key)
      if (isValid) return resolve({ status, headers, socket, text: '' })
      socket.destroy()
      reject(new Error('invalid WebSocket handshake response'))
    },
    onResponseStart: (_controller, status, headers) => {
      responseHead = { status, headers }
    },
    onResponseData: (controller, chunk) => {
      text += chunk.toString('utf8')
      if (text.length < maxErrorBytes) return
      finish()
      controller.abort(new Error('the response is too large'))
    },
    onResponseEnd: finish,
    onResponseError: (_controller, error) => {
      cleanup()
      reject(error)
    },
  })
  return promise
}

/** RFC 6455, section 4.2.2. */
function computeAcceptKey(key: string): string {
  return createHash('sha1').update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64')
}
