import { nameOf } from '#main/features/writes/plan/place.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { at, textsAt } from '#shared/kube/index.ts'
import { type PatchStep, replaceIfUnchanged } from './patches.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, titleOf } from './requests.ts'
import { changeCause, type KnownRevision, listRevisions } from './revisions.ts'
import { refsOf, restartConsequences } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

/**
 * Restores the Pod template of a revision, which becomes the newest one. Revision 0 means the previous
 * revision.
 */
export async function planRollBack(
  setup: Setup,
  targets: Targets,
  revision: number,
): Promise<PlannedOperation> {
  if (revision > 0 && refsOf(targets).length > 1)
    throw refusal('ManyTargets', 'To roll back to a specific revision, select a single workload.')
  const revisions = new Map(
    await mapAtOnce(targets.found, 4, async target => [target, await listRevisions(setup, target)] as const),
  )
  const requests = forEachTarget(setup, targets, 'roll back', target =>
    rollBack(target, wanted(target, revisions.get(target) ?? [], revision)),
  )
  const title = titleOf('Roll back', setup, refsOf(targets))
  return {
    title: revision > 0 ? `${title} to revision ${revision}` : title,
    requests,
    consequences: [
      consequence(
        'info',
        'Only the Pod template is rolled back. Replicas, strategy and other fields do not change.',
      ),
      ...restartConsequences(targets.found),
    ],
  }
}

/** @throws AppError if the revision does not exist or is already current */
function wanted(target: Target, revisions: readonly KnownRevision[], revision: number): KnownRevision {
  const name = nameOf(target.kind, target.ref)
  if (at(target.object, 'spec', 'paused') === true)
    throw refusal(
      'Paused',
      `Cannot roll back ${name} because its rollout is paused. Resume the rollout first.`,
    )
  const found = revision > 0 ? revisions.find(one => one.revision === revision) : before(revisions)
  if (found === undefined) {
    const kept = revisions.map(one => one.revision).join(', ')
    const why =
      revision > 0 ? `Revision ${revision} of ${name} was not found` : `${name} has no previous revision`
    throw refusal('NoRevision', `${why}. Available revisions: ${kept || 'none'}.`)
  }
  if (found.isCurrent)
    throw refusal('NothingToDo', `${name} already uses the Pod template of revision ${found.revision}.`)
  return found
}

function before(revisions: readonly KnownRevision[]): KnownRevision | undefined {
  const current = revisions.findIndex(({ isCurrent }) => isCurrent)
  return revisions.slice(current + 1).find(({ isCurrent }) => !isCurrent)
}

function rollBack(target: Target, { revision, template, cause }: KnownRevision): PlannedRequest {
  const title = `roll back ${nameOf(target.kind, target.ref)} to revision ${revision}`
  const steps = [
    ...replaceIfUnchanged(target.object, ['spec', 'template'], template),
    ...causeSteps(target, cause),
  ]
  return patchOf(target, title, 'json', steps)
}

/** Like kubectl, also restores the revision's change-cause annotation. */
function causeSteps({ object, kind }: Target, cause: string): readonly PatchStep[] {
  const annotations = textsAt(object, 'metadata', 'annotations')
  const present = annotations?.[changeCause] ?? ''
  if (kind !== 'Deployment' || annotations === null || present === cause) return []
  return replaceIfUnchanged(
    object,
    ['metadata', 'annotations', changeCause],
    cause === '' ? undefined : cause,
  )
}
