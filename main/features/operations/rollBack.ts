import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { changeCauseAnnotation, type WorkloadRevision } from '#shared/changes/index.ts'
import { kindOf, podTemplatePath } from '#shared/kinds/index.ts'
import { at, stringMapAt } from '#shared/kube/index.ts'
import { type JsonPatchOperation, replaceIfUnchanged } from './patches.ts'
import { createConsequence, type Planner, patchRequest, planForTargets } from './requests.ts'
import { listRevisions } from './revisions.ts'
import { restartConsequences } from './rollouts.ts'
import { operationError, refsOf, type Target } from './targets.ts'

/** Restores a revision's Pod template as the newest revision. Revision 0 means the previous one. */
export const planRollBack: Planner<'rollBack'> = async (ctx, targets, { revision }) => {
  if (revision > 0 && refsOf(targets).length > 1)
    throw operationError('MultipleTargets', 'To roll back to a specific revision, select a single workload.')
  const loadRevisions = async (target: Target) => [target, await listRevisions(ctx, target)] as const
  const revisions = new Map(await mapConcurrent(targets.items, 4, loadRevisions))
  const plan = planForTargets(ctx, targets, 'roll back', target =>
    createRollbackRequest(target, selectRevision(target, revisions.get(target) ?? [], revision)),
  )
  return {
    ...plan,
    title: revision > 0 ? `${plan.title} to revision ${revision}` : plan.title,
    consequences: [
      createConsequence(
        'info',
        'Only the Pod template is rolled back. Replicas, strategy and other fields do not change.',
      ),
      ...restartConsequences(targets.items),
    ],
  }
}

/** @throws AppError if the revision does not exist or is already current */
function selectRevision(
  target: Target,
  revisions: readonly WorkloadRevision[],
  revision: number,
): WorkloadRevision {
  const name = formatObjectName(target.kind, target.ref)
  if (at(target.object, 'spec', 'paused') === true)
    throw operationError(
      'Paused',
      `Cannot roll back ${name} because its rollout is paused. Resume the rollout first.`,
    )
  const selected =
    revision > 0 ? revisions.find(entry => entry.revision === revision) : findPrevious(revisions)
  if (selected === undefined) {
    const available = revisions.map(entry => entry.revision).join(', ')
    const reason =
      revision > 0 ? `Revision ${revision} of ${name} was not found` : `${name} has no previous revision`
    throw operationError('NoRevision', `${reason}. Available revisions: ${available || 'none'}.`)
  }
  if (selected.isCurrent)
    throw operationError(
      'NothingToDo',
      `${name} already uses the Pod template of revision ${selected.revision}.`,
    )
  return selected
}

function findPrevious(revisions: readonly WorkloadRevision[]): WorkloadRevision | undefined {
  const currentIndex = revisions.findIndex(({ isCurrent }) => isCurrent)
  return revisions.slice(currentIndex + 1).find(({ isCurrent }) => !isCurrent)
}

function createRollbackRequest(
  target: Target,
  { revision, template, changeCause }: WorkloadRevision,
): PlannedRequest {
  const title = `roll back ${formatObjectName(target.kind, target.ref)} to revision ${revision}`
  const patch = [
    ...replaceIfUnchanged(target.object, podTemplatePath(kindOf(target.object)), template),
    ...buildChangeCausePatch(target, changeCause),
  ]
  return patchRequest(target, title, 'json', patch)
}

/** Like kubectl, also restores the revision's change-cause annotation. */
function buildChangeCausePatch({ object, kind }: Target, changeCause: string): readonly JsonPatchOperation[] {
  const annotations = stringMapAt(object, 'metadata', 'annotations')
  const currentCause = annotations?.[changeCauseAnnotation] ?? ''
  if (kind !== 'Deployment' || annotations === null || currentCause === changeCause) return []
  return replaceIfUnchanged(
    object,
    ['metadata', 'annotations', changeCauseAnnotation],
    changeCause || undefined,
  )
}
