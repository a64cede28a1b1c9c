import { type ApiClient, ReviewCache } from '#main/cluster/api/index.ts'
import {
  createSources,
  getListSource,
  type ListedObjects,
  type Sources,
  WatchSet,
} from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { Dependency, SchemaLookup } from '#shared/apiserver/request/types.ts'
import type { Clock } from '#shared/async/index.ts'
import { assertNever, isAppError } from '#shared/errors/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import {
  type GroupVersionKind,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ObjectQuery,
} from '#shared/kube/index.ts'
import type { AuthorizationResult, Subject } from '#shared/rbac/request.ts'
import { dependencyKey, kindKey, objectKey, objectQueryKey } from './keys.ts'
import type { ObjectsState, StateUpdate } from './messages.ts'

export interface LoaderOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  /** Milliseconds since the epoch. */
  readonly now: () => number
  /** Set for live traces, to repeat access reviews. */
  readonly clock?: Clock
  /** Adapts the sources for a snapshot, which may be incomplete. */
  readonly wrapSources: (sources: Sources) => Sources
  readonly isSnapshot: boolean
  readonly currentUser: Subject | null
  /** Called when loaded data changes. */
  readonly onChange: () => void
}

/** The objects under one key that were sent to the worker. */
interface SentObjects {
  readonly list: ObjectListState
  readonly serializedState: string
  readonly items: Map<string, KubeObject>
  /** The list that the objects came from. `version` is its version when they were sent. */
  readonly source: ListedObjects | null
  readonly version: number
}

/**
 * Loads a computation's dependencies (objects, schemas and access reviews), and produces incremental
 * updates for the worker. Dependencies that are no longer needed are released.
 */
export class ClusterStateLoader {
  readonly #options: LoaderOptions
  readonly #watchSet: WatchSet
  readonly #reviews: ReviewCache
  readonly #schemas = new Map<string, SchemaLookup>()
  #dependencies: readonly Dependency[] = []
  #lists = new Map<string, ObjectListState>()
  #sentGeneration = 0
  #sentDiscovery: Discovery | null = null
  #sentObjects = new Map<string, SentObjects>()
  #sentSchemas = new Map<string, SchemaLookup>()
  #sentReviews = new Map<string, AuthorizationResult>()
  #schemaDiscovery: Discovery | null = null
  #isClosed = false

