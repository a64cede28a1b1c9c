import { LRUCache } from 'lru-cache'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import { type KubeObject, type Resource, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'
import { getCrdResources } from '#shared/overlay/index.ts'
import { dependencyKey } from './keys.ts'
import type { StateUpdate } from './messages.ts'

/** Limits the watches that a batch keeps open for later requests. */
const maxRetained = 100

/** State shared by the requests in a batch: earlier objects and retained dependencies. */
export class BatchState {
  readonly #objects: KubeObject[] = []
  readonly #resources: ResourceInfo[] = []
  readonly #retained = new LRUCache<string, Dependency>({ max: maxRetained })
  #loaded: ReadonlyMap<string, Dependency> = new Map()
  #lastSync = { generation: 0, count: 0 }

  /** Resource types defined by CRDs earlier in the batch. */
  get resources(): readonly ResourceInfo[] {
    return this.#resources
  }

  findResource(resource: Resource): ResourceInfo | null {
    return this.#resources.findLast(info => resourceKey(info) === resourceKey(resource)) ?? null
  }

  add(object: KubeObject): void {
    this.#objects.push(object)
    this.#resources.push(...getCrdResources(object))
  }

  secrets(): readonly KubeObject[] {
    return this.#objects.filter(({ kind }) => kind === 'Secret')
  }

  /**
   * Returns the objects that the worker has not received yet. A new generation means that it restarted and
   * needs them all.
   */
  takeUpdates(workerGeneration: number): readonly StateUpdate[] {
    const from = this.#lastSync.generation === workerGeneration ? this.#lastSync.count : 0
    this.#lastSync = { generation: workerGeneration, count: this.#objects.length }
    return this.#objects.slice(from).map(object => ({ type: 'earlier', object }))
  }

  /** Keeps the dependencies of a finished trace loaded. */
  retain(dependencies: readonly Dependency[]): void {
    for (const dependency of dependencies) this.#retained.set(dependencyKey(dependency), dependency)
  }

  /** Merges `dependencies` with the retained ones. Returns null if exactly that set is already loaded. */
  mergeDependencies(dependencies: readonly Dependency[]): readonly Dependency[] | null {
    const merged = new Map(this.#retained.entries())
    for (const dependency of dependencies) merged.set(dependencyKey(dependency), dependency)
    if (merged.size === this.#loaded.size && [...merged.keys()].every(key => this.#loaded.has(key)))
      return null
    this.#loaded = merged
    return [...merged.values()]
  }
}
