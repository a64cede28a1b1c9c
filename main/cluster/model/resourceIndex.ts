import type { GraphResource } from './graphResource.ts'

const emptySet: ReadonlySet<GraphResource> = new Set()

/** A multimap from a key to resources. */
export class ResourceIndex {
  readonly #sets = new Map<string, Set<GraphResource>>()

  get(key: string): ReadonlySet<GraphResource> {
    return this.#sets.get(key) ?? emptySet
  }

  update(key: string, resource: GraphResource, isPresent: boolean): void {
    const set = this.#sets.get(key)
    if (set === undefined) {
      if (isPresent) this.#sets.set(key, new Set([resource]))
    } else if (isPresent) set.add(resource)
    else if (set.delete(resource) && set.size === 0) this.#sets.delete(key)
  }
}
