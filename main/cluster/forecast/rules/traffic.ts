/** Finds the Services and routes that stop receiving traffic. */

import { createExplanation, explainService } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, isRoute } from '#main/cluster/model/index.ts'
import { namespaceOf, podPorts, routeKinds } from '#shared/kinds/index.ts'
import { at, listAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import {
  findBrokenPorts,
  findEndpoints,
  findPublishedPods,
  findSelected,
  type PortEndpoints,
  resolveTarget,
  selectorOfService,
} from './endpoints.ts'
import type { Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { findController, labelOf } from './workloads.ts'

/** Gateway API routes can refer to Services in other namespaces. */
export function findRoutes(
  cluster: ClusterSide,
  service: Pick<GraphResource, 'id' | 'namespace'>,
): readonly GraphResource[] {
  for (const kind of routeKinds) cluster.resources(kind, kind.kind === 'Ingress' ? service.namespace : '')
  return [...cluster.model.graph.referrersOf(service)].filter(({ kind }) => isRoute(kind))
}

export function findTrafficLosses(
  before: ClusterSide,
  after: ClusterSide,
  services: readonly GraphResource[],
): readonly Outcome[] {
  return services.flatMap(service => {
    const outcome = findLoss(before, after, service)
    if (outcome === null) return []
    const routes = findRoutes(after, service).filter(route =>
      listAt(route.networkSpec, 'backends').some(
        backend => at(backend, 'name') === service.name && usesPort(backend, outcome.ports),
      ),
    )
    return [
      outcome,
      ...routes.map(
        (resource): Outcome => ({
          type: 'route',
          resource,
          status: 'Requests fail',
          explain: ({ explain }) => explain(service),
        }),
      ),
    ]
  })
}

function usesPort(backend: unknown, ports: readonly PortEndpoints[]): boolean {
  const wanted = at(backend, 'port', 'number') ?? at(backend, 'port', 'name') ?? at(backend, 'port')
  return ports.some(({ port }) => at(port, 'port') === wanted || at(port, 'name') === wanted)
}

export function findLoss(
  before: ClusterSide,
  after: ClusterSide,
  service: GraphResource,
): (Outcome & { readonly ports: readonly PortEndpoints[] }) | null {
  const served = findEndpoints(before, before.model.graph.get(service.id)).filter(
    ({ pods }) => pods.length > 0,
  )
  if (served[0] === undefined || selectorOfService(service) === null) return null
  const ports = findEndpoints(after, service)
  const status = `${pluralize(served[0].pods.length, 'endpoint')} → 0`
  if (findPublishedPods(after, service).length === 0) {
    const fallback = createExplanation('endpoints', service, {
      title: `No ready Pod matches the selector of Service ${service.name}`,
    })
    return {
      type: 'endpoints',
      resource: service,
      status,
      ports,
      explain: context => explainService(service, context) ?? fallback,
    }
  }
  const broken = findBrokenPorts(served, ports)
  if (broken[0] === undefined) return null
  const { port, pods } = broken[0]
  const target = at(port, 'targetPort') || at(port, 'port')
  const explanation = createExplanation('targetPort', service, {
    title: `targetPort ${target} of Service ${service.name} is not a port of its Pods`,
    detail:
      pods.length === 0
        ? `Port ${at(port, 'port')} would have no endpoints. Correct targetPort or the container port.`
        : `Connections fail unless the Pods listen on port ${target} without declaring it. Correct targetPort or the container port.`,
  })
  return {
    type: 'other',
    resource: service,
    status: pods.length === 0 ? status : 'Wrong target port',
    ports: broken,
    explain: () => explanation,
  }
}

/** Without a selector, a Service keeps the addresses of its current Pods forever. */
export function findFrozenServices({ before, after, services, changes }: Settlement): readonly Outcome[] {
  return services.flatMap((resource): Outcome | [] => {
    const old = before.model.graph.get(resource.id)
    const hasOwnEndpoints =
      at(resource.networkSpec, 'type') === 'ExternalName' ||
      changes.some(
        ({ after: object }) =>
          object !== null &&
          namespaceOf(object) === resource.namespace &&
          (object.kind === 'Endpoints'
            ? object.metadata.name
            : object.metadata.labels?.['kubernetes.io/service-name']) === resource.name,
      )
    if (
      old === undefined ||
      selectorOfService(old) === null ||
      selectorOfService(resource) !== null ||
      hasOwnEndpoints ||
      findSelected(after, old).length === 0
    )
      return []
    const explanation = createExplanation('selector', resource, {
      title: `Service ${resource.name} would stop following its Pods`,
      detail:
        'Without a selector, the endpoints are no longer updated. Traffic fails once the Pods are replaced.',
    })
    return { type: 'other', resource, status: 'No selector', explain: () => explanation }
  })
}

/** Gaps for the workloads that a Service newly selects, and that lack a port which its other Pods declare. */
export function describeStrayBackends({ before, after, services }: Settlement): readonly string[] {
  const workloadOf = (cluster: ClusterSide, pod: GraphResource): GraphResource =>
    findController(cluster, pod) ?? pod
  return services.flatMap(service =>
    findEndpoints(after, service).flatMap(({ port, pods }) => {
      const declaresTarget = (pod: GraphResource): boolean =>
        podPorts(pod.pod?.spec).some(({ number }) => number === resolveTarget(port, pod))
      const others = pods.filter(pod => !declaresTarget(pod))
      if (others.length === 0 || others.length === pods.length) return []
      const old = before.model.graph.get(service.id)
      const known = new Set(
        (old ? findPublishedPods(before, old) : []).map(pod => workloadOf(before, pod).id),
      )
      return [...new Set(others.map(pod => workloadOf(after, pod)))]
        .filter(({ id }) => !known.has(id))
        .map(
          workload =>
            `Service ${service.name} would also send traffic to ${labelOf(workload)}. Could not check whether its Pods listen on port ${at(port, 'targetPort') || at(port, 'port')}, which they do not declare.`,
        )
    }),
  )
}
