/** Computes which connections the planned object changes would allow or block. Runs in the network worker. */

import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import { findNetworkProblems } from '#shared/network/checks.ts'
import { type ConnectionChange, diffConnections, type PeerRef } from '#shared/network/connections.ts'
import { NetworkModel } from '#shared/network/model.ts'
import { formatPorts } from '#shared/network/ports.ts'
import { type NetworkRef, refId } from '#shared/network/refs.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { NetworkSnapshot } from './inputs.ts'
import { findIsolatedPorts, type IsolatedPort } from './isolatedPorts.ts'
import { getIncompleteReasons } from './queries.ts'

/** An `ImpactEffect` whose example objects are identified by kind, before their API resource is looked up. */
export interface NetworkEffect extends Omit<ImpactEffect, 'causes'> {
  readonly causes: readonly (Omit<ImpactCause, 'examples'> & { readonly examples: readonly NetworkRef[] })[]
}

export interface NetworkChanges {
  readonly effects: readonly NetworkEffect[]
  readonly gaps: readonly string[]
  readonly workloadCount: number
  readonly isolatedPorts: readonly IsolatedPort[]
}

const maxCauses = 30
const maxExamples = 20

const formatPeer = (peer: PeerRef): string =>
  'cidr' in peer ? peer.cidr : `${peer.kind} ${peer.namespace}${peer.namespace && '/'}${peer.name}`

export function computeNetworkChanges(
  snapshot: NetworkSnapshot,
  changes: readonly ObjectChange[],
  backendChanges: readonly ObjectChange[] = [],
): NetworkChanges {
  const changedObjects = changes.flatMap(({ before, after }) => after ?? before ?? [])
  const overlay = new Overlay(changes)
  const before = new NetworkModel({ ...snapshot, objects: overlay.getObjects(snapshot.objects, 'before') })
  const after = new NetworkModel({ ...snapshot, objects: overlay.getObjects(snapshot.objects, 'after') })
  const connections = [...diffConnections(before, after)]
  const changedNamespaces = new Set(changedObjects.map(({ metadata }) => metadata.namespace))
  const existingProblems = new Set(
    findNetworkProblems(before, snapshot.webhooks).map(({ policy, message }) => refId(policy) + message),
  )
  const newProblems = findNetworkProblems(after, snapshot.webhooks).filter(
    ({ policy, message }) => !existingProblems.has(refId(policy) + message),
  )
  const problemEffect: NetworkEffect = {
    id: 'networkProblems',
    severity: newProblems.every(({ check }) => check === 'selectsNothing') ? 'warning' : 'danger',
    headline: `Would cause ${pluralize(newProblems.length, 'network policy problem')}`,
    count: newProblems.length,
    causes: newProblems.slice(0, maxCauses).map(({ policy, message, workloads }) => ({
      source: formatPeer(policy),
      message,
      count: workloads.length,
      examples: workloads.slice(0, maxExamples),
    })),
    omittedCauses: Math.max(0, newProblems.length - maxCauses),
  }
  const uncertainCount = connections.filter(({ isUncertain }) => isUncertain).length
  const uncertainGap = `The result for ${pluralize(uncertainCount, 'connection')} depends on the network plugin or on the individual Pod.`
  return {
    effects: [
      problemEffect,
      buildConnectionEffect('lost', connections, changedNamespaces),
      buildConnectionEffect('gained', connections, changedNamespaces),
    ].filter(({ count }) => count > 0),
    gaps: [...getIncompleteReasons(after), ...(uncertainCount === 0 ? [] : [uncertainGap])],
    isolatedPorts: findIsolatedPorts(snapshot, before, [...changes, ...backendChanges]),
    workloadCount: after.workloads.length,
  }
}

/** Groups connections by source if the change looks like an egress change, and otherwise by destination. */
function buildConnectionEffect(
  changeType: 'gained' | 'lost',
  changes: readonly ConnectionChange[],
  changedNamespaces: ReadonlySet<string | undefined>,
): NetworkEffect {
  const connections = changes.filter(connection => connection[changeType].length > 0)
  const isInChangedNamespace = (peer: PeerRef): boolean =>
    'namespace' in peer && changedNamespaces.has(peer.namespace)
  const isEgress = ({ from, to }: ConnectionChange): boolean =>
    'cidr' in to || (isInChangedNamespace(from) && !isInChangedNamespace(to))
  const groups = Map.groupBy(connections, change => {
    const source = isEgress(change) ? `From ${formatPeer(change.from)}` : `To ${formatPeer(change.to)}`
    return `${source}\n${formatPorts(change[changeType])}`
  })
  const causes = [...groups].map(([key, group]) => {
    const [source = '', ports] = key.split('\n')
    const peers = group.map(change => (isEgress(change) ? change.to : change.from))
    const workloads = peers.flatMap(peer => ('cidr' in peer ? [] : peer))
    const cidrs = peers.flatMap(peer => ('cidr' in peer ? peer.cidr : []))
    const peerLabels = [
      ...(workloads.length > 0 ? [pluralize(workloads.length, 'workload')] : []),
      ...(cidrs.length > 3 ? [pluralize(cidrs.length, 'address block')] : cidrs),
    ]
    const message = `${ports}, ${source.startsWith('From') ? 'to' : 'from'} ${peerLabels.join(' and ')}`
    return { source, message, count: workloads.length, examples: workloads.slice(0, maxExamples) }
  })
  return {
    id: `connections${changeType === 'lost' ? 'Lost' : 'Gained'}`,
    severity: 'warning',
    ...(changeType === 'gained' && { section: 'weakens' }),
    headline: `Would ${changeType === 'lost' ? 'block' : 'allow'} traffic on ${pluralize(connections.length, 'connection')}`,
    count: connections.length,
    causes: causes.sort((a, b) => b.count - a.count).slice(0, maxCauses),
    omittedCauses: Math.max(0, causes.length - maxCauses),
  }
}
