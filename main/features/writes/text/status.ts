import type { ApiClient } from '#main/cluster/api/index.ts'
import { isMapping, type Resource, textAt } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'

/** If true, the API server ignores `status` in requests to the object itself. */
export function hasStatusSubresource(api: ApiClient, resource: Resource): boolean {
  return api.find(resource)?.subresources.some(({ name }) => name === 'status') ?? false
}

export function isStatusPatch(patch: unknown): boolean {
  if (Array.isArray(patch)) return patch.some(op => /^\/status(\/|$)/.test(textAt(op, 'path')))
  return isMapping(patch) && patch.status !== undefined
}

/** Redirects a patch to the status subresource. */
export function toStatusRequest(request: PlannedRequest): PlannedRequest {
  return { ...request, title: `patch status of ${request.objectLabel}`, path: `${request.path}/status` }
}
