import type { RequestRecording } from '#main/platform/diagnostics/requestRecorder.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { Channel } from './channel.ts'
import { toNetworkError } from './failure.ts'
import { type HandshakeResponse, handshake } from './handshake.ts'
import { raceWithAbort } from './raceWithAbort.ts'
import { flattenHeaders } from './response.ts'
import { statusError } from './statusError.ts'
import type { RequestConfig, Transport } from './transport.ts'
import type { ChannelRequest, ChannelSocket } from './types.ts'

export interface ConnectOptions {
  readonly context: string
  readonly transport: Transport
  readonly clock: Clock
  /** Aborts the handshake and the channel. The abort reason is an AppError. */
  readonly closeSignal: AbortSignal
  readonly recording: RequestRecording | undefined
  /** Converts a rejected upgrade to a user-facing error. */
  readonly explainAuthError: (error: AppError, config: RequestConfig) => AppError
  readonly isServerReachable: () => Promise<boolean>
}

/**
 * Opens a WebSocket. After a 401, renews the credentials and retries once. Other failures are not retried,
 * because the command may already be running.
 * @throws AppError
 */
export async function connect(request: ChannelRequest, options: ConnectOptions): Promise<ChannelSocket> {
  const { closeSignal, transport, recording } = options
  const toError = (error: unknown): AppError => toNetworkError(error, transport.destination, request.purpose)
  const signal = request.signal === undefined ? closeSignal : AbortSignal.any([closeSignal, request.signal])
  try {
    const { response, config } = await handshakeWithRenewal(request, options, signal)
    if (response.socket === null) throw upgradeError(response, config, request, options)
    const protocol = String(response.headers['sec-websocket-protocol'] ?? '')
    if (signal.aborted || !request.protocols.includes(protocol)) {
      response.socket.destroy()
      signal.throwIfAborted()
      throw protocolError(protocol, request, options)
    }
    return new Channel(response.socket, {
      protocol,
      clock: options.clock,
      signal: closeSignal,
      toError,
      isServerReachable: options.isServerReachable,
      onData: bytes => recording?.onData(bytes),
      onClose: error => recording?.onEnd(error?.kind ?? null),
    })
  } catch (error) {
    const appError =
      request.signal?.aborted && !closeSignal.aborted ? canceledError(request, options) : toError(error)
    recording?.onEnd(appError.body.kind)
    throw appError
  }
}

async function handshakeWithRenewal(
  request: ChannelRequest,
  { transport, recording }: ConnectOptions,
  signal: AbortSignal,
): Promise<{ readonly response: HandshakeResponse; readonly config: RequestConfig }> {
  for (let canRenew = true; ; canRenew = false) {
    const config = await raceWithAbort(transport.open(), signal)
    const response = await handshake(config, request, signal)
    recording?.onResponse(response.status, response.headers)
    if (
      response.status !== 401 ||
      !canRenew ||
      !(await raceWithAbort(transport.renew(config.credentials), signal))
    )
      return { response, config }
    recording?.onRetry()
  }
}

function upgradeError(
  { status, headers, text }: HandshakeResponse,
  config: RequestConfig,
  { purpose, path }: ChannelRequest,
  { context, explainAuthError }: ConnectOptions,
): AppError {
  const error = statusError({ status, headers: flattenHeaders(headers), text }, context, purpose)
  if (status === 403 && error.body.message.includes('cannot get resource')) {
    const message = `${error.body.message}. Gatehouse connects with a WebSocket, which requires both "get" and "create" on pods/${path.split('/').at(-1)}. kubectl can fall back to SPDY, which requires only "create". Add the "get" verb to the user’s Role or ClusterRole.`
    return new AppError({ ...error.body, message })
  }
  if (status >= 300) return explainAuthError(error, config)
  const message = `The API server or a proxy does not support WebSockets. The upgrade request returned status ${status}.`
  return new AppError({ kind: 'serverFault', context, resource: purpose, status, message })
}

function protocolError(
  protocol: string,
  { protocols, purpose }: ChannelRequest,
  { context }: ConnectOptions,
): AppError {
  const selected = protocol === '' ? 'no subprotocol' : `subprotocol ${protocol}`
  const message = `The API server selected ${selected} for the WebSocket. Expected ${protocols.join(' or ')}.`
  return new AppError({ kind: 'serverFault', reason: 'OtherProtocol', context, resource: purpose, message })
}

function canceledError({ purpose }: ChannelRequest, { context }: ConnectOptions): AppError {
  const body: AppErrorBody = { kind: 'cancelled', message: 'The request was canceled.' }
  return new AppError({ ...body, context, resource: purpose })
}
