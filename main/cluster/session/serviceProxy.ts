import { AppError } from '#shared/errors/index.ts'
import type { ApiRequest } from './types.ts'

/**
 * The only Prometheus endpoints allowed through the Service proxy: instant queries, range queries and label
 * names. The optional prefixes are for Mimir and VictoriaMetrics.
 */
const prometheusPathPattern =
  /^\/api\/v1\/namespaces\/([a-z0-9-]+)\/services\/(https?)%3A([a-z0-9-]+)%3A(\d+)\/proxy\/(?:(?:select\/\d+\/)?prometheus\/)?api\/v1\/(?:query|query_range|labels)$/

type ProxiedRequest = Pick<ApiRequest, 'method' | 'path' | 'proxyTarget'>

/** Whether the request is marked as a Prometheus read and targets an allowed endpoint. */
export function isPrometheusRead({ method, path, proxyTarget }: ProxiedRequest): boolean {
  return proxyTarget === 'prometheus' && method === 'GET' && prometheusPathPattern.test(path)
}

/**
 * Rejects a proxied request if the context is read-only or the user has not approved the Service.
 * @param approvedService `namespace/scheme:name:port`
 * @throws AppError `invalid`
 */
export function assertProxyAllowed(
  { proxyTarget, path, purpose }: ApiRequest,
  isReadOnly: boolean,
  approvedService: string | undefined,
): void {
  if (proxyTarget === undefined) return
  if (isReadOnly) throw readOnlyProxyError(purpose)
  const [, namespace, scheme, name, port] = prometheusPathPattern.exec(path) ?? []
  if (approvedService !== undefined && approvedService === `${namespace}/${scheme}:${name}:${port}`) return
  const message =
    'Gatehouse needs your permission to send requests to this Service through the API server proxy.'
  throw new AppError({ kind: 'invalid', reason: 'NotApproved', resource: purpose, message })
}

/** @param purpose describes the request, and is reported in the error's `resource` field */
export function readOnlyProxyError(purpose: string): AppError {
  const message =
    'This context is read-only, so requests through the API server proxy are blocked. Allow writes in Settings.'
  return new AppError({ kind: 'invalid', reason: 'ProtectedContext', resource: purpose, message })
}

/**
 * Reclassifies a 401 from a proxied service, which does not mean that the cluster credentials are invalid.
 */
export function toProxiedError(error: AppError): AppError {
  const { kind, message, status } = error.body
  if (kind !== 'loginNeeded') return error
  return new AppError({
    ...error.body,
    kind: 'denied',
    message: `The proxied service requires its own authentication (status ${status ?? 401}). Gatehouse has no credentials for it.`,
    causes: [message],
  })
}
