import { useState } from 'react'
import { announce, announceError, Button, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { basename } from './paths.ts'

export interface TransferActionsProps {
  readonly transfer: Transfer
}

/** Shows Cancel for a running transfer. Otherwise, offers to retry, copy the path or remove it. */
export function TransferActions({ transfer }: TransferActionsProps) {
  const { id, phase, source, destination, reason } = transfer
  const [isBusy, setIsBusy] = useState(false)
  const name = basename(source) || source
  const run = async (task: () => Promise<unknown>, successMessage: string) => {
    setIsBusy(true)
    try {
      await task()
      announce(successMessage)
    } catch (error) {
      announceError(error)
    } finally {
      setIsBusy(false)
    }
  }
  if (phase === 'running')
    return (
      <Button
        variant="quiet"
        label={`Cancel transfer of ${name}`}
        isDisabled={isBusy}
        onPress={() =>
          void run(() => engine.call('transfers.cancel', { id }), `Canceled transfer of ${name}`)
        }
      >
        Cancel
      </Button>
    )
  const alreadyExists = reason?.reason === 'AlreadyExists'
  const retry = async () => {
    const { context, namespace, pod, container, direction } = transfer
    const paths = { source, destination }
    await engine.call('transfers.start', {
      ...{ context, namespace, pod, container, direction },
      ...paths,
      overwrite: alreadyExists,
    })
    await engine.call('transfers.remove', { id })
  }
  return (
    <>
      {phase !== 'done' && (
        <Button
          variant="quiet"
          label={alreadyExists ? `Overwrite ${destination}` : `Copy ${name} again`}
          isDisabled={isBusy}
          onPress={() => void run(retry, `Copying ${name}`)}
        >
          {alreadyExists ? 'Overwrite' : 'Copy again'}
        </Button>
      )}
      <Button
        variant="quiet"
        label={`Copy path ${destination}`}
        onPress={() => void copyText(destination, 'the path')}
      >
        Copy path
      </Button>
      <Button
        variant="quiet"
        label={`Remove transfer of ${name}`}
        isDisabled={isBusy}
        onPress={() => void run(() => engine.call('transfers.remove', { id }), `Removed transfer of ${name}`)}
      >
        Remove
      </Button>
    </>
  )
}