  constructor(options: LoaderOptions) {
    this.#options = options
    this.#watchSet = new WatchSet(options.api, options.watches, options.onChange)
    this.#reviews = new ReviewCache(options.api.session, {
      isEnabled: !options.isSnapshot,
      onChange: options.onChange,
      ...(options.clock === undefined ? {} : { clock: options.clock }),
    })
  }

  get dependencies(): readonly Dependency[] {
    return this.#dependencies
  }

  /** How many dependencies are loaded. */
  get progress(): { readonly done: number; readonly total: number } {
    const pendingCount = this.#dependencies.filter(dependency => this.#isPending(dependency)).length
    return { done: this.#dependencies.length - pendingCount, total: this.#dependencies.length }
  }

  getObjects(query: ObjectQuery): ObjectListState {
    return this.#lists.get(objectQueryKey(query)) ?? { state: 'loading' }
  }

  /** The loaded Secrets, whose values must be masked. */
  *loadedSecrets(): Generator<KubeObject> {
    for (const dependency of this.#dependencies) {
      if (dependency.type !== 'objects' || dependency.query.kind !== 'Secret') continue
      const list = this.getObjects(dependency.query)
      if (list.state === 'known') yield* list.items
    }
  }

  /** The number of loaded objects. */
  get size(): number {
    let size = 0
    for (const list of this.#lists.values()) size += getListSource(list)?.size ?? 0
    return size
  }

  /** When the data became stale, in milliseconds since the epoch. Null if it is current. */
  get staleSince(): number | null {
    const staleTimes = [...this.#lists.values()].flatMap(list =>
      list.state === 'known' && list.staleSince !== null ? [list.staleSince] : [],
    )
    return staleTimes.length === 0 ? null : Math.min(...staleTimes)
  }

  /** Loads these dependencies and releases all others. */
  load(dependencies: readonly Dependency[]): void {
    this.#dependencies = dependencies
    this.refresh()
  }

  /** Reads the dependencies again after a change. */
  refresh(): void {
    if (this.#isClosed) return
    const { api, now, wrapSources, currentUser } = this.#options
    const sources = wrapSources(createSources(api, this.#watchSet, now()))
    this.#reloadSchemas()
    for (const dependency of this.#dependencies)
      if (dependency.type === 'schema') this.#ensureSchema(dependency.kind)
    const reviewQueries = this.#dependencies.flatMap(dependency =>
      dependency.type === 'authorization' ? [dependency.query] : [],
    )
    this.#reviews.request(reviewQueries, currentUser)
    const lists = new Map<string, ObjectListState>()
    const hasPendingReview = reviewQueries.some(query => this.#reviews.isPending(query))
    for (const dependency of this.#dependencies) {
      if (dependency.type !== 'objects') continue
      // RBAC objects are only a fallback, so wait for pending access reviews first.
      if (hasPendingReview && dependency.query.group === 'rbac.authorization.k8s.io') continue
      lists.set(objectQueryKey(dependency.query), readObjects(sources, api, dependency.query))
    }
    this.#lists = lists
    this.#watchSet.releaseUnused()
  }

  /**
   * Returns the updates that the worker has not received. A new `generation` means that it restarted and
   * needs the full state.
   */
  takeUpdates(generation: number): readonly StateUpdate[] {
    if (generation !== this.#sentGeneration) this.#resetSent(generation)
    return [
      ...this.#discoveryUpdates(),
      ...this.#objectUpdates(),
      ...this.#schemaUpdates(),
      ...this.#reviewUpdates(),
    ]
  }

  close(): void {
    this.#isClosed = true
    this.#reviews.close()
    this.#watchSet.close()
  }

  isLoaded(dependency: Dependency): boolean {
    return dependency.type === 'authorization'
      ? this.#reviews.isDone(dependency.query)
      : !this.#isPending(dependency)
  }

  #isPending(dependency: Dependency): boolean {
    switch (dependency.type) {
      case 'objects':
        return this.getObjects(dependency.query).state === 'loading'
      case 'schema':
        return this.#schemas.get(kindKey(dependency.kind))?.state === 'loading'
      case 'authorization':
        return this.#reviews.isPending(dependency.query)
      default:
        return assertNever(dependency)
    }
  }

  /** Reloads schemas when discovery changes. The old schemas stay until the new ones arrive. */
  #reloadSchemas(): void {
    const discovery = this.#options.api.discovery.get()
    if (discovery === this.#schemaDiscovery) return
    const isFirst = this.#schemaDiscovery === null
    this.#schemaDiscovery = discovery
    if (isFirst) return
    for (const dependency of this.#dependencies)
      if (dependency.type === 'schema') void this.#fetchSchema(dependency.kind)
  }

  #ensureSchema(kind: GroupVersionKind): void {
    const key = kindKey(kind)
    if (this.#schemas.has(key)) return
    this.#schemas.set(key, { state: 'loading' })
    void this.#fetchSchema(kind)
  }

  async #fetchSchema(kind: GroupVersionKind): Promise<void> {
    const { api } = this.#options
    const schema = await api.schema(kind.group, kind.version, kind.kind).then(
      ({ root, schemas }): SchemaLookup => ({ state: 'known', root, schemas }),
      (error: unknown): SchemaLookup => {
        if (!isAppError(error)) throw error
        return error.body.kind === 'gone' ? { state: 'none' } : { state: 'unreadable', error: error.body }
      },
    )
    if (this.#isClosed) return
    this.#schemas.set(kindKey(kind), schema)
    this.#options.onChange()
  }

  #resetSent(generation: number): void {
    this.#sentGeneration = generation
    this.#sentDiscovery = null
    this.#sentObjects = new Map()
    this.#sentSchemas = new Map()
    this.#sentReviews = new Map()
  }

  #discoveryUpdates(): readonly StateUpdate[] {
    const { api, wrapSources, now } = this.#options
    const discovery = api.discovery.get()
    if (discovery === this.#sentDiscovery) return []
    this.#sentDiscovery = discovery
    const servedApis: ServedResources = wrapSources(createSources(api, this.#watchSet, now())).servedApis
    return [
      {
        type: 'served',
        resources: servedApis.resources,
        failedGroups: [...servedApis.failedGroups],
        mayLackCrds: servedApis.mayLackCrds === true && servedApis.assumeComplete !== true,
        ...(servedApis.assumeComplete === true ? { assumeComplete: true } : {}),
      },
    ]
  }

  #objectUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const [key, list] of this.#lists) {
      const previous = this.#sentObjects.get(key)
      if (previous?.list === list) continue
      const { sent, upserted, removed } = diffObjects(list, previous)
      this.#sentObjects.set(key, sent)
      if (upserted.length > 0 || removed.length > 0 || previous?.serializedState !== sent.serializedState)
        updates.push({ type: 'objects', key, state: withoutItems(list), upserted, removed })
    }
    // A released key may be needed again, and the worker must not reuse its old objects.
    for (const [key, { items }] of this.#sentObjects) {
      if (this.#lists.has(key)) continue
      this.#sentObjects.delete(key)
      const removed = [...items.keys()]
      updates.push({ type: 'objects', key, state: { state: 'loading' }, upserted: [], removed })
    }
    return updates
  }

  #schemaUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const [key, schema] of this.#schemas) {
      if (this.#sentSchemas.get(key) === schema) continue
      this.#sentSchemas.set(key, schema)
      updates.push({ type: 'schema', key, schema })
    }
    return updates
  }

  #reviewUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const { query, result } of this.#reviews.results()) {
      const key = dependencyKey({ type: 'authorization', query })
      if (this.#sentReviews.get(key) === (result ?? undefined)) continue
      if (result === null) this.#sentReviews.delete(key)
      else this.#sentReviews.set(key, result)
      updates.push({ type: 'authorization', request: query, result })
    }
    return updates
  }
}

function readObjects(sources: Sources, api: ApiClient, query: ObjectQuery): ObjectListState {
  const { group, version, kind, namespace, name } = query
  const options = {
    ...(namespace === '' ? {} : { namespace }),
    ...(name === '' ? {} : { fieldSelector: `metadata.name=${name}` }),
  }
  if (version === '') return sources.readKind(group, kind, options)
  const { resources } = api.discovery.get()
  const info = resources.find(
    entry => entry.group === group && entry.version === version && entry.kind === kind,
  )
  return info === undefined ? sources.readKind(group, kind, options) : sources.read({ ...options, info })
}

interface ObjectChanges {
  readonly sent: SentObjects
  readonly upserted: readonly (readonly [string, KubeObject])[]
  readonly removed: readonly string[]
}

/** The changes since the last update. Uses the source's change log if it is available. */
function diffObjects(list: ObjectListState, previous: SentObjects | undefined): ObjectChanges {
  const source = getListSource(list)
  const base = {
    list,
    serializedState: JSON.stringify(withoutItems(list)),
    source,
    version: source?.version ?? 0,
  }
  const changedKeys = source && previous?.source === source ? source.changedSince(previous.version) : null
  if (source === null || previous === undefined || changedKeys === null) {
    const items = new Map(itemsOf(list).map(item => [objectKey(item), item]))
    const upserted = [...items].filter(([key, object]) => previous?.items.get(key) !== object)
    const removed = [...(previous?.items.keys() ?? [])].filter(key => !items.has(key))
    return { sent: { ...base, items }, upserted, removed }
  }
  const { items } = previous
  const upserted: (readonly [string, KubeObject])[] = []
  const removed: string[] = []
  for (const key of changedKeys) {
    const object = source.get(key)
    if (object === undefined) {
      if (items.delete(key)) removed.push(key)
    } else if (items.get(key) !== object) {
      items.set(key, object)
      upserted.push([key, object])
    }
  }
  return { sent: { ...base, items }, upserted, removed }
}

function withoutItems(list: ObjectListState): ObjectsState {
  if (list.state !== 'known') return list
  // Avoid reading `items`, which is computed lazily.
  const { state, staleSince, partialError } = list
  return { state, staleSince, ...(partialError === undefined ? {} : { partialError }) }
}
