import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { cordonTaint, tolerates } from '#shared/scheduling/index.ts'
import { hasCondition, toText } from '../tables/index.ts'
import { type ControllerClient, resourceTypes } from './controllerClient.ts'

/**
 * Picks the eligible node with the fewest Pods, breaking ties by name, or returns a scheduler-style reason.
 * Ignores resources and affinity.
 */
export function chooseNode(
  cluster: ControllerClient,
  pod: KubeObject,
): { readonly node: string } | { readonly reason: string } {
  const nodes = cluster.store.list(resourceTypes.nodes)
  const reasonCounts = new Map<string, number>()
  const podsByNode = Map.groupBy(cluster.store.list(resourceTypes.pods), pod =>
    toText(at(pod, 'spec', 'nodeName')),
  )
  const countPods = (node: string): number => podsByNode.get(node)?.length ?? 0
  let best: string | null = null
  for (const node of nodes) {
    const reason = getUnfitReason(node, pod)
    const { name } = node.metadata
    if (reason !== null) reasonCounts.set(reason, (reasonCounts.get(reason) ?? 0) + 1)
    else if (best === null || countPods(name) < countPods(best)) best = name
  }
  if (best !== null) return { node: best }
  const summary = [...reasonCounts].map(([reason, count]) => `${count} ${reason}`).join(', ')
  return { reason: `0/${nodes.length} nodes are available: ${summary === '' ? 'there is none' : summary}.` }
}

function getUnfitReason(node: KubeObject, pod: KubeObject): string | null {
  const taint = findUntoleratedTaint(node, pod)
  if (at(node, 'spec', 'unschedulable') === true && !tolerates(pod, cordonTaint))
    return 'node(s) were unschedulable'
  if (taint !== null) return `node(s) had untolerated taint {${taint}}`
  if (!hasCondition(node, 'Ready')) return 'node(s) were not ready'
  const selector = Object.entries(fieldsOf(at(pod, 'spec', 'nodeSelector')))
  const matches = selector.every(([key, value]) => node.metadata.labels?.[key] === value)
  return matches ? null : "node(s) didn't match Pod's node affinity/selector"
}

function findUntoleratedTaint(node: KubeObject, pod: KubeObject): string | null {
  for (const taint of listAt(node, 'spec', 'taints')) {
    const key = toText(at(taint, 'key'))
    const isSoft = toText(at(taint, 'effect')) === 'PreferNoSchedule'
    if (isSoft || key === cordonTaint.key || tolerates(pod, taint)) continue
    return `${key}: ${toText(at(taint, 'value'))}`
  }
  return null
}

/** Whether a DaemonSet Pod can run on the node. As in Kubernetes, cordoned nodes are eligible. */
export function canRunDaemonPod(node: KubeObject, pod: KubeObject): boolean {
  const daemonPod = { ...pod, spec: { ...fieldsOf(pod.spec), tolerations: daemonTolerations(pod) } }
  return getUnfitReason(node, daemonPod) === null
}

/** Source: kubernetes/pkg/controller/daemon/util. */
export function daemonTolerations(pod: KubeObject): readonly unknown[] {
  const tolerate = (effect: string, names: readonly string[]) =>
    names.map(name => ({ key: `node.kubernetes.io/${name}`, operator: 'Exists', effect }))
  return [
    ...listAt(pod, 'spec', 'tolerations'),
    ...tolerate('NoExecute', ['not-ready', 'unreachable']),
    ...tolerate('NoSchedule', ['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable']),
  ]
}
