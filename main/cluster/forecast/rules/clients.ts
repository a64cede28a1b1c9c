/** Finds what still needs a deleted Service, Service port or IngressClass, although Kubernetes does not require the reference. */

import { createExplanation, explainMissing, toUnlinkedObject } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, internKind, type Link, linkByName } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getServicePorts, longRunningWorkloads, podSpecOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findSelected } from './endpoints.ts'
import type { Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { getDesiredCount } from './strategies.ts'
import { isServingPod, labelOf } from './workloads.ts'

const ingressClassKind = { group: 'networking.k8s.io', kind: 'IngressClass' }

export function findAbandonedClients({ before, after }: Settlement): readonly Outcome[] {
  return before.context.changes.flatMap(({ before: object, after: result }) => {
    if (result?.kind === 'Ingress') return findClassless(after, object, result)
    if (object === null) return []
    const link = before.linkTo(object)
    if (result !== null)
      return link.kind.key === '/Service' ? findPortClients(after, link, object, result) : []
    if (link.kind.key === '/Service') return findServiceClients(before, after, link)
    if (link.kind.key !== 'networking.k8s.io/IngressClass') return []
    return after.model
      .findReferrers(link, internKind({ group: link.kind.group, kind: 'Ingress' }))
      .resources.map(
        (resource): Outcome => ({
          type: 'route',
          resource,
          status: 'No controller',
          explain: () => explainMissing(null, link),
        }),
      )
  })
}

/** Some controllers serve a class without an IngressClass, so only a move away from an existing one is a break. */
function findClassless(
  cluster: ClusterSide,
  before: KubeObject | null,
  after: KubeObject,
): readonly Outcome[] {
  const [oldName = '', name = ''] = [before, after].map(item => textAt(item, 'spec', 'ingressClassName'))
  const linkToClass = (item: string): Link => linkByName(cluster.model, ingressClassKind, '', item)
  const resource = cluster.model.graph.get(cluster.linkTo(after).id)
  if (resource === undefined || name === '' || name === oldName || !cluster.isMissing(linkToClass(name)))
    return []
  if (oldName !== '' && cluster.find(linkToClass(oldName)) !== undefined)
    return [
      {
        type: 'route',
        resource,
        status: 'No controller',
        explain: () => explainMissing(null, linkToClass(name)),
      },
    ]
  cluster.context.gaps.add(
    `IngressClass ${name} does not exist. Could not check whether a controller serves ${labelOf(resource)}.`,
  )
  return []
}

function findServiceClients(before: ClusterSide, after: ClusterSide, link: Link): readonly Outcome[] {
  const service = before.find(link)
  if (service === undefined || !findSelected(before, service).some(isServingPod)) return []
  const clients = findClients(after, link).map(
    (resource): Outcome => ({
      type: 'reference',
      resource,
      status: 'Uses its DNS name',
      explain: () => explainMissing(null, link),
    }),
  )
  if (at(service.networkSpec, 'type') !== 'LoadBalancer' || !findSelected(after, service).some(isServingPod))
    return clients
  const explanation = createExplanation('loadBalancer', service, {
    title: `External traffic to Service ${service.name} would stop`,
    detail: 'Its Pods keep running, but lose their load balancer.',
  })
  return [
    { type: 'other', resource: service, status: 'No load balancer', explain: () => explanation },
    ...clients,
  ]
}

function findPortClients(
  cluster: ClusterSide,
  link: Link,
  before: KubeObject,
  after: KubeObject,
): readonly Outcome[] {
  // Without a cluster IP, clients connect directly, on any port.
  if (at(after, 'spec', 'clusterIP') === 'None' || at(after, 'spec', 'type') === 'ExternalName') return []
  const kept = getServicePorts(after).map(({ port }) => port)
  return getServicePorts(before)
    .filter(({ port }) => !kept.includes(port))
    .flatMap(({ port }) => {
      const explanation = createExplanation('servicePort', cluster.find(link) ?? toUnlinkedObject(link), {
        title: `Service ${link.name} has no port ${port}`,
        key: `${link.id}|${port}`,
      })
      return findClients(cluster, link, port).map(
        (resource): Outcome => ({
          type: 'reference',
          resource,
          status: `Uses port ${port}`,
          explain: () => explanation,
        }),
      )
    })
}

function findClients(cluster: ClusterSide, link: Link, port?: number): readonly GraphResource[] {
  return longRunningWorkloads
    .flatMap(kind => [...cluster.objects(kind, link.namespace).values()])
    .filter(object => getDesiredCount(object) > 0 && namesHost(object, link, port))
    .flatMap(object => cluster.model.graph.get(cluster.linkTo(object).id) ?? [])
}

/** Looks for addresses such as `cart:7070`, `http://cart/` and `cart.shop.svc`. A bare name could be anything. */
function namesHost(workload: KubeObject, { namespace, name }: Link, onlyPort?: number): boolean {
  if (onlyPort === undefined && at(workload, 'spec', 'serviceName') === name) return true
  return getOrCreate(addresses, workload, () => findAddresses(workload))
    .filter(([, , , port]) => onlyPort === undefined || port === `:${onlyPort}`)
    .some(([, prefix, host = '', port]) =>
      host === name
        ? prefix === '//' || port !== undefined
        : `${host}.`.startsWith(`${name}.${namespace}.svc.`) || host === `${name}.${namespace}`,
    )
}

function findAddresses(workload: KubeObject): readonly RegExpExecArray[] {
  const texts = listAt(podSpecOf(workload), 'containers').flatMap(container => [
    ...listAt(container, 'args'),
    ...listAt(container, 'env').map(item => textAt(item, 'value')),
  ])
  return texts
    .flatMap(text => [...String(text).matchAll(addressPattern)])
    .filter(([, prefix, host = '', port]) => prefix === '//' || port !== undefined || host.includes('.'))
}

const addresses = new WeakMap<KubeObject, readonly RegExpExecArray[]>()
const addressPattern = /(^|\/\/|[\s=,@])([a-z\d.-]+)(:\d{2,5}(?![.\w]))?/g
