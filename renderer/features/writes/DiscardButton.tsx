import { useState } from 'react'
import { announceError, Button, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { DraftSummary } from '#shared/ipc/index.ts'

export interface DiscardButtonProps {
  readonly draft: DraftSummary
  /** Skips the confirmation because there are no edits to lose. */
  readonly isUntouched?: boolean
}

/** Discards a draft, with a confirmation if it has edits. */
export function DiscardButton({ draft: { id, title }, isUntouched = false }: DiscardButtonProps) {
  const [isConfirming, setIsConfirming] = useState(false)
  const close = () => setIsConfirming(false)
  const discard = () => {
    close()
    engine.call('writes.discardDraft', { id }).catch(announceError)
  }
  return (
    <>
      <Button label={`Discard ${title}`} onPress={isUntouched ? discard : () => setIsConfirming(true)}>
        {isUntouched ? 'Discard' : 'Discard…'}
      </Button>
      {isConfirming && (
        <ConfirmDialog
          title={`Discard ${title}?`}
          onClose={close}
          focusCancel
          primary={{ text: 'Discard draft', onPress: discard }}
        >
          <p>Your edits will be lost. The cluster is not affected.</p>
        </ConfirmDialog>
      )}
    </>
  )
}
