import { appError } from '#shared/errors/index.ts'
import type { Plan, StepPhase } from '#shared/ipc/index.ts'
import type { Drafts } from '../drafts/drafts.ts'
import type { PlanInput, Plans } from '../plan/plans.ts'
import { formatObjectName } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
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
  const retryable = new Set(getRetryableSteps(previousRun).map(({ index }) => index))
  const getPhase = (index: number): StepPhase => previousRun.steps[index]?.phase ?? 'unknown'
  const getPhaseAfterRetry = (index: number): StepPhase => (retryable.has(index) ? 'done' : getPhase(index))
  // Without its prerequisite in the new plan, a follow-up would be sent unconditionally.
  for (const { step, request } of steps)
    if (request.isFollowUp && findUnapplied(step.dependsOn, getPhaseAfterRetry) !== undefined)
      retryable.delete(step.index)
  // `Plans.extend` adds restarts after the requests of the input.
  const { own = [], restarts = [] } = Object.groupBy(
    steps.filter(({ step }) => retryable.has(step.index)),
    ({ step }) => (step.index < input.requests.length ? 'own' : 'restarts'),
  )
  // The review of the retry offers the other restarts again.
  const due = restarts.filter(({ step }) => findUnapplied(step.dependsOn, getPhase) === undefined)
  if (own.length + due.length === 0)
    throw appError(
      'invalid',
      'Cannot retry because the remaining requests depend on a change that was skipped or has an unknown result. Review that change again.',
      'PrerequisiteFailed',
    )
  const sourceIds = new Set(own.flatMap(({ request }) => request.sourceId ?? []))
  const ownInput: PlanInput =
    own.length === 0
      ? { title: formatRestartTitle(due), requests: [] }
      : ((await input.replan?.(sourceIds, signal)) ?? input)
  const dueRestarts = due.flatMap(({ step }) => step.ref ?? [])
  const { skipped, unknown } = previousRun.counts
  const completesDraft = skipped + unknown === 0 && isDraftOpen
  return plans.create(previousRun.context, { ...ownInput, dueRestarts }, signal, {
    previousRun,
    draftId: completesDraft ? draftId : null,
    draftText,
  })
}

function formatRestartTitle(restarts: readonly PlannedStep[]): string {
  const step = restarts[0]?.step
  return restarts.length === 1 && step?.ref
    ? `Restart ${formatObjectName(step.kind, step.ref)}`
    : `Restart ${restarts.length} workloads`
}
