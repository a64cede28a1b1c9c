import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type { WatchFallback } from '#shared/ipc/index.ts'
import { resourceKey } from '#shared/kube/index.ts'
import { Delivery } from './delivery.ts'
import type { WatchEnvironment, WatchLog } from './environment.ts'
import { metadataStores, ObjectWatchShare, objectStores } from './objectStore.ts'
import { Pulse } from './pulse.ts'
import { Reflector } from './reflector.ts'
import { Slicer } from './slicer.ts'
import type { SharedWatch, StoreKind, Watches, WatchStore, WatchTarget } from './types.ts'

interface Entry {
  readonly store: WatchStore
  readonly reflector: Reflector
  shares: number
}

export function createWatches(options: {
  readonly clock: Clock
  /** Returns numbers in [0, 1). */
  readonly random: () => number
  readonly log: WatchLog
}): Watches {
  const registry = new Registry({ ...options, slicer: new Slicer() })
  return {
    share: (api, target, kind) => registry.share(api, target, kind),
    objects: (api, target, form) =>
      new ObjectWatchShare(
        registry.share(api, target, form === 'objects' ? objectStores : metadataStores),
        options.clock,
      ),
    fallbackOf: context => registry.fallbackOf(context),
    get openCount() {
      return registry.size
    },
  }
}

type ProcessEnvironment = Omit<WatchEnvironment, 'pulse' | 'delivery'>

class Registry {
  readonly #environment: ProcessEnvironment
  readonly #environments = new WeakMap<ApiClient, WatchEnvironment>()
  /** Keyed by client, because a reopened context has a new client. */
  readonly #byClient = new Map<ApiClient, Map<StoreKind<WatchStore>, Map<string, Entry>>>()

  constructor(environment: ProcessEnvironment) {
    this.#environment = environment
  }

  get size(): number {
    let count = 0
    for (const kinds of this.#byClient.values()) for (const entries of kinds.values()) count += entries.size
    return count
  }

  share<S extends WatchStore>(api: ApiClient, target: WatchTarget, kind: StoreKind<S>): SharedWatch<S> {
    const entries = this.#entries(api, kind)
    const key = targetKey(target)
    let entry = entries.get(key)
    if (entry === undefined) {
      const store = kind.create(api, target)
      entry = {
        store,
        reflector: new Reflector(api, target, kind, store, this.#environmentOf(api)),
        shares: 0,
      }
      entries.set(key, entry)
    }
    entry.shares++
    return shareOf(entry as Entry & { readonly store: S }, () => {
      entries.delete(key)
      this.#forget(api, kind)
    })
  }

  fallbackOf(context: string): WatchFallback | undefined {
    const phases = [...this.#byClient]
      .flatMap(([api, kinds]) => (api.context === context ? [...kinds] : []))
      .flatMap(([kind, entries]) => (kind.isBackground ? [] : [...entries.values()]))
      .map(({ reflector }) => reflector.phase.get())
    return (['polling', 'listWatch'] as const).find(fallback =>
      phases.some(phase => phase.phase === 'live' && phase.fallback === fallback),
    )
  }

  #environmentOf(api: ApiClient): WatchEnvironment {
    const { clock, random } = this.#environment
    const environment = this.#environments.get(api) ?? {
      ...this.#environment,
      pulse: new Pulse(api.session, clock, random),
      delivery: new Delivery(clock),
    }
    this.#environments.set(api, environment)
    return environment
  }

  #entries(api: ApiClient, kind: StoreKind<WatchStore>): Map<string, Entry> {
    const kinds = this.#byClient.get(api) ?? new Map<StoreKind<WatchStore>, Map<string, Entry>>()
    this.#byClient.set(api, kinds)
    const entries = kinds.get(kind) ?? new Map<string, Entry>()
    kinds.set(kind, entries)
    return entries
  }

  #forget(api: ApiClient, kind: StoreKind<WatchStore>): void {
    const kinds = this.#byClient.get(api)
    if (kinds?.get(kind)?.size === 0) kinds.delete(kind)
    if (kinds?.size === 0) this.#byClient.delete(api)
  }
}

function shareOf<S extends WatchStore>(
  entry: Entry & { readonly store: S },
  forget: () => void,
): SharedWatch<S> {
  let isReleased = false
  return {
    store: entry.store,
    phase: entry.reflector.phase,
    get isSynced() {
      return entry.reflector.isSynced
    },
    release: () => {
      if (isReleased) return
      isReleased = true
      entry.shares--
      if (entry.shares > 0) return
      entry.reflector.close()
      forget()
    },
  }
}

function targetKey({ resource, namespace, labelSelector, fieldSelector }: WatchTarget): string {
  return JSON.stringify([resourceKey(resource), namespace, labelSelector, fieldSelector])
}
