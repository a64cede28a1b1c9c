import type { RequestRecording } from '#main/platform/diagnostics/recorder.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { Channel } from './channel.ts'
import { networkFailure } from './failure.ts'
import { type HandshakeAnswer, handshake } from './handshake.ts'
import type { Link, Way } from './link.ts'
import { orAborted } from './orAborted.ts'
import { flatHeaders } from './response.ts'
import { statusError } from './statusError.ts'
import type { ChannelRequest, ChannelSocket } from './types.ts'

export interface ConnectOptions {
  readonly context: string
  readonly link: Link
  readonly clock: Clock
  /** Aborts the handshake and the channel. The abort reason is an AppError. */
  readonly ended: AbortSignal
  readonly recording: RequestRecording | undefined
  /** Converts a rejected upgrade to a user-facing error. */
  readonly refusal: (error: AppError, way: Way) => AppError
  readonly isServerThere: () => Promise<boolean>
}

/**
 * Opens a WebSocket. After a 401, renews the credentials and retries once. Other failures are not retried,
 * because the command may already be running.
 * @throws AppError
 */
export async function connect(request: ChannelRequest, options: ConnectOptions): Promise<ChannelSocket> {
  const { ended, link, recording } = options
  const failure = (error: unknown): AppError => networkFailure(error, link.destination, request.purpose)
  const signal = request.signal === undefined ? ended : AbortSignal.any([ended, request.signal])
  try {
    const { answer, way } = await answerOf(request, options, signal)
    if (answer.socket === null) throw refusalOf(answer, way, request, options)
    const protocol = String(answer.headers['sec-websocket-protocol'] ?? '')
    if (signal.aborted || !request.protocols.includes(protocol)) {
      answer.socket.destroy()
      signal.throwIfAborted()
      throw otherProtocol(protocol, request, options)
    }
    return new Channel(answer.socket, {
      protocol,
      clock: options.clock,
      ended,
      failure,
      isServerThere: options.isServerThere,
      received: bytes => recording?.received(bytes),
      finished: error => recording?.ended(error?.kind ?? null),
    })
  } catch (error) {
    const shown = request.signal?.aborted && !ended.aborted ? cancelled(request, options) : failure(error)
    recording?.ended(shown.body.kind)
    throw shown
  }
}

async function answerOf(
  request: ChannelRequest,
  { link, recording }: ConnectOptions,
  signal: AbortSignal,
): Promise<{ readonly answer: HandshakeAnswer; readonly way: Way }> {
  for (let mayRenew = true; ; mayRenew = false) {
    const way = await orAborted(link.open(), signal)
    const answer = await handshake(way, request, signal)
    recording?.answered(answer.status, answer.headers)
    if (answer.status !== 401 || !mayRenew || !(await orAborted(link.renew(way.grant), signal)))
      return { answer, way }
    recording?.repeated()
  }
}

function refusalOf(
  { status, headers, text }: HandshakeAnswer,
  way: Way,
  { purpose, path }: ChannelRequest,
  { context, refusal }: ConnectOptions,
): AppError {
  const error = statusError({ status, headers: flatHeaders(headers), text }, context, purpose)
  if (status === 403 && error.body.message.includes('cannot get resource')) {
    const message = `${error.body.message}. Gatehouse connects with a WebSocket, which requires both "get" and "create" on pods/${path.split('/').at(-1)}. kubectl can fall back to SPDY, which requires only "create". Add the "get" verb to the user’s Role or ClusterRole.`
    return new AppError({ ...error.body, message })
  }
  if (status >= 300) return refusal(error, way)
  const message = `The API server or a proxy does not support WebSockets. The upgrade request returned status ${status}.`
  return new AppError({ kind: 'serverFault', context, resource: purpose, status, message })
}

function otherProtocol(
  protocol: string,
  { protocols, purpose }: ChannelRequest,
  { context }: ConnectOptions,
): AppError {
  const spoken = protocol === '' ? 'no subprotocol' : `subprotocol ${protocol}`
  const message = `The API server selected ${spoken} for the WebSocket. Expected ${protocols.join(' or ')}.`
  return new AppError({ kind: 'serverFault', reason: 'OtherProtocol', context, resource: purpose, message })
}

function cancelled({ purpose }: ChannelRequest, { context }: ConnectOptions): AppError {
  const body: AppErrorBody = { kind: 'cancelled', message: 'The request was canceled.' }
  return new AppError({ ...body, context, resource: purpose })
}
