import { isCrdUpdate, type Plan } from '#shared/ipc/index.ts'
import { apiVersionOf, type KubeObject, type ManifestRef, textAt } from '#shared/kube/index.ts'
import { type ObjectChange, withoutResourceVersion } from '#shared/overlay/index.ts'
import type { PlannedChanges, RejectedStep, UnpreviewedStep } from '../types.ts'
import { isSameContent } from './localWrite.ts'
import { effectivePropagation, type PropagationPolicy } from './propagation.ts'
import { isManifest, parseManifestBody, parseRequestBody, parseRequestPath } from './request.ts'
import { applyScale } from './scale.ts'
import type { PlannedStep } from './step.ts'
import { getRejection, isBlockedByPdb, isEviction, writesObject } from './verdict.ts'

/**
 * Returns the changes that the given steps make to objects. Scaling changes a workload, and eviction deletes a Pod.
 * An eviction that a PodDisruptionBudget blocks cannot be selected, but is included for the forecast to explain.
 */
export function getPlannedChanges(
  { plan, steps }: { readonly plan: Plan; readonly steps: readonly PlannedStep[] },
  indexes: readonly number[],
): PlannedChanges {
  const selected = new Set(indexes)
  const included = steps.filter(
    planned => (selected.has(planned.step.index) || isBlockedByPdb(planned)) && writesObject(planned),
  )
  const changes: ObjectChange[] = []
  const unpreviewed: UnpreviewedStep[] = []
  const rejections: RejectedStep[] = []
  for (const planned of included.filter(item => !isUnchanged(item))) {
    const { step, request } = planned
    const rejection = getRejection(planned)
    const change = rejection === null ? toObjectChange(planned) : null
    if (rejection !== null) rejections.push({ ...rejection, object: identifyObject(planned) })
    if (change !== null)
      changes.push({ ...change, after: change.after && withoutResourceVersion(change.after) })
    else if (rejection === null || isCrdUpdate(step))
      unpreviewed.push({ kind: step.kind, title: step.title, manifest: parseManifestBody(request) })
  }
  const caveats = included.flatMap(({ prediction }) =>
    prediction?.type === 'accepted' ? prediction.caveats : [],
  )
  return { context: plan.context, changes, unpreviewed, rejections, caveats }
}

function isUnchanged({ step, prediction }: PlannedStep): boolean {
  if (prediction === undefined) return step.isUnchanged
  return prediction.type === 'accepted' && isSameContent(prediction.change)
}

/** Returns null if the result of the step is unknown. */
export function toObjectChange(planned: PlannedStep): ObjectChange | null {
  const { step, request, live, result, prediction, scaleTarget, replicasPath } = planned
  if (isEviction(planned)) return live && { before: live, after: null, removal: 'evict' }
  if (step.method === 'DELETE')
    return (
      live && { before: live, after: null, ...(orphansDependents(planned, live) && { removal: 'orphan' }) }
    )
  const { before, after } =
    prediction?.type === 'accepted' ? prediction.change : { before: live, after: result }
  if (!isManifest(after)) return null
  if (parseRequestPath(request)?.subresource !== 'scale') return { before, after }
  if (scaleTarget === null || replicasPath === null) return null
  return { before: scaleTarget, after: applyScale(scaleTarget, replicasPath, after) }
}

function orphansDependents({ request }: PlannedStep, object: KubeObject): boolean {
  const { ref, kind, query } = request
  const options = parseRequestBody(request) ?? query
  const requested = (options?.propagationPolicy ?? null) as PropagationPolicy | null
  return ref !== null && effectivePropagation({ ref, kind, object }, requested) === 'Orphan'
}

function identifyObject({ request }: PlannedStep): ManifestRef {
  const { ref, kind, requestedObject } = request
  if (ref !== null)
    return { apiVersion: apiVersionOf(ref.resource), kind, namespace: ref.namespace, name: ref.name }
  const object = requestedObject ?? parseRequestBody(request)
  return {
    apiVersion: textAt(object, 'apiVersion'),
    kind,
    namespace: textAt(object, 'metadata', 'namespace'),
    name: textAt(object, 'metadata', 'name'),
  }
}
