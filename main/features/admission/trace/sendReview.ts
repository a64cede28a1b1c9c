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
  const timeout = AbortSignal.timeout(webhook.timeoutSeconds.value * 1000)
  const callSignal = AbortSignal.any([signal, timeout])
  const failed = (message: string): WebhookResponse => ({
    type: 'failed',
    message: `Post "${path.address}": ${message}`,
  })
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
    await once(socket, 'secureConnect', { signal: callSignal })
    return await post(socket, call, callSignal)
  } catch (error) {
    if (signal.aborted) throw appError('cancelled', 'The webhook call was canceled.')
    if (timeout.aborted) return failed('context deadline exceeded')
    if (socket?.authorizationError) return failed(`tls: failed to verify certificate: ${errorMessage(error)}`)
    throw isAppError(error)
      ? error
      : appError('unreachable', `The connection failed: ${errorMessage(error)}.`)
  } finally {
    socket?.destroy()
    stream.destroy()
  }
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
