import { AppError } from '#shared/errors/index.ts'
import type { ForwardedPort } from '#shared/ipc/index.ts'
import { isPortNumber, podPorts, podSpecOf, portBehind } from '#shared/kinds/index.ts'
import { listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { schemeOf } from './scheme.ts'
import { type Target, targetName } from './target.ts'

export interface OfferedPort {
  readonly asked: string
  /** 0 if it cannot be resolved without a Pod. */
  readonly remote: number
  readonly name: string
  readonly protocol: string
  readonly container: string
  readonly scheme: ForwardedPort['scheme']
}

/**
 * Returns the ports of a Service, or else the container ports.
 * @param podSpec the spec of one of the target's Pods, or null if unknown
 */
export function offeredPorts({ service, object }: Target, podSpec: unknown): readonly OfferedPort[] {
  if (service === null) {
    return podPorts(podSpec ?? podSpecOf(object)).map(({ number, name, protocol, container }) => ({
      asked: name !== '' && protocol === 'TCP' ? name : String(number),
      remote: number,
      name,
      protocol,
      container,
      scheme: protocol === 'TCP' ? schemeOf({ name, number }) : '',
    }))
  }
  return listAt(service, 'spec', 'ports').flatMap(port => {
    const number = numberAt(port, 'port')
    if (number === null) return []
    const name = textAt(port, 'name')
    const protocol = textAt(port, 'protocol') || 'TCP'
    const appProtocol = textAt(port, 'appProtocol')
    return [
      {
        asked: String(number),
        remote: portBehind(service, port, podSpec) ?? 0,
        name,
        protocol,
        container: '',
        scheme: protocol === 'TCP' ? schemeOf({ name, number, appProtocol }) : '',
      },
    ]
  })
}

/** @throws AppError if the target has no such port, or it is not a TCP port */
export function checkedPort(target: Target, asked: string, podSpec: unknown): OfferedPort {
  const offered = offeredPorts(target, podSpec)
  const isAsked = (port: OfferedPort): boolean =>
    port.asked === asked || port.name === asked || (target.service === null && String(port.remote) === asked)
  const found = offered.filter(isAsked)
  const tcp = found.find(({ protocol }) => protocol === 'TCP')
  if (tcp !== undefined) return { ...tcp, asked }
  const [other] = found
  if (other !== undefined && (target.service !== null || !isPortNumber(asked)))
    throw refused(
      `Port ${asked} of ${targetName(target)} uses ${other.protocol}. Port forwarding supports only TCP.`,
    )
  // A container may listen on a port that it does not declare.
  if (target.service === null && isPortNumber(asked))
    return {
      ...undeclared,
      asked,
      remote: Number(asked),
      scheme: schemeOf({ name: '', number: Number(asked) }),
    }
  throw refused(`${targetName(target)} has no port ${asked}. ${whatItHas(offered)}`)
}

const undeclared = { name: '', protocol: 'TCP', container: '' } as const

function whatItHas(offered: readonly OfferedPort[]): string {
  const ports = offered.map(({ asked, name }) =>
    name === '' || name === asked ? asked : `${asked} (${name})`,
  )
  return ports.length === 0 ? 'No ports are declared.' : `Available ports: ${ports.join(', ')}.`
}

function refused(message: string): AppError {
  return new AppError({ kind: 'invalid', reason: 'NoPort', message })
}
