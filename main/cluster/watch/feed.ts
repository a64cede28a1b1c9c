import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock, Observable } from '#shared/async/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { covers, selects, type WatchQuery } from './coverage.ts'
import { toMetadataItem } from './decode.ts'
import type { WatchDependencies } from './dependencies.ts'
import type { ReflectorHandover } from './handover.ts'
import { Reflector } from './reflector.ts'
import { isAfter, isOrdered } from './resourceVersion.ts'
import type { ReceivedColumn, ReceivedItem, WatchSink, WatchStore } from './types.ts'

/** A store and its state. Both stay the same when the store moves to another feed. */
export interface Subscriber {
  readonly query: WatchQuery
  readonly store: WatchStore
  readonly phase: Observable<SourcePhase>
  isSynced: boolean
  canShare: boolean
  /** The store already has the events up to this resourceVersion from an earlier feed. Otherwise empty. */
  appliedVersion: string
}

export interface FeedOwner {
  readonly api: ApiClient
  readonly deps: WatchDependencies
  onProgress(feed: Feed): void
  /** Moves subscribers to feeds of their own. */
  split(feed: Feed, subscribers: readonly Subscriber[]): void
}

interface FeedHandover extends ReflectorHandover {
  readonly listStartedAt: number
  readonly advancedAt: number
}

/** One reflector, and the stores that receive its events. */
export class Feed implements WatchSink {
  readonly query: WatchQuery
  readonly subscribers = new Set<Subscriber>()
  /** When the latest list started, on the monotonic clock. */
  listStartedAt: number
  /** When the resourceVersion last changed, on the monotonic clock. */
  advancedAt: number
  readonly #owner: FeedOwner
  readonly #clock: Clock
  readonly #reflector: Reflector
  #lastVersion: string

  constructor(owner: FeedOwner, query: WatchQuery, handover?: FeedHandover) {
    this.query = query
    this.#owner = owner
    this.#clock = owner.deps.clock
    this.listStartedAt = handover?.listStartedAt ?? this.#clock.elapsed()
    this.advancedAt = handover?.advancedAt ?? Number.NEGATIVE_INFINITY
    this.#lastVersion = handover?.version ?? ''
    this.#reflector = new Reflector(owner.api, query.target, query.options, this, owner.deps, handover)
    this.#reflector.phase.subscribe(() => this.publishPhase())
  }

  get version(): string {
    return this.#reflector.version
  }

  get canMerge(): boolean {
    const canShare = this.subscribers.values().every(subscriber => subscriber.canShare)
    return canShare && this.#reflector.isCurrent && isOrdered(this.version)
  }

  get isBackground(): boolean {
    return this.subscribers.values().every(({ query }) => query.options.isBackground)
  }

  /** The subscribers that need less than this feed requests. */
  get narrowerSubscribers(): readonly Subscriber[] {
    return [...this.subscribers].filter(({ query }) => !covers(query, this.query))
  }

  getHandover(): FeedHandover {
    return {
      ...this.#reflector.getHandover(),
      listStartedAt: this.listStartedAt,
      advancedAt: this.advancedAt,
    }
  }

  publishPhase(): void {
    for (const subscriber of this.subscribers) {
      subscriber.isSynced = this.#reflector.isSynced
      subscriber.phase.set(this.#reflector.phase.get())
    }
  }

  close(): void {
    this.#reflector.close()
  }

  onProgress(): void {
    if (this.version !== this.#lastVersion) this.advancedAt = this.#clock.elapsed()
    this.#lastVersion = this.version
    this.#owner.onProgress(this)
  }

  setColumns(columns: readonly ReceivedColumn[]): void {
    for (const { store } of this.subscribers) store.setColumns(columns)
  }

  begin(): void {
    if (this.#lastVersion !== '') this.listStartedAt = this.#clock.elapsed()
    for (const subscriber of this.subscribers) subscriber.appliedVersion = ''
    // A narrower list is faster, and may still be allowed if this one is now forbidden.
    this.#owner.split(this, this.narrowerSubscribers)
    for (const { store } of this.subscribers) store.begin()
  }

  put(item: ReceivedItem): void {
    for (const subscriber of this.subscribers) {
      if (this.#hasApplied(subscriber, item)) continue
      const { query, store } = subscriber
      try {
        // The object may have matched before its labels changed.
        if (!selects(this.query, query, item)) store.remove(item.namespace, item.name)
        else store.put(query.options.format === this.query.options.format ? item : toMetadataItem(item))
      } catch (error) {
        if (this.subscribers.size === 1) throw error
        // The store's own feed receives this object again and reports the error, while the others continue.
        subscriber.canShare = false
        this.#owner.split(this, [subscriber])
      }
    }
  }

  remove(item: ReceivedItem): void {
    for (const subscriber of this.subscribers)
      if (!this.#hasApplied(subscriber, item)) subscriber.store.remove(item.namespace, item.name)
  }

  commit(): void {
    for (const { store } of this.subscribers) store.commit()
  }

  clear(): void {
    for (const { store } of this.subscribers) store.clear()
  }

  #hasApplied(subscriber: Subscriber, { version }: ReceivedItem): boolean {
    if (subscriber.appliedVersion === '') return false
    // Skipping is safe only while versions increase. An aggregated API may delete with an old version.
    if (isAfter(version, this.version) && !isAfter(version, subscriber.appliedVersion)) return true
    subscriber.appliedVersion = ''
    return false
  }
}
