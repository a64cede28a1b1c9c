import { apiRemovals } from '#shared/apiserver/lifecycle/removals.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import type { ApiRequest } from './types.ts'

const removedVersions: ReadonlySet<string> = new Set(apiRemovals.map(apiVersionOf))

/**
 * Adds `dryRun=All` to reads of an API that is scheduled for removal. The parameter has no effect on a read,
 * but it becomes a label of `apiserver_request_total`, so upgrade checks can leave these requests out.
 */
export function markOwnRead(request: ApiRequest): ApiRequest {
  const apiVersion = /^\/apis\/([^/]+\/[^/]+)\/./.exec(request.path)?.[1] ?? ''
  if (request.method !== 'GET' || !removedVersions.has(apiVersion)) return request
  return { ...request, query: { ...request.query, dryRun: 'All' } }
}
