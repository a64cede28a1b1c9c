/** A headless Service, or one without a selector, often has no Pods on purpose. Its workload shows when it should. */

import {
  type ClusterModel,
  endpointSliceKind,
  type GraphResource,
  internKind,
  type Link,
  linkByName,
} from '#main/cluster/model/index.ts'
import { longRunningWorkloads, podPorts } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import { createExplanation, type Explanation, explainMissing } from './causes.ts'
import { findDeletedWorkload } from './deletedObjects.ts'
import { findNearMiss } from './nearMiss.ts'

const workloadKinds = longRunningWorkloads.map(internKind)

export function hasOptionalPods({ kind, owners, links, networkSpec }: GraphResource): boolean {
  return (
    kind.key === '/Service' &&
    owners.length === 0 &&
    at(networkSpec, 'type') !== 'ExternalName' &&
    links.every(({ isOptional }) => isOptional)
  )
}

export function explainUnlinkedService(service: GraphResource, model: ClusterModel): Explanation | null {
  const [link] = service.links
  if (link === undefined) return explainLostSelector(service, model)
  if (!model.isMissing(link)) return explainMisspelledPort(service, link, model)
  const nearMiss = findNearMiss(model, service)
  return nearMiss?.isMisspelled ||
    nearMiss?.workload.name === service.name ||
    findDeletedWorkload(model, service)
    ? explainMissing(service, link)
    : null
}

/** The EndpointSlice controller leaves its slices behind if the selector is removed. */
function explainLostSelector(service: GraphResource, model: ClusterModel): Explanation | null {
  const { namespace, name } = service
  if (!workloadKinds.some(kind => model.graph.get(linkByName(model, kind, namespace, name).id))) return null
  model.requireChildren(service)
  const slices = model.graph.childrenOf(service).filter(({ kind }) => kind === endpointSliceKind)
  const byManager = Map.groupBy(slices, ({ labels }) => labels['endpointslice.kubernetes.io/managed-by'])
  const abandoned = byManager.get('endpointslice-controller.k8s.io')?.flatMap(({ endpoints }) => endpoints)
  // The old Endpoints object is mirrored too, with the same Pods.
  if (
    abandoned === undefined ||
    slices.some(({ endpoints }) => endpoints.some(item => !abandoned.includes(item)))
  )
    return null
  return createExplanation('selector', service, {
    title: `Service ${name} has lost its selector`,
    detail: 'Its endpoints are no longer updated, so traffic fails once the Pods are replaced.',
  })
}

function explainMisspelledPort(service: GraphResource, link: Link, model: ClusterModel): Explanation | null {
  const targets = listAt(service.networkSpec, 'ports').flatMap(port => textAt(port, 'targetPort') || [])
  if (targets.length === 0) return null
  const names = model.find(link).resources.flatMap(pod => podPorts(pod.networkSpec).map(({ name }) => name))
  const unused = names.filter(name => !targets.includes(name))
  const target = targets.find(name => !names.includes(name) && findIntendedName(name, unused))
  if (target === undefined) return null
  return createExplanation('targetPort', service, {
    title: `targetPort ${target} of Service ${service.name} is not a port of its Pods`,
    detail: `Its Pods declare ${findIntendedName(target, unused)}, so this port has no endpoints and no SRV record.`,
  })
}
