import { appError } from '#shared/errors/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import type { Drafts } from '../drafts/drafts.ts'
import type { Plans } from '../plan/plans.ts'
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
  const { input, draftId, draftText } = run.storedPlan
  const isDraftOpen = draftId !== null && drafts.summaries.get().some(({ id }) => id === draftId)
  if (isDraftOpen && drafts.find(draftId).text !== draftText) {
    const message = 'Cannot retry because the draft has been edited. Review and apply it from the editor.'
    throw appError('conflict', message, 'DraftChanged')
  }
  const sourceIds = new Set(
    getRetryableSteps(previousRun).flatMap(({ index }) => input.requests[index]?.sourceId ?? []),
  )
  const replanned = (await input.replan?.(sourceIds, signal)) ?? input
  const { skipped, unknown } = previousRun.counts
  const completesDraft = skipped + unknown === 0 && isDraftOpen
  return plans.create(previousRun.context, replanned, signal, {
    previousRun,
    draftId: completesDraft ? draftId : null,
    draftText,
  })
}
