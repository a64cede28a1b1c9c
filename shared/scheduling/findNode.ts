import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import {
  isEvictedByTaint,
  matchesNodeAffinity,
  matchesNodeSelector,
  tolerates,
  toleratesNode,
} from './nodeRules.ts'
import { findShortage } from './room.ts'
import { createTopologyFilters } from './topology.ts'
import type { NodeFilter, SchedulingState } from './types.ts'

type Placement =
  | { readonly node: string; readonly needsPreemption: boolean }
  /** `message` has the format of a FailedScheduling event. */
  | { readonly node: null; readonly message: string }

/** Each candidate needs its Pods loaded, so only a few are compared. */
const maxCandidates = 3
const noPods: readonly KubeObject[] = []
export const cordonTaint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }

/**
 * Finds a node that the Pod fits. The scheduler may prefer another one.
 * @param volumes the PersistentVolumes that the Pod's claims are bound to
 */
export function findNode(pod: KubeObject, volumes: readonly KubeObject[], state: SchedulingState): Placement {
  const filters = createFilters(pod, volumes, state)
  const reasons: string[] = []
  const candidates: { readonly node: string; readonly podCount: number }[] = []
  const fullNodes: KubeObject[] = []
  for (const [name, node] of state.nodes) {
    const mismatch = filters.reduce<string | null>((reason, filter) => reason ?? filter(node), null)
    const others = mismatch === null ? state.podsOnNode(name) : noPods
    const reason = mismatch ?? findShortage(pod, node, others)
    if (reason === null) candidates.push({ node: name, podCount: others.length })
    else reasons.push(reason)
    if (candidates.length === maxCandidates) break
    if (reason !== mismatch) fullNodes.push(node)
  }
  const node =
    candidates.sort((a, b) => a.podCount - b.podCount)[0]?.node ??
    fullNodes.find(item => canPreempt(pod, item, state.podsOnNode(item.metadata.name)))?.metadata.name
  if (node !== undefined) return { node, needsPreemption: candidates.length === 0 }
  const counts = [...Map.groupBy(reasons, reason => reason)].map(
    ([reason, { length }]) => `${length} ${reason}`,
  )
  return { node: null, message: `0/${state.nodes.size} nodes are available: ${counts.sort().join(', ')}.` }
}

function canPreempt(pod: KubeObject, node: KubeObject, others: readonly KubeObject[]): boolean {
  if (textAt(pod, 'spec', 'preemptionPolicy') === 'Never' || textAt(pod, 'spec', 'nodeName') !== '')
    return false
  const priorityOf = (item: KubeObject): number => numberAt(item, 'spec', 'priority') ?? 0
  return (
    findShortage(
      pod,
      node,
      others.filter(other => priorityOf(other) >= priorityOf(pod)),
    ) === null
  )
}

function createFilters(
  pod: KubeObject,
  volumes: readonly KubeObject[],
  state: SchedulingState,
): readonly NodeFilter[] {
  const filter =
    (reason: string, passes: (node: KubeObject) => boolean): NodeFilter =>
    node =>
      passes(node) ? null : reason
  const nodeName = textAt(pod, 'spec', 'nodeName')
  const kubeletFilters: readonly NodeFilter[] = [
    filter("node(s) didn't match Pod's node affinity/selector", node => matchesNodeAffinity(pod, node)),
    filter("node(s) didn't match PersistentVolume's node affinity", node =>
      volumes.every(volume => matchesNodeSelector(at(volume, 'spec', 'nodeAffinity', 'required'), node)),
    ),
    node => findShortage(pod, node, noPods),
  ]
  // A Pod with `nodeName` bypasses the scheduler.
  if (nodeName !== '')
    return [
      filter("node(s) didn't match the requested node name", node => node.metadata.name === nodeName),
      filter(
        'node(s) had untolerated taint(s)',
        node => !listAt(node, 'spec', 'taints').some(taint => isEvictedByTaint(pod, taint)),
      ),
      ...kubeletFilters,
    ]
  return [
    filter(
      'node(s) were unschedulable',
      node => at(node, 'spec', 'unschedulable') !== true || tolerates(pod, cordonTaint),
    ),
    filter('node(s) had untolerated taint(s)', node => toleratesNode(pod, node)),
    ...kubeletFilters,
    ...createTopologyFilters(pod, state),
  ]
}
