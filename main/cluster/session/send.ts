import type { Dispatcher } from 'undici'
import { AppError } from '#shared/errors/index.ts'
import { userAgent } from './connectionPool.ts'
import { getSafeRedirect, maxRedirects } from './redirect.ts'
import type { RequestConfig } from './transport.ts'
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
  config: RequestConfig,
  request: ApiRequest,
  isReadOnly: () => boolean,
): Promise<Dispatcher.ResponseData> {
  let path = `${config.basePath}${request.path}${formatQuery(request)}`
  for (let redirects = 0; ; redirects++) {
    assertRequestAllowed(request, isReadOnly())
    assertSingleImpersonation(config, request)
    const response = await dispatch(config, request, path)
    const redirectPath =
      redirects < maxRedirects ? getSafeRedirect(request, response, config.origin + path) : null
    if (redirectPath === null) return response
    await response.body.dump()
    path = redirectPath
  }
}

function dispatch(
  config: RequestConfig,
  request: ApiRequest,
  path: string,
): Promise<Dispatcher.ResponseData> {
  const isWatch = request.idleTimeoutMs === null
  const idleTimeoutMs = request.idleTimeoutMs ?? defaultIdleTimeoutMs
  return config.dispatcher.request({
    origin: config.origin,
    path,
    method: request.method,
    headers: {
      accept: request.accept ?? 'application/json',
      'user-agent': userAgent,
      // Compression would buffer and delay watch events.
      ...(config.canCompress && !isWatch ? { 'accept-encoding': 'gzip' } : {}),
      ...(request.body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
      ...(request.headers as Record<string, string | string[]> | undefined),
      ...(config.headers as Record<string, string | string[]>),
    },
    body: request.body ?? null,
    headersTimeout: isWatch ? watchHeadersTimeoutMs : idleTimeoutMs,
    bodyTimeout: isWatch ? 0 : idleTimeoutMs,
    ...(request.signal === undefined ? {} : { signal: request.signal }),
  })
}

/** Given two Impersonate-User headers, the API server would silently use only one. */
function assertSingleImpersonation(config: RequestConfig, { headers, purpose }: ApiRequest): void {
  if (headers?.['impersonate-user'] === undefined || config.headers['impersonate-user'] === undefined) return
  const message = 'Cannot impersonate a user, because this context already uses impersonation.'
  throw new AppError({ kind: 'invalid', reason: 'ActsAsAnother', resource: purpose, message })
}

export function formatQuery({ query }: Pick<ApiRequest, 'query'>): string {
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
