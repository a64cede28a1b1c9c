import type { ReceivedColumn, ReceivedItem, StoreFactory, WatchStore } from '#main/cluster/watch/index.ts'
import type { Clock, Unsubscribe } from '#shared/async/index.ts'
import type { Cell, Column } from '#shared/ipc/index.ts'
import {
  type CellGetter,
  type Health,
  isBuiltInGroup,
  type KindInfo,
  kindInfo,
  kindInfoForResource,
  needsObjectForHealth,
  rowHealthOf,
} from '#shared/kinds/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { CellReader, getCellText } from './cells.ts'

/** Immutable. A change replaces the row. */
export interface StoredRow extends Omit<ReceivedItem, 'cells' | 'finalPhase' | 'object'> {
  readonly store: RowStore
  /** In the order of the store's columns. */
  readonly cells: readonly Cell[]
  /** Time of the last change after the initial list, in milliseconds since the epoch, or 0. */
  readonly changedAt: number
  /** Set only if health cannot be derived from the cells. Read it with `RowStore.healthOf`. */
  readonly health: Health | undefined
}

export interface RowListener {
  /** `previous` is undefined for a new row. */
  onPut(row: StoredRow, previous: StoredRow | undefined): void
  onRemove(row: StoredRow): void
  onColumnsChange(): void
}

const maxHealthPoolSize = 1000

/** Stores the table rows of one collection, without the full objects. */
export class RowStore implements WatchStore {
  readonly context: ContextId
  readonly resource: Resource
  /** From discovery, or inferred from the rows if the kind is not in discovery. */
  isNamespaced: boolean
  readonly #clock: Clock
  readonly #kindInfo: KindInfo
  readonly #healthPool = new Map<string, Health>()
  readonly #rows = new Map<string, StoredRow>()
  readonly #listeners = new Set<RowListener>()
  #cellReader: CellReader
  /** Keys seen during a relist, used to delete stale rows. */
  #relistedKeys: Set<string> | null = null
  #hasInitialList = false
  #hasStoredHealth = false

  constructor(context: ContextId, resource: Resource, isNamespaced: boolean, clock: Clock) {
    this.context = context
    this.isNamespaced = isNamespaced
    this.resource = resource
    this.#clock = clock
    this.#kindInfo = resolveKindInfo(resource)
    this.#cellReader = new CellReader(resource, [])
  }

  get columns(): readonly Column[] {
    return this.#cellReader.columns
  }

  /** Whether views should add a Health column because no server column shows it. */
  get needsHealthColumn(): boolean {
    const statusColumns = isBuiltInGroup(this.resource.group) ? ['Status', 'Ready'] : ['Health']
    return this.#hasStoredHealth && !this.columns.some(({ name }) => statusColumns.includes(name))
  }

  get size(): number {
    return this.#rows.size
  }

  rows(): IterableIterator<StoredRow> {
    return this.#rows.values()
  }

