import { AppError } from '#shared/errors/index.ts'
import type { RequestConfig } from './transport.ts'
import type { SessionTarget } from './types.ts'
import { formatUtcDate } from './validity.ts'

/**
 * Explains a 401 in terms of the kubeconfig user, keeping the server's message as the cause.
 * @param clientCertExpiry null if there is no client certificate
 */
export function explainUnauthorized(
  { body }: AppError,
  { credentials }: RequestConfig,
  target: SessionTarget,
  clientCertExpiry: Date | null,
  now: number,
): AppError {
  const hasAuthorization = credentials.authorization !== ''
  if (target.type === 'kubeconfig' && target.resolved.server.startsWith('http:') && !hasAuthorization) {
    const message = `The API server requires credentials, but Gatehouse never sends them over plain HTTP. Use an https:// URL for ${target.resolved.clusterLabel}.`
    return new AppError({ ...body, message, causes: [body.message] })
  }
  const userLabel = target.type === 'socket' ? 'user' : target.resolved.userLabel
  const isExpired = clientCertExpiry !== null && clientCertExpiry.getTime() < now
  const message = isExpired
    ? `The client certificate of the ${userLabel} expired on ${formatUtcDate(clientCertExpiry)}. Renew it.`
    : !hasAuthorization && credentials.certificate === null
      ? `The API server requires credentials, but the ${userLabel} has none.`
      : `The API server rejected the credentials of the ${userLabel}. Sign in again.`
  return new AppError({ ...body, message, causes: [body.message] })
}
