import { useState } from 'react'
import { announce, announceError, Button, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import { hostOf, mayStop, pageOf } from './words.ts'

export interface ForwardActionsProps {
  readonly forward: Forward
}

/** The Start/Stop, Copy and Remove buttons of a port forward. */
export function ForwardActions({ forward }: ForwardActionsProps) {
  const { id, ref, address, ports } = forward
  /** Starting can take minutes and can be stopped, so only stopping or removing disables the buttons. */
  const [isEnding, setIsEnding] = useState(false)
  const run = async (method: 'forwards.stop' | 'forwards.restart' | 'forwards.forget', done: string) => {
    setIsEnding(method !== 'forwards.restart')
    try {
      await engine.call(method, { id })
      announce(done)
    } catch (error) {
      announceError(error)
    } finally {
      if (method !== 'forwards.restart') setIsEnding(false)
    }
  }
  const [verb, method, done] = mayStop(forward)
    ? (['Stop', 'forwards.stop', 'Stopped'] as const)
    : (['Start', 'forwards.restart', 'Started'] as const)
  const addresses = ports.map(port => pageOf(address, port) ?? hostOf(address, port)).join('\n')
  return (
    <>
      <Button
        look="quiet"
        label={`${verb} port forward to ${ref.name}`}
        isDisabled={isEnding}
        onPress={() => void run(method, `${done} port forward to ${ref.name}`)}
      >
        {verb}
      </Button>
      <Button
        look="quiet"
        label={`Copy address of port forward to ${ref.name}`}
        onPress={() => void copyText(addresses, ports.length === 1 ? 'the address' : 'the addresses')}
      >
        Copy
      </Button>
      <Button
        look="quiet"
        label={`Remove port forward to ${ref.name}`}
        isDisabled={isEnding}
        onPress={() => void run('forwards.forget', `Removed port forward to ${ref.name}`)}
      >
        Remove
      </Button>
    </>
  )
}
