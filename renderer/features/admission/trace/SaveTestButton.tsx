import { type ReactNode, useState } from 'react'
import { SaveToFolderDialog } from '#renderer/components/panels/SaveToFolderDialog.tsx'
import { Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { RequestProps } from './useTraceRequest.ts'

/** Saves the request for `gatehouse test`. Hidden for requests that a PolicyTest cannot express. */
export function SaveTestButton({ context, request: { resolved, state } }: RequestProps): ReactNode {
  const [isDialogOpen, setDialogOpen] = useState(false)
  if (resolved.type !== 'complete') return null
  const { request } = resolved
  if (request.object.type === 'unknown' || request.operation === 'CONNECT' || request.subresource !== '')
    return null
  return (
    <>
      <Button isDisabled={state.view?.state !== 'traced'} onPress={() => setDialogOpen(true)}>
        Save as test
      </Button>
      {isDialogOpen && (
        <SaveToFolderDialog
          title="Save as test"
          save={folder => engine.call('admission.saveTest', { context, query: request, folder })}
          onClose={() => setDialogOpen(false)}
        />
      )}
    </>
  )
}
