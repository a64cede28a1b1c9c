import { LiveView } from '#main/cluster/live/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type {
  ClusterUsage,
  MetricsState,
  NamespaceUsage,
  PodUsage,
  QuotaEntry,
  StreamSource,
} from '#shared/ipc/index.ts'
import { nodeStoreFactory, type PodResources, podStoreFactory, quotaStoreFactory } from './resources.ts'
import type { UsageStreamOptions } from './rows.ts'
import {
  addPodToTotals,
  createEmptyTotals,
  toComputeUsage,
  toNodeUsage,
  toPodUsage,
  type UsageTotals,
} from './totals.ts'

const maxNodes = 5000
const maxNamespaces = 5000
const maxIncompletePods = 500 // Pods that lack resource requests or a memory limit.
/** Each update recomputes the totals over all Pods in the cluster. */
const debounceMs = 2000

/** Streams the requests, limits and usage of all nodes and namespaces. */
export function watchClusterUsage(options: UsageStreamOptions): StreamSource<unknown, ClusterUsage> {
  const { feed } = options
  const view = new LiveView({ ...options, debounceMs, isLazy: true })
  const pods = view.watchKind({ group: '', kind: 'Pod', storeFactory: podStoreFactory })
  const nodes = view.watchKind({ group: '', kind: 'Node', storeFactory: nodeStoreFactory })
  const quotas = view.watchKind({ group: '', kind: 'ResourceQuota', storeFactory: quotaStoreFactory })
  const subscriptions = [
    view.register(feed.subscribe([{ kind: 'pods', namespace: '' }], view.onChange)),
    view.register(feed.subscribe([{ kind: 'nodes', namespace: '' }], view.onChange)),
  ]
  return view.start(() => {
    const podSource = pods.getStatus()
    const { byNode, byNamespace, incomplete } = aggregatePods(pods.summaries, options)
    const nodeList = nodes.summaries
      .slice(0, maxNodes)
      .map(node =>
        toNodeUsage(node, byNode.get(node.name), feed.nodes.histories.get(`/${node.name}`), podSource),
      )
    const namespaces = buildNamespaceUsage(byNamespace, quotas.summaries)
    return {
      metrics: getWorstMetricsState(subscriptions.map(subscription => subscription.state())),
      sources: [podSource, nodes.getStatus(), quotas.getStatus()],
      nodes: nodeList,
      namespaces: namespaces.slice(0, maxNamespaces),
      incomplete: incomplete.slice(0, maxIncompletePods),
      omitted: {
        nodes: Math.max(0, nodes.total - maxNodes),
        namespaces: Math.max(0, namespaces.length - maxNamespaces),
        incomplete: Math.max(0, incomplete.length - maxIncompletePods),
      },
    }
  })
}

function aggregatePods(pods: readonly PodResources[], { feed }: UsageStreamOptions) {
  const byNode = new Map<string, UsageTotals>()
  const byNamespace = new Map<string, UsageTotals>()
  const incomplete: PodUsage[] = []
  for (const pod of pods) {
    const metrics = feed.pods.histories.get(`${pod.namespace}/${pod.name}`)
    const totals = getOrCreate(byNamespace, pod.namespace, () => createEmptyTotals())
    addPodToTotals(totals, pod, metrics)
    if (hasIncompleteResources(pod)) {
      totals.incompleteCount++
      incomplete.push(toPodUsage(pod, metrics))
    }
    if (pod.node === '') continue
    const nodeTotals = getOrCreate(byNode, pod.node, () => createEmptyTotals())
    addPodToTotals(nodeTotals, pod, metrics)
  }
  incomplete.sort((a, b) => (b.memory.used ?? -1) - (a.memory.used ?? -1))
  return { byNode, byNamespace, incomplete }
}

/** Whether a request or the memory limit is unset. CPU limits are often omitted and never affect eviction. */
function hasIncompleteResources({ missing }: PodResources): boolean {
  return missing.some(field => field !== 'cpu limit')
}

function buildNamespaceUsage(
  totalsByNamespace: ReadonlyMap<string, UsageTotals>,
  quotas: readonly { readonly namespace: string; readonly entries: readonly QuotaEntry[] }[],
): readonly NamespaceUsage[] {
  const quotasByNamespace = Map.groupBy(quotas, ({ namespace }) => namespace)
  const names = [...new Set([...totalsByNamespace.keys(), ...quotasByNamespace.keys()])].sort()
  return names.map(name => {
    const { requests, limits, used, podCount, incompleteCount } =
      totalsByNamespace.get(name) ?? createEmptyTotals()
    const entries = quotasByNamespace.get(name)?.flatMap(quota => quota.entries) ?? []
    return { name, podCount, incompleteCount, quotas: entries, ...toComputeUsage(used, requests, limits) }
  })
}

const severityOrder: readonly MetricsState['state'][] = ['failing', 'denied', 'loading', 'absent', 'live']

/** Returns the state that most needs the user's attention. */
export function getWorstMetricsState(states: readonly MetricsState[]): MetricsState {
  const sorted = [...states].sort((a, b) => severityOrder.indexOf(a.state) - severityOrder.indexOf(b.state))
  const [worstState] = sorted
  if (worstState === undefined) throw new Error('expected at least one metrics state')
  return worstState
}
