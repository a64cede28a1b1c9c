import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch, Watches } from '#main/cluster/watch/index.ts'
import { type AppErrorBody, isNotInDump } from '#shared/errors/index.ts'
import { itemsOf, type Known, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'
import { ListedObjects } from './listedObjects.ts'
import { NamespaceFallback } from './namespaceFallback.ts'

export interface Wanted {
  readonly info: ResourceInfo
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  readonly form?: 'objects' | 'metadata'
  /** If the cluster-wide list is forbidden, return the readable namespaces and set `partial`. */
  readonly allowPartial?: boolean
}

interface Entry {
  readonly watch: ObjectWatch
  readonly listed: ListedObjects
  readonly fallback: NamespaceFallback<Entry>
  release(): void
}

/** The watches of one view. Each computation calls `read` as needed, then `releaseUnused`. */
export class WatchSet {
  readonly #api: ApiClient
  readonly #watches: Pick<Watches, 'objects'>
  readonly #onChange: () => void
  readonly #entries = new Map<string, Entry>()
  readonly #used = new Set<string>()

  constructor(api: ApiClient, watches: Pick<Watches, 'objects'>, onChange: () => void) {
    this.#api = api
    this.#watches = watches
    this.#onChange = onChange
  }

  /** Returns the current result, and starts a watch on first use. */
  read(wanted: Wanted): Known {
    const { info, namespace = '', labelSelector = '', fieldSelector = '', form = 'objects' } = wanted
    const key = [resourceKey(info), namespace, labelSelector, fieldSelector, form].join('|')
    const entry = this.#entries.get(key) ?? this.#open(wanted)
    this.#entries.set(key, entry)
    this.#used.add(key)
    const known = knownOf(entry)
    if (!wanted.allowPartial || !info.namespaced || namespace !== '') return known
    entry.fallback.update(entry.watch.phase.get())
    const parts = entry.fallback.watches.map(knownOf).filter(part => part.state === 'known')
    if (known.state !== 'unreadable' || parts.length === 0) return known
    const staleSince = parts.find(part => part.staleSince !== null)?.staleSince ?? null
    return { state: 'known', items: parts.flatMap(itemsOf), staleSince, partial: known.error }
  }

  settle(): void {
    for (const [key, entry] of this.#entries) {
      if (this.#used.has(key)) continue
      this.#entries.delete(key)
      entry.release()
    }
    this.#used.clear()
  }

  close(): void {
    this.#used.clear()
    this.settle()
  }

  #open(wanted: Wanted): Entry {
    const { info, namespace = '', labelSelector = '', fieldSelector = '', form = 'objects' } = wanted
    const { group, version, resource } = info
    const target = { resource: { group, version, resource }, namespace, labelSelector, fieldSelector }
    const watch = this.#watches.objects(this.#api, target, form)
    const unsubscribe = watch.subscribe(this.#onChange)
    const fallback = new NamespaceFallback(namespace => this.#open({ ...wanted, namespace }))
    const release = (): void => {
      fallback.release()
      unsubscribe()
      watch.release()
    }
    return { watch, listed: new ListedObjects(watch, info), fallback, release }
  }
}

function knownOf({ watch, listed }: Entry): Known {
  const phase = watch.phase.get()
  switch (phase.phase) {
    case 'denied':
    case 'failed':
    case 'loginNeeded':
      return unreadable(phase.error)
    case 'kindGone':
      return isNotInDump(phase.error) ? unreadable(phase.error) : { state: 'notServed' }
    case 'stale':
      return watch.isSynced ? listed.known(phase.since) : unreadable(phase.reason)
    case 'waiting':
    case 'loading':
    case 'live':
    case 'relisting':
      return watch.isSynced ? listed.known(null) : { state: 'loading' }
  }
}

function unreadable(error: AppErrorBody): Known {
  return { state: 'unreadable', error }
}
