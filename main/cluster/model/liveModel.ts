import type { ApiClient } from '#main/cluster/api/index.ts'
import { type KindWatchOptions, mapSources, type Sources } from '#main/cluster/live/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { LoadStatus } from '#shared/ipc/index.ts'
import { ClusterModel } from './clusterModel.ts'
import { internKind, podKind } from './graphResource.ts'
import { IndexedGraph } from './indexedGraph.ts'
import { KindFinder } from './kindFinder.ts'
import { GraphLoader } from './loader.ts'
import { combineLoadStatus, toLoadStatus } from './loadStatus.ts'
import type { Requirements, Scope } from './types.ts'

/** An answer, and how much of what it read was available. */
export interface ModelResult<Value> {
  readonly value: Value
  readonly status: LoadStatus
}

/** Scanning for custom kinds takes a request for each kind and namespace. */
const maxScannedNamespaces = 5

/** Fills a model from watches. Calls `onChange` when a question may have a new answer. */
export class LiveModel {
  readonly graph = new IndexedGraph()
  readonly #api: ApiClient
  readonly #loader: GraphLoader
  readonly #finder: KindFinder

  constructor(options: KindWatchOptions, clock: Clock) {
    this.#api = options.api
    this.#loader = new GraphLoader(options, this.graph)
    this.#finder = new KindFinder(options, clock)
  }

  /** Whether everything that the running question has asked of the graph is loaded. */
  get isComplete(): boolean {
    return this.#loader.isComplete && this.#finder.isComplete
  }

  /**
   * Runs `read` on the current state, then loads what it lacked and releases what it did not use. The graph
   * does not change while `read` runs. Calls must not overlap.
   */
  async read<Value>(
    sources: Sources,
    scope: Scope | null,
    read: (model: ClusterModel) => Value | Promise<Value>,
  ): Promise<ModelResult<Value>> {
    await this.#loader.update(backgroundSlicer)
    if (scope !== null) this.#requireScope(scope)
    const listStatuses: LoadStatus[] = []
    const trackedSources = mapSources(sources, (list, { kind }) => {
      listStatuses.push(toLoadStatus(kind, list))
      return list
    })
    const requirements: Requirements = {
      require: (kind, namespace, filter) => this.#loader.require(kind, namespace, filter),
      isLoaded: (kind, namespace) => this.#loader.isLoaded(kind, namespace),
      findOwnedKinds: (owner, reportErrors) => this.#finder.findOwnedKinds(owner, reportErrors),
    }
    const value = await read(
      new ClusterModel({ apis: this.#api, graph: this.graph, sources: trackedSources, requirements, scope }),
    )
    const complete = this.isComplete
    const watchStatus = this.#loader.syncWatches()
    const unreadable = this.#finder.syncScans()
    return { value, status: combineLoadStatus([watchStatus, { complete, unreadable }, ...listStatuses]) }
  }

  /** Indexes the objects that have arrived. Returns whether the graph has all that the last question asked for. */
  async catchUp(): Promise<boolean> {
    await this.#loader.update(backgroundSlicer)
    return !this.#loader.isLoading
  }

  close(): void {
    this.#finder.close()
    this.#loader.close()
  }

  #requireScope({ kinds, namespace }: Scope): void {
    const loader = this.#loader
    for (const kind of kinds)
      if (namespace === '' || this.#api.findKind(kind.group, kind.kind)?.namespaced !== false)
        loader.require(kind, namespace)
    // Wait for the Pod watch, whose result shows whether the user has cluster-wide access.
    if (namespace === '' && !loader.hasResponded(podKind)) return
    const readable = namespace === '' ? loader.fallbackNamespaces(podKind) : []
    for (const name of readable.length === 0 ? [namespace] : readable.slice(0, maxScannedNamespaces))
      for (const info of this.#finder.findCustomKinds(name))
        loader.require(internKind(info), info.namespaced ? name : '')
  }
}
