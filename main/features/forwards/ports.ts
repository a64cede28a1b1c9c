import { appError } from '#shared/errors/index.ts'
import type { ForwardChoices } from '#shared/ipc/index.ts'
import { isPortNumber, podPorts, podSpecOf, resolveTargetPort } from '#shared/kinds/index.ts'
import { listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { guessScheme } from './scheme.ts'
import { type ForwardTarget, formatTarget } from './target.ts'

export interface DeclaredPort extends Omit<ForwardChoices['ports'][number], 'local'> {
  /** The container port, or 0 if it cannot be resolved without a Pod. */
  readonly remote: number
}

/**
 * Returns the ports of a Service, or else the container ports.
 * @param podSpec the spec of one of the target's Pods, or null if unknown
 */
export function getDeclaredPorts(
  { service, object }: ForwardTarget,
  podSpec: unknown,
): readonly DeclaredPort[] {
  if (service === null) {
    return podPorts(podSpec ?? podSpecOf(object)).map(({ number, name, protocol, container }) => ({
      requested: name !== '' && protocol === 'TCP' ? name : String(number),
      remote: number,
      name,
      protocol,
      container,
      scheme: protocol === 'TCP' ? guessScheme({ name, number }) : '',
    }))
  }
  return listAt(service, 'spec', 'ports').flatMap(port => {
    const portNumber = numberAt(port, 'port')
    if (portNumber === null) return []
    const name = textAt(port, 'name')
    const protocol = textAt(port, 'protocol') || 'TCP'
    const appProtocol = textAt(port, 'appProtocol')
    return {
      requested: String(portNumber),
      remote: resolveTargetPort(service, port, podSpec) ?? 0,
      name,
      protocol,
      container: '',
      scheme: protocol === 'TCP' ? guessScheme({ name, number: portNumber, appProtocol }) : '',
    }
  })
}

/** @throws AppError if the target has no such port, or it is not a TCP port */
export function resolveRequestedPort(
  target: ForwardTarget,
  requested: string,
  podSpec: unknown,
): DeclaredPort {
  const declared = getDeclaredPorts(target, podSpec)
  const isRequested = (port: DeclaredPort): boolean =>
    port.requested === requested ||
    port.name === requested ||
    (target.service === null && String(port.remote) === requested)
  const matches = declared.filter(isRequested)
  const tcp = matches.find(({ protocol }) => protocol === 'TCP')
  if (tcp !== undefined) return { ...tcp, requested }
  const [nonTcp] = matches
  if (nonTcp !== undefined && (target.service !== null || !isPortNumber(requested)))
    throw appError(
      'invalid',
      `Port ${requested} of ${formatTarget(target)} uses ${nonTcp.protocol}. Port forwarding supports only TCP.`,
      'NoPort',
    )
  // A container may listen on a port that it does not declare.
  if (target.service === null && isPortNumber(requested))
    return {
      ...undeclaredPortFields,
      requested,
      remote: Number(requested),
      scheme: guessScheme({ name: '', number: Number(requested) }),
    }
  const message = `${formatTarget(target)} has no port ${requested}. ${formatAvailablePorts(declared)}`
  throw appError('invalid', message, 'NoPort')
}

const undeclaredPortFields = { name: '', protocol: 'TCP', container: '' } as const

function formatAvailablePorts(declared: readonly DeclaredPort[]): string {
  const ports = declared.map(({ requested, name }) =>
    name === '' || name === requested ? requested : `${requested} (${name})`,
  )
  return ports.length === 0 ? 'No ports are declared.' : `Available ports: ${ports.join(', ')}.`
}
