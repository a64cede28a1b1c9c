import type { ReactNode } from 'react'
import type { OriginLocator } from '#renderer/components/forecast/BreakChain.tsx'
import { Button, ContextName } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Break, Plan } from '#shared/ipc/index.ts'
import styles from './Writes.module.css'

interface ReviewActionsProps {
  readonly plan: Plan
  readonly breaks: readonly Break[]
  readonly canSend: boolean
  readonly locate: OriginLocator | undefined
  readonly onSend: () => void
  /** Null if the change needs no restart. */
  readonly restart: {
    readonly canSend: boolean
    readonly hasBreaks: boolean
    readonly onSend: () => void
  } | null
  readonly onSave: (() => void) | undefined
  readonly onClose: () => void
}

/** The footer of a review. Sending is the main action only if the forecast found no break. */
export function ReviewActions(props: ReviewActionsProps): ReactNode {
  const { plan, breaks, canSend, locate, restart, onSend, onSave, onClose } = props
  const contextEntry = useContextEntry(plan.context)
  const contextLabel = contextEntry?.label ?? plan.context
  const labels = getLabels(plan, contextLabel)
  const normalLabel = restart === null ? labels.normal : 'Apply without restart'
  const hasBreaks = breaks.length > 0
  const origin = breaks.find(problem => problem.origin !== null)?.origin
  const line = origin && locate?.(origin)
  return (
    <>
      <span className="row small grow" data-context-color={contextEntry?.color ?? 11}>
        <span className={styles.stripe} />
        Context: <ContextName entry={contextEntry} />
      </span>
      {onSave && <Button onPress={onSave}>Save as file…</Button>}
      <Button onPress={onClose}>Cancel</Button>
      {restart && (
        <Button isDisabled={!restart.canSend} onPress={restart.onSend}>
          {restart.hasBreaks ? 'Apply and restart anyway' : 'Apply and restart'}
        </Button>
      )}
      <Button variant={hasBreaks ? 'plain' : 'primary'} keys="Mod ↵" isDisabled={!canSend} onPress={onSend}>
        <span title={contextEntry?.name}>{hasBreaks ? labels.anyway : normalLabel}</span>
      </Button>
      {line && <Button variant="primary" onPress={line.reveal}>{`Back to line ${line.line}`}</Button>}
    </>
  )
}

function getLabels(
  { action, steps }: Plan,
  contextLabel: string,
): Readonly<Record<'normal' | 'anyway', string>> {
  if (action === 'drain') return { normal: `Drain in ${contextLabel}`, anyway: 'Drain anyway' }
  return steps.length > 0 && steps.every(({ method }) => method === 'DELETE')
    ? { normal: `Delete from ${contextLabel}`, anyway: 'Delete anyway' }
    : { normal: `Apply to ${contextLabel}`, anyway: 'Apply anyway' }
}
