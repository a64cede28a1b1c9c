import { type AppErrorBody, isNotInDump } from '../../shared/errors/index.ts'
import {
  gapOf,
  itemsOf,
  type KubeObject,
  listAt,
  type Known as QueryResult,
  type ResourceInfo,
  resourceKey,
  textAt,
} from '../../shared/kube/index.ts'
import { sourceOf, type WatchSet } from '../live/index.ts'

export interface Known {
  readonly objects: readonly KubeObject[]
  /** Only `known` proves that an object does not exist. */
  readonly state: 'loading' | 'known' | 'unreadable'
}

/** After this many objects of one kind and namespace, watch the namespace instead of each object. */
const maxSingleWatches = 4

/** A namespace can hold thousands of these, so they are always watched by name. */
const largeKinds: ReadonlySet<string> = new Set(['Pod', 'Secret'])

/** The tree does not need the content of these kinds, which can be large or secret. */
const metadataOnly: ReadonlySet<string> = new Set([
  'ConfigMap',
  'Secret',
  'ServiceAccount',
  'ControllerRevision',
  'Role',
  'ClusterRole',
  'StorageClass',
  'IngressClass',
  'PriorityClass',
  'Lease',
])

const ownerIndexes = new WeakMap<QueryResult, ReadonlyMap<string, readonly KubeObject[]>>()

/** The queries of one tree build. */
export class TreeQueries {
  readonly #watches: WatchSet
  readonly #errors = new Map<string, AppErrorBody>()
  /** Names watched one by one, or `all`, by resource and namespace. */
  readonly #scopes = new Map<string, Set<string> | 'all'>()
  isLoading = false

  constructor(watches: WatchSet) {
    this.#watches = watches
  }

  /** One error per kind and namespace. A lost connection is reported once. */
  get errors(): readonly AppErrorBody[] {
    const stale = this.#watches.staleReason
    const errors = [...this.#errors.values()]
    return stale === undefined ? errors : [...errors.filter(({ kind }) => kind !== stale.kind), stale]
  }

  byName(info: ResourceInfo, namespace: string, name: string): Known {
    const key = scopeKey(info, namespace)
    const names = this.#scopes.get(key) ?? new Set<string>()
    const isSingle =
      names !== 'all' && (names.has(name) || names.size < maxSingleWatches || largeKinds.has(info.kind))
    if (isSingle) this.#scopes.set(key, names.add(name))
    const result = this.#read(info, namespace, '', isSingle ? `metadata.name=${name}` : '')
    const object = sourceOf(result)?.at(`${namespace}/${name}`)
    return known(result, object === undefined ? [] : [object])
  }

  list(info: ResourceInfo, namespace: string, labelSelector: string): Known {
    const result = this.#read(info, namespace, labelSelector, '')
    return known(result, itemsOf(result))
  }

  ownedBy(info: ResourceInfo, namespace: string, labelSelector: string, uid: string): Known {
    const result = this.#read(info, namespace, labelSelector, '')
    const index = ownerIndexes.get(result) ?? indexByOwner(itemsOf(result))
    ownerIndexes.set(result, index)
    return known(result, index.get(uid) ?? [])
  }

  #read(info: ResourceInfo, namespace: string, labelSelector: string, fieldSelector: string): QueryResult {
    const key = scopeKey(info, namespace)
    const form = metadataOnly.has(info.kind) ? 'metadata' : 'objects'
    const allowPartial = fieldSelector === ''
    const result = this.#watches.read({ info, namespace, labelSelector, fieldSelector, form, allowPartial })
    const error = gapOf(result)
    if (error !== null && !isNotInDump(error)) this.#errors.set(key, error)
    if (labelSelector === '' && fieldSelector === '') this.#scopes.set(key, 'all')
    this.isLoading ||= result.state === 'loading'
    return result
  }
}

function scopeKey(info: ResourceInfo, namespace: string): string {
  return `${resourceKey(info)}|${namespace}`
}

function known(result: QueryResult, objects: readonly KubeObject[]): Known {
  if (result.state === 'loading') return { objects, state: 'loading' }
  return { objects, state: gapOf(result) === null ? 'known' : 'unreadable' }
}

function indexByOwner(objects: readonly KubeObject[]): ReadonlyMap<string, readonly KubeObject[]> {
  const index = new Map<string, KubeObject[]>()
  for (const object of objects)
    for (const owner of listAt(object, 'metadata', 'ownerReferences')) {
      const uid = textAt(owner, 'uid')
      if (index.has(uid)) index.get(uid)?.push(object)
      else index.set(uid, [object])
    }
  return index
}
