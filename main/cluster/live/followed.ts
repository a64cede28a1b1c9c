import type { ApiClient } from '#main/cluster/api/index.ts'
import type { SharedWatch, StoreKind, Watches } from '#main/cluster/watch/index.ts'
import { type AppErrorBody, isNotInDump } from '#shared/errors/index.ts'
import type { OverviewSource, SourcePhase } from '#shared/ipc/index.ts'
import { parseApiVersion, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'
import type { FactStore } from './factStore.ts'
import { NamespaceFallback } from './namespaceFallback.ts'

export interface WantedKind<Fact> {
  readonly group: string
  readonly kind: string
  readonly stores: StoreKind<FactStore<Fact>>
  /** If unset, watches all readable namespaces. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

export interface FollowSetup {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'share'>
  /** Called after every change. */
  readonly changed: () => void
}

interface Share<Fact> {
  readonly namespace: string
  readonly shared: SharedWatch<FactStore<Fact>>
  release(): void
}

/**
 * Watches a kind once it appears in discovery. Falls back to per-namespace watches if the cluster-wide list
 * is forbidden.
 */
export class FollowedKind<Fact> {
  readonly #setup: FollowSetup
  readonly #wanted: WantedKind<Fact>
  #info: ResourceInfo | null = null
  #main: Share<Fact> | null = null
  #fallback: NamespaceFallback<Share<Fact>> | null = null

  constructor(setup: FollowSetup, wanted: WantedKind<Fact>) {
    this.#setup = setup
    this.#wanted = wanted
    this.look()
  }

  /** Call after discovery changes. Restarts the watch if the kind was added, removed or changed version. */
  look(): void {
    const { api } = this.#setup
    const info = api.findKind(this.#wanted.group, this.#wanted.kind)
    if ((info && resourceKey(info)) === (this.#info && resourceKey(this.#info))) return
    this.close()
    this.#info = info
    if (info === null) return
    if (info.namespaced && this.#wanted.namespace === undefined)
      this.#fallback = new NamespaceFallback(namespace => this.#take(info, namespace))
    this.#main = this.#take(info, this.#wanted.namespace ?? '')
    this.#fallback?.update(this.#main.shared.phase.get())
  }

  /** The main store, or one store per readable namespace while falling back. */
  get stores(): readonly FactStore<Fact>[] {
    const shares = this.#fallbacks.length > 0 ? this.#fallbacks : this.#main === null ? [] : [this.#main]
    return shares.map(({ shared }) => shared.store)
  }

  /** True while any per-namespace fallback watch is loading. */
  get isFallbackLoading(): boolean {
    return this.#fallbacks.some(
      ({ shared }) => stateOf(shared.phase.get(), shared.isSynced).state === 'loading',
    )
  }

  get facts(): readonly Fact[] {
    return this.stores.flatMap(store => [...store.facts.values()])
  }

  get total(): number {
    return this.stores.reduce((sum, { size }) => sum + size, 0)
  }

  /** The number of objects with each value. Covers only string facts. */
  get counts(): ReadonlyMap<Fact, number> {
    const [first, ...others] = this.stores
    const sum = new Map(first?.counts)
    for (const store of others)
      for (const [fact, count] of store.counts) sum.set(fact, (sum.get(fact) ?? 0) + count)
    return sum
  }

  source(): OverviewSource {
    const { kind } = this.#wanted
    const info = this.#info
    const resource = info && { group: info.group, version: info.version, resource: info.resource }
    const plain = { kind, resource, received: 0, expected: null, since: 0, error: null, namespaces: [] }
    if (this.#main === null) return { ...plain, ...this.#absence() }
    const phase = this.#main.shared.phase.get()
    const isReadable = this.#fallbacks.some(({ shared }) => shared.isSynced)
    if (phase.phase === 'denied' && isReadable) {
      const namespaces = this.#fallbacks.map(({ namespace }) => namespace)
      return { ...plain, state: 'live', error: phase.error, namespaces }
    }
    const { damage } = this.#setup.api.session.state.get()
    return { ...plain, ...stateOf(phase, this.#main.shared.isSynced), ...(damage && { error: damage }) }
  }

  close(): void {
    this.#fallback?.release()
    this.#main?.release()
    this.#fallback = null
    this.#main = null
  }

  get #fallbacks(): readonly Share<Fact>[] {
    return this.#fallback?.watches ?? []
  }

  #absence(): Pick<OverviewSource, 'state'> & Partial<OverviewSource> {
    const { readAt, failures } = this.#setup.api.discovery.get()
    const failure = failures.find(each => parseApiVersion(each.groupVersion).group === this.#wanted.group)
    if (failure !== undefined) return { state: 'unreadable', error: failure.error }
    return { state: readAt === 0 ? 'loading' : 'notServed' }
  }

  #take({ group, version, resource }: ResourceInfo, namespace: string): Share<Fact> {
    const { api, watches, changed } = this.#setup
    const { stores, labelSelector = '', fieldSelector = '' } = this.#wanted
    const target = { resource: { group, version, resource }, namespace, labelSelector, fieldSelector }
    const shared = watches.share(api, target, stores)
    const subscriptions = [
      shared.store.subscribe(changed),
      shared.phase.subscribe(phase => {
        if (namespace === '') this.#fallback?.update(phase)
        changed()
      }),
    ]
    const release = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe()
      shared.release()
    }
    return { namespace, shared, release }
  }
}

type Standing = Pick<OverviewSource, 'state'> & Partial<OverviewSource>

function stateOf(phase: SourcePhase, isSynced: boolean): Standing {
  switch (phase.phase) {
    case 'waiting':
      return { state: 'loading' }
    case 'loading':
      return { state: 'loading', received: phase.received, expected: phase.total }
    case 'live':
      return { state: 'live' }
    case 'relisting':
      return phase.reason === undefined
        ? { state: 'live' }
        : { state: 'stale', since: phase.since, error: phase.reason }
    case 'stale':
      if (!isSynced && phase.reason.status !== undefined) return unreadable(phase.reason, false)
      return { state: 'stale', since: phase.since, error: phase.reason }
    case 'kindGone':
      return isNotInDump(phase.error) ? { state: 'unreadable', error: phase.error } : { state: 'notServed' }
    case 'loginNeeded':
    case 'denied':
    case 'failed':
      return unreadable(phase.error, isSynced)
  }
}

function unreadable(error: AppErrorBody, isSynced: boolean): Standing {
  return isSynced ? { state: 'stale', since: 0, error } : { state: 'unreadable', error }
}
