import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import type { Duplex } from 'node:stream'
import { connect, type TLSSocket } from 'node:tls'
import { readUpTo } from '#main/cluster/api/index.ts'
import { getTrustOptions, verifyHostname } from '#main/cluster/session/index.ts'
import { serviceOf } from '#shared/admission/model/webhooks.ts'
import type { DirectCall } from '#shared/admission/trace/directCall.ts'
import type { WebhookResponse } from '#shared/apiserver/request/types.ts'
import { appError, errorMessage, isAppError } from '#shared/errors/index.ts'
import { handshakeTimeoutMs } from '../health/handshake.ts'
import { createReview, readResponse } from './admissionReview.ts'

/** Fits the base64 of a patch that replaces the largest object that the API server accepts. */
const maxResponseMiB = 8

/**
 * Sends a dry-run AdmissionReview over `stream`, and destroys the stream afterward. Returns a failure only if
 * the API server's call would fail in the same way. Source: apiserver, pkg/util/webhook/client.go.
 * @throws AppError if the call shows nothing about the response that the API server would get
 */
export async function sendReview(
  stream: Duplex,
  call: DirectCall,
  signal: AbortSignal,
): Promise<WebhookResponse> {
  const { webhook, path } = call
  const handshakeTimeout = AbortSignal.timeout(handshakeTimeoutMs)
  const startedAt = performance.now()
  let socket: TLSSocket | undefined
  try {
    socket = connect({
      ...getTrustOptions(Buffer.from(webhook.caBundle, 'base64').toString('latin1'), () => undefined),
      socket: stream,
      servername: path.serverName,
      rejectUnauthorized: true,
      checkServerIdentity: verifyHostname,
      ALPNProtocols: ['http/1.1'],
    })
    // Errors reject the step that is waiting. This listener covers the time between steps.
    socket.on('error', () => undefined)
    await once(socket, 'secureConnect', { signal: AbortSignal.any([signal, handshakeTimeout]) })
    return await postWithinTimeout(socket, call, performance.now() - startedAt, signal)
  } catch (error) {
    if (signal.aborted) throw appError('cancelled', 'The webhook call was canceled.')
    if (socket?.authorizationError)
      return failedCall(call, `tls: failed to verify certificate: ${errorMessage(error)}`)
    if (handshakeTimeout.aborted && !socket?.authorized)
      throw appError('unreachable', 'The TLS handshake over the port forward timed out.')
    throw isAppError(error)
      ? error
      : appError('unreachable', `The connection failed: ${errorMessage(error)}.`)
  } finally {
    socket?.destroy()
    stream.destroy()
  }
}

function failedCall({ path }: DirectCall, message: string): WebhookResponse {
  return { type: 'failed', message: `Post "${path.address}": ${message}` }
}

/**
 * The API server's call has no port forward, so the latency of that must not count against `timeoutSeconds`.
 * @param handshakeMs at least one round trip to the webhook
 */
async function postWithinTimeout(
  socket: TLSSocket,
  call: DirectCall,
  handshakeMs: number,
  signal: AbortSignal,
): Promise<WebhookResponse> {
  const timeoutMs = call.webhook.timeoutSeconds.value * 1000
  const deadline = AbortSignal.timeout(Math.ceil(timeoutMs + 2 * handshakeMs))
  const sentAt = performance.now()
  try {
    const response = await post(socket, call, AbortSignal.any([signal, deadline]))
    if (response.type === 'failed' || performance.now() - sentAt <= timeoutMs) return response
  } catch (error) {
    if (!deadline.aborted || signal.aborted) throw error
    return failedCall(call, 'context deadline exceeded')
  }
  throw appError(
    'unreachable',
    'The response arrived after timeoutSeconds, but the port forward may have caused the delay. Run a dry run to check.',
  )
}

async function post(socket: TLSSocket, call: DirectCall, signal: AbortSignal): Promise<WebhookResponse> {
  const { webhook, path } = call
  const review = createReview(call)
  const outgoing = request({
    createConnection: () => socket,
    method: 'POST',
    host: path.serverName,
    port: path.service?.port,
    path: `${serviceOf(webhook)?.path || '/'}?timeout=${webhook.timeoutSeconds.value}s`,
    headers: { 'content-type': 'application/json', accept: 'application/json', 'user-agent': 'gatehouse' },
    signal,
  })
  outgoing.on('error', () => undefined)
  const [response] = (await once(outgoing.end(JSON.stringify(review)), 'response', { signal })) as [
    IncomingMessage,
  ]
  const { statusCode = 0 } = response
  if (statusCode >= 300 && statusCode < 400)
    throw appError('invalid', 'The webhook responded with a redirect, which Gatehouse does not follow.')
  if (statusCode === 401 || statusCode === 403)
    throw appError(
      'denied',
      `The webhook responded with HTTP ${statusCode}. It may accept only the API server’s credentials.`,
    )
  if (statusCode > 206) return { type: 'failed', message: `the webhook responded with HTTP ${statusCode}` }
  const body = await readUpTo(response, maxResponseMiB * 2 ** 20)
  if (body.length > maxResponseMiB * 2 ** 20)
    throw appError('invalid', `The webhook’s response is larger than ${maxResponseMiB} MiB.`)
  return readResponse(review, body.toString())
}
