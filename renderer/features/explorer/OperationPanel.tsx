import { type KeyboardEvent, useState } from 'react'
import { Button, EmptyState, useDelay, useMinWidth } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { CallForm } from './CallForm.tsx'
import styles from './Explorer.module.css'
import { RequestHeader } from './RequestText.tsx'
import { ResponsePane } from './ResponsePane.tsx'
import { useDraftCall } from './useDraftCall.ts'
import { useRequestSender } from './useRequestSender.ts'

interface OperationPanelProps extends ContextProps {
  readonly operationId: string
}

/** Shows an operation's form, request preview and response. */
export function OperationPanel({ context, operationId }: OperationPanelProps) {
  const {
    value: operation,
    error,
    refetch,
  } = useCall('explorer.operation', { context, operation: operationId })
  const draft = useDraftCall(context, operationId)
  const sender = useRequestSender(draft.call)
  const [revealSecrets, setRevealSecrets] = useState(false)
  const isWide = useMinWidth(1500)
  const shouldShowLoading = useDelay(300)
  if (error !== null)
    return (
      <EmptyState
        tone="warning"
        title="Operation not found"
        detail={error.message}
        actions={<Button onPress={refetch}>Retry</Button>}
      />
    )
  if (operation === null) return shouldShowLoading ? <EmptyState title="Loading…" /> : null
  const { preview } = draft
  const send =
    preview === null || preview.problems.length > 0 ? null : () => sender.send(preview.route, revealSecrets)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    event.stopPropagation()
    send?.()
  }
  return (
    <article
      className={`scroll-area column ${isWide ? styles.panelWide : ''}`}
      aria-label={operationId}
      onKeyDownCapture={onKeyDown}
    >
      <div className={styles.form}>
        <RequestHeader
          operation={operation}
          preview={preview}
          sender={sender}
          onSend={send}
          showSecrets={revealSecrets}
          onShowSecretsChange={setRevealSecrets}
        />
        {operation.documentation !== '' && <p className={styles.text}>{operation.documentation}</p>}
        <CallForm context={context} operation={operation} draft={draft} />
      </div>
      {(isWide || sender.state.type !== 'idle') && <ResponsePane sender={sender} />}
    </article>
  )
}
