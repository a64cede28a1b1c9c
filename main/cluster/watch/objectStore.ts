import { isDeepStrictEqual } from 'node:util'
import type { Clock, ReadonlyObservable, Timer, Unsubscribe } from '#shared/async/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { ChangeLog } from './changeLog.ts'
import type { Changes, ObjectWatch, ReceivedItem, SharedWatch, StoreFactory, WatchStore } from './types.ts'

const notifyIntervalMs = 30

/** Objects of one collection by namespace and name. */
export class ObjectStore implements WatchStore {
  readonly objects = new Map<string, KubeObject>()
  readonly changes = new ChangeLog()
  readonly #listeners = new Set<() => void>()
  /** Keys seen in the current list, or null if no list is in progress. */
  #seenKeys: Set<string> | null = null

  setColumns(): void {
    // Objects have no columns.
  }

  begin(): void {
    this.#seenKeys = new Set()
  }

  put({ namespace, name, object }: ReceivedItem): void {
    if (object === null) return
    const key = `${namespace}/${name}`
    this.#seenKeys?.add(key)
    // Polling relists unchanged objects, so skip those.
    if (this.#seenKeys !== null && isDeepStrictEqual(this.objects.get(key), object)) return
    this.objects.set(key, object)
    this.changes.record(key)
    this.#notify()
  }

  remove(namespace: string, name: string): void {
    const key = `${namespace}/${name}`
    if (!this.objects.delete(key)) return
    this.changes.record(key)
    this.#notify()
  }

  commit(): void {
    for (const key of this.objects.keys()) {
      if (this.#seenKeys?.has(key) !== false) continue
      this.objects.delete(key)
      this.changes.record(key)
    }
    this.#seenKeys = null
    this.#notify()
  }

  clear(): void {
    this.objects.clear()
    this.changes.invalidateAll()
    this.#notify()
  }

  onChange(listener: () => void): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #notify(): void {
    for (const listener of this.#listeners) listener()
  }
}

export const objectStoreFactory: StoreFactory<ObjectStore> = {
  format: 'objects',
  create: () => new ObjectStore(),
}
/** For watches that are only used to detect changes. */
export const backgroundStoreFactory: StoreFactory<ObjectStore> = {
  format: 'metadata',
  isBackground: true,
  create: () => new ObjectStore(),
}
export const metadataStoreFactory: StoreFactory<ObjectStore> = {
  format: 'metadata',
  create: () => new ObjectStore(),
}

/** A handle to a shared object watch, with its own throttled listeners. */
export class ObjectWatchHandle implements ObjectWatch {
  readonly #sharedWatch: SharedWatch<ObjectStore>
  readonly #clock: Clock
  readonly #listeners = new Set<() => void>()
  readonly #subscriptions: readonly Unsubscribe[]
  #timer: Timer | null = null

  constructor(sharedWatch: SharedWatch<ObjectStore>, clock: Clock) {
    this.#sharedWatch = sharedWatch
    this.#clock = clock
    this.#subscriptions = [
      sharedWatch.store.onChange(() => this.#scheduleNotify()),
      sharedWatch.phase.subscribe(() => this.#scheduleNotify()),
    ]
  }

  get phase(): ReadonlyObservable<SourcePhase> {
    return this.#sharedWatch.phase
  }

  get objects(): ReadonlyMap<string, KubeObject> {
    return this.#sharedWatch.store.objects
  }

  get changes(): Changes {
    return this.#sharedWatch.store.changes
  }

  get isSynced(): boolean {
    return this.#sharedWatch.isSynced
  }

  subscribe(listener: () => void): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  release(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    this.#timer?.cancel()
    this.#timer = null
    this.#listeners.clear()
    this.#sharedWatch.release()
  }

  #scheduleNotify(): void {
    if (this.#listeners.size === 0) return
    this.#timer ??= this.#clock.after(notifyIntervalMs, () => {
      this.#timer = null
      for (const listener of [...this.#listeners]) listener()
    })
  }
}
