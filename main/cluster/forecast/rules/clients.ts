/** Finds what still needs a deleted Service or IngressClass, although Kubernetes does not require the reference. */

import { createExplanation, explainMissing } from '#main/cluster/diagnosis/index.ts'
import { internKind, type Link } from '#main/cluster/model/index.ts'
import { longRunningWorkloads, podSpecOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findSelected } from './endpoints.ts'
import type { Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { getDesiredCount } from './strategies.ts'
import { isServingPod } from './workloads.ts'

export function findAbandonedClients({ before, after }: Settlement): readonly Outcome[] {
  return before.context.changes.flatMap(({ before: object, after: result }) => {
    if (object === null || result !== null) return []
    const link = before.linkTo(object)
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

function findServiceClients(before: ClusterSide, after: ClusterSide, link: Link): readonly Outcome[] {
  const service = before.find(link)
  if (service === undefined || !findSelected(before, service).some(isServingPod)) return []
  const clients = longRunningWorkloads
    .flatMap(kind => [...after.objects(kind, link.namespace).values()])
    .filter(object => getDesiredCount(object) > 0 && namesHost(object, link))
    .flatMap(object => after.model.graph.get(after.linkTo(object).id) ?? [])
    .map(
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

/** Looks for addresses such as `cart:7070`, `http://cart/` and `cart.shop.svc`. A bare name could be anything. */
function namesHost(workload: KubeObject, { namespace, name }: Link): boolean {
  if (at(workload, 'spec', 'serviceName') === name) return true
  const texts = listAt(podSpecOf(workload), 'containers').flatMap(container => [
    ...listAt(container, 'args'),
    ...listAt(container, 'env').map(item => textAt(item, 'value')),
  ])
  return texts
    .flatMap(text => [...String(text).matchAll(addressPattern)])
    .some(([, prefix, host = '', port]) =>
      host === name
        ? prefix === '//' || port !== undefined
        : `${host}.`.startsWith(`${name}.${namespace}.svc.`) || host === `${name}.${namespace}`,
    )
}

const addressPattern = /(^|\/\/|[\s=,@])([a-z\d.-]+)(:\d{2,5}(?![.\w]))?/g
