/** Skips peer pairs that are definitely denied, so that work scales with the allowed connections. */

import { getOrCreate } from '#shared/async/index.ts'
import type { Endpoint } from './matching.ts'
import type { NetworkModel, Peer } from './model.ts'

/**
 * Returns a function that lists the indexes of the `targets` that a source might reach, in ascending order.
 * All other targets are denied on every port.
 */
export function createTargetFinder(
  model: NetworkModel,
  targets: readonly Peer[],
): (source: Peer) => readonly number[] {
  const allIndexes = targets.map((_, index) => index)
  const indexByEndpoint = new Map(targets.flatMap((peer, index) => peer.endpoints.map(item => [item, index])))
  // Peers outside the cluster have no `ref`.
  const externalIndexes = allIndexes.filter(index => targets[index]?.ref === null)
  const unrestrictedIndexes: number[] = []
  const targetsBySource = new Map<Endpoint, number[]>()
  for (const [index, { endpoints }] of targets.entries()) {
    const sources = endpoints.map(endpoint => model.possiblePeers('ingress', endpoint))
    if (sources.includes(null)) unrestrictedIndexes.push(index)
    else
      for (const item of sources)
        for (const source of item ?? []) getOrCreate(targetsBySource, source, () => []).push(index)
  }
  const findCandidates = (source: Endpoint): readonly number[] => {
    const egressTargets = model.possiblePeers('egress', source)
    const ingressTargets = targetsBySource.get(source) ?? []
    return egressTargets !== null && egressTargets.length < ingressTargets.length + unrestrictedIndexes.length
      ? externalIndexes.concat(egressTargets.flatMap(target => indexByEndpoint.get(target) ?? []))
      : unrestrictedIndexes.concat(ingressTargets)
  }
  return ({ ref, endpoints }) => {
    if (ref === null) return allIndexes
    const candidates = endpoints.map(findCandidates)
    // If most targets are candidates anyway, checking all of them is cheaper than sorting.
    return candidates.some(({ length }) => length > allIndexes.length / 2)
      ? allIndexes
      : sortedUnique(candidates.flat())
  }
}

export function sortedUnique(indexes: readonly number[]): readonly number[] {
  return [...new Set(indexes)].sort((a, b) => a - b)
}
