import { Suspense } from 'react'
import { closeReview, useReview } from '#renderer/components/panels/review.ts'
import { lazyNamed } from '#renderer/components/ui/index.ts'

const PlanReview = lazyNamed(async () => (await import('#renderer/features/writes/index.ts')).PlanReview)

/** Shows the plan that is awaiting review in a modal dialog. */
export function ReviewDialog() {
  const plan = useReview()
  if (plan === null) return null
  return (
    <Suspense fallback={null}>
      <PlanReview key={plan.id} plan={plan} onClose={closeReview} />
    </Suspense>
  )
}
