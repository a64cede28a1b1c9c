/** Finds Services and routes that refer to a port that does not exist. */

import {
  type ClusterModel,
  type GraphResource,
  type Link,
  podKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { podPorts } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { createExplanation, type Explanation } from './causes.ts'

/** Whether the Service has endpoints only if its Pods declare a port by name. */
export function hasOnlyNamedTargets({ kind, networkSpec }: GraphResource): boolean {
  const ports = kind.key === '/Service' ? listAt(networkSpec, 'ports') : []
  return ports.length > 0 && ports.every(port => typeof at(port, 'targetPort') === 'string')
}

/** One resolved port is enough, because charts often list optional ports, such as `metrics`. */
export function explainTargetPort(
  service: GraphResource,
  link: Link,
  model: ClusterModel,
): Explanation | null {
  const ports = listAt(service.networkSpec, 'ports')
  const names = ports.map(port => textAt(port, 'targetPort'))
  const targets = ports.map((port, index) => `${names[index]}/${textAt(port, 'protocol') || 'TCP'}`)
  const { resources, availability } = model.find(link)
  const pods = resources.filter(({ kind }) => kind === podKind)
  const hasTarget = (pod: GraphResource): boolean =>
    podPorts(pod.networkSpec).some(({ name, protocol }) => targets.includes(`${name}/${protocol}`))
  if (availability !== 'known' || pods.length === 0 || pods.some(hasTarget)) return null
  return createExplanation('targetPort', service, {
    title: `targetPort ${[...new Set(names)].join(', ')} of Service ${service.name} is not a port of its Pods`,
    detail: `No selected Pod declares ${targets.join(' or ')}, so the Service has no endpoints. Correct targetPort or the name of the container port.`,
  })
}

/** @param isStrict whether to accept only what the Ingress API specifies */
export function explainBackendPort(
  route: GraphResource,
  model: ClusterModel,
  isStrict = false,
): Explanation | null {
  // ingress-nginx also accepts a targetPort, and it may be the default class.
  const mayBeNginx = route.kind.kind === 'Ingress' && /^$|nginx/.test(textAt(route.networkSpec, 'className'))
  const fields = mayBeNginx && !isStrict ? ['port', 'name', 'targetPort'] : ['port', 'name']
  for (const backend of listAt(route.networkSpec, 'backends')) {
    const port = at(backend, 'port', 'number') || at(backend, 'port', 'name') || at(backend, 'port')
    const id = `/${textAt(backend, 'kind') || 'Service'}|${textAt(backend, 'namespace') || route.namespace}/${textAt(backend, 'name')}`
    const link = route.links.find(item => item.id === id && item.kind.key === '/Service')
    const service = link && model.find(link).resources[0]
    if (!service || !port || port === 'use-annotation' || at(service.networkSpec, 'type') === 'ExternalName')
      continue
    if (listAt(service.networkSpec, 'ports').some(item => fields.some(field => at(item, field) === port)))
      continue
    const result = createExplanation('servicePort', route, {
      title: `Service ${service.name} has no port ${port}`,
      detail: `Correct the backend port in ${route.kind.kind} ${route.name}, or add the port to the Service.`,
    })
    return { ...result, chain: [route, service].map(toLinkedObject) }
  }
  return null
}
