import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { OriginLocator } from '#renderer/components/forecast/BreakChain.tsx'
import { PlanForecast } from '#renderer/components/forecast/PlanForecast.tsx'
import { showRun } from '#renderer/components/panels/review.ts'
import { Banner, Consequences, Dialog, TextField, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { ReviewActions } from './ReviewActions.tsx'
import { PlanSteps } from './StepTable.tsx'
import { getRunSteps, getSendableSteps } from './sendable.ts'
import { useForecast } from './useForecast.ts'
import styles from './Writes.module.css'

export interface PlanReviewProps {
  readonly plan: Plan
  readonly onClose: () => void
  /** Called with the run ID after the plan is sent. */
  readonly onSent?: (run: string) => void
  /** Saves the manifest instead of applying it. */
  readonly onSave?: () => void
  /** Set if the plan comes from an editor. */
  readonly locate?: OriginLocator
  /** Called instead of `onClose` when the user follows a link. */
  readonly onNavigate?: () => void
}

/** Shows a plan's forecast and dry run for confirmation. This is the only place that sends a plan. */
export function PlanReview({ plan, onClose, onSent, onSave, locate, onNavigate = onClose }: PlanReviewProps) {
  const contextEntry = useContextEntry(plan.context)
  const [confirmation, setConfirmation] = useState('')
  const [selected, setSelected] = useState<ReadonlySet<number>>(() => new Set(getSendableSteps(plan.steps)))
  const { error, isBusy, ...action } = useAction()
  const forecast = useForecast(plan, selected, isBusy)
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
  const isConfirmed = plan.confirmation === null || confirmation === plan.confirmation.text
  // The context can become read-only while the review is open.
  const isReadOnly = plan.isReadOnly || contextEntry?.isReadOnly === true
  const isSendable = plan.canSend && !isReadOnly && selected.size > 0
  const canSend = isSendable && isConfirmed && !isBusy && !forecast.isWaiting
  const contentRef = useRef<HTMLDivElement>(null)
  // Focus the content rather than a button, so that a stray key press cannot apply the plan.
  useEffect(() => {
    if (plan.confirmation === null) contentRef.current?.focus()
  }, [plan.confirmation])
  useSendShortcut(canSend, send)
  const skip = (): void => {
    forecast.skip()
    contentRef.current?.focus()
  }
  return (
    <Dialog
      title={plan.title}
      isWide
      onClose={onClose}
      actions={
        <ReviewActions
          {...{ plan, canSend, locate, onSave, onClose }}
          breaks={forecast.impact?.breaks ?? []}
          onSend={send}
        />
      }
    >
      <div ref={contentRef} className={styles.review} tabIndex={-1}>
        {isReadOnly && (
          <Banner tone="bad">
            {contextEntry?.readOnlyReason ??
              `${contextLabel} is read-only. To apply changes, turn off read-only mode in the context settings.`}
          </Banner>
        )}
        {error !== null && <Banner tone="bad">{error.message}</Banner>}
        {forecast.isApplicable && (
          <PlanForecast
            {...{ ...forecast, locate, onNavigate }}
            context={plan.context}
            onSkip={isSendable && forecast.isWaiting ? skip : undefined}
          />
        )}
        <Consequences consequences={plan.consequences} />
        <PlanSteps
          steps={plan.steps}
          links={{ context: plan.context, onNavigate }}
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

/** Handles Mod+Enter anywhere in the dialog, but ignores key repeats from the previous dialog. */
function useSendShortcut(canSend: boolean, send: () => Promise<void>): void {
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
}
