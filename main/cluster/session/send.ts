import type { Dispatcher } from 'undici'
import { AppError } from '#shared/errors/index.ts'
import type { Way } from './link.ts'
import { maxRedirects, safeRedirect } from './redirect.ts'
import { agent } from './transport.ts'
import type { ApiRequest } from './types.ts'
import { isReview, refuseWrites } from './writes.ts'

/** The API server gives a request 60 seconds and then reports the timeout itself. */
const defaultIdleMillis = 70_000
/** Even a watch must be accepted within this time. */
const watchHeadersMillis = 60_000

/**
 * Sends one request over a way and resolves with the head of the answer, whatever its status.
 * @param isProtected whether even what the user agreed to is refused
 * @throws AppError for what could change a cluster, and for a user that cannot be acted as
 */
export async function send(
  way: Way,
  request: ApiRequest,
  isProtected: () => boolean,
): Promise<Dispatcher.ResponseData> {
  let path = `${way.basePath}${request.path}${queryOf(request)}`
  for (let redirects = 0; ; redirects++) {
    refuseWrites(request, isProtected())
    refuseSecondIdentity(way, request)
    const response = await dispatch(way, request, path)
    const next = redirects < maxRedirects ? safeRedirect(request, response, way.origin + path) : null
    if (next === null) return response
    await response.body.dump()
    path = next
  }
}

function dispatch(way: Way, request: ApiRequest, path: string): Promise<Dispatcher.ResponseData> {
  const isWatch = request.idleTimeout === null
  const idle = request.idleTimeout ?? defaultIdleMillis
  return way.dispatcher.request({
    origin: way.origin,
    path,
    method: request.method,
    headers: {
      accept: request.accept ?? 'application/json',
      'user-agent': agent,
      // A watch is a trickle: compression would hold its events back.
      ...(way.mayCompress && !isWatch ? { 'accept-encoding': 'gzip' } : {}),
      ...(request.body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
      ...(request.headers as Record<string, string | string[]> | undefined),
      ...(way.headers as Record<string, string | string[]>),
    },
    body: request.body ?? null,
    headersTimeout: isWatch ? watchHeadersMillis : idle,
    bodyTimeout: isWatch ? 0 : idle,
    ...(request.signal === undefined ? {} : { signal: request.signal }),
  })
}

/** Of two users to act as the server would take one, and nobody would be told which. */
function refuseSecondIdentity(way: Way, { headers, purpose }: ApiRequest): void {
  if (headers?.['impersonate-user'] === undefined || way.headers['impersonate-user'] === undefined) return
  throw new AppError({
    kind: 'invalid',
    reason: 'ActsAsAnother',
    resource: purpose,
    message: 'Cannot impersonate a user, because this context already uses impersonation.',
  })
}

function queryOf({ query }: ApiRequest): string {
  const parameters = new URLSearchParams()
  for (const [name, value] of Object.entries(query ?? {})) {
    if (value !== undefined) parameters.append(name, String(value))
  }
  const text = parameters.toString()
  return text === '' ? '' : `?${text}`
}

/** Reads, and reviews, which change nothing: these may be sent twice. What a user agreed to leaves once. */
export function isRepeatable({ method, path, consent }: ApiRequest): boolean {
  if (consent !== undefined) return false
  return method === 'GET' || (method === 'POST' && isReview(path))
}
