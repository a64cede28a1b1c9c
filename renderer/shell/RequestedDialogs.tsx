import { Suspense } from 'react'
import { useDenialDialog } from '#renderer/components/panels/denial.ts'
import { closeOperation, useOperationDialog } from '#renderer/components/panels/operationDialog.ts'
import { useOutageDialog } from '#renderer/components/panels/outage.ts'
import { closeReview, useReviewPlan } from '#renderer/components/panels/review.ts'
import { showRollout, useRolloutDialog } from '#renderer/components/panels/rollout.ts'
import {
  closeStreamDialog,
  type StreamDialogRequest,
  useStreamDialog,
} from '#renderer/components/panels/streams.ts'
import { lazyNamed } from '#renderer/components/ui/index.ts'

const FilesDialog = lazyNamed(async () => (await import('#renderer/features/transfers/index.ts')).FilesDialog)
const ForwardDialog = lazyNamed(
  async () => (await import('#renderer/features/forwards/index.ts')).ForwardDialog,
)
const ShellDialog = lazyNamed(async () => (await import('#renderer/features/terminals/index.ts')).ShellDialog)
const DebugDialog = lazyNamed(async () => (await import('#renderer/features/terminals/index.ts')).DebugDialog)

const OperationDialog = lazyNamed(
  async () => (await import('#renderer/features/operations/OperationDialog.tsx')).OperationDialog,
)

const OutageDialog = lazyNamed(
  async () => (await import('#renderer/components/forecast/OutageDialog.tsx')).OutageDialog,
)

const DenialDialog = lazyNamed(
  async () => (await import('#renderer/components/problems/DenialDialog.tsx')).DenialDialog,
)

const EnforceDialog = lazyNamed(
  async () => (await import('#renderer/features/admission/rollout/EnforceDialog.tsx')).EnforceDialog,
)
const ExceptionDialog = lazyNamed(
  async () => (await import('#renderer/features/admission/rollout/ExceptionDialog.tsx')).ExceptionDialog,
)
const PlanReview = lazyNamed(async () => (await import('#renderer/features/writes/index.ts')).PlanReview)

/** Dialogs that any view can open: Pod streams (such as exec or port forward), operations and plan review. */
export function RequestedDialogs() {
  const streamRequest = useStreamDialog()
  const plan = useReviewPlan()
  const operation = useOperationDialog()
  const rollout = useRolloutDialog()
  const outage = useOutageDialog()
  const denial = useDenialDialog()
  return (
    <>
      <Suspense>{streamRequest && <StreamDialog request={streamRequest} />}</Suspense>
      <Suspense>
        {plan && <PlanReview key={plan.id} plan={plan} onClose={closeReview} onNavigate={leaveReview} />}
      </Suspense>
      <Suspense>{operation && <OperationDialog request={operation} onClose={closeOperation} />}</Suspense>
      <Suspense>{rollout?.type === 'enforce' && <EnforceDialog {...rollout} />}</Suspense>
      <Suspense>{rollout?.type === 'exempt' && <ExceptionDialog {...rollout} />}</Suspense>
      <Suspense>{outage && <OutageDialog {...outage} />}</Suspense>
      <Suspense>{denial && <DenialDialog {...denial} />}</Suspense>
    </>
  )
}

/** Closing only the review would return to the form that opened it. */
function leaveReview(): void {
  closeReview()
  closeOperation()
  showRollout(null)
}

function StreamDialog({ request }: { readonly request: StreamDialogRequest }) {
  const { type, context, objectRef } = request
  const commonProps = { context, objectRef, onClose: closeStreamDialog }
  switch (type) {
    case 'shell':
    case 'attach':
      return <ShellDialog {...commonProps} kind={type} />
    case 'debug':
      return <DebugDialog {...commonProps} />
    case 'forward':
      return <ForwardDialog {...commonProps} />
    case 'files':
      return <FilesDialog {...commonProps} />
  }
}
