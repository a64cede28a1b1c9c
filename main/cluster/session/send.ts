import type { Dispatcher } from 'undici'
import { AppError } from '#shared/errors/index.ts'
import type { Route } from './link.ts'
import { getSafeRedirect, maxRedirects } from './redirect.ts'
import { userAgent } from './transport.ts'
import type { ApiRequest } from './types.ts'
import { assertRequestAllowed, isReview } from './writeGuard.ts'

/** The API server gives a request 60 seconds and then reports the timeout itself. */
const defaultIdleTimeoutMs = 70_000
/** Watches have no body timeout, but their headers must still arrive in time. */
const watchHeadersTimeoutMs = 60_000

/**
 * Sends one request and resolves when the response headers arrive, for any status.
 * @param isReadOnly if true, rejects even writes that the user approved
 * @throws AppError for a blocked write or conflicting impersonation
 */
export async function send(
  route: Route,
  request: ApiRequest,
  isReadOnly: () => boolean,
): Promise<Dispatcher.ResponseData> {
  let path = `${route.basePath}${request.path}${formatQuery(request)}`
  for (let redirects = 0; ; redirects++) {
    assertRequestAllowed(request, isReadOnly())
    assertSingleImpersonation(route, request)
    const response = await dispatch(route, request, path)
    const next = redirects < maxRedirects ? getSafeRedirect(request, response, route.origin + path) : null
    if (next === null) return response
    await response.body.dump()
    path = next
  }
}

function dispatch(route: Route, request: ApiRequest, path: string): Promise<Dispatcher.ResponseData> {
  const isWatch = request.idleTimeout === null
  const idleMs = request.idleTimeout ?? defaultIdleTimeoutMs
  return route.dispatcher.request({
    origin: route.origin,
    path,
    method: request.method,
    headers: {
      accept: request.accept ?? 'application/json',
      'user-agent': userAgent,
      // Compression would buffer and delay watch events.
      ...(route.canCompress && !isWatch ? { 'accept-encoding': 'gzip' } : {}),
      ...(request.body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
      ...(request.headers as Record<string, string | string[]> | undefined),
      ...(route.headers as Record<string, string | string[]>),
    },
    body: request.body ?? null,
    headersTimeout: isWatch ? watchHeadersTimeoutMs : idleMs,
    bodyTimeout: isWatch ? 0 : idleMs,
    ...(request.signal === undefined ? {} : { signal: request.signal }),
  })
}

/** Given two Impersonate-User headers, the API server would silently use only one. */
function assertSingleImpersonation(route: Route, { headers, purpose }: ApiRequest): void {
  if (headers?.['impersonate-user'] === undefined || route.headers['impersonate-user'] === undefined) return
  throw new AppError({
    kind: 'invalid',
    reason: 'ActsAsAnother',
    resource: purpose,
    message: 'Cannot impersonate a user, because this context already uses impersonation.',
  })
}

function formatQuery({ query }: ApiRequest): string {
  const parameters = new URLSearchParams()
  for (const [name, value] of Object.entries(query ?? {})) {
    if (value !== undefined) parameters.append(name, String(value))
  }
  const text = parameters.toString()
  return text === '' ? '' : `?${text}`
}

/** GETs and reviews (e.g. SubjectAccessReview) have no side effects. Approved writes are sent only once. */
export function isSafeToRetry({ method, path, consent }: ApiRequest): boolean {
  if (consent !== undefined) return false
  return method === 'GET' || (method === 'POST' && isReview(path))
}
