/** Finds the network policies that block the backend of a route or of the API server. */

import {
  byId,
  type ClusterModel,
  type GraphResource,
  internKind,
  type Kind,
  type Labels,
  linkByName,
  namespaceKind,
  podKind,
} from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isBuiltInGroup, labelMapSelectorAt } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  at,
  isEqual,
  type KubeObject,
  listAt,
  printLabelSelector,
  textAt,
} from '#shared/kube/index.ts'
import { anyAddress, privateIpv4OrIpv6 } from '#shared/network/addresses.ts'
import { findBlockingPolicy } from '#shared/network/blockingPolicy.ts'
import { isUnevaluatedKind, NetworkModel, policyKinds } from '#shared/network/model.ts'
import { refId, refOf } from '#shared/network/refs.ts'
import { toWorkloadInfo } from '#shared/network/workloads.ts'
import { createExplanation, type Explanation } from './causes.ts'

const nameLabel = 'app.kubernetes.io/name'
/** Default name labels of ingress controllers that proxy traffic through their own Pods. */
const ingressControllers: ReadonlyMap<string, string> = new Map([
  ['k8s.io/ingress-nginx', 'ingress-nginx'],
  ['traefik.io/ingress-controller', 'traefik'],
])
/** A route is evaluated again only when one of its inputs changes. */
const resultCache = new WeakMap<
  GraphResource,
  { readonly inputs: readonly GraphResource[]; readonly result: Explanation | null }
>()

/** Caches its lookups, so use a new instance after every change. */
export class RouteCauses {
  readonly #model: ClusterModel
  readonly #byNamespace = new Map<Kind, ReadonlyMap<string, readonly GraphResource[]>>()
  readonly #pods = new Map<string, readonly GraphResource[]>()

  constructor(model: ClusterModel) {
    this.#model = model
  }

  explain(route: GraphResource): Explanation | null {
    const model = this.#model
    const servedKinds = policyKinds.filter(({ group, kind }) => model.findKind(group, kind)).map(internKind)
    if (model.scope?.namespace === '') {
      for (const kind of servedKinds) model.require(kind, '')
      if (servedKinds.every(kind => model.graph.ofKind(kind).size === 0)) return null
    }
    const services = route.links.flatMap(link =>
      link.relation === 'routes to' && link.kind.key === '/Service' ? model.find(link).resources : [],
    )
    const proxies = this.#findProxyPods(route)
    const namespaceNames = [...new Set([...services, ...proxies].map(({ namespace }) => namespace))]
    const policies = this.#list(servedKinds, namespaceNames)
    if (!policies?.length) return null
    const backends = services.flatMap(({ links }) => links.map(link => model.find(link)))
    const needsLabels = proxies.length > 0 || policies.some(({ namespace }) => namespace === '')
    const namespaces = needsLabels
      ? namespaceNames.map(name => model.find(linkByName(model, namespaceKind, '', name)))
      : []
    if ([...backends, ...namespaces].some(({ availability }) => availability !== 'known')) return null
    if (namespaces.some(({ resources }) => resources.length === 0)) return null
    const objects = [...services, ...policies, ...namespaces.flatMap(({ resources }) => resources)]
    const pods = distinctPods(backends.flatMap(({ resources }) => resources))
    const inputs = [...proxies, ...objects, ...pods]
    const cached = resultCache.get(route)
    const isCacheValid =
      cached?.inputs.length === inputs.length && inputs.every((item, index) => item === cached.inputs[index])
    const result = isCacheValid ? cached.result : findBlockedBackend(route, objects, pods, proxies)
    resultCache.set(route, { inputs, result })
    return result === null || this.#hasPossibleCniPolicies(namespaceNames) ? null : result
  }

