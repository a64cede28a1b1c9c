/** Corrects a port of a Service, of a reference to a Service, or of a probe. */

import { createLink, linkByName } from '#main/cluster/model/index.ts'
import { withValue } from '#shared/diff/index.ts'
import { kinds, namespaceOf, podPorts, podSpecOf, referencesOf } from '#shared/kinds/index.ts'
import { at, type Fields, isMapping, type KubeObject, listAt, objectsAt, textAt } from '#shared/kube/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import { type FixContext, labelOf, listContainers, mapMappings, type Proposal, toUpdate } from './proposal.ts'

const listeningCaveat = 'A container can listen on other ports than it declares.'
/** The kubelet's event. Any other failure shows that something does listen on the port. */
const refusedProbePattern = /(Liveness|Readiness|Startup) probe failed: .*connection refused/

export function proposePortFixes(context: FixContext): readonly Proposal[] {
  const { problem, responsible, workloads } = context
  if (responsible === undefined) return []
  if (problem.code === 'probe') return workloads.flatMap(workload => proposeProbePort(workload, problem))
  if (problem.code === 'targetPort') return proposeTargetPorts(context, responsible)
  return ['servicePort', 'webhook', 'conversion', 'apiService'].includes(problem.code)
    ? proposeServicePort(context, responsible)
    : []
}

export function isServiceReference(field: string): boolean {
  return field === 'service' || field === 'backendRefs'
}

function proposeTargetPorts({ model }: FixContext, service: KubeObject): readonly Proposal[] {
  const pods = referencesOf(service).flatMap(reference => model.find(createLink(model, reference)).resources)
  const declared = [
    ...new Map(
      pods.flatMap(pod => podPorts(pod.networkSpec)).map(port => [`${port.number}/${port.protocol}`, port]),
    ).values(),
  ]
  const ports = objectsAt(service, 'spec', 'ports')
  const matching = (port: Fields): typeof declared =>
    declared.filter(({ name, number }) =>
      [name, number].some(item => item === (port.targetPort ?? port.port)),
    )
  const unused = declared.filter(item => !ports.some(port => matching(port).includes(item)))
  return ports.flatMap((port, index): Proposal | [] => {
    const set = (field: string, value: string | number): Proposal => ({
      label: field === 'protocol' ? 'Fix protocol' : 'Fix port',
      title: `Set ${field} of port ${port.port} in ${labelOf(service)} to ${value}`,
      change: toUpdate(service, withValue(service, ['spec', 'ports', index, field], value)),
      ...(typeof port.targetPort !== 'string' && { caveat: listeningCaveat }),
    })
    const protocol = port.protocol ?? 'TCP'
    const [match] = matching(port)
    if (matching(port).some(item => item.protocol === protocol)) return []
    if (match !== undefined)
      return ports.filter(other => other.port === port.port).length > 1 ? [] : set('protocol', match.protocol)
    const choices = unused.filter(item => item.protocol === protocol)
    const name =
      findIntendedName(
        textAt(port, 'targetPort'),
        choices.map(item => item.name),
      ) ?? port.name
    const target =
      choices.find(item => item.name === name) ??
      choices.find(item => item.number === port.port) ??
      (choices.length === 1 && ports.length === 1 ? choices[0] : undefined)
    return target === undefined
      ? []
      : set('targetPort', (typeof port.targetPort === 'string' && target.name) || target.number)
  })
}

function proposeServicePort({ model }: FixContext, referrer: KubeObject): readonly Proposal[] {
  const corrections = new Set<string>()
  const after = mapMappings(referrer, (mapping, parent) => {
    const name = textAt(mapping, 'name')
    if (!isServiceReference(parent) || name === '' || (mapping.kind ?? 'Service') !== 'Service')
      return mapping
    const service = model.readObject(
      linkByName(model, kinds.service, textAt(mapping, 'namespace') || namespaceOf(referrer), name),
    )
    const ports = objectsAt(service, 'spec', 'ports')
    const wanted = at(mapping, 'port', 'name') ?? at(mapping, 'port', 'number') ?? mapping.port ?? 443
    if (
      at(service, 'spec', 'type') === 'ExternalName' ||
      ports.some(port => port.port === wanted || port.name === wanted)
    )
      return mapping
    const intended = findIntendedName(
      String(wanted),
      ports.map(port => textAt(port, 'name')),
    )
    const port =
      ports.length === 1 ? ports[0] : ports.find(item => item.name === intended || item.targetPort === wanted)
    if (port === undefined) return mapping
    const isNamed = typeof wanted === 'string' && port.name !== undefined
    corrections.add(`port ${isNamed ? port.name : port.port} of Service ${name}`)
    const ingressPort = isNamed ? { name: port.name } : { number: port.port }
    return { ...mapping, port: isMapping(mapping.port) ? ingressPort : port.port }
  })
  return [
    {
      label: 'Fix port',
      title: `Use ${[...corrections].join(' and ')} in ${labelOf(referrer)}`,
      change: toUpdate(referrer, after),
    },
  ]
}

function proposeProbePort(workload: KubeObject, problem: FixContext['problem']): readonly Proposal[] {
  const name = problem.container?.name
  const probe = refusedProbePattern.exec(problem.detail)?.[1]?.toLowerCase()
  const container = listContainers(workload).find(item => at(item, 'name') === name)
  const [port, otherPort] = listAt(container, 'ports').map(item => at(item, 'containerPort'))
  if (probe === undefined || port === undefined || otherPort !== undefined) return []
  const declared: readonly unknown[] = podPorts(podSpecOf(workload)).flatMap(item => [item.name, item.number])
  const handlers = ['httpGet', 'tcpSocket', 'grpc'].map(type => at(container, `${probe}Probe`, type))
  const after = mapMappings(workload, mapping =>
    handlers.includes(mapping) && !declared.includes(mapping.port) ? { ...mapping, port } : mapping,
  )
  const title = `Use port ${port} for the ${probe} probe of container ${name} in ${labelOf(workload)}`
  return [{ label: 'Fix probe port', title, change: toUpdate(workload, after), caveat: listeningCaveat }]
}
