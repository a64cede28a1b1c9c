import type { Field } from '#shared/apiserver/validation/field.ts'

const readPort = (port: Field) => ({
  path: port.path,
  name: port.get('name').text,
  hostPort: port.get('hostPort').number || 0,
  containerPort: port.get('containerPort').number || 0,
  protocol: port.get('protocol').text,
  hostIp: port.get('hostIP').text,
})

type Port = ReturnType<typeof readPort>

/** Warns about conflicting ports and duplicate port names across all containers. */
export function* portWarnings(containers: readonly Field[]): Generator<string> {
  const ports = containers.flatMap(container => container.get('ports').items).map(readPort)
  const byNumber = Map.groupBy(ports, port => port.containerPort)
  for (const port of ports) {
    const { path, name, hostPort, containerPort, protocol, hostIp } = port
    if (hostIp !== '' && hostPort === 0)
      yield `${path}: hostIP set without hostPort: {Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIp}}`
    for (const other of byNumber.get(containerPort) ?? []) {
      if (other === port) break
      const conflict = other.protocol === protocol && classifyConflict(port, other)
      if (conflict) yield `${path}: ${conflict} port definition with ${other.path}`
    }
  }
  const byName = Map.groupBy(ports, port => port.name)
  for (const { path, name } of ports) {
    const first = byName.get(name)?.[0]?.path
    if (name !== '' && first !== path)
      yield `${path}: duplicate port name ${JSON.stringify(name)} with ${first}, services and probes that select ports by name will use ${first}`
  }
}

function classifyConflict(port: Port, other: Port): string | null {
  if (port.hostIp === other.hostIp && port.hostPort === other.hostPort) return 'duplicate'
  if (port.hostPort === 0 || other.hostPort === 0) return 'overlapping'
  const hasOneWildcardIp = (port.hostIp === '') !== (other.hostIp === '')
  return port.hostPort === other.hostPort && hasOneWildcardIp ? 'dangerously ambiguous' : null
}
