import { appError } from '#shared/errors/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import type { Drafts } from '../drafts/drafts.ts'
import type { PlanInput, Plans } from '../plan/plans.ts'
import { findUnapplied } from './execute.ts'
import { getRetryableSteps, type LiveRun } from './liveRun.ts'

/**
 * Plans a run's remaining steps again, because the cluster may have changed since the original plan.
 * @throws AppError
 */
export async function planRetry(
  run: LiveRun,
  plans: Plans,
  drafts: Drafts,
  signal: AbortSignal,
): Promise<Plan> {
  const previousRun = run.state.get()
  if (!previousRun.canResume) throw appError('invalid', 'There are no requests to retry.')
  const { input, steps, draftId, draftText } = run.storedPlan
  const isDraftOpen = draftId !== null && drafts.summaries.get().some(({ id }) => id === draftId)
  if (isDraftOpen && drafts.find(draftId).text !== draftText) {
    const message = 'Cannot retry because the draft has been edited. Review and apply it from the editor.'
    throw appError('conflict', message, 'DraftChanged')
  }
  const { own = [], followUps = [] } = Object.groupBy(
    getRetryableSteps(previousRun).flatMap(({ index }) => steps[index]?.request ?? []),
    ({ isFollowUp }) => (isFollowUp ? 'followUps' : 'own'),
  )
  const sourceIds = new Set(own.flatMap(({ sourceId }) => sourceId ?? []))
  const ownInput: PlanInput =
    own.length === 0 && followUps.length > 0
      ? { title: input.title, requests: [] }
      : ((await input.replan?.(sourceIds, signal)) ?? input)
  // The review of the retry offers the other follow-ups again.
  const dueFollowUps = followUps.filter(
    ({ dependsOn = [] }) =>
      findUnapplied(dependsOn, index => previousRun.steps[index]?.phase ?? 'unknown') === undefined,
  )
  const requests = [
    ...ownInput.requests.filter(({ isFollowUp }) => !isFollowUp),
    ...dueFollowUps.map(request => ({ ...request, dependsOn: [] })),
  ]
  const { skipped, unknown } = previousRun.counts
  const completesDraft = skipped + unknown === 0 && isDraftOpen
  return plans.create(previousRun.context, { ...ownInput, requests }, signal, {
    previousRun,
    draftId: completesDraft ? draftId : null,
    draftText,
  })
}
