/** Lists and summarizes connections, in forms that can be sent as JSON. */

import { getOrCreate } from '#shared/async/index.ts'
import { toCidrs } from './addresses.ts'
import { createTargetFinder, sortedUnique } from './candidates.ts'
import type { Outcome } from './decide.ts'
import { getNodeOverlap } from './matching.ts'
import type { NetworkModel, Peer, Workload } from './model.ts'
import { allPorts, type Ports, toPorts } from './ports.ts'
import { covers, intersect, type Ranges, subtract, union } from './ranges.ts'
import { type NetworkRef, refId } from './refs.ts'

export type PeerRef = NetworkRef | { readonly cidr: string }

export interface Connection {
  readonly from: PeerRef
  readonly to: PeerRef
  readonly ports: Ports
  /** Ports whose result depends on the network plugin, on a malformed rule, or on the individual Pod. */
  readonly uncertain: Ports
}

export interface ConnectionFilter {
  /** Default: all workloads and external addresses. */
  readonly from?: readonly Peer[] | undefined
  readonly to?: readonly Peer[] | undefined
  readonly ports?: Ranges | undefined
}

export function getExternalPeers(model: NetworkModel, addresses?: Ranges): readonly Peer[] {
  return model.getExternalEndpoints(addresses).map(endpoint => ({ ref: null, endpoints: [endpoint] }))
}

/** Returns the peer in query syntax. An address range is identified by its first CIDR block. */
export function peerId({ ref, endpoints }: Peer): string {
  return ref === null ? (toCidrs(endpoints[0]?.addresses ?? [])[0] ?? '') : refId(ref)
}

/** Every connection with an allowed or uncertain port. A workload's traffic to itself is left out. */
export function* listConnections(model: NetworkModel, filter: ConnectionFilter = {}): Generator<Connection> {
  const allPeers = [...model.workloads, ...getExternalPeers(model)]
  const { from = allPeers, to = allPeers, ports = allPorts } = filter
  const portsCache = new Map<Outcome, Pick<Connection, 'ports' | 'uncertain'> | false>()
  const getPorts = (outcome: Outcome) =>
    getOrCreate(portsCache, outcome, () => {
      const [allowed, uncertain] = [intersect(outcome.allowed, ports), intersect(outcome.uncertain, ports)]
      return (
        allowed.length + uncertain.length > 0 && { ports: toPorts(allowed), uncertain: toPorts(uncertain) }
      )
    })
  yield* evaluatePairs(from, to, createTargetFinder(model, to), (a, b) => getPorts(model.evaluatePeers(a, b)))
}

/**
 * Evaluates each source and target pair, and skips those for which `evaluate` returns false. External address
 * ranges with the same result are merged into CIDR blocks.
 */
function* evaluatePairs<Result extends object>(
  from: readonly Peer[],
  to: readonly Peer[],
  getTargetIndexes: (source: Peer) => readonly number[],
  evaluate: (source: Peer, target: Peer) => Result | false,
): Generator<{ from: PeerRef; to: PeerRef } & Result> {
  function* mergeIntoCidrs(
    peers: readonly Peer[],
    evaluatePeer: (peer: Peer) => Result | false,
  ): Generator<[PeerRef, Result]> {
    const merged = new Map<Result, Ranges>()
    for (const peer of peers) {
      const result = evaluatePeer(peer)
      if (result !== false)
        merged.set(result, union(merged.get(result) ?? [], peer.endpoints[0]?.addresses ?? []))
    }
    for (const [result, addresses] of merged) for (const cidr of toCidrs(addresses)) yield [{ cidr }, result]
  }
  const [externalFrom, externalTo] = [
    from.filter(({ ref }) => ref === null),
    to.filter(({ ref }) => ref === null),
  ]
  for (const source of from) {
    if (source.ref === null) continue
    for (const index of getTargetIndexes(source)) {
      const target = to[index]
      if (target === undefined || target.ref === null || target === source) continue
      const result = evaluate(source, target)
      if (result !== false) yield { from: source.ref, to: target.ref, ...result }
    }
    for (const [target, result] of mergeIntoCidrs(externalTo, peer => evaluate(source, peer)))
      yield { from: source.ref, to: target, ...result }
  }
  for (const target of to)
    if (target.ref !== null)
      for (const [source, result] of mergeIntoCidrs(externalFrom, peer => evaluate(peer, target)))
        yield { from: source, to: target.ref, ...result }
}

export type Reachability = 'all' | 'some' | 'none' | 'unknown'

/**
 * Classifies an outcome by how many ports it allows. Returns `unknown` if only uncertain ports might be
 * allowed.
 */
export function getReachability({ allowed, uncertain }: Outcome): Reachability {
  const certain = subtract(allowed, uncertain)
  if (certain.length === 0) return uncertain.length === 0 ? 'none' : 'unknown'
  return covers(certain, allPorts) ? 'all' : 'some'
}

