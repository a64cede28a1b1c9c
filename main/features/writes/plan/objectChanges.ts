import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange, PlannedChanges } from '#shared/policy/audit/types.ts'
import type { StoredPlan } from './plans.ts'
import { parseRequestBody, parseRequestPath } from './request.ts'
import type { PlannedStep } from './step.ts'

export function plannedChanges({ plan, steps }: StoredPlan, indexes: readonly number[]): PlannedChanges {
  const selected = new Set(indexes)
  const results = steps
    .filter(({ step }) => selected.has(step.index) && !step.isUnchanged && !step.isOwnershipOnly)
    .filter(({ step, request }) => step.method !== 'GET' && parseRequestPath(request)?.subresource === '')
    .map(planned => ({ step: planned.step, change: toObjectChange(planned) }))
  return {
    context: plan.context,
    changes: results.flatMap(({ change }) => change ?? []),
    unknown: results.flatMap(({ step: { kind, title }, change }) =>
      change === null ? [{ kind, title }] : [],
    ),
  }
}

function toObjectChange({ step, request, live, result }: PlannedStep): ObjectChange | null {
  if (step.method === 'DELETE') return live === null ? null : { before: live, after: null }
  const after = result ?? (live === null ? parseRequestBody(request) : null)
  const isObject =
    typeof after?.kind === 'string' && typeof after.apiVersion === 'string' && isMapping(after.metadata)
  return isObject ? { before: live, after: after as KubeObject } : null
}
