import type { NetworkPeers, PeerGroup } from '#shared/ipc/index.ts'
import { listConnections, type PeerRef } from '#shared/network/connections.ts'
import type { NetworkModel, Workload } from '#shared/network/model.ts'
import { formatPorts } from '#shared/network/ports.ts'
import { findTargets } from '#shared/network/reachability.ts'
import { type NetworkRef, refId } from '#shared/network/refs.ts'
import { pluralize } from '#shared/text/index.ts'

/** Returns the allowed peers of a workload or of a policy's workloads, or an error message. */
export function findPeers(model: NetworkModel, id: string, isModelComplete: boolean): NetworkPeers | string {
  const policy = model.policies.find(({ ref }) => refId(ref) === id)
  const matches = policy === undefined ? findTargets(model, id) : []
  if (typeof matches === 'string') return matches
  const isSelected = (workload: Workload): boolean =>
    policy === undefined
      ? matches.some(({ peer }) => peer === workload)
      : workload.endpoints.some(endpoint =>
          [...model.policiesFor('ingress', endpoint), ...model.policiesFor('egress', endpoint)].includes(
            policy,
          ),
        )
  const selected = model.workloads.filter(isSelected)
  if (selected.length === 0)
    return policy === undefined ? 'Choose a workload or a policy.' : 'The policy selects no Pods.'
  const groupPeers = (side: 'from' | 'to'): readonly PeerGroup[] => {
    const connections = listConnections(model, side === 'from' ? { to: selected } : { from: selected })
    const byPorts = new Map<string, Set<string>>()
    for (const connection of connections) {
      const key = JSON.stringify([
        formatPorts(connection.ports.length === 0 ? connection.uncertain : connection.ports),
        !isModelComplete || connection.uncertain.length > 0,
      ])
      byPorts.set(key, (byPorts.get(key) ?? new Set<string>()).add(idOf(connection[side])))
    }
    return [...byPorts].flatMap(([key, ids]) => {
      const [ports, isUncertain] = JSON.parse(key) as [string, boolean]
      const others = model.workloads.filter(workload => selected.length > 1 || workload !== selected[0])
      const otherRefs = others.map(({ ref }) => ref)
      return collapsePeers(ids, otherRefs).map(group => ({ ...group, ports, isUncertain }))
    })
  }
  return { workloads: selected.map(({ ref }) => ref), sources: groupPeers('from'), targets: groupPeers('to') }
}

const idOf = (peer: PeerRef): string => ('cidr' in peer ? peer.cidr : refId(peer))

type PeerLabel = Omit<PeerGroup, 'ports' | 'isUncertain'>

/** Replaces all workloads of a namespace, or of the cluster, with one entry. */
function collapsePeers(ids: ReadonlySet<string>, workloads: readonly NetworkRef[]): readonly PeerLabel[] {
  const isAllowed = (ref: NetworkRef): boolean => ids.has(refId(ref))
  const collapse = (type: 'cluster' | 'namespace', title: string, refs: readonly NetworkRef[]) =>
    refs.length > 1 && refs.every(isAllowed)
      ? refs.slice(0, 1).map(ref => ({
          type,
          title,
          representativeId: refId(ref),
          caption: pluralize(refs.length, 'workload'),
        }))
      : null
  const workloadGroups =
    collapse('cluster', 'All workloads', workloads) ??
    [...Map.groupBy(workloads, ({ namespace }) => namespace)].flatMap(
      ([namespace, refs]): readonly PeerLabel[] =>
        collapse('namespace', `All in ${namespace}`, refs) ??
        refs.filter(isAllowed).map(ref => ({
          type: 'workload',
          title: `${namespace}/${ref.name}`,
          representativeId: refId(ref),
          caption: ref.kind,
        })),
    )
  const workloadIds = new Set(workloads.map(refId))
  const [first, ...rest] = [...ids].filter(id => !workloadIds.has(id))
  if (first === undefined) return workloadGroups
  const title = rest.length === 0 ? first : `${first} and ${pluralize(rest.length, 'other block')}`
  return [...workloadGroups, { type: 'addresses', title, representativeId: first, caption: 'Addresses' }]
}
