import { useState } from 'react'
import { announce, announceError, Button, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import { canStop, getBrowserUrl, getConnectAddress } from './format.ts'

/** The Start/Stop, Copy and Remove buttons of a port forward. */
export function ForwardActions({ forward }: { readonly forward: Forward }) {
  const { id, ref, address, ports } = forward
  /** Starting can take minutes and can be stopped, so only stopping or removing disables the buttons. */
  const [isBusy, setIsBusy] = useState(false)
  const run = async (
    method: 'forwards.stop' | 'forwards.restart' | 'forwards.remove',
    successText: string,
  ) => {
    setIsBusy(method !== 'forwards.restart')
    await engine.call(method, { id }).then(() => announce(successText), announceError)
    if (method !== 'forwards.restart') setIsBusy(false)
  }
  const [verb, toggleMethod, pastVerb] = canStop(forward)
    ? (['Stop', 'forwards.stop', 'Stopped'] as const)
    : (['Start', 'forwards.restart', 'Started'] as const)
  const addresses = ports
    .map(port => getBrowserUrl(address, port) ?? getConnectAddress(address, port))
    .join('\n')
  return (
    <>
      <Button
        variant="quiet"
        label={`${verb} port forward to ${ref.name}`}
        isDisabled={isBusy}
        onPress={() => void run(toggleMethod, `${pastVerb} port forward to ${ref.name}`)}
      >
        {verb}
      </Button>
      <Button
        variant="quiet"
        label={`Copy address of port forward to ${ref.name}`}
        onPress={() => void copyText(addresses, ports.length === 1 ? 'the address' : 'the addresses')}
      >
        Copy
      </Button>
      <Button
        variant="quiet"
        label={`Remove port forward to ${ref.name}`}
        isDisabled={isBusy}
        onPress={() => void run('forwards.remove', `Removed port forward to ${ref.name}`)}
      >
        Remove
      </Button>
    </>
  )
}
