import { announce, announceError, Button, copyText, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { basename } from './paths.ts'

export interface TransferActionsProps {
  readonly transfer: Transfer
}

/** Shows Cancel for a running transfer. Otherwise, offers to retry, copy the path or remove it. */
export function TransferActions({ transfer }: TransferActionsProps) {
  const { id, phase, source, destination, reason } = transfer
  const { run, isBusy } = useAction(announceError)
  const name = basename(source) || source
  const button = (text: string, label: string, task: () => Promise<unknown>, successMessage: string) => {
    const onPress = () => run(() => task().then(() => announce(successMessage)))
    return (
      <Button variant="quiet" label={label} isDisabled={isBusy} onPress={onPress}>
        {text}
      </Button>
    )
  }
  const cancel = () => engine.call('transfers.cancel', { id })
  const remove = () => engine.call('transfers.remove', { id })
  if (phase === 'running')
    return button('Cancel', `Cancel transfer of ${name}`, cancel, `Canceled transfer of ${name}`)
  const alreadyExists = reason?.reason === 'AlreadyExists'
  const retry = async () => {
    const { context, namespace, pod, container, direction } = transfer
    const target = { context, namespace, pod, container, direction }
    await engine.call('transfers.start', { ...target, source, destination, overwrite: alreadyExists })
    await remove()
  }
  return (
    <>
      {phase !== 'done' &&
        (alreadyExists
          ? button('Overwrite', `Overwrite ${destination}`, retry, `Copying ${name}`)
          : button('Copy again', `Copy ${name} again`, retry, `Copying ${name}`))}
      <Button
        variant="quiet"
        label={`Copy path ${destination}`}
        onPress={() => void copyText(destination, 'the path')}
      >
        Copy path
      </Button>
      {button('Remove', `Remove transfer of ${name}`, remove, `Removed transfer of ${name}`)}
    </>
  )
}
