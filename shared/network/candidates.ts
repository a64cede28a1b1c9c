/**
 * Skips pairs of peers that are definitely denied, so that the work scales with the number of allowed
 * connections.
 */
import type { Endpoint } from './matching.ts'
import { getOrCreate, type NetworkModel, type Peer } from './model.ts'

/**
 * Returns a function that lists the indexes in `to` that a source might reach, in ascending order. All other
 * targets are denied on every port.
 */
export function createTargetFinder(
  model: NetworkModel,
  to: readonly Peer[],
): (source: Peer) => readonly number[] {
  const allIndexes = to.map((_, position) => position)
  const positions = new Map(to.flatMap((peer, position) => peer.endpoints.map(item => [item, position])))
  const external = allIndexes.filter(position => to[position]?.ref === null)
  const unrestricted: number[] = []
  const bySource = new Map<Endpoint, number[]>()
  for (const [position, { endpoints }] of to.entries()) {
    const sources = endpoints.map(endpoint => model.possiblePeers('ingress', endpoint))
    if (sources.includes(null)) unrestricted.push(position)
    else
      for (const item of sources)
        for (const source of item ?? []) getOrCreate(bySource, source, () => []).push(position)
  }
  const findCandidates = (source: Endpoint): readonly number[] => {
    const egressTargets = model.possiblePeers('egress', source)
    const ingressTargets = bySource.get(source) ?? []
    return egressTargets !== null && egressTargets.length < ingressTargets.length + unrestricted.length
      ? external.concat(egressTargets.flatMap(target => positions.get(target) ?? []))
      : unrestricted.concat(ingressTargets)
  }
  return ({ ref, endpoints }) => {
    if (ref === null) return allIndexes
    const candidates = endpoints.map(findCandidates)
    return candidates.some(({ length }) => length > allIndexes.length / 2)
      ? allIndexes
      : sortedUnique(candidates.flat())
  }
}

export function sortedUnique(positions: readonly number[]): readonly number[] {
  return [...new Set(positions)].sort((a, b) => a - b)
}
