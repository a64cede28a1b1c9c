/** Whether a node has the resources and host ports that a Pod needs. */

import { getOrCreate } from '#shared/async/index.ts'
import { at, type KubeObject, listAt, numberAt, objectOf, textAt } from '#shared/kube/index.ts'
import { isPodLevelResource, sumPodResources } from '#shared/quantity/podResources.ts'
import { milliValue, type ResourceList, resourceListAt } from '#shared/quantity/resourceList.ts'

interface Demand {
  /** In thousandths. */
  readonly requests: ReadonlyMap<string, number>
  readonly hostPorts: readonly { readonly port: string; readonly address: string }[]
}

const anyAddress = '0.0.0.0'
const demands = new WeakMap<KubeObject, Demand>()
const totals = new WeakMap<readonly KubeObject[], Demand>()
const allocatables = new WeakMap<KubeObject, ReadonlyMap<string, number>>()

function toMilliValues(resources: ResourceList): Map<string, number> {
  return new Map([...resources].map(([name, quantity]) => [name, milliValue(quantity)]))
}

function demandOf(pod: KubeObject): Demand {
  return getOrCreate(demands, pod, () => {
    const requests = sumPodResources(objectOf(pod), 'requests', {
      withOverhead: true,
      isPodLevel: isPodLevelResource,
    })
    const sidecars = listAt(pod, 'spec', 'initContainers').filter(
      item => at(item, 'restartPolicy') === 'Always',
    )
    const ports = [...listAt(pod, 'spec', 'containers'), ...sidecars].flatMap(item => listAt(item, 'ports'))
    const portField = at(pod, 'spec', 'hostNetwork') === true ? 'containerPort' : 'hostPort'
    return {
      requests: toMilliValues(requests).set('pods', 1000),
      hostPorts: ports
        .filter(item => numberAt(item, portField))
        .map(item => ({
          port: `${numberAt(item, portField)}/${textAt(item, 'protocol') || 'TCP'}`,
          address: textAt(item, 'hostIP') || anyAddress,
        })),
    }
  })
}

function sumDemands(pods: readonly KubeObject[]): Demand {
  const items = pods.map(demandOf)
  const requests = new Map<string, number>()
  for (const item of items)
    for (const [name, value] of item.requests) requests.set(name, (requests.get(name) ?? 0) + value)
  return { requests, hostPorts: items.flatMap(({ hostPorts }) => hostPorts) }
}

/** Returns the scheduler's reason if the Pod does not fit beside `others`. */
export function findShortage(
  pod: KubeObject,
  node: KubeObject,
  others: readonly KubeObject[],
): string | null {
  const { requests, hostPorts } = demandOf(pod)
  const used = getOrCreate(totals, others, () => sumDemands(others))
  for (const { port, address } of hostPorts) {
    const addresses = used.hostPorts.filter(item => item.port === port).map(item => item.address)
    if (addresses.some(other => other === address || other === anyAddress || address === anyAddress))
      return "node(s) didn't have free ports for the requested pod ports"
  }
  for (const [name, requested] of requests) {
    const total = (used.requests.get(name) ?? 0) + requested
    if (requested > 0 && total > allocatableOf(node, name))
      return name === 'pods' ? 'Too many pods' : `Insufficient ${name}`
  }
  return null
}

/** In thousandths. */
export function requestOf(pod: KubeObject, name: string): number {
  return demandOf(pod).requests.get(name) ?? 0
}

/** In thousandths. */
export function allocatableOf(node: KubeObject, name: string): number {
  const allocatable = getOrCreate(allocatables, node, () =>
    toMilliValues(resourceListAt(objectOf(node.status), 'allocatable')),
  )
  return allocatable.get(name) ?? 0
}
