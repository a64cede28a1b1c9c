import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { NamespaceFallback } from '#main/cluster/live/index.ts'
import type { SharedWatch, StoreKind, Watches, WatchTarget } from '#main/cluster/watch/index.ts'
import type { Clock, Timer, Unsubscribe } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { SourcePhase, SourceStatus } from '#shared/ipc/index.ts'
import { type ContextId, type Resource, resourceKey } from '#shared/kube/index.ts'
import type { RowListener, RowStore } from './rowStore.ts'

/** Dependencies shared by all views. */
export interface TableEnvironment {
  readonly contexts: OpenContexts
  readonly watches: Watches
  readonly clock: Clock
  readonly stores: StoreKind<RowStore>
}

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

/** There is no event for a context opening, so poll for it. */
const lookAgain = 500

/**
 * Supplies a view's rows for one context and namespace. Waits for the context to open and reconnects if it
 * reopens. Falls back to individual namespaces if a cluster-wide list is forbidden, and to another API
 * version if the requested one is not served.
 */
export class ViewSource {
  readonly #environment: TableEnvironment
  readonly #context: ContextId
  readonly #target: WatchTarget
  readonly #listener: SourceListener
  #unfollow: readonly Unsubscribe[] = []
  /** The target, with a version that the server supports. */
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

  /** May call the listener synchronously. */
  open(): void {
    try {
      const api = this.#environment.contexts.get(this.#context)
      // A closed client is never reused, so wait for its replacement.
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
      // Discovery can arrive late or change after a server upgrade.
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

/** Falls back to the preferred version if the requested one is not served, as on an older server. */
function servedAs(api: ApiClient, wanted: Resource): Resource {
  if (api.find(wanted) !== null) return wanted
  const others = api.discovery
    .get()
    .resources.filter(({ group, resource }) => group === wanted.group && resource === wanted.resource)
  const other = others.find(({ preferred }) => preferred) ?? others[0]
  return other === undefined ? wanted : { ...wanted, version: other.version }
}
