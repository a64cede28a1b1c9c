import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { OriginLocator } from '#renderer/components/forecast/BreakChain.tsx'
import { PlanForecast } from '#renderer/components/forecast/PlanForecast.tsx'
import { type ReviewedPlan, showRun } from '#renderer/components/panels/review.ts'
import { Banner, Consequences, Dialog, TextField, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { refKey } from '#shared/kube/index.ts'
import { splitDangers } from './format.ts'
import { type DecideOwnership, OwnershipChoice } from './OwnershipChoice.tsx'
import { collectConflicts, type OwnershipConflict } from './ownershipConflicts.ts'
import { RestartOffer } from './RestartOffer.tsx'
import { ReviewActions } from './ReviewActions.tsx'
import { PlanSteps } from './StepTable.tsx'
import { getMainStep, getRunSteps } from './sendable.ts'
import { type ForecastState, useForecast } from './useForecast.ts'
import { type Restarts, useRestarts } from './useRestarts.ts'
import { getClearedObjects, type StepSelection, useStepSelection } from './useStepSelection.ts'
import styles from './Writes.module.css'

/** The editor's decisions about the fields of other managers. */
export interface ReviewOwnership {
  readonly conflicts: readonly OwnershipConflict[]
  /** False until the plan under review reflects the decisions. */
  readonly isPlanned: boolean
  readonly error: string | null
  readonly onDecide: DecideOwnership
}

export interface PlanReviewProps {
  readonly plan: ReviewedPlan
  readonly ownership?: ReviewOwnership | undefined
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
export function PlanReview(props: PlanReviewProps) {
  const { plan, ownership, onClose, onSent, onSave, locate } = props
  const contextEntry = useContextEntry(plan.context)
  const [typed, setTyped] = useState('')
  const selection = useStepSelection(plan)
  const { selected } = selection
  const { error, isBusy, ...action } = useAction()
  const forecast = useForecast(plan, selected, isBusy)
  const restarts = useRestarts(plan, selected, forecast.impact, isBusy)
  const send = ({ id, steps }: Plan, indexes: ReadonlySet<number>): Promise<void> =>
    action.run(async () => {
      const { run } = await engine.call('writes.send', {
        plan: id,
        typed,
        // Restarts follow the steps of the change. They are optional, so a rejected one is not a failure.
        steps: getRunSteps(steps, indexes).filter(index => index < plan.steps.length || indexes.has(index)),
      })
      showRun(run)
      onSent?.(run)
      onClose()
    })
  const contextLabel = contextEntry?.label ?? plan.context
  // The context can become read-only while the review is open.
  const isReadOnly = plan.isReadOnly || contextEntry?.isReadOnly === true
  const isSendable = plan.canSend && !isReadOnly && selected.size > 0 && ownership?.isPlanned !== false
  const isConfirmed = ({ confirmation }: Plan): boolean =>
    confirmation === null || typed === confirmation.text
  const canSend = isSendable && isConfirmed(plan) && !isBusy && !forecast.isWaiting
  const restartPlan = restarts.hasSelection ? restarts.plan : null
  const restart = {
    canSend: canSend && restartPlan !== null && isConfirmed(restartPlan) && !restarts.forecast.isWaiting,
    hasBreaks: Boolean(restarts.forecast.impact?.breaks.length),
    onSend: () => restartPlan && send(restartPlan, restarts.selected),
  }
  const { confirmation } = restartPlan ?? plan
  const contentRef = useRef<HTMLDivElement>(null)
  const needsTyping = plan.confirmation !== null
  // Focus the content rather than a button, so that a stray key press cannot apply the plan.
  useEffect(() => {
    if (!needsTyping) contentRef.current?.focus()
  }, [needsTyping])
  useSendShortcut(canSend, () => send(plan, selected))
  const skip = (): void => {
    forecast.skip()
    contentRef.current?.focus()
  }
  const failure = error?.message ?? ownership?.error
  return (
    <Dialog
      title={plan.title}
      isWide
      onClose={onClose}
      actions={
        <ReviewActions
          {...{ plan, canSend, locate, onSave, onClose }}
          breaks={forecast.impact?.breaks ?? []}
          restart={restarts.notes.length > 0 ? restart : null}
          onSend={() => send(plan, selected)}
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
        {failure && <Banner tone="bad">{failure}</Banner>}
        <Consequences consequences={plan.cautions ?? []} />
        <ReviewContent
          {...props}
          {...{ selection, forecast, restarts }}
          onSkip={isSendable && forecast.isWaiting ? skip : undefined}
        />
      </div>
      {confirmation !== null && !isReadOnly && (
        <TextField
          label={`Type ${confirmation.text} to confirm`}
          description={confirmation.reason}
          value={typed}
          isMono
          autoFocus={needsTyping}
          onChange={setTyped}
        />
      )}
    </Dialog>
  )
}

interface ReviewContentProps extends PlanReviewProps {
  readonly selection: StepSelection
  readonly forecast: ForecastState
  readonly restarts: Restarts
  readonly onSkip: (() => void) | undefined
}

/** The verdict and its reasons, then the change, then the choices that come with it. */
function ReviewContent(props: ReviewContentProps): ReactNode {
  const { plan, ownership, selection, forecast, restarts, locate, onSkip, onNavigate = props.onClose } = props
  const { context, steps } = plan
  const { impact, error } = forecast
  const { dangers, others } = splitDangers(plan.consequences)
  const cleared = getClearedObjects(plan, selection.selected)
  const conflicts = ownership?.conflicts ?? collectConflicts(plan, [])
  const links = { context, onNavigate }
  return (
    <>
      {forecast.isApplicable ? (
        <PlanForecast
          {...{ context, error, dangers, locate, onNavigate, onSkip }}
          impact={impact && { ...impact, notes: impact.notes.filter(note => !restarts.notes.includes(note)) }}
          moreGaps={restarts.hasSelection ? restarts.forecast.impact?.gaps : undefined}
        />
      ) : (
        <Consequences consequences={dangers} />
      )}
      <PlanSteps steps={steps} links={links} selection={selection}>
        <OwnershipChoice
          conflicts={conflicts.filter(({ ref }) => !cleared.has(refKey(ref)))}
          showObjectNames={getMainStep(steps) === null}
          onDecide={ownership?.onDecide}
        />
        <RestartOffer restarts={restarts} impact={impact} links={links} />
        <Consequences consequences={others} />
      </PlanSteps>
    </>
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
