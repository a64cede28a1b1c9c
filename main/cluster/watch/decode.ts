import type { Buffer } from 'node:buffer'
import type { AppErrorBody } from '#shared/errors/index.ts'
import {
  apiVersionOf,
  type Fields,
  isMapping,
  type KubeObject,
  listOf,
  type ObjectMeta,
  parseJsonExact,
  stringOf,
} from '#shared/kube/index.ts'
import { defaultPrinter, type Printer } from '#shared/printing/printer.ts'
import { maskMessages } from '#shared/secrets/index.ts'
import { statusToError } from './status.ts'
import type { DecodeOptions, ReceivedColumn, ReceivedItem, WatchFormat, WatchTarget } from './types.ts'
import { parseWithoutManagedFields } from './withoutManagedFields.ts'

export type WatchEvent =
  | { readonly type: 'columns'; readonly columns: readonly ReceivedColumn[] }
  | { readonly type: 'put' | 'remove'; readonly item: ReceivedItem }
  | { readonly type: 'bookmark'; readonly version: string; readonly endsInitialEvents: boolean }
  | { readonly type: 'error'; readonly error: AppErrorBody }
  /** `reason` is logged, so it must not quote the response. */
  | { readonly type: 'malformed'; readonly reason: string }

export interface ListPage {
  readonly columns: readonly ReceivedColumn[] | null
  readonly items: readonly ReceivedItem[]
  /** Number of entries dropped from `items` because they have no name. */
  readonly unnamedCount: number
  readonly version: string
  /** Token of the next page; empty after the last. */
  readonly continue: string
  /** The server's `remainingItemCount`, if present. */
  readonly remaining: number | null
}

/** Decodes the responses of one list or watch. Malformed content is reported, not thrown. */
export class Decoder {
  readonly #format: WatchFormat
  readonly #apiVersion: string
  readonly #kind: string
  readonly #maskMessages: (fields: Fields) => Fields
  readonly #keepRowObjects: boolean
  /** The namespace of Table rows without an object. Null if such rows are not accepted. */
  readonly #fallbackNamespace: string | null
  #nameColumnIndex = -1
  readonly parseJson: (text: string) => unknown
  /** True after a MODIFIED or DELETED event. Initial events are all ADDED. */
  hasSeenChange = false
  /** Generates cells if the server returns plain objects instead of a Table. */
  #printer: Printer | null = null

  /** @param kind fallback for list items that omit their kind; may be empty */
  constructor(format: WatchFormat, target: WatchTarget, kind: string, options: DecodeOptions = {}) {
    this.#keepRowObjects = options.keepRowObjects === true
    this.parseJson = options.preserveBigInts ? parseJsonExact : JSON.parse
    this.#maskMessages = options.preserveMessages ? fields => fields : maskMessages
    this.#format = format
    this.#fallbackNamespace = format === 'table' && options.allowBareRows ? target.namespace : null
    this.#apiVersion = apiVersionOf(target.resource)
    this.#kind = kind
  }

  *decodeEvents(line: Buffer): Generator<WatchEvent> {
    const event = this.#parse(line)
    if (!isMapping(event) || typeof event.type !== 'string' || !isMapping(event.object)) {
      yield { type: 'malformed', reason: `a line of ${line.length} bytes is not a watch event` }
      return
    }
    const { type, object } = event
    switch (type) {
      case 'ADDED':
      case 'MODIFIED':
      case 'DELETED':
        if (type !== 'ADDED') this.hasSeenChange = true
        yield* this.#decodeChanges(type === 'DELETED' ? 'remove' : 'put', object)
        return
      case 'BOOKMARK':
        // The first event carries the columns. For an empty list, that is the bookmark.
        yield* this.#decodeColumns(object)
        yield toBookmark(object)
        return
      case 'ERROR':
        yield { type: 'error', error: statusToError(object) }
        return
      default:
        yield { type: 'malformed', reason: 'the watch sent an event of unknown type' }
    }
  }

  /** Returns null if the response is not a list. */
  decodePage(response: unknown): ListPage | null {
    if (!isMapping(response)) return null
    const isTableResponse = isTable(response)
    const entries = isTableResponse ? response.rows : response.items
    // Some servers encode an empty list as `null`.
    if (!Array.isArray(entries) && entries !== null && !(isTableResponse && entries === undefined))
      return null
    const metadata = isMapping(response.metadata) ? response.metadata : {}
    const columns = isTableResponse ? this.#readColumns(response) : this.#getFallbackColumns()
    const items: ReceivedItem[] = []
    for (const entry of entries ?? []) {
      const item = isTableResponse ? this.#decodeRow(entry) : this.#decodeObject(entry)
      if (item !== null) items.push(item)
    }
    return {
      columns,
      items,
      unnamedCount: (entries?.length ?? 0) - items.length,
      version: stringOf(metadata.resourceVersion),
      continue: stringOf(metadata.continue),
      remaining: typeof metadata.remainingItemCount === 'number' ? metadata.remainingItemCount : null,
    }
  }

