import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange, PlannedChanges } from '#shared/policy/audit/types.ts'
import { bodyOf, placeOfRequest } from './place.ts'
import type { KeptPlan } from './plans.ts'
import type { PlannedStep } from './step.ts'

export function plannedChanges({ plan, steps }: KeptPlan, indexes: readonly number[]): PlannedChanges {
  const chosen = new Set(indexes)
  const results = steps
    .filter(({ step }) => chosen.has(step.index) && !step.isUnchanged && !step.isOwnershipOnly)
    .filter(({ step, request }) => step.method !== 'GET' && placeOfRequest(request)?.subresource === '')
    .map(planned => ({ step: planned.step, change: changeOf(planned) }))
  return {
    context: plan.context,
    changes: results.flatMap(({ change }) => change ?? []),
    unknown: results.flatMap(({ step: { kind, title }, change }) =>
      change === null ? [{ kind, title }] : [],
    ),
  }
}

function changeOf({ step, request, live, result }: PlannedStep): ObjectChange | null {
  if (step.method === 'DELETE') return live === null ? null : { before: live, after: null }
  const after = result ?? (live === null ? bodyOf(request) : null)
  const isObject =
    typeof after?.kind === 'string' && typeof after.apiVersion === 'string' && isMapping(after.metadata)
  return isObject ? { before: live, after: after as KubeObject } : null
}
