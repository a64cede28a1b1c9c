import { type ApiClient, Reviews } from '#main/cluster/api/index.ts'
import { type ListedObjects, type Sources, sourceOf, sourcesOf, WatchSet } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Served } from '#shared/apiserver/request/served.ts'
import type { Dependency, SchemaKnown } from '#shared/apiserver/request/types.ts'
import type { Clock } from '#shared/async/index.ts'
import { assertNever, isAppError } from '#shared/errors/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import type { GroupVersionKind, Known, KubeObject, WantedObjects } from '#shared/kube/index.ts'
import type { AuthorizationAnswer, Subject } from '#shared/rbac/request.ts'
import { dependencyKey, kindKey, wantedKey } from './keys.ts'
import type { ObjectsState, StateUpdate } from './messages.ts'

export interface LoaderSetup {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  /** Milliseconds since the epoch. */
  readonly now: () => number
  /** Set for live traces, to repeat access reviews. */
  readonly clock?: Clock
  /** Adapts the sources for a snapshot, which may be incomplete. */
  readonly told: (sources: Sources) => Sources
  readonly isDump: boolean
  readonly self: Subject | null
  /** Called when loaded data changes. */
  readonly onChange: () => void
}

/** The objects under one key that were sent to the worker. */
interface SentObjects {
  readonly known: Known
  readonly state: string
  readonly items: Map<string, KubeObject>
  /** Their source, and its version when they were sent. */
  readonly source: ListedObjects | null
  readonly version: number
}

/**
 * Loads a computation's dependencies (objects, schemas and access reviews), and produces incremental
 * updates for the worker. Dependencies that are no longer needed are released.
 */
export class ClusterStateLoader {
  readonly #setup: LoaderSetup
  readonly #set: WatchSet
  readonly #reviews: Reviews
  readonly #schemas = new Map<string, SchemaKnown>()
  #wishes: readonly Dependency[] = []
  #known = new Map<string, Known>()
  #sentGeneration = 0
  #sentServed: Discovery | null = null
  #sentObjects = new Map<string, SentObjects>()
  #sentSchemas = new Map<string, SchemaKnown>()
  #sentAnswers = new Map<string, AuthorizationAnswer>()
  #schemasOf: Discovery | null = null
  #isClosed = false