  /** The policy that closes a port of the Service to the API server. Null if that is uncertain. */
  findApiServerBlocker(
    service: GraphResource,
    port: unknown,
  ): { readonly policy: GraphResource; readonly ports: string } | null {
    const model = this.#model
    const servedKinds = policyKinds.filter(({ group, kind }) => model.findKind(group, kind)).map(internKind)
    const policies = this.#list(servedKinds, [service.namespace])
    if (!policies?.length) return null
    const lookups = [linkByName(model, namespaceKind, '', service.namespace), ...service.links].map(link =>
      model.find(link),
    )
    if (lookups.some(({ availability }) => availability !== 'known')) return null
    const [namespaces = [], ...backends] = lookups.map(({ resources }) => resources)
    const network = buildNetworkModel([service, ...policies, ...namespaces], distinctPods(backends.flat()))
    // The API server can connect through tunnel Pods in kube-system, such as konnectivity.
    const mayAllowTunnel =
      service.namespace === 'kube-system' ||
      policies.some(({ networkSpec }) =>
        /"namespace(s|Selector)"/.test(JSON.stringify(listAt(networkSpec, 'ingress'))),
      )
    const sources = mayAllowTunnel ? [] : [{ ref: null, endpoints: network.getExternalEndpoints() }]
    const blocker = findBlockingPolicy(network, toKubeObject(service), port, sources)
    const policy = blocker && policies.find(item => idOf(item) === refId(blocker.policy))
    return blocker && policy && !this.#hasPossibleCniPolicies([service.namespace])
      ? { policy, ports: blocker.ports }
      : null
  }

  /** A Cilium or Calico policy can allow traffic that no NetworkPolicy allows. */
  #hasPossibleCniPolicies(namespaces: readonly string[]): boolean {
    const { resources, failedGroups } = this.#model.sources.servedApis
    return (
      [...failedGroups].some(group => !isBuiltInGroup(group) && !group.includes('metrics.')) ||
      this.#list(resources.filter(isUnevaluatedKind).map(internKind), namespaces)?.length !== 0
    )
  }

  /** Lists the objects in these namespaces or at cluster scope. Null if any list is unavailable. */
  #list(targetKinds: readonly Kind[], namespaces: readonly string[]): readonly GraphResource[] | null {
    const model = this.#model
    const lists = targetKinds.flatMap(kind => {
      const byNamespace = getOrCreate(this.#byNamespace, kind, () =>
        Map.groupBy(model.graph.ofKind(kind), item => item.namespace),
      )
      const scopes = model.findKind(kind.group, kind.kind)?.namespaced ? namespaces : ['']
      return scopes.map(scope =>
        model.require(kind, scope) === 'known' ? (byNamespace.get(scope) ?? []) : null,
      )
    })
    return lists.every(list => list !== null) ? lists.flat() : null
  }

  /** The Pods that forward the route's traffic. Empty if some cannot be identified. */
  #findProxyPods({ links, networkSpec }: GraphResource): readonly GraphResource[] {
    const className = textAt(networkSpec, 'className')
    if (className !== '') {
      const kind = { group: 'networking.k8s.io', kind: 'IngressClass' }
      const [ingressClass] = this.#model.find(linkByName(this.#model, kind, '', className)).resources
      const name = ingressControllers.get(textAt(ingressClass?.networkSpec, 'controller'))
      return name === undefined
        ? []
        : this.#findPodsByLabels('', { [nameLabel]: ingressClass?.labels[nameLabel] ?? name })
    }
    const parents = links.filter(({ relation }) => relation === 'attached to')
    const pods = parents.map(({ kind, namespace, name }) => {
      if (kind.kind !== 'Gateway') return []
      // The standard label, from GEP-1762. Envoy Gateway runs the Pods in its own namespace.
      const localPods = this.#findPodsByLabels(namespace, { 'gateway.networking.k8s.io/gateway-name': name })
      const prefix = 'gateway.envoyproxy.io/owning-gateway'
      return localPods.length > 0
        ? localPods
        : this.#findPodsByLabels('', { [`${prefix}-name`]: name, [`${prefix}-namespace`]: namespace })
    })
    return pods.some(({ length }) => length === 0) ? [] : pods.flat()
  }

  /** An empty namespace means all namespaces. */
  #findPodsByLabels(namespace: string, labels: Labels): readonly GraphResource[] {
    const model = this.#model
    const selector = labelMapSelectorAt(labels) ?? []
    const labelSelector = printLabelSelector(selector)
    return getOrCreate(this.#pods, `${namespace}|${labelSelector}`, () => {
      const namespaceNames =
        namespace === '' ? this.#list([namespaceKind], [])?.map(({ name }) => name) : [namespace]
      if (!namespaceNames || model.require(podKind, namespace, () => ({ labelSelector })) !== 'known')
        return []
      return distinctPods(namespaceNames.flatMap(name => [...model.graph.select(name, selector)]))
    })
  }
}

