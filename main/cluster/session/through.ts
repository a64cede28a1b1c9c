import { AppError } from '#shared/errors/index.ts'
import type { ApiRequest } from './types.ts'

/**
 * The only Prometheus endpoints allowed through the Service proxy: instant queries, range queries and label
 * names. The optional prefixes are for Mimir and VictoriaMetrics.
 */
const historyRead =
  /^\/api\/v1\/namespaces\/([a-z0-9-]+)\/services\/(https?)%3A([a-z0-9-]+)%3A(\d+)\/proxy\/(?:(?:select\/\d+\/)?prometheus\/)?api\/v1\/(?:query|query_range|labels)$/

type Through = Pick<ApiRequest, 'method' | 'path' | 'through'>

/** Whether the request is marked as a Prometheus read and targets an allowed endpoint. */
export function isHistoryRead({ method, path, through }: Through): boolean {
  return through === 'prometheus' && method === 'GET' && historyRead.test(path)
}

/**
 * Rejects a proxied request if the context is read-only or the user has not approved the Service.
 * @param approvedService `namespace/scheme:name:port`
 * @throws AppError `invalid`
 */
export function refuseThrough(
  { through, path, purpose }: ApiRequest,
  isProtected: boolean,
  agreed: string | undefined,
): void {
  if (through === undefined) return
  const refused = (reason: string, message: string): AppError =>
    new AppError({ kind: 'invalid', reason, resource: purpose, message })
  if (isProtected) throw protectedThrough(purpose)
  const [, namespace, scheme, name, port] = historyRead.exec(path) ?? []
  if (agreed !== undefined && agreed === `${namespace}/${scheme}:${name}:${port}`) return
  throw refused(
    'NotAgreed',
    'Gatehouse needs your permission to send requests to this Service through the API server proxy.',
  )
}

export function protectedThrough(purpose: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'ProtectedContext',
    resource: purpose,
    message:
      'This context is read-only, so requests through the API server proxy are blocked. Allow writes in Settings.',
  })
}

/**
 * Reclassifies a 401 from a proxied service, which does not mean that the cluster credentials are invalid.
 */
export function behind(error: AppError): AppError {
  const { kind, message, status } = error.body
  if (kind !== 'loginNeeded') return error
  return new AppError({
    ...error.body,
    kind: 'denied',
    message: `The proxied service requires its own authentication (status ${status ?? 401}). Gatehouse has no credentials for it.`,
    causes: [message],
  })
}
