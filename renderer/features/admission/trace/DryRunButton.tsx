import { Button } from '#renderer/components/ui/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { DryRunConsent } from './DryRunConsent.tsx'
import type { RequestState } from './useRequest.ts'

interface DryRunButtonProps {
  readonly context: ContextId
  readonly request: RequestState
}

/** Sends the request as a dry run. Hidden without an object, for connections, and for patches. */
export function DryRunButton({ context, request: { resolved, state, dryRun } }: DryRunButtonProps) {
  if (resolved.type !== 'question') return null
  const { request, kind } = resolved
  if (request.object.type === 'unknown' || request.operation === 'CONNECT' || request.isPatch) return null
  return (
    <>
      <Button
        variant="primary"
        // A disabled button loses the focus, so it stays enabled while the dry run is running.
        isDisabled={state.view?.state !== 'traced' && !dryRun.isRunning}
        onPress={dryRun.isRunning ? undefined : dryRun.run}
      >
        {dryRun.isRunning ? 'Running…' : dryRun.result === null ? 'Dry run' : 'Run again'}
      </Button>
      {dryRun.needsConsent && (
        <DryRunConsent
          context={context}
          request={request}
          kind={kind?.kind ?? request.resource.resource}
          hasPods={state.traced?.trace.pods !== undefined}
          onConfirm={dryRun.consent}
          onClose={dryRun.decline}
        />
      )}
    </>
  )
}
