import { type ReactNode, useState } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { CallWebhooksConsent } from './CallWebhooksConsent.tsx'
import { getStepState } from './steps.ts'
import type { RequestProps } from './useTraceRequest.ts'

/** Includes a webhook that matches only if an earlier webhook changes the object. */
function mayBeCalled(step: TraceStep): boolean {
  if (step.phase !== 'mutatingWebhook' || step.isNotReached) return false
  return getStepState(step) !== 'notMatched' || step.certainty === 'unknown'
}

/** Shows each mutating webhook's changes. Hidden if none can match, or the context allows no port forward. */
export function CallWebhooksButton({ context, request }: RequestProps): ReactNode {
  const [isDialogOpen, setDialogOpen] = useState(false)
  const entry = useContextEntry(context)
  const { state, dryRun } = request
  const trace = state.lastTrace?.trace
  const steps = [...(trace?.steps ?? []), ...(trace?.pods?.steps ?? [])].filter(mayBeCalled)
  if (entry?.origin !== 'kubeconfig' || entry.isReadOnly || steps.length === 0) return null
  return (
    <>
      <Button
        isDisabled={state.view?.state !== 'traced'}
        isPending={dryRun.isRunning}
        onPress={() => setDialogOpen(true)}
      >
        Call webhooks
      </Button>
      {isDialogOpen && (
        <CallWebhooksConsent
          context={context}
          request={request}
          steps={steps}
          onClose={() => setDialogOpen(false)}
        />
      )}
    </>
  )
}