/** Keeps one Pod from each set of identical replicas. */
function distinctPods(resources: readonly GraphResource[]): readonly GraphResource[] {
  const pods = resources.filter(({ kind }) => kind === podKind).sort(byId)
  const keyOf = (pod?: GraphResource): unknown => [pod?.namespace, pod?.labels, pod?.networkSpec]
  return pods.filter((pod, index) => !isEqual(keyOf(pod), keyOf(pods[index - 1])))
}

function toKubeObject({ info, namespace, name, labels, networkSpec: spec }: GraphResource): KubeObject {
  return { apiVersion: apiVersionOf(info), kind: info.kind, metadata: { namespace, name, labels }, spec }
}

const idOf = (resource: GraphResource): string => refId(refOf(toKubeObject(resource)))

function buildNetworkModel(objects: readonly GraphResource[], pods: readonly GraphResource[]): NetworkModel {
  // NAT can replace a Pod's IP with its node's IP, and a dual-stack Pod can have any IPv6 address.
  const workloads = pods.map(resource => {
    const workload = toWorkloadInfo(toKubeObject(resource))
    const addresses = at(resource.networkSpec, 'isPrivate') ? privateIpv4OrIpv6 : anyAddress
    return { ...workload, pod: { ...workload.pod, addresses } }
  })
  return new NetworkModel({ objects: objects.map(toKubeObject), workloads })
}

function findBlockedBackend(
  route: GraphResource,
  objects: readonly GraphResource[],
  pods: readonly GraphResource[],
  proxies: readonly GraphResource[],
): Explanation | null {
  const model = buildNetworkModel(objects, [...proxies, ...pods])
  const proxyIds = new Set(proxies.map(idOf))
  const sources = model.workloads.filter(({ ref }) => proxyIds.has(refId(ref)))
  for (const backend of listAt(route.networkSpec, 'backends')) {
    const [name, port] = [textAt(backend, 'name'), at(backend, 'port')]
    const id = `${textAt(backend, 'namespace') || route.namespace}/${textAt(backend, 'kind') || 'Service'}/${name}`
    const service = model.services.find(item => refId(refOf(item)) === id)
    const blocker =
      service && findBlockingPolicy(model, service, at(port, 'number') ?? at(port, 'name') ?? port, sources)
    const policy = blocker && objects.find(item => idOf(item) === refId(blocker.policy))
    if (!blocker || !policy) continue
    const result = createExplanation('networkPolicy', policy, {
      title: `${policy.kind.kind} ${policy.name} cuts off ${route.kind.kind} ${route.name}`,
      detail:
        proxies[0] === undefined
          ? `No ingress rule allows ${blocker.ports} on the Pods of Service ${name}. Allow this port for the proxy or load balancer.`
          : `The proxy Pods in namespace ${proxies[0].namespace} cannot reach the Pods of Service ${name} on ${blocker.ports}. Allow this connection in the policy’s ${blocker.direction} rules.`,
    })
    return { ...result, blockedId: route.id }
  }
  return null
}
