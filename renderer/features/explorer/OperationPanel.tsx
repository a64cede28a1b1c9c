import { type KeyboardEvent, useState } from 'react'
import { Button, EmptyState, useIsWider, useLater } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { Answer } from './Answer.tsx'
import { CallForm } from './CallForm.tsx'
import styles from './Explorer.module.css'
import { RequestHead } from './RequestText.tsx'
import { useDraftCall } from './useDraftCall.ts'
import { useSending } from './useSending.ts'

interface OperationPanelProps {
  readonly context: ContextId
  /** The operation ID. */
  readonly operation: string
}

/** Shows an operation's form, request preview and response. */
export function OperationPanel({ context, operation: id }: OperationPanelProps) {
  const { value: operation, error, again } = useCall('explorer.operation', { context, operation: id })
  const draft = useDraftCall(context, id)
  const sending = useSending(draft.call)
  const [reveal, setReveal] = useState(false)
  const isWide = useIsWider(1500)
  const isLate = useLater(300)
  if (error !== null)
    return (
      <EmptyState
        meaning="warning"
        title="Operation not found"
        detail={error.message}
        actions={<Button onPress={again}>Retry</Button>}
      />
    )
  if (operation === null) return isLate ? <EmptyState title="Loading…" /> : null
  const { preview } = draft
  const send =
    preview === null || preview.problems.length > 0 ? null : () => sending.send(preview.route, reveal)
  const sendByKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    event.stopPropagation()
    send?.()
  }
  return (
    <article
      className={`${styles.panel} ${isWide ? styles.panelWide : ''}`}
      aria-label={id}
      onKeyDownCapture={sendByKey}
    >
      <div className={styles.form}>
        <RequestHead
          operation={operation}
          preview={preview}
          sending={sending}
          onSend={send}
          reveal={reveal}
          onReveal={setReveal}
        />
        {operation.documentation !== '' && <p className={styles.text}>{operation.documentation}</p>}
        <CallForm context={context} operation={operation} draft={draft} />
      </div>
      {(isWide || sending.received.type !== 'nothing') && <Answer operation={operation} sending={sending} />}
    </article>
  )
}
