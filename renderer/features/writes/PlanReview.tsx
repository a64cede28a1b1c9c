import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { followRun } from '#renderer/components/panels/review.ts'
import {
  Banner,
  Button,
  Consequences,
  ContextName,
  Dialog,
  TextField,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { ImpactSection } from './ImpactSection.tsx'
import { Steps } from './StepTable.tsx'
import { sendableOf, sentOf } from './sendable.ts'
import styles from './Writes.module.css'

export interface PlanReviewProps {
  readonly plan: Plan
  readonly onClose: () => void
  /** Called with the run ID after the plan is sent. */
  readonly onSent?: (run: string) => void
}

/** Shows a plan's dry run results for confirmation. This is the only place that sends a plan. */
export function PlanReview({ plan, onClose, onSent }: PlanReviewProps) {
  const entry = useContextEntry(plan.context)
  const [typed, setTyped] = useState('')
  const [chosen, setChosen] = useState<ReadonlySet<number>>(() => new Set(sendableOf(plan.steps)))
  const { send, error, isBusy } = useSend(plan, typed, chosen, run => {
    followRun(run)
    onSent?.(run)
    onClose()
  })
  const name = entry?.label ?? plan.context
  const isDeletion = plan.steps.every(({ method }) => method === 'DELETE')
  const isTyped = plan.typed === null || typed === plan.typed.text
  // The context can become read-only while the review is open.
  const isReadOnly = plan.isProtected || entry?.isProtected === true
  const isReady = plan.canSend && !isReadOnly && isTyped && chosen.size > 0 && !isBusy
  const content = useRef<HTMLDivElement>(null)
  // Focus the content rather than a button, so that a stray key press cannot apply the plan.
  useEffect(() => {
    if (plan.typed === null) content.current?.focus()
  }, [plan.typed])
  // Handle Mod+Enter anywhere in the dialog, but ignore key repeats from the previous dialog.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      event.stopPropagation()
      if (isReady && !event.repeat) void send()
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
          <span className={styles.place} data-context-colour={entry?.colour ?? 11}>
            <span className={styles.stripe} />
            Context: <ContextName entry={entry} />
          </span>
          <Button onPress={onClose}>Cancel</Button>
        </>
      }
      primary={{
        text: <span title={entry?.name}>{isDeletion ? `Delete from ${name}` : `Apply to ${name}`}</span>,
        keys: 'Mod ↵',
        isDisabled: !isReady,
        onPress: () => void send(),
      }}
    >
      <div ref={content} className={styles.review} tabIndex={-1}>
        {isReadOnly && (
          <Banner meaning="bad">
            {entry?.writeBlock ??
              `${name} is read-only. To apply changes, turn off read-only mode in the context settings.`}
          </Banner>
        )}
        {error !== null && <Banner meaning="bad">{error}</Banner>}
        <ImpactSection plan={plan} steps={chosen} onLeave={onClose} />
        <Consequences consequences={plan.consequences} />
        <Steps
          steps={plan.steps}
          links={{ context: plan.context, onLeave: onClose }}
          choice={{ chosen, onChoose: setChosen }}
        />
      </div>
      {plan.typed !== null && !isReadOnly && (
        <TextField
          label={`Type ${plan.typed.text} to confirm`}
          description={plan.typed.why}
          value={typed}
          isMono
          autoFocus
          onChange={setTyped}
        />
      )}
    </Dialog>
  )
}

function useSend(plan: Plan, typed: string, chosen: ReadonlySet<number>, onRun: (run: string) => void) {
  const [error, setError] = useState<string | null>(null)
  const [isBusy, setIsBusy] = useState(false)
  const send = async () => {
    setIsBusy(true)
    setError(null)
    try {
      const only = sentOf(plan.steps, chosen)
      const { run } = await engine.call('writes.send', { plan: plan.id, typed, only: [...only] })
      onRun(run)
    } catch (problem) {
      setError(errorBody(problem).message)
    }
    setIsBusy(false)
  }
  return { send, error, isBusy }
}
