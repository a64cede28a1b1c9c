import { type ReactNode, useState } from 'react'
import { Button, ConfirmDialog } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { WebhookTest } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { errorMessage } from '#shared/errors/index.ts'

interface TestButtonProps extends ContextProps {
  readonly entry: WebhookEntry
  readonly onResult: (testResult: WebhookTest | null) => void
}

/** Sends dry runs that match the webhook. Asks first in a read-only context. */
export function TestButton({ context, entry: { ref, webhook }, onResult }: TestButtonProps): ReactNode {
  const contextEntry = useContextEntry(context)
  const [state, setState] = useState<'idle' | 'confirming' | 'running'>('idle')
  const reset = (): void => setState('idle')
  const run = (): void => {
    if (state === 'running') return
    setState('running')
    onResult(null)
    void engine
      .call('admission.testWebhook', { context, ref, name: webhook.name, consented: state === 'confirming' })
      .then(onResult, (error: unknown) => onResult({ outcome: 'unknown', message: errorMessage(error) }))
      .finally(reset)
  }
  return (
    <>
      <Button onPress={contextEntry?.isReadOnly && state === 'idle' ? () => setState('confirming') : run}>
        {state === 'running' ? 'Testing…' : 'Test'}
      </Button>
      {state === 'confirming' && (
        <ConfirmDialog
          title="Test a webhook in a read-only context?"
          onClose={reset}
          primary={{ text: 'Run dry run', autoFocus: true, onPress: run }}
        >
          Gatehouse sends up to four dry-run create, update or delete requests to {contextEntry?.name ?? ''}.
          A dry run stores nothing, but it calls the cluster’s webhooks.
        </ConfirmDialog>
      )}
    </>
  )
}
