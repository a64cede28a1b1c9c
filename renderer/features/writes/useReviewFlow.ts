import { useEffect, useState } from 'react'
import { draftsToReview } from '#renderer/components/panels/review.ts'
import { announce, announceError } from '#renderer/components/ui/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import type { ApplyMethodName } from './methods.ts'
import { keepsLiveValue } from './ownershipConflicts.ts'
import type { ReviewOwnership } from './PlanReview.tsx'
import type { Planner } from './usePlanner.ts'

interface ReviewFlow {
  /** Null while the review is closed. */
  readonly reviewPlan: Plan | null
  readonly ownership: ReviewOwnership | undefined
  /** Runs a dry run, then opens the review. */
  readonly review: (method?: ApplyMethodName) => Promise<void>
  readonly updateStatus: () => void
  readonly closeReview: () => void
}

/** The review of a draft, or of its status. */
export function useReviewFlow(planner: Planner, draftId: string): ReviewFlow {
  const [state, setState] = useState<{ readonly plan: Plan; readonly isStatus?: boolean } | null>(null)
  const review = async (method?: ApplyMethodName): Promise<void> => {
    const plan = await planner.dryRun(method)
    if (plan === null) return
    // Only the review can take back the decision to keep a live value.
    if (plan.canSend || plan.isReadOnly || planner.conflicts.some(keepsLiveValue)) setState({ plan })
    else announce(describeUnsendablePlan(plan))
  }
  useEffect(() => {
    if (draftsToReview.delete(draftId)) void review()
  })
  const ownership: ReviewOwnership = {
    conflicts: planner.conflicts,
    isPlanned: planner.plan === state?.plan,
    error: planner.error,
    onDecide: async (conflicts, decision) => {
      const plan = await planner.decide(conflicts, decision)
      if (plan !== null) setState(current => current && { plan })
    },
  }
  return {
    reviewPlan: state?.plan ?? null,
    ownership: state?.isStatus ? undefined : ownership,
    review,
    updateStatus: () =>
      void planner.planStatus().then(plan => setState({ plan, isStatus: true }), announceError),
    closeReview: () => setState(null),
  }
}

function describeUnsendablePlan({ steps }: Plan): string {
  if (!steps.every(step => step.isUnchanged)) return 'Cannot apply: the dry run failed.'
  return steps.some(step => step.isStatusIgnored)
    ? 'Only the status field changed. Select “Update status…” to apply it.'
    : 'No changes to apply.'
}