  constructor(setup: LoaderSetup) {
    this.#setup = setup
    this.#set = new WatchSet(setup.api, setup.watches, setup.onChange)
    this.#reviews = new Reviews(setup.api.session, {
      mayAsk: !setup.isDump,
      onChange: setup.onChange,
      ...(setup.clock === undefined ? {} : { clock: setup.clock }),
    })
  }

  get wishes(): readonly Dependency[] {
    return this.#wishes
  }

  /** How many dependencies are loaded. */
  get progress(): { readonly done: number; readonly wanted: number } {
    const pending = this.#wishes.filter(dependency => this.#isPending(dependency)).length
    return { done: this.#wishes.length - pending, wanted: this.#wishes.length }
  }

  /** The current objects for a query. */
  known(wanted: WantedObjects): Known {
    return this.#known.get(wantedKey(wanted)) ?? { state: 'loading' }
  }

  /** The loaded Secrets, whose values must be masked. */
  *heldSecrets(): Generator<KubeObject> {
    for (const dependency of this.#wishes) {
      if (dependency.type !== 'objects' || dependency.wanted.kind !== 'Secret') continue
      const known = this.known(dependency.wanted)
      if (known.state === 'known') yield* known.items
    }
  }

  /** The number of loaded objects. */
  get size(): number {
    let size = 0
    for (const known of this.#known.values()) size += sourceOf(known)?.size ?? 0
    return size
  }

  /** When the data became stale, in milliseconds since the epoch. Null if it is current. */
  get staleSince(): number | null {
    const since = [...this.#known.values()].flatMap(known =>
      known.state === 'known' && known.staleSince !== null ? [known.staleSince] : [],
    )
    return since.length === 0 ? null : Math.min(...since)
  }

  /** Loads these dependencies and releases all others. */
  load(wishes: readonly Dependency[]): void {
    this.#wishes = wishes
    this.refresh()
  }

  /** Reads the dependencies again after a change. */
  refresh(): void {
    if (this.#isClosed) return
    const { api, now, told } = this.#setup
    const sources = told(sourcesOf(api, this.#set, now()))
    this.#renewSchemas()
    for (const dependency of this.#wishes) if (dependency.type === 'schema') this.#readSchema(dependency.kind)
    this.#reviews.want(
      this.#wishes.flatMap(dependency => (dependency.type === 'authorization' ? [dependency.question] : [])),
      this.#setup.self,
    )
    const known = new Map<string, Known>()
    const awaitsReview = this.#awaitsReview()
    for (const dependency of this.#wishes) {
      if (dependency.type !== 'objects') continue
      // RBAC objects are only a fallback, so wait for pending access reviews first.
      if (awaitsReview && dependency.wanted.group === 'rbac.authorization.k8s.io') continue
      known.set(wantedKey(dependency.wanted), readWanted(sources, api, dependency.wanted))
    }
    this.#known = known
    this.#set.settle()
  }

  /** The updates that this generation of the worker has not received. */
  updates(generation: number): readonly StateUpdate[] {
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
    this.#set.close()
  }

  isKnown(dependency: Dependency): boolean {
    return dependency.type === 'authorization'
      ? this.#reviews.isAnswered(dependency.question)
      : !this.#isPending(dependency)
  }

  #isPending(dependency: Dependency): boolean {
    switch (dependency.type) {
      case 'objects':
        return this.known(dependency.wanted).state === 'loading'
      case 'schema':
        return this.#schemas.get(kindKey(dependency.kind))?.state === 'loading'
      case 'authorization':
        return this.#reviews.isPending(dependency.question)
      default:
        return assertNever(dependency)
    }
  }

  #awaitsReview(): boolean {
    return this.#wishes.some(
      dependency => dependency.type === 'authorization' && this.#reviews.isPending(dependency.question),
    )
  }

  /** Reloads schemas when discovery changes. The old schemas stay until the new ones arrive. */
  #renewSchemas(): void {
    const discovery = this.#setup.api.discovery.get()
    if (discovery === this.#schemasOf) return
    const isFirst = this.#schemasOf === null
    this.#schemasOf = discovery
    if (isFirst) return
    for (const dependency of this.#wishes)
      if (dependency.type === 'schema') void this.#fetchSchema(dependency.kind)
  }

  #readSchema(kind: GroupVersionKind): void {
    const key = kindKey(kind)
    if (this.#schemas.has(key)) return
    this.#schemas.set(key, { state: 'loading' })
    void this.#fetchSchema(kind)
  }

  async #fetchSchema(kind: GroupVersionKind): Promise<void> {
    const { api } = this.#setup
    const known = await api.schema(kind.group, kind.version, kind.kind).then(
      ({ root, schemas }): SchemaKnown => ({ state: 'known', root, schemas }),
      (error: unknown): SchemaKnown => {
        if (!isAppError(error)) throw error
        return error.body.kind === 'gone' ? { state: 'none' } : { state: 'unreadable', error: error.body }
      },
    )
    if (this.#isClosed) return
    this.#schemas.set(kindKey(kind), known)
    this.#setup.onChange()
  }

  #resetSent(generation: number): void {
    this.#sentGeneration = generation
    this.#sentServed = null
    this.#sentObjects = new Map()
    this.#sentSchemas = new Map()
    this.#sentAnswers = new Map()
  }

  #discoveryUpdates(): readonly StateUpdate[] {
    const { api, told, now } = this.#setup
    const discovery = api.discovery.get()
    if (discovery === this.#sentServed) return []
    this.#sentServed = discovery
    const served: Served = told(sourcesOf(api, this.#set, now())).served
    return [
      {
        type: 'served',
        resources: served.resources,
        failedGroups: [...served.failedGroups],
        isPartial: served.isPartial === true && served.isComplete !== true,
        ...(served.isComplete === true ? { isComplete: true } : {}),
      },
    ]
  }

  #objectUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const [key, known] of this.#known) {
      const before = this.#sentObjects.get(key)
      if (before?.known === known) continue
      const { sent, put, removed } = changesOf(known, before)
      this.#sentObjects.set(key, sent)
      if (put.length > 0 || removed.length > 0 || before?.state !== sent.state)
        updates.push({ type: 'objects', key, state: stateOf(known), put, removed })
    }
    // A released key may be needed again, and the worker must not reuse its old objects.
    for (const [key, { items }] of this.#sentObjects) {
      if (this.#known.has(key)) continue
      this.#sentObjects.delete(key)
      updates.push({ type: 'objects', key, state: { state: 'loading' }, put: [], removed: [...items.keys()] })
    }
    return updates
  }

  #schemaUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const [key, known] of this.#schemas) {
      if (this.#sentSchemas.get(key) === known) continue
      this.#sentSchemas.set(key, known)
      updates.push({ type: 'schema', key, known })
    }
    return updates
  }

  #reviewUpdates(): readonly StateUpdate[] {
    const updates: StateUpdate[] = []
    for (const { question, answer } of this.#reviews.answers()) {
      const key = dependencyKey({ type: 'authorization', question })
      if (this.#sentAnswers.get(key) === (answer ?? undefined)) continue
      if (answer === null) this.#sentAnswers.delete(key)
      else this.#sentAnswers.set(key, answer)
      updates.push({ type: 'authorization', question, answer })
    }
    return updates
  }
}

function readWanted(sources: Sources, api: ApiClient, wanted: WantedObjects): Known {
  const { group, version, kind, namespace, name } = wanted
  const options = {
    ...(namespace === '' ? {} : { namespace }),
    ...(name === '' ? {} : { fieldSelector: `metadata.name=${name}` }),
  }
  if (version === '') return sources.readKind(group, kind, options)
  const info = api.discovery
    .get()
    .resources.find(each => each.group === group && each.version === version && each.kind === kind)
  return info === undefined ? sources.readKind(group, kind, options) : sources.read({ ...options, info })
}

interface ObjectChanges {
  readonly sent: SentObjects
  readonly put: readonly (readonly [string, KubeObject])[]
  readonly removed: readonly string[]
}

/** The changes since the last update. Uses the source's change log if it is available. */
function changesOf(known: Known, before: SentObjects | undefined): ObjectChanges {
  const source = sourceOf(known)
  const about = { known, state: JSON.stringify(stateOf(known)), source, version: source?.version ?? 0 }
  const changed =
    source === null || before === undefined || before.source !== source
      ? null
      : source.changedSince(before.version)
  if (source === null || before === undefined || changed === null) {
    const items = byName(known)
    const put = [...items].filter(([name, object]) => before?.items.get(name) !== object)
    const removed = [...(before?.items.keys() ?? [])].filter(name => !items.has(name))
    return { sent: { ...about, items }, put, removed }
  }
  const { items } = before
  const put: (readonly [string, KubeObject])[] = []
  const removed: string[] = []
  for (const name of changed) {
    const object = source.at(name)
    if (object === undefined) {
      if (items.delete(name)) removed.push(name)
    } else if (items.get(name) !== object) {
      items.set(name, object)
      put.push([name, object])
    }
  }
  return { sent: { ...about, items }, put, removed }
}

function byName(known: Known): Map<string, KubeObject> {
  const items = new Map<string, KubeObject>()
  if (known.state === 'known')
    for (const item of known.items) items.set(`${item.metadata.namespace ?? ''}/${item.metadata.name}`, item)
  return items
}

function stateOf(known: Known): ObjectsState {
  if (known.state !== 'known') return known
  // Avoid reading `items`, which is computed lazily.
  const { state, staleSince, partial } = known
  return { state, staleSince, ...(partial === undefined ? {} : { partial }) }
}
