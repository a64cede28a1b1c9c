import { useState } from 'react'
import { announce, announceError, Button, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { nameOf } from './paths.ts'

export interface TransferActionsProps {
  readonly transfer: Transfer
}

/** Shows Cancel for a running transfer. Otherwise, offers to retry, copy the path or remove it. */
export function TransferActions({ transfer }: TransferActionsProps) {
  const { id, phase, source, destination, reason } = transfer
  const [isBusy, setIsBusy] = useState(false)
  const name = nameOf(source) || source
  const run = async (work: () => Promise<unknown>, done: string) => {
    setIsBusy(true)
    try {
      await work()
      announce(done)
    } catch (error) {
      announceError(error)
    } finally {
      setIsBusy(false)
    }
  }
  if (phase === 'running')
    return (
      <Button
        look="quiet"
        label={`Cancel transfer of ${name}`}
        isDisabled={isBusy}
        onPress={() =>
          void run(() => engine.call('transfers.cancel', { id }), `Canceled transfer of ${name}`)
        }
      >
        Cancel
      </Button>
    )
  const isThere = reason?.reason === 'AlreadyExists'
  const again = async () => {
    const { context, namespace, pod, container, direction } = transfer
    const paths = { source, destination }
    await engine.call('transfers.start', {
      ...{ context, namespace, pod, container, direction },
      ...paths,
      mayOverwrite: isThere,
    })
    await engine.call('transfers.forget', { id })
  }
  return (
    <>
      {phase !== 'done' && (
        <Button
          look="quiet"
          label={isThere ? `Overwrite ${destination}` : `Copy ${name} again`}
          isDisabled={isBusy}
          onPress={() => void run(again, `Copying ${name}`)}
        >
          {isThere ? 'Overwrite' : 'Copy again'}
        </Button>
      )}
      <Button
        look="quiet"
        label={`Copy path ${destination}`}
        onPress={() => void copyText(destination, 'the path')}
      >
        Copy path
      </Button>
      <Button
        look="quiet"
        label={`Remove transfer of ${name}`}
        isDisabled={isBusy}
        onPress={() => void run(() => engine.call('transfers.forget', { id }), `Removed transfer of ${name}`)}
      >
        Remove
      </Button>
    </>
  )
}
