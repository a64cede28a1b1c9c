import { getOrCreate } from '#shared/async/index.ts'
import type { LabelSelector, Labels } from '#shared/kube/index.ts'
import { type Endpoint, matchPeer, noMatch } from './matching.ts'
import type { PeerSelector, Tier } from './policies.ts'

type LabelIndex = Map<string, Endpoint[]>

/** Finds the Pods that a selector matches without testing every Pod. */
export class EndpointIndex {
  readonly #endpoints: readonly Endpoint[]
  readonly #byPodLabel: LabelIndex = new Map()
  readonly #byNamespaceLabel: LabelIndex = new Map()
  readonly #matchCache = new Map<string, readonly Endpoint[]>()

  constructor(endpoints: readonly Endpoint[]) {
    this.#endpoints = endpoints
    for (const endpoint of endpoints) {
      addToIndex(this.#byPodLabel, endpoint.pod?.labels ?? {}, endpoint)
      addToIndex(this.#byNamespaceLabel, endpoint.namespaceLabels, endpoint)
    }
  }

  /**
   * Returns the endpoints that the selector matches or might match. The original order is preserved unless a
   * selector requirement has several values.
   */
  findMatches(selector: PeerSelector, tier: Tier): readonly Endpoint[] {
    return getOrCreate(this.#matchCache, JSON.stringify([selector, tier]), () =>
      this.#findCandidates(selector).filter(endpoint => matchPeer(selector, tier, endpoint) !== noMatch),
    )
  }

  /** The endpoints that satisfy the most selective `in` requirement. */
  #findCandidates(selector: PeerSelector): readonly Endpoint[] {
    if (selector.type !== 'pods') return this.#endpoints
    const listsPerRequirement = (
      index: LabelIndex,
      requirements: LabelSelector,
    ): readonly (readonly Endpoint[])[][] =>
      requirements
        .filter(({ operator }) => operator === 'in')
        .map(({ key, values }) => [...new Set(values)].map(value => index.get(labelId(key, value)) ?? []))
    const totalLength = (lists: readonly (readonly Endpoint[])[]): number =>
      lists.reduce((sum, { length }) => sum + length, 0)
    return [
      ...listsPerRequirement(this.#byPodLabel, selector.pods),
      ...listsPerRequirement(this.#byNamespaceLabel, selector.namespaces),
    ]
      .reduce((best, lists) => (totalLength(lists) < totalLength(best) ? lists : best), [this.#endpoints])
      .flat()
  }
}

const labelId = (key: string, value: string): string => `${key}\n${value}`

function addToIndex(index: LabelIndex, labels: Labels, endpoint: Endpoint): void {
  for (const [key, value] of Object.entries(labels))
    getOrCreate(index, labelId(key, value), () => []).push(endpoint)
}
