import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { showRun } from '#renderer/components/panels/review.ts'
import {
  Banner,
  Button,
  Consequences,
  ContextName,
  Dialog,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { ImpactSection } from './ImpactSection.tsx'
import { PlanSteps } from './StepTable.tsx'
import { getRunSteps, getSendableSteps } from './sendable.ts'
import styles from './Writes.module.css'

export interface PlanReviewProps {
  readonly plan: Plan
  readonly onClose: () => void
  /** Called with the run ID after the plan is sent. */
  readonly onSent?: (run: string) => void
  /** Saves the manifest instead of applying it. */
  readonly onSave?: () => void
}

/** Shows a plan's dry run results for confirmation. This is the only place that sends a plan. */
export function PlanReview({ plan, onClose, onSent, onSave }: PlanReviewProps) {
  const contextEntry = useContextEntry(plan.context)
  const [confirmation, setConfirmation] = useState('')
  const [selected, setSelected] = useState<ReadonlySet<number>>(() => new Set(getSendableSteps(plan.steps)))
  const { error, isBusy, ...action } = useAction()
  const send = () =>
    action.run(async () => {
      const stepIndexes = [...getRunSteps(plan.steps, selected)]
      const { run } = await engine.call('writes.send', {
        plan: plan.id,
        typed: confirmation,
        steps: stepIndexes,
      })
      showRun(run)
      onSent?.(run)
      onClose()
    })
  const contextLabel = contextEntry?.label ?? plan.context
  const isDeletion = plan.steps.every(({ method }) => method === 'DELETE')
  const isConfirmed = plan.confirmation === null || confirmation === plan.confirmation.text
  // The context can become read-only while the review is open.
  const isReadOnly = plan.isReadOnly || contextEntry?.isReadOnly === true
  const canSend = plan.canSend && !isReadOnly && isConfirmed && selected.size > 0 && !isBusy
  const contentRef = useRef<HTMLDivElement>(null)
  // Focus the content rather than a button, so that a stray key press cannot apply the plan.
  useEffect(() => {
    if (plan.confirmation === null) contentRef.current?.focus()
  }, [plan.confirmation])
  // Handle Mod+Enter anywhere in the dialog, but ignore key repeats from the previous dialog.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      event.stopPropagation()
      if (canSend && !event.repeat) void send()
    }
    document.addEventListener('keydown', onKeyDown, true)
    return () => document.removeEventListener('keydown', onKeyDown, true)
  })
  return (
    <Dialog
      title={plan.title}
      isWide
      onClose={onClose}
      actions={
        <>
          <span className="row small grow" data-context-color={contextEntry?.color ?? 11}>
            <span className={styles.stripe} />
            Context: <ContextName entry={contextEntry} />
          </span>
          {onSave && <Button onPress={onSave}>Save as file…</Button>}
          <Button onPress={onClose}>Cancel</Button>
        </>
      }
      primary={{
        text: (
          <span title={contextEntry?.name}>
            {isDeletion ? `Delete from ${contextLabel}` : `Apply to ${contextLabel}`}
          </span>
        ),
        keys: 'Mod ↵',
        isDisabled: !canSend,
        onPress: () => void send(),
      }}
    >
      <div ref={contentRef} className={styles.review} tabIndex={-1}>
        {isReadOnly && (
          <Banner tone="bad">
            {contextEntry?.readOnlyReason ??
              `${contextLabel} is read-only. To apply changes, turn off read-only mode in the context settings.`}
          </Banner>
        )}
        {error !== null && <Banner tone="bad">{error.message}</Banner>}
        <ImpactSection plan={plan} steps={selected} onNavigate={onClose} />
        <Consequences consequences={plan.consequences} />
        <PlanSteps
          steps={plan.steps}
          links={{ context: plan.context, onNavigate: onClose }}
          selection={{ selected, onChange: setSelected }}
        />
      </div>
      {plan.confirmation !== null && !isReadOnly && (
        <TextField
          label={`Type ${plan.confirmation.text} to confirm`}
          description={plan.confirmation.reason}
          value={confirmation}
          isMono
          autoFocus
          onChange={setConfirmation}
        />
      )}
    </Dialog>
  )
}
