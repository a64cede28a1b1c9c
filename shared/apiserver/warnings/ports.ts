import { type Fields, fieldsOf, listOf, numberOf, stringOf } from '#shared/kube/index.ts'

export interface ContainerWithPath {
  readonly container: Fields
  readonly path: string
}

interface Port {
  readonly path: string
  readonly name: string
  readonly hostPort: number
  readonly containerPort: number
  readonly protocol: string
  readonly hostIp: string
}

/** Warns about conflicting ports and duplicate port names across all containers. */
export function portWarnings(containers: readonly ContainerWithPath[]): readonly string[] {
  const ports = containers.flatMap(({ container, path }) =>
    listOf(container.ports).map((port, index) => readPort(fieldsOf(port), `${path}.ports[${index}]`)),
  )
  return [...conflictWarnings(ports), ...nameWarnings(ports)]
}

function readPort(port: Fields, path: string): Port {
  return {
    path,
    name: stringOf(port.name),
    hostPort: numberOf(port.hostPort) ?? 0,
    containerPort: numberOf(port.containerPort) ?? 0,
    protocol: stringOf(port.protocol),
    hostIp: stringOf(port.hostIP),
  }
}

function conflictWarnings(ports: readonly Port[]): readonly string[] {
  const portsByKey = new Map<string, Port[]>()
  return ports.flatMap(port => {
    const key = `${port.containerPort}/${port.protocol}`
    const others = portsByKey.get(key) ?? []
    portsByKey.set(key, [...others, port])
    return [...hostIpWarnings(port), ...others.flatMap(other => checkConflict(port, other))]
  })
}

function hostIpWarnings({ path, name, hostPort, containerPort, protocol, hostIp }: Port): readonly string[] {
  if (hostIp === '' || hostPort !== 0) return []
  const portText = `{Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIp}}`
  return [`${path}: hostIP set without hostPort: ${portText}`]
}

function checkConflict(port: Port, other: Port): readonly string[] {
  const warn = (conflictType: string): readonly string[] => [
    `${port.path}: ${conflictType} port definition with ${other.path}`,
  ]
  if (port.hostIp === other.hostIp && port.hostPort === other.hostPort) return warn('duplicate')
  if (port.hostPort === 0 || other.hostPort === 0) return warn('overlapping')
  const hasOneWildcardIp = (port.hostIp === '') !== (other.hostIp === '')
  return port.hostPort === other.hostPort && hasOneWildcardIp ? warn('dangerously ambiguous') : []
}

function nameWarnings(ports: readonly Port[]): readonly string[] {
  const firstPathByName = new Map<string, string>()
  return ports.flatMap(({ path, name }) => {
    if (name === '') return []
    const other = firstPathByName.get(name)
    if (other === undefined) {
      firstPathByName.set(name, path)
      return []
    }
    return [
      `${path}: duplicate port name ${JSON.stringify(name)} with ${other}, services and probes that select ports by name will use ${other}`,
    ]
  })
}
