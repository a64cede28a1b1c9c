import { useEffect, useState } from 'react'
import { Banner, Button, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { PlanReview } from './PlanReview.tsx'
import type { DraftState } from './useDraft.ts'
import type { EditorProps } from './usePlanner.ts'
import styles from './Writes.module.css'

export interface RecreateDialogProps extends EditorProps {
  readonly plan: Plan
  /** Starts the dry run and review for creating the new object. */
  readonly onCreate: () => void
  /** Called when the user cancels, or once the old object is deleted. */
  readonly onClose: () => void
}

/**
 * Guides the user through deleting and recreating an object to change an immutable field. The deletion and
 * the creation are each reviewed and confirmed separately.
 */
export function RecreateDialog({ context, plan, draftState, onCreate, onClose }: RecreateDialogProps) {
  const [deletionPlan, setDeletionPlan] = useState<Plan | null>(null)
  const [isDeleting, setIsDeleting] = useState(false)
  const [error, setError] = useState<string | null>(null)
  const { canCreate, warning } = useCreateDryRun(context, draftState)
  const isDeleted = draftState.draft?.liveState === 'gone'
  const step = plan.steps.find(({ immutableChanges }) => immutableChanges.length > 0)
  useEffect(() => {
    if (!isDeleting || !isDeleted) return
    onCreate()
    onClose()
  }, [isDeleting, isDeleted, onCreate, onClose])
  if (isDeleting)
    return (
      <Banner tone="unknown" actions={<Button onPress={onClose}>Stop waiting</Button>}>
        Waiting for the object to be deleted. You will then review the draft as a new object.
      </Banner>
    )
  if (deletionPlan !== null)
    return (
      <PlanReview
        key={deletionPlan.id}
        plan={deletionPlan}
        onClose={() => setDeletionPlan(null)}
        onSent={() => setIsDeleting(true)}
      />
    )
  const ref = step?.ref ?? null
  return (
    <ConfirmDialog
      title={`Delete and recreate ${ref?.name ?? 'the object'}`}
      onClose={onClose}
      primary={{
        text: 'Review deletion',
        isDisabled: ref === null || !canCreate,
        onPress: () => {
          if (ref !== null)
            planDeletion(context, ref).then(setDeletionPlan, problem => setError(errorBody(problem).message))
        },
      }}
    >
      <div className="stack gap-3">
        {warning !== null && <Banner tone="bad">{warning}</Banner>}
        {error !== null && <Banner tone="bad">{error}</Banner>}
        <p>
          {`To change immutable fields (${(step?.immutableChanges ?? []).map(({ field }) => field).join(', ')}), you must recreate the object:`}
        </p>
        <ol className={styles.stages}>
          <li>Review and confirm the deletion of the object and its dependents.</li>
          <li>Review and apply the draft as a new object. Expect downtime between the two steps.</li>
        </ol>
        <p>The object's status, UID and revision history will be lost. Your draft is kept.</p>
      </div>
    </ConfirmDialog>
  )
}

/**
 * Dry-runs the creation before anything is deleted. The API server runs validation and admission before it
 * detects a name conflict, so `AlreadyExists` means success.
 */
function useCreateDryRun(context: ContextId, draftState: DraftState) {
  const [text] = useState(draftState.text)
  const { value, error } = useCall('writes.plan', {
    ...{ context, text, draft: draftState.draft?.id ?? null, namespace: '', leave: [] }, // Omit no fields.
    method: { type: 'create' },
    fieldValidation: 'Strict',
  })
  const problem = error ?? value?.steps[0]?.problem
  if (problem === undefined || problem.reason === 'AlreadyExists')
    return { canCreate: value !== null, warning: null }
  // The old object may itself be using the IP address, port or quota.
  const canCreate = /already allocated|exceeded quota/.test(problem.message)
  const prefix = canCreate
    ? 'The new object may be accepted after the old object is deleted, but its dry run failed'
    : 'Fix the draft before deleting the object. The dry run of the new object failed'
  return { canCreate, warning: `${prefix}: ${problem.message}` }
}

function planDeletion(context: ContextId, ref: ObjectRef): Promise<Plan> {
  return engine.call('operations.plan', {
    context,
    targets: [ref],
    // A `grace` of -1 uses the object's own grace period.
    operation: { type: 'delete', propagation: 'Foreground', grace: -1, preconditions: 'uid' },
  })
}