/** Whether some Pods of `from` are on the host network of a node that runs Pods of `to`. */
export function sharesNode(from: Peer, to: Peer): boolean {
  return from.endpoints.some(source => to.endpoints.some(target => getNodeOverlap(source, target) !== 'none'))
}

export interface NamespaceMatrix {
  /** Sorted. The last entry is empty and represents external addresses. */
  readonly namespaces: readonly string[]
  /** `cells[from][to]` counts how many pairs of peers can connect on all, some, no or unknown ports. */
  readonly cells: readonly (readonly Readonly<Record<Reachability, number>>[])[]
}

/**
 * Summarizes connectivity between namespaces. If `isComplete` is false, every pair is reported as unknown.
 */
export function buildNamespaceMatrix(model: NetworkModel, isComplete = true): NamespaceMatrix {
  const groups = Map.groupBy(model.workloads, ({ ref }) => ref.namespace)
  const namespaces = [...[...groups.keys()].sort(), '']
  const peers = namespaces.map(namespace => groups.get(namespace) ?? getExternalPeers(model))
  const cache = new Map<Outcome, Reachability>()
  const targets = peers.flatMap((group, column) => group.map(peer => ({ peer, column })))
  const getTargetIndexes = createTargetFinder(model, peers.flat())
  const buildRow = (sources: readonly Peer[]): readonly Record<Reachability, number>[] => {
    const isExternal = sources[0]?.ref === null
    // Every pair starts as denied. Policies do not apply between external addresses.
    const cells = peers.map(group => {
      const pairCount = isExternal && group[0]?.ref === null ? 0 : sources.length * group.length
      return { all: 0, some: 0, none: pairCount, unknown: 0 }
    })
    if (!isComplete) return cells.map(cell => ({ ...cell, none: 0, unknown: cell.none }))
    for (const source of sources)
      for (const index of getTargetIndexes(source)) {
        const target = targets[index]
        const counts = target && cells[target.column]
        if (target === undefined || counts === undefined || (isExternal && target.peer.ref === null)) continue
        const outcome = model.evaluatePeers(source, target.peer)
        counts.none--
        const reachability = cache.get(outcome) ?? getOrCreate(cache, outcome, () => getReachability(outcome))
        counts[reachability === 'none' && sharesNode(source, target.peer) ? 'some' : reachability]++
      }
    return cells
  }
  return { namespaces, cells: peers.map(buildRow) }
}

export interface ConnectionChange {
  readonly from: PeerRef
  readonly to: PeerRef
  readonly gained: Ports
  readonly lost: Ports
  /** True if the result was or becomes uncertain on some port. */
  readonly isUncertain: boolean
}

type PortChange = Omit<ConnectionChange, 'from' | 'to'>

/** The connections that differ between two models of the same workloads. */
export function* diffConnections(before: NetworkModel, after: NetworkModel): Generator<ConnectionChange> {
  const beforeById = new Map(before.workloads.map(workload => [refId(workload.ref), workload]))
  const oldPeers = new Map<Peer, Peer>(
    after.workloads.map((workload: Workload) => [workload, beforeById.get(refId(workload.ref)) ?? workload]),
  )
  const externalPeers = before
    .getExternalEndpoints(union(before.addressSpace, after.addressSpace))
    .flatMap(({ addresses }) => getExternalPeers(after, addresses))
  const changeCache = new Map<Outcome, Map<Outcome, PortChange | false>>()
  const getChange = (source: Peer, target: Peer) => {
    const old = before.evaluatePeers(oldPeers.get(source) ?? source, oldPeers.get(target) ?? target)
    const current = after.evaluatePeers(source, target)
    return getOrCreate(
      getOrCreate(changeCache, old, () => new Map()),
      current,
      () =>
        `${old.allowed} ${old.uncertain}` !== `${current.allowed} ${current.uncertain}` && {
          gained: toPorts(subtract(current.allowed, old.allowed)),
          lost: toPorts(subtract(old.allowed, current.allowed)),
          isUncertain: old.uncertain.length + current.uncertain.length > 0,
        },
    )
  }
  const allPeers = [...after.workloads, ...externalPeers]
  const findOldTargets = createTargetFinder(
    before,
    allPeers.map(peer => oldPeers.get(peer) ?? peer),
  )
  const findNewTargets = createTargetFinder(after, allPeers)
  const getTargetIndexes = (source: Peer): readonly number[] => {
    const candidateLists = [findOldTargets(oldPeers.get(source) ?? source), findNewTargets(source)]
    return (
      candidateLists.find(({ length }) => length === allPeers.length) ?? sortedUnique(candidateLists.flat())
    )
  }
  yield* evaluatePairs<PortChange>(allPeers, allPeers, getTargetIndexes, getChange)
}
