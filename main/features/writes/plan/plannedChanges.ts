import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { type ObjectChange, withoutResourceVersion } from '#shared/overlay/index.ts'
import type { PlannedChanges } from '../types.ts'
import type { StoredPlan } from './plans.ts'
import { parseRequestBody, parseRequestPath } from './request.ts'
import { applyScale } from './scale.ts'
import type { PlannedStep } from './step.ts'

/** Returns the changes that the given steps make to objects. Scaling changes a workload, and eviction deletes a Pod. */
export function getPlannedChanges({ plan, steps }: StoredPlan, indexes: readonly number[]): PlannedChanges {
  const selected = new Set(indexes)
  const results = steps
    .filter(planned => selected.has(planned.step.index) && changesObject(planned))
    .map(planned => ({ ...planned, change: toObjectChange(planned) }))
  return {
    context: plan.context,
    changes: results
      .flatMap(({ change }) => change ?? [])
      .map(({ before, after }) => ({ before, after: after && withoutResourceVersion(after) })),
    unpreviewed: results.flatMap(({ step: { kind, title }, request, change }) =>
      change === null ? [{ kind, title, manifest: parseManifestBody(request) }] : [],
    ),
  }
}

function changesObject({ step, request }: PlannedStep): boolean {
  if (step.method === 'GET' || step.isUnchanged || step.isOwnershipOnly || request.isRewrite) return false
  const subresource = parseRequestPath(request)?.subresource
  // A drain also has steps for the Pods that it will not evict.
  if (subresource === 'eviction') return request.knownError === undefined
  return subresource === '' || subresource === 'scale'
}

/** Returns null if the result of the step is unknown. */
function toObjectChange({
  step,
  request,
  live,
  result,
  scaleTarget,
  replicasPath,
}: PlannedStep): ObjectChange | null {
  const subresource = parseRequestPath(request)?.subresource
  if (subresource === 'scale') {
    if (scaleTarget === null || replicasPath === null || result === null) return null
    return { before: scaleTarget, after: applyScale(scaleTarget, replicasPath, result) }
  }
  if (step.method === 'DELETE' || subresource === 'eviction')
    return live === null ? null : { before: live, after: null }
  const after = result ?? (live === null ? parseManifestBody(request) : null)
  return isKubeObject(after) ? { before: live, after } : null
}

/** Like the API server, takes the namespace from the path, and drops it from a cluster-scoped object. */
function parseManifestBody(request: PlannedStep['request']): KubeObject | null {
  const target = parseRequestPath(request)
  const body = parseRequestBody(request)
  if (target?.subresource !== '' || !isKubeObject(body)) return null
  const { namespace: _namespace, ...metadata } = body.metadata
  return {
    ...body,
    metadata: target.namespace === '' ? metadata : { ...metadata, namespace: target.namespace },
  }
}

function isKubeObject(value: unknown): value is KubeObject {
  return (
    isMapping(value) &&
    typeof value.kind === 'string' &&
    typeof value.apiVersion === 'string' &&
    isMapping(value.metadata)
  )
}
