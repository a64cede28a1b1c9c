/**
 * Skips pairs of peers that are definitely denied, so that the work scales with the number of allowed
 * connections.
 */
import type { Endpoint } from './matching.ts'
import { cached, type NetworkModel, type Peer } from './model.ts'

/**
 * Returns a function that lists the indexes in `to` that a source might reach, in ascending order. All other
 * targets are denied on every port.
 */
export function candidateTargets(
  model: NetworkModel,
  to: readonly Peer[],
): (source: Peer) => readonly number[] {
  const all = to.map((_, position) => position)
  const positions = new Map(to.flatMap((peer, position) => peer.endpoints.map(item => [item, position])))
  const external = all.filter(position => to[position]?.ref === null)
  const unrestricted: number[] = []
  const bySource = new Map<Endpoint, number[]>()
  for (const [position, { endpoints }] of to.entries()) {
    const sources = endpoints.map(endpoint => model.possiblePeers('ingress', endpoint))
    if (sources.includes(null)) unrestricted.push(position)
    else
      for (const item of sources)
        for (const source of item ?? []) cached(bySource, source, () => []).push(position)
  }
  const targetsOf = (source: Endpoint): readonly number[] => {
    const byEgress = model.possiblePeers('egress', source)
    const byIngress = bySource.get(source) ?? []
    return byEgress !== null && byEgress.length < byIngress.length + unrestricted.length
      ? external.concat(byEgress.flatMap(target => positions.get(target) ?? []))
      : unrestricted.concat(byIngress)
  }
  return ({ ref, endpoints }) => {
    if (ref === null) return all
    const candidates = endpoints.map(targetsOf)
    return candidates.some(({ length }) => length > all.length / 2) ? all : sortedUnique(candidates.flat())
  }
}

export function sortedUnique(positions: readonly number[]): readonly number[] {
  return [...new Set(positions)].sort((a, b) => a - b)
}
