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

interface Target {
  readonly port: unknown
  readonly protocol: string
}

function listTargets({ networkSpec }: GraphResource): readonly Target[] {
  return listAt(networkSpec, 'ports').map(item => ({
    port: at(item, 'targetPort') || at(item, 'port'),
    protocol: textAt(item, 'protocol') || 'TCP',
  }))
}

function mayListen({ networkSpec, pod }: GraphResource, { port, protocol }: Target): boolean {
  const declared = podPorts(networkSpec).filter(({ name, number }) => name === port || number === port)
  if (declared.some(item => item.protocol === protocol)) return true
  if (typeof port === 'string') return false
  if (protocol === 'TCP' && listAt(networkSpec, 'probedPorts').includes(port)) return true
  // A container that declares no ports can listen on any.
  return (
    declared.length === 0 && listAt(pod?.spec, 'containers').some(item => listAt(item, 'ports').length === 0)
  )
}

/** A selected Pod that may serve the Service. One port is enough, because charts often list optional ones. */
export function findListeningPod(
  service: GraphResource,
  { namespace, selector }: Link,
  model: ClusterModel,
): GraphResource | undefined {
  const targets = listTargets(service)
  for (const item of model.graph.select(namespace, selector ?? []))
    if (item.kind === podKind && (targets.length === 0 || targets.some(target => mayListen(item, target))))
      return item
  return undefined
}

/** For a Service for which `findListeningPod` finds nothing. */
export function explainTargetPort(
  service: GraphResource,
  link: Link,
  model: ClusterModel,
): Explanation | null {
  const { resources, availability } = model.find(link)
  const pods = resources.filter(({ kind }) => kind === podKind)
  if (availability !== 'known' || pods.length === 0) return null
  const targets = listTargets(service)
  const wanted = targets.map(({ port, protocol }) => `${port}/${protocol}`).join(' or ')
  const ports = [...new Set(targets.map(({ port }) => port))].join(', ')
  if (targets.every(({ port }) => typeof port === 'string'))
    return createExplanation('targetPort', service, {
      title: `targetPort ${ports} of Service ${service.name} is not a port of its Pods`,
      detail: `No selected Pod declares ${wanted}, so the Service has no endpoints. Correct targetPort or the name of the container port.`,
    })
  const declared = pods.flatMap(pod => podPorts(pod.networkSpec))
  if (declared.length === 0) return null
  const offered = [...new Set(declared.map(({ number, protocol }) => `${number}/${protocol}`))].sort()
  const result = createExplanation('targetPort', service, {
    title: declared.some(({ number }) => targets.some(({ port }) => port === number))
      ? `Service ${service.name} probably uses the wrong protocol`
      : `targetPort ${ports} of Service ${service.name} is probably wrong`,
    detail: `The Service targets ${wanted}, but its Pods declare only ${offered.join(', ')}. Connections fail unless the Pods listen on a port that they do not declare.`,
  })
  return { ...result, isLikely: true }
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
