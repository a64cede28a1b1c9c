import { AppError } from '#shared/errors/index.ts'
import { parseApiPath } from '#shared/kube/index.ts'
import { splitApiPath } from './apiPath.ts'
import type { ApiRequest } from './types.ts'
import { isReview } from './writeGuard.ts'

/** Stricter than a read-only context, which still allows dry runs. */
export type RequestLimit = 'reads' | 'readsExceptSecrets'

/** @throws AppError unless the request is a read or a review that the limit allows */
export function assertWithinLimit({ method, path, purpose }: ApiRequest, limit?: RequestLimit): void {
  if (limit === undefined) return
  if (method !== 'GET' && !(method === 'POST' && isReview(path))) {
    const message = 'Request blocked: gatehouse mcp sends no writes or dry runs.'
    throw new AppError({ kind: 'invalid', reason: 'ReadOnly', resource: purpose, message })
  }
  if (limit === 'readsExceptSecrets' && mayReadSecrets(path)) {
    const message =
      'Secrets were not read, because a policy in the manifest could reveal their values. Use the CLI to check Secrets.'
    throw new AppError({ kind: 'denied', resource: purpose, message })
  }
}

function mayReadSecrets(path: string): boolean {
  if (!path.startsWith('/api/')) return false
  const segments = splitApiPath(path)
  return segments === null || parseApiPath(segments)?.resource === 'secrets'
}
