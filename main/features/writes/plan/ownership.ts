import type { KubeObject } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { jsonPatchType } from './request.ts'

/** Builds a patch that changes only `managedFields`. `reassign` reruns on the latest object when sending. */
export function buildOwnershipPatch(
  request: PlannedRequest,
  live: KubeObject,
  reassign: (current: KubeObject) => KubeObject,
): PlannedRequest {
  const buildBody = (current: KubeObject): string => {
    const { managedFields = [], resourceVersion } = reassign(current).metadata
    // The API server ignores an empty list. One empty entry clears the field.
    const entries = managedFields.length > 0 ? managedFields : [{}]
    return JSON.stringify([
      { op: 'replace', path: '/metadata/managedFields', value: entries },
      { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
    ])
  }
  return {
    ...request,
    method: 'PATCH',
    contentType: jsonPatchType,
    body: buildBody(live),
    refreshBody: buildBody,
    isOwnershipOnly: true,
    undo: 'none',
    noUndoReason: 'This request changed only field ownership.',
  }
}
