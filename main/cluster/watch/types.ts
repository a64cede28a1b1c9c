import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ReadonlyObservable, Unsubscribe } from '#shared/async/index.ts'
import type { SourcePhase, WatchFallback } from '#shared/ipc/index.ts'
import type { KubeObject, Resource } from '#shared/kube/index.ts'
import type { PrintedColumn } from '#shared/printing/printer.ts'

export interface WatchTarget {
  readonly resource: Resource
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace: string
  readonly labelSelector: string
  readonly fieldSelector: string
}

/** A watch on full objects or their metadata. Use table rows for large collections. */
export interface ObjectWatch {
  readonly phase: ReadonlyObservable<SourcePhase>
  /** Keyed by `namespace/name`, or `/name` for cluster-scoped kinds. */
  readonly objects: ReadonlyMap<string, KubeObject>
  /** If undefined, assume that any object may have changed. */
  readonly changes?: Changes
  /** True once the first list has completed, even while stale. */
  readonly isSynced: boolean
  /** Called when the objects or the phase change, at most every 30 ms. */
  subscribe(listener: () => void): Unsubscribe
  /** The watch stops when its last handle is released. */
  release(): void
}

/** Lets consumers process only the objects that changed. */
export interface Changes {
  /** Incremented on every change. */
  readonly version: number
  /** Keys added, modified or deleted since a version. Null if any object may have changed. */
  since(version: number): ReadonlySet<string> | null
}

export interface Watches {
  /** @param format `objects` for full objects, or `metadata` for PartialObjectMetadata */
  objects(api: ApiClient, target: WatchTarget, format: 'objects' | 'metadata'): ObjectWatch
  /** Returns a custom store, which callers with the same factory and an equal target share. */
  share<S extends WatchStore>(api: ApiClient, target: WatchTarget, factory: StoreFactory<S>): SharedWatch<S>
  /** Number of stores in use, for leak tests. */
  readonly openCount: number
  /** Number of watches that feed those stores. */
  readonly connectionCount: number
  /** The fallback that a context's watches use, or undefined if all use streaming lists. */
  fallbackOf(context: string): WatchFallback | undefined
}

/** The response format: Table rows, full objects or metadata only. */
export type WatchFormat = 'table' | 'objects' | 'metadata'

/** A Table column definition. */
export type ReceivedColumn = PrintedColumn

/** An object or Table row received from the server. */
export interface ReceivedItem {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly version: string // metadata.resourceVersion
  /** Milliseconds since the epoch; 0 when unknown. */
  readonly created: number
  readonly deleting: boolean
  /** In column order. Empty unless the format is `table`. */
  readonly cells: readonly unknown[]
  /** The phase of a finished Pod, from its Table row. The cells can show `Completed` in any phase. */
  readonly finalPhase?: string
  /** Null for the `table` format, unless `keepRowObjects` is set. */
  readonly object: KubeObject | null
}

/** Receives list and watch results in server order. */
export interface WatchStore {
  /** Called before the first `put` and whenever the columns change. Only for the `table` format. */
  setColumns(columns: readonly ReceivedColumn[]): void
  /** Starts a list. On `commit`, objects that were not `put` again are removed. */
  begin(): void
  /** Adds or updates an object. */
  put(item: ReceivedItem): void
  remove(namespace: string, name: string): void
  /** The list is complete. */
  commit(): void
  /** Called when the kind is no longer served. */
  clear(): void
}

/** Receives the results of one reflector. */
export interface WatchSink extends Omit<WatchStore, 'remove'> {
  readonly isBackground: boolean
  remove(item: ReceivedItem): void
  /** Called when an open watch has applied all the events that it has received. */
  onProgress(): void
}

export interface DecodeOptions {
  /** Parses integers beyond 2^53 as bigints. Needed for objects that are printed or written back. */
  readonly preserveBigInts?: boolean
  /** Does not mask the Secret data that messages quote. Needed for objects that are printed or written back. */
  readonly preserveMessages?: boolean
  /** Keeps the object or metadata that comes with each Table row. */
  readonly keepRowObjects?: boolean
  /** Accepts Table rows without an object. Their name comes from a cell, and their namespace from the target. */
  readonly allowBareRows?: boolean
}

/** How objects are requested and decoded. */
export interface RequestFormat extends DecodeOptions {
  readonly format: WatchFormat
  /** True if no view displays the objects, so they can be checked and polled less often. */
  readonly isBackground?: boolean
  /** Whether the Table rows of this resource should come with their full objects. */
  readonly needsRowObjects?: (resource: Resource) => boolean
}

/** Stores are shared only between users of the same factory instance. */
export interface StoreFactory<S extends WatchStore> extends RequestFormat {
  create(api: ApiClient, target: WatchTarget): S
}

export interface SharedWatch<S extends WatchStore> {
  readonly store: S
  readonly phase: ReadonlyObservable<SourcePhase>
  /** True once the first list has completed, even while stale. */
  readonly isSynced: boolean
  /** The watch stops when its last handle is released. Idempotent. */
  release(): void
}
