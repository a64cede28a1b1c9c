import { Button } from '#renderer/components/ui/index.ts'
import { CallWebhooksButton } from './CallWebhooksButton.tsx'
import { DryRunConsent } from './DryRunConsent.tsx'
import type { RequestProps } from './useTraceRequest.ts'

/** Sends the request as a dry run. Hidden for CONNECT requests, patches and requests without an object. */
export function DryRunButton(props: RequestProps) {
  const { resolved, state, dryRun } = props.request
  if (resolved.type !== 'complete') return null
  const { request } = resolved
  if (request.object.type === 'unknown' || request.operation === 'CONNECT' || request.isPatch) return null
  return (
    <>
      <CallWebhooksButton {...props} />
      <Button
        variant="primary"
        // A disabled button loses the focus, so it stays enabled while the dry run is running.
        isDisabled={state.view?.state !== 'traced' && !dryRun.isRunning}
        onPress={dryRun.isRunning ? undefined : dryRun.run}
      >
        {dryRun.isRunning ? 'Running…' : dryRun.result === null ? 'Dry run' : 'Run again'}
      </Button>
      {dryRun.needsConsent && <DryRunConsent {...props} />}
    </>
  )
}
