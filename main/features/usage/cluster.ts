import { LiveView } from '#main/cluster/live/index.ts'
import type {
  ClusterUsage,
  MetricsState,
  NamespaceUsage,
  OpenState,
  PodUsage,
  QuotaEntry,
} from '#shared/ipc/index.ts'
import { nodeResourceStores, type PodResources, podResourceStores, quotaResourceStores } from './resources.ts'
import type { UsageSetup } from './rows.ts'
import { addToTally, emptyTally, type Tally, toNodeUsage, toPodUsage, toUsageValues } from './tallies.ts'

const maxNodes = 5000
const maxNamespaces = 5000
const maxIncompletePods = 500
/** Each update recomputes the totals over all Pods in the cluster. */
const debounceMs = 2000

/** Streams the requests, limits and usage of all nodes and namespaces. */
export function watchClusterUsage(setup: UsageSetup): OpenState<unknown, ClusterUsage> {
  const { feed } = setup
  const view = new LiveView({ ...setup, debounceMs, isLazy: true })
  const pods = view.watchKind({ group: '', kind: 'Pod', stores: podResourceStores })
  const nodes = view.watchKind({ group: '', kind: 'Node', stores: nodeResourceStores })
  const quotas = view.watchKind({ group: '', kind: 'ResourceQuota', stores: quotaResourceStores })
  const subscriptions = [
    view.register(feed.subscribe([{ kind: 'pods', namespace: '' }], view.onChange)),
    view.register(feed.subscribe([{ kind: 'nodes', namespace: '' }], view.onChange)),
  ]
  return view.start(() => {
    const source = pods.source()
    const { byNode, byNamespace, incomplete } = aggregatePods(pods.facts, setup)
    const nodeList = nodes.facts
      .slice(0, maxNodes)
      .map(node => toNodeUsage(node, byNode.get(node.name), feed.nodes.items.get(`/${node.name}`), source))
    const namespaces = buildNamespaceUsage(byNamespace, quotas.facts)
    return {
      metrics: worstMetricsState(subscriptions.map(subscription => subscription.state())),
      sources: [source, nodes.source(), quotas.source()],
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

function aggregatePods(pods: readonly PodResources[], { feed }: UsageSetup) {
  const byNode = new Map<string, Tally>()
  const byNamespace = new Map<string, Tally>()
  const incomplete: PodUsage[] = []
  for (const pod of pods) {
    const metrics = feed.pods.items.get(`${pod.namespace}/${pod.name}`)
    const tally = byNamespace.get(pod.namespace) ?? emptyTally()
    byNamespace.set(pod.namespace, tally)
    addToTally(tally, pod, metrics)
    if (hasIncompleteResources(pod)) {
      tally.incomplete++
      incomplete.push(toPodUsage(pod, metrics))
    }
    if (pod.node === '') continue
    const node = byNode.get(pod.node) ?? emptyTally()
    byNode.set(pod.node, node)
    addToTally(node, pod, metrics)
  }
  incomplete.sort((a, b) => (b.memory.used ?? -1) - (a.memory.used ?? -1))
  return { byNode, byNamespace, incomplete }
}

/** Ignores a missing CPU limit, which is often intentional and does not affect eviction order. */
function hasIncompleteResources({ missing }: PodResources): boolean {
  return missing.some(field => field !== 'cpu limit')
}

function buildNamespaceUsage(
  tallies: ReadonlyMap<string, Tally>,
  quotas: readonly { readonly namespace: string; readonly lines: readonly QuotaEntry[] }[],
): readonly NamespaceUsage[] {
  const quotasByNamespace = Map.groupBy(quotas, ({ namespace }) => namespace)
  const names = [...new Set([...tallies.keys(), ...quotasByNamespace.keys()])].sort()
  return names.map(name => {
    const { requests, limits, used, pods, incomplete } = tallies.get(name) ?? emptyTally()
    const lines = quotasByNamespace.get(name)?.flatMap(({ lines }) => lines) ?? []
    return { name, pods, incomplete, quotas: lines, ...toUsageValues(used, requests, limits) }
  })
}

const severityOrder: readonly MetricsState['state'][] = ['failing', 'denied', 'loading', 'absent', 'live']

/** Returns the state that most needs the user's attention. */
export function worstMetricsState(states: readonly MetricsState[]): MetricsState {
  const sorted = [...states].sort((a, b) => severityOrder.indexOf(a.state) - severityOrder.indexOf(b.state))
  const [first] = sorted
  if (first === undefined) throw new Error('expected at least one metrics state')
  return first
}
