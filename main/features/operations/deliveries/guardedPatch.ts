import type { PlannedRequest } from '#main/features/writes/types.ts'
import { AppError } from '#shared/errors/index.ts'
import { type Fields, fieldsOf, isEqual, type KubeObject } from '#shared/kube/index.ts'
import { patchRequest } from '../requests.ts'
import type { Target } from '../targets.ts'

/** For a request that makes a controller act once. */
export const withoutUndo: Partial<PlannedRequest> = {
  undo: 'none',
  noUndoReason: 'Removing the request would not revert what the controller has done.',
}

/**
 * A merge patch that is sent only while the spec is the reviewed one, because the spec decides what is deployed and
 * pruned. Status updates do not invalidate the review.
 * @param getReviewed selects further state that must not have changed
 */
export function guardedPatch(
  target: Target,
  title: string,
  patch: Fields,
  getReviewed: (object: KubeObject) => unknown = () => null,
): PlannedRequest {
  const refreshBody = (live: KubeObject): string => {
    if (!isEqual([live.spec, getReviewed(live)], [target.object.spec, getReviewed(target.object)])) {
      const message = `Not applied: ${target.kind} ${target.ref.name} changed after your review. Review the change again.`
      throw new AppError({ kind: 'conflict', reason: 'ConcurrentUpdate', message })
    }
    const { resourceVersion } = live.metadata
    return JSON.stringify({ ...patch, metadata: { ...fieldsOf(patch.metadata), resourceVersion } })
  }
  const request = patchRequest(target, title, 'merge', patch, { refreshBody })
  // An older CRD would silently drop a field such as `automated.enabled`.
  return { ...request, query: { ...request.query, fieldValidation: 'Strict' } }
}
