import { itemsOf, type KubeObject, type ObjectListState, parseApiVersion } from '#shared/kube/index.ts'
import { type OverlayQuery, type ParsedQuery, parseQuery } from './query.ts'

/** A planned write. `before` is null for a new object, and `after` for a deleted one. */
export interface ObjectChange {
  readonly before: KubeObject | null
  readonly after: KubeObject | null
  /** An eviction respects PodDisruptionBudgets, and an orphaning deletion keeps the object's dependents. */
  readonly removal?: 'evict' | 'orphan'
}

export interface OverlayOptions {
  /** Turns an unreadable list into a partial list of the planned objects, so that they can still be checked. */
  readonly keepPlanned?: boolean
}

interface KindEntry {
  /** By `namespace/name`. */
  readonly changes: Map<string, ObjectChange>
  /** By the cluster's list, then by query. Null means that the list is unchanged. */
  results: WeakMap<ObjectListState, Map<string, ObjectListState | null>>
}

/** Sources create these states on every read, so results are cached under one instance of each. */
const loading: ObjectListState = { state: 'loading' }
const notServed: ObjectListState = { state: 'notServed' }

const kindKeyOf = ({ apiVersion, kind }: KubeObject): string => `${parseApiVersion(apiVersion).group}/${kind}`
const keyOf = ({ metadata }: KubeObject): string => `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`

/** Planned changes, indexed by kind. Objects keep the API version in which they were planned. */
export class Overlay {
  readonly #byKind = new Map<string, KindEntry>()
  readonly #byObject = new Map<string, ObjectChange>()
  #changes: readonly ObjectChange[] | null = null

  constructor(changes: readonly ObjectChange[]) {
    for (const change of changes) this.add(change)
  }

  /** One net change for each object, in the order of first writes. Omits objects created and then deleted. */
  get changes(): readonly ObjectChange[] {
    this.#changes ??= [...this.#byObject.values()].filter(({ before, after }) => (after ?? before) !== null)
    return this.#changes
  }

  /** Adds a later write in constant time. Cached results for other kinds stay valid. */
  add(change: ObjectChange): void {
    const object = change.after ?? change.before
    if (object === null) return
    const kindKey = kindKeyOf(object)
    // Each object with only a `generateName` is a different object.
    const key = object.metadata?.name ? keyOf(object) : String(this.#byObject.size)
    const entry: KindEntry = this.#byKind.get(kindKey) ?? { changes: new Map(), results: new WeakMap() }
    const earlier = entry.changes.get(key)
    const netChange = earlier === undefined ? change : { ...change, before: earlier.before }
    entry.changes.set(key, netChange)
    entry.results = new WeakMap()
    this.#byKind.set(kindKey, entry)
    this.#byObject.set(`${kindKey}/${key}`, netChange)
    this.#changes = null
  }

  /**
   * Returns the result of `query` after the changes, or `list` itself if no change concerns it. A loading,
   * unreadable or partial list stays so, unless the query names a changed object. A kind that is not served
   * counts as empty, because its CRD may be planned too.
   */
  apply(list: ObjectListState, query: OverlayQuery, { keepPlanned }: OverlayOptions = {}): ObjectListState {
    const entry = this.#byKind.get(`${query.group}/${query.kind}`)
    if (entry === undefined) return list
    const isMergeable = list.state === 'known' || (list.state === 'unreadable' && keepPlanned)
    const base = isMergeable ? list : list.state === 'notServed' ? notServed : loading
    const results = entry.results.get(base) ?? new Map<string, ObjectListState | null>()
    entry.results.set(base, results)
    const key = [query.namespace, query.name, query.labelSelector, query.fieldSelector].join('\n')
    if (!results.has(key)) {
      const parsed = parseQuery(query)
      results.set(key, parsed && mergeList(base, entry.changes, parsed))
    }
    return results.get(key) ?? list
  }

  /** Returns objects of any kinds as they are on one side of the changes, even if `objects` lacks a changed one. */
  getObjects(objects: readonly KubeObject[], side: 'before' | 'after'): readonly KubeObject[] {
    return [
      ...objects.filter(object => !this.#byKind.get(kindKeyOf(object))?.changes.has(keyOf(object))),
      ...this.changes.flatMap(change => change[side] ?? []),
    ]
  }
}

function mergeList(
  list: ObjectListState,
  changes: ReadonlyMap<string, ObjectChange>,
  { namespace, name, matches }: ParsedQuery,
): ObjectListState | null {
  const select = (candidates: readonly ObjectChange[]): readonly KubeObject[] =>
    candidates
      .map(({ after }) => after)
      .filter((after): after is KubeObject => after !== null && matches(after))
  const namedChange = changes.get(`${namespace}/${name}`)
  if (namedChange !== undefined) return { state: 'known', staleSince: null, items: select([namedChange]) }
  if (list.state === 'loading' || (namespace !== '' && name !== '')) return null
  const unchanged = itemsOf(list).filter(object => !changes.has(keyOf(object)))
  const planned = select([...changes.values()])
  if (planned.length === 0 && unchanged.length === itemsOf(list).length) return null
  if (list.state === 'unreadable')
    return { state: 'known', staleSince: null, items: planned, partialError: list.error }
  return { staleSince: null, ...list, state: 'known', items: [...unchanged, ...planned] }
}
