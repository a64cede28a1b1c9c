import { announce, announceError, Button, copyText, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import { basename } from './paths.ts'

/** Shows Cancel for a running transfer. Otherwise, offers to retry, copy the path or remove it. */
export function TransferActions({ transfer }: { readonly transfer: Transfer }) {
  const { id, phase, source, destination, reason } = transfer
  const { run, isBusy } = useAction(announceError)
  const name = basename(source) || source
  const renderButton = (text: string, label: string, task: () => Promise<unknown>, message: string) => {
    const onPress = () => run(() => task().then(() => announce(message)))
    return (
      <Button variant="quiet" label={label} isDisabled={isBusy} onPress={onPress}>
        {text}
      </Button>
    )
  }
  const cancel = () => engine.call('transfers.cancel', { id })
  const remove = () => engine.call('transfers.remove', { id })
  if (phase === 'running')
    return renderButton('Cancel', `Cancel transfer of ${name}`, cancel, `Canceled transfer of ${name}`)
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
          ? renderButton('Overwrite', `Overwrite ${destination}`, retry, `Copying ${name}`)
          : renderButton('Copy again', `Copy ${name} again`, retry, `Copying ${name}`))}
      <Button
        variant="quiet"
        label={`Copy path ${destination}`}
        onPress={() => void copyText(destination, 'the path')}
      >
        Copy path
      </Button>
      {renderButton('Remove', `Remove transfer of ${name}`, remove, `Removed transfer of ${name}`)}
    </>
  )
}