  /** Derives health from the cells on demand if possible, to save memory in large lists. */
  healthOf(row: StoredRow): Health | undefined {
    const getCell: CellGetter = column =>
      getCellText(row.cells[this.#cellReader.names.indexOf(column)] ?? null)
    return row.health ?? rowHealthOf(this.#kindInfo, row, getCell)
  }

  subscribe(listener: RowListener): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  setColumns(columns: readonly ReceivedColumn[]): void {
    if (hasSameColumns(columns, this.#cellReader.columns)) return
    this.#cellReader = new CellReader(this.resource, columns)
    for (const listener of this.#listeners) listener.onColumnsChange()
  }

  begin(): void {
    this.#relistedKeys = this.#rows.size === 0 ? null : new Set()
  }

  put(item: ReceivedItem): void {
    const key = keyOf(item.namespace, item.name)
    this.#relistedKeys?.add(key)
    const previous = this.#rows.get(key)
    const row = this.#toRow(item, previous)
    if (row === previous) return
    if (row.namespace !== '' && !this.isNamespaced) this.#markNamespaced()
    if (row.health?.state && !this.#hasStoredHealth) this.#markHasHealth()
    this.#rows.set(key, row)
    for (const listener of this.#listeners) listener.onPut(row, previous)
  }

  remove(namespace: string, name: string): void {
    this.#delete(keyOf(namespace, name))
  }

  commit(): void {
    this.#hasInitialList = true
    const relistedKeys = this.#relistedKeys
    this.#relistedKeys = null
    if (relistedKeys === null) return
    for (const key of this.#rows.keys()) if (!relistedKeys.has(key)) this.#delete(key)
  }

  clear(): void {
    this.#hasInitialList = false
    this.#relistedKeys = null
    for (const key of this.#rows.keys()) this.#delete(key)
  }

  #markNamespaced(): void {
    this.isNamespaced = true
    for (const listener of this.#listeners) listener.onColumnsChange()
  }

  #markHasHealth(): void {
    this.#hasStoredHealth = true
    if (this.needsHealthColumn) for (const listener of this.#listeners) listener.onColumnsChange()
  }

  /** Drops the message and shares equal Health objects between rows, to save memory. */
  #internHealth(item: ReceivedItem): Health | undefined {
    if (!item.finalPhase && !needsObjectForHealth(this.#kindInfo)) return undefined
    const fullHealth = rowHealthOf(this.#kindInfo, item, name =>
      String(item.cells[this.#cellReader.names.indexOf(name)]),
    )
    if (fullHealth === undefined) return undefined
    const { state, reason, ready } = fullHealth
    const key = `${state} ${ready} ${reason}`
    const health = this.#healthPool.get(key) ?? { state, reason, ready }
    if (this.#healthPool.size < maxHealthPoolSize) this.#healthPool.set(key, health)
    return health
  }

  #delete(key: string): void {
    const row = this.#rows.get(key)
    if (row === undefined) return
    this.#rows.delete(key)
    for (const listener of this.#listeners) listener.onRemove(row)
  }

  #toRow(item: ReceivedItem, previous: StoredRow | undefined): StoredRow {
    const now = this.#clock.now()
    const isSameObject = previous !== undefined && previous.uid === item.uid
    const cells = this.#cellReader.read(item, now, isSameObject ? previous.cells : undefined)
    const health = this.#internHealth(item)
    if (
      isSameObject &&
      health?.state === previous.health?.state &&
      health?.reason === previous.health?.reason &&
      health?.ready === previous.health?.ready &&
      cells === previous.cells &&
      previous.deleting === item.deleting &&
      previous.created === item.created
    )
      return previous
    // Printed ages differ from one poll to the next, although the object has not changed.
    const isUnchangedOnRelist =
      this.#relistedKeys !== null && item.version !== '' && item.version === previous?.version
    return {
      store: this,
      namespace: this.#cellReader.intern(item.namespace),
      name: item.name,
      uid: item.uid,
      version: item.version,
      created: item.created,
      deleting: item.deleting,
      cells,
      health,
      changedAt: this.#hasInitialList && !isUnchangedOnRelist ? now : 0,
    }
  }
}

/** The row store factory shared by all views. */
export function createRowStoreFactory(clock: Clock): StoreFactory<RowStore> {
  return {
    format: 'table',
    needsRowObjects: resource => needsObjectForHealth(resolveKindInfo(resource)),
    create: (api, { resource, namespace }) => {
      const isNamespaced = namespace !== '' || api.find(resource)?.namespaced === true
      return new RowStore(api.context, resource, isNamespaced, clock)
    },
  }
}

/** A key that is unique across contexts and does not depend on the UID. */
export function rowKey({ store, namespace, name }: StoredRow): string {
  const { group, resource } = store.resource
  return `${store.context}|${group}/${resource}|${namespace}|${name}`
}

function resolveKindInfo(resource: Resource): KindInfo {
  return kindInfoForResource(resource) ?? kindInfo({ group: resource.group, kind: '' })
}

function keyOf(namespace: string, name: string): string {
  return `${namespace}/${name}`
}

function hasSameColumns(received: readonly ReceivedColumn[], stored: readonly Column[]): boolean {
  return (
    received.length === stored.length &&
    received.every(
      ({ name, priority }, index) => stored[index]?.name === name && stored[index].priority === priority,
    )
  )
}
