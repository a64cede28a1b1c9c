import { apiRemovals } from '#shared/apiserver/lifecycle/removals.ts'
import { isBuiltInGroup } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  parseApiPath,
  type Resource,
  type ResourceInfo,
  resourceKey,
} from '#shared/kube/index.ts'
import type { ApiRequest } from './types.ts'

const removedVersions: ReadonlySet<string> = new Set(apiRemovals.map(apiVersionOf))

function parseRead({ method, path }: ApiRequest): Resource | null {
  if (method !== 'GET' || !path.startsWith('/apis/')) return null
  const segments = path.slice(1).split('/')
  const parsed = parseApiPath(segments)
  return parsed && { ...parsed, version: segments[2] ?? '' }
}

/** Lets upgrade checks leave Gatehouse's own reads out of the API server's metrics. */
export class OwnReads {
  #olderVersions: ReadonlySet<string> = new Set()
  readonly #watches = new Set<Resource>()

  setServedResources(resources: readonly ResourceInfo[]): void {
    const older = resources.filter(({ group, preferred }) => !preferred && !isBuiltInGroup(group))
    this.#olderVersions = new Set(older.map(resourceKey))
  }

  /**
   * Adds `dryRun=All` to reads of an API that is scheduled for removal, or of an older version of a CRD. The
   * parameter has no effect on a read, but it becomes a label of `apiserver_request_total`.
   */
  mark(request: ApiRequest): ApiRequest {
    const target = parseRead(request)
    if (target === null) return request
    const isMarked = removedVersions.has(apiVersionOf(target)) || this.#olderVersions.has(resourceKey(target))
    return isMarked ? { ...request, query: { ...request.query, dryRun: 'All' } } : request
  }

  /** The metric of open watches has no such label. Counts a watch until the returned function is called. */
  track(request: ApiRequest): () => void {
    const target = request.query?.watch ? parseRead(request) : null
    if (target === null) return () => undefined
    this.#watches.add(target)
    return () => void this.#watches.delete(target)
  }

  countWatches(resource: Resource): number {
    return [...this.#watches].filter(target => resourceKey(target) === resourceKey(resource)).length
  }
}
