import { AppError } from '#shared/errors/index.ts'
import type { Way } from './link.ts'
import type { SessionTarget } from './types.ts'
import { dateText } from './validity.ts'

/**
 * Explains a 401 in terms of the kubeconfig user, keeping the server's message as the cause.
 * @param clientCertExpiry null if there is no client certificate
 */
export function refusedCredentials(
  { body }: AppError,
  { grant }: Way,
  target: SessionTarget,
  clientUntil: Date | null,
  now: number,
): AppError {
  if (
    target.type === 'kubeconfig' &&
    target.resolved.server.startsWith('http:') &&
    grant.authorization === ''
  ) {
    const message = `The API server requires credentials, but Gatehouse never sends them over plain HTTP. Use an https:// URL for ${target.resolved.clusterLabel}.`
    return new AppError({ ...body, message, causes: [body.message] })
  }
  const who = target.type === 'socket' ? 'user' : target.resolved.userLabel
  const isLate = clientUntil !== null && clientUntil.getTime() < now
  const message = isLate
    ? `The client certificate of the ${who} expired on ${dateText(clientUntil)}. Renew it.`
    : grant.authorization === '' && grant.certificate === null
      ? `The API server requires credentials, but the ${who} has none.`
      : `The API server rejected the credentials of the ${who}. Sign in again.`
  return new AppError({ ...body, message, causes: [body.message] })
}