  #parse(line: Buffer): unknown {
    try {
      const keepsManagedFields = this.#format === 'objects' || this.#keepRowObjects
      return keepsManagedFields ? this.parseJson(line.toString('utf8')) : parseWithoutManagedFields(line)
    } catch {
      return null
    }
  }

  *#decodeChanges(type: 'put' | 'remove', object: Fields): Generator<WatchEvent> {
    if (isTable(object)) {
      yield* this.#decodeColumns(object)
      for (const row of Array.isArray(object.rows) ? object.rows : [])
        yield toChangeEvent(type, this.#decodeRow(row))
      return
    }
    if (this.#format === 'table' && this.#printer === null) {
      const columns = this.#getFallbackColumns()
      if (columns !== null) yield { type: 'columns', columns }
    }
    yield toChangeEvent(type, this.#decodeObject(object))
  }

  *#decodeColumns(object: Fields): Generator<WatchEvent> {
    const columns = isTable(object) ? this.#readColumns(object) : null
    if (columns !== null) yield { type: 'columns', columns }
  }

  #readColumns({ columnDefinitions }: Fields): readonly ReceivedColumn[] | null {
    const columns = parseColumns(columnDefinitions)
    if (columns !== null)
      this.#nameColumnIndex = columns.findIndex(({ name }) => name.toLowerCase() === 'name')
    return columns
  }

  /** Some aggregated API servers and proxies ignore `includeObject`. */
  #decodeRow(row: unknown): ReceivedItem | null {
    if (!isMapping(row)) return null
    const { object, conditions } = row
    const cells = listOf(this.#maskMessages(row).cells)
    const namespace = this.#fallbackNamespace
    let item: ReceivedItem | null = null
    if (isMapping(object) && isMapping(object.metadata))
      item = toItem(object.metadata, cells, this.#keepRowObjects ? (object as KubeObject) : null)
    else if (namespace !== null) item = toItem({ namespace, name: cells[this.#nameColumnIndex] }, cells, null)
    return item && Array.isArray(conditions) ? { ...item, finalPhase: stringOf(conditions[0]?.reason) } : item
  }

  #getFallbackColumns(): readonly ReceivedColumn[] | null {
    if (this.#format !== 'table') return null
    this.#printer ??= defaultPrinter()
    return this.#printer.columns
  }

  #decodeObject(value: unknown): ReceivedItem | null {
    if (!isMapping(value) || !isMapping(value.metadata)) return null
    const item = toItem(value.metadata, [], null)
    if (item === null) return null
    const object = {
      // Spread twice: first to put apiVersion and kind at the top, then to override the values.
      ...this.#getTypeMeta(value),
      ...this.#maskMessages(value),
      ...this.#getTypeMeta(value),
      metadata: this.#format === 'objects' ? value.metadata : trimMetadata(value.metadata),
    } as KubeObject
    return this.#format === 'table'
      ? { ...item, cells: this.#printer?.cells(object) ?? [], object: this.#keepRowObjects ? object : null }
      : { ...item, object }
  }

  /** List items omit their kind, and metadata responses use PartialObjectMetadata. */
  #getTypeMeta(value: Fields): { readonly apiVersion: string; readonly kind: string } {
    const hasKind = typeof value.kind === 'string' && value.kind !== 'PartialObjectMetadata'
    return hasKind && typeof value.apiVersion === 'string'
      ? { apiVersion: value.apiVersion, kind: String(value.kind) }
      : { apiVersion: this.#apiVersion, kind: this.#kind }
  }
}

function trimMetadata(metadata: Fields): ObjectMeta {
  const { managedFields: _, ...rest } = metadata
  if (!isMapping(rest.annotations)) return rest as unknown as ObjectMeta
  const { 'kubectl.kubernetes.io/last-applied-configuration': __, ...annotations } = rest.annotations
  return { ...rest, annotations } as unknown as ObjectMeta
}

/** Reduces a whole object to what a metadata watch would deliver. */
export function toMetadataItem(item: ReceivedItem): ReceivedItem {
  if (item.object === null) return item
  const { apiVersion, kind, metadata } = item.object
  return { ...item, object: { apiVersion, kind, metadata: trimMetadata({ ...metadata }) } }
}

/** Custom resources can have the kind Table too, for example in DynamoDB controllers. */
export function isTable({ kind, apiVersion = 'meta.k8s.io/v1' }: Fields): boolean {
  return kind === 'Table' && stringOf(apiVersion).startsWith('meta.k8s.io/')
}

function toChangeEvent(type: 'put' | 'remove', item: ReceivedItem | null): WatchEvent {
  return item === null
    ? { type: 'malformed', reason: 'the watch sent an object without a name' }
    : { type, item }
}

/** In a Table watch, the bookmark's version is in its first row. */
function toBookmark(object: Fields): WatchEvent {
  const row: unknown = isTable(object) && Array.isArray(object.rows) ? object.rows[0] : undefined
  const source = isMapping(row) && isMapping(row.object) ? row.object : object
  const metadata = isMapping(source.metadata) ? source.metadata : {}
  const annotations = isMapping(metadata.annotations) ? metadata.annotations : {}
  return {
    type: 'bookmark',
    version: stringOf(metadata.resourceVersion),
    endsInitialEvents: annotations['k8s.io/initial-events-end'] === 'true',
  }
}

function toItem(metadata: Fields, cells: readonly unknown[], object: KubeObject | null): ReceivedItem | null {
  if (typeof metadata.name !== 'string') return null
  return {
    namespace: stringOf(metadata.namespace),
    name: metadata.name,
    uid: stringOf(metadata.uid),
    version: stringOf(metadata.resourceVersion),
    created: Date.parse(stringOf(metadata.creationTimestamp)) || 0,
    deleting: typeof metadata.deletionTimestamp === 'string',
    cells,
    object,
  }
}

function parseColumns(definitions: unknown): readonly ReceivedColumn[] | null {
  if (!Array.isArray(definitions) || definitions.length === 0) return null
  return definitions.filter(isMapping).map(({ name, type, description, priority }) => ({
    name: stringOf(name),
    type: stringOf(type),
    description: stringOf(description),
    priority: typeof priority === 'number' ? priority : 0,
  }))
}

export function getTotalCount(page: ListPage, receivedCount: number): number | null {
  if (page.continue === '') return receivedCount
  return page.remaining === null ? null : receivedCount + page.remaining
}
