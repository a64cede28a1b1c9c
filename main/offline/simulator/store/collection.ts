import { bisect } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type Change, History } from './history.ts'
import { PackedObject, type StoredObject, unpack } from './packed.ts'

/** Keys sort in the same order as in the API server's storage. */
export function objectKey(namespace: string, name: string): string {
  return `${namespace}/${name}`
}

export function keyOf(stored: StoredObject): string {
  if (stored instanceof PackedObject) return stored.key
  return objectKey(stored.metadata.namespace ?? '', stored.metadata.name)
}

interface Entry {
  readonly key: string
  content: StoredObject
  isDeleted: boolean
}

export type ChangeListener = (change: Change) => void

/**
 * All objects of one resource. Updates take constant time, and the key order is rebuilt lazily on the first
 * list after an add or delete.
 */
export class Collection {
  readonly #entries = new Map<string, Entry>()
  readonly #listeners = new Set<ChangeListener>()
  readonly history: History
  /** Sorted as of the last list. The next list merges in later additions and deletions. */
  #sorted: readonly Entry[] = []
  #added: Entry[] = []
  #hasDeletions = false

  constructor(historyLimit: number, minVersion: number) {
    this.history = new History(historyLimit, minVersion)
  }

  get size(): number {
    return this.#entries.size
  }

  get(namespace: string, name: string): KubeObject | null {
    const entry = this.#entries.get(objectKey(namespace, name))
    return entry === undefined ? null : unpack(entry.content)
  }

  /** Returns objects sorted by namespace and name. An empty namespace means all namespaces. */
  list(namespace = ''): KubeObject[] {
    return this.listStored(namespace).map(unpack)
  }

  /** Like `list`, but does not unpack, for callers that process one object at a time. */
  listStored(namespace = ''): StoredObject[] {
    const sorted = this.#getSortedEntries()
    const prefix = objectKey(namespace, '')
    const start = namespace === '' ? 0 : bisect(sorted.length, index => (sorted[index]?.key ?? '') >= prefix)
    const objects: StoredObject[] = []
    for (let index = start; index < sorted.length; index++) {
      const entry = sorted[index]
      if (entry === undefined || (namespace !== '' && !entry.key.startsWith(prefix))) break
      objects.push(entry.content)
    }
    return objects
  }

  /** Reconstructs the list at `version` by undoing later changes. Returns null if it is too old. */
  listStoredAt(version: number, namespace = ''): StoredObject[] | null {
    const changes = this.history.since(version)
    if (changes === null) return null
    const previousByKey = new Map<string, KubeObject | null>()
    for (const { object, previous } of changes) {
      const key = keyOf(object)
      if (!previousByKey.has(key)) previousByKey.set(key, previous)
    }
    if (previousByKey.size === 0) return this.listStored(namespace)
    return this.#undoChanges(previousByKey, namespace)
  }

  /** Restores previous states and reinserts deleted objects in a single pass. */
  #undoChanges(previousByKey: ReadonlyMap<string, KubeObject | null>, namespace: string): StoredObject[] {
    const prefix = objectKey(namespace, '')
    const isInNamespace = (key: string): boolean => namespace === '' || key.startsWith(prefix)
    const deleted = [...previousByKey]
      .filter(([key, object]) => object !== null && !this.#entries.has(key) && isInNamespace(key))
      .sort(([a], [b]) => (a < b ? 1 : -1))
    const objects: StoredObject[] = []
    for (const { key, content } of this.#getSortedEntries()) {
      if (!isInNamespace(key)) continue
      for (let next = deleted.at(-1); next !== undefined && next[0] < key; next = deleted.at(-1)) {
        if (next[1] !== null) objects.push(next[1])
        deleted.pop()
      }
      const previous = previousByKey.has(key) ? previousByKey.get(key) : content
      if (previous !== null && previous !== undefined) objects.push(previous)
    }
    for (const [, object] of deleted.reverse()) if (object !== null) objects.push(object)
    return objects
  }

  /** Sets an object without recording history or notifying listeners. */
  load(key: string, content: StoredObject): void {
    const existing = this.#entries.get(key)
    if (existing !== undefined) {
      existing.content = content
      return
    }
    const entry = { key, content, isDeleted: false }
    this.#entries.set(key, entry)
    this.#added.push(entry)
  }

  apply(key: string, change: Change): void {
    if (change.type === 'DELETED') this.#remove(key)
    else this.load(key, change.object)
    this.history.push(change)
    for (const listener of this.#listeners) listener(change)
  }

  #remove(key: string): void {
    const entry = this.#entries.get(key)
    if (entry === undefined) return
    entry.isDeleted = true
    this.#hasDeletions = true
    this.#entries.delete(key)
  }

  subscribe(listener: ChangeListener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  get listenerCount(): number {
    return this.#listeners.size
  }

  #getSortedEntries(): readonly Entry[] {
    if (this.#added.length === 0 && !this.#hasDeletions) return this.#sorted
    const added = this.#added.sort((a, b) => (a.key < b.key ? -1 : 1))
    const merged: Entry[] = []
    let next = 0
    const append = (entry: Entry | undefined): void => {
      if (entry !== undefined && !entry.isDeleted) merged.push(entry)
    }
    for (const entry of this.#sorted) {
      while (next < added.length && (added[next]?.key ?? '') < entry.key) append(added[next++])
      append(entry)
    }
    while (next < added.length) append(added[next++])
    this.#sorted = merged
    this.#added = []
    this.#hasDeletions = false
    return merged
  }
}
