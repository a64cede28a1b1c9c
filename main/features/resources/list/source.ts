import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { NamespaceFallback } from '#main/cluster/live/index.ts'
import type { SharedWatch, StoreKind, Watches, WatchTarget } from '#main/cluster/watch/index.ts'
import type { Clock, Timer, Unsubscribe } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { SourcePhase, SourceStatus } from '#shared/ipc/index.ts'
import { type ContextId, type Resource, resourceKey } from '#shared/kube/index.ts'
import type { RowListener, RowStore } from './rowStore.ts'

/** What the views of a process share. */
export interface TableEnvironment {
  readonly contexts: OpenContexts
  readonly watches: Watches
  readonly clock: Clock
  readonly stores: StoreKind<RowStore>
}

/** Told of rows, and of stores that come and go with all their rows. */
export interface SourceListener extends RowListener {
  opened(store: RowStore): void
  closed(store: RowStore): void
  statusChanged(): void
}

interface Share {
  readonly shared: SharedWatch<RowStore>
  readonly namespace: string
  release(): void
}

/** A context that is not open may be opened any time, and nothing tells. */
const lookAgain = 500

/**
 * One context and scope of a view. It waits for the context to be open, follows it when it is
 * closed and opened again, reads single namespaces where all of them are denied, and takes the
 * version of the kind that this server serves where it does not know the one that was asked for.
 */
export class ViewSource {
  readonly #environment: TableEnvironment
  readonly #context: ContextId
  readonly #target: WatchTarget
  readonly #listener: SourceListener
  #unfollow: readonly Unsubscribe[] = []
  /** What is read: the target in a version that is served. */
  #served: WatchTarget
  #share: Share | null = null
  #fallback: NamespaceFallback<Share> | null = null
  #timer: Timer | null = null

  constructor(
    environment: TableEnvironment,
    context: ContextId,
    target: WatchTarget,
    listener: SourceListener,
  ) {
    this.#environment = environment
    this.#context = context
    this.#target = target
    this.#served = target
    this.#listener = listener
  }

  /** Begins; the listener may be told of rows at once. */
  open(): void {
    try {
      const api = this.#environment.contexts.get(this.#context)
      // A client that was closed is not taken again; its successor will be another one.
      if (api.session.state.get().phase !== 'closed') {
        this.#follow(api)
        return
      }
    } catch (error) {
      if (!isAppError(error)) throw error
    }
    this.#timer = this.#environment.clock.after(lookAgain, () => this.open())
  }

  get stores(): readonly RowStore[] {
    return this.#shares.map(({ shared }) => shared.store)
  }

  get statuses(): readonly SourceStatus[] {
    if (this.#share === null) return [this.#status(this.#target.namespace, { phase: 'waiting' })]
    return this.#shares.map(({ shared, namespace }) => this.#status(namespace, shared.phase.get()))
  }

  close(): void {
    this.#timer?.cancel()
    this.#leave()
  }

  get #shares(): readonly Share[] {
    return this.#share === null ? [] : [this.#share, ...(this.#fallback?.watches ?? [])]
  }

  #status(namespace: string, status: SourcePhase): SourceStatus {
    const { resource } = this.#served
    const isAsAsked = resource.version === this.#target.resource.version
    return { context: this.#context, namespace, status, ...(isAsAsked ? {} : { resource }) }
  }

  #follow(api: ApiClient): void {
    this.#unfollow = [
      api.session.state.subscribe(({ phase }) => phase === 'closed' && this.#begin()),
      // Servers are upgraded, and discovery may come after the first request.
      api.discovery.subscribe(() => {
        if (resourceKey(servedAs(api, this.#target.resource)) !== resourceKey(this.#served.resource))
          this.#begin()
      }),
    ]
    this.#served = { ...this.#target, resource: servedAs(api, this.#target.resource) }
    this.#fallback = new NamespaceFallback(
      namespace => this.#take(api, { ...this.#served, namespace }),
      Number.POSITIVE_INFINITY,
    )
    this.#share = this.#take(api, this.#served)
    this.#fallback.update(this.#share.shared.phase.get())
  }

  #begin(): void {
    this.#leave()
    this.#listener.statusChanged()
    this.open()
  }

  #leave(): void {
    for (const unfollow of this.#unfollow) unfollow()
    this.#unfollow = []
    for (const share of this.#shares) share.release()
    this.#share = null
    this.#fallback = null
  }

  #take(api: ApiClient, target: WatchTarget): Share {
    const { watches, stores } = this.#environment
    const shared = watches.share(api, target, stores)
    const { store } = shared
    const isMain = target === this.#served
    const subscriptions = [
      store.subscribe(this.#listener),
      shared.phase.subscribe(phase => {
        if (isMain) this.#fallback?.update(phase)
        this.#listener.statusChanged()
      }),
    ]
    this.#listener.opened(store)
    const release = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#listener.closed(store)
      shared.release()
    }
    return { shared, namespace: target.namespace, release }
  }
}

/**
 * The resource as this server serves it: in the version that was asked for, else in the one it
 * prefers. An older server has older versions of the same kinds.
 */
function servedAs(api: ApiClient, wanted: Resource): Resource {
  if (api.find(wanted) !== null) return wanted
  const others = api.discovery
    .get()
    .resources.filter(({ group, resource }) => group === wanted.group && resource === wanted.resource)
  const other = others.find(({ preferred }) => preferred) ?? others[0]
  return other === undefined ? wanted : { ...wanted, version: other.version }
}
