import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { notInSnapshotReason } from '#shared/errors/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import {
  type Fields,
  getListError,
  identityOf,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ObjectQuery,
  parseApiVersion,
  type ResourceInfo,
  toRef,
} from '#shared/kube/index.ts'
import { readOrigin } from './origin.ts'
import { type Part, toSortedJson } from './part.ts'

export type DriftQuery = GroupKind &
  Partial<ObjectQuery> & {
    readonly labelSelector?: string
    /** Asks for the workloads of all namespaces, reduced by `reduceWorkload`. */
    readonly isReduced?: boolean
  }

/** Helm releases are not API objects, so they have no group. */
export const helmKind: GroupKind = { group: '', kind: 'HelmRelease' }
export const crdKind: GroupKind = { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition' }

/** The objects of one cluster. Secrets and Helm values arrive masked, and CRDs arrive reduced by `reduceCrd`. */
export interface DriftSource {
  readonly servedApis: ServedResources
  readonly serverVersion: string
  readonly now: number
  read(query: DriftQuery): ObjectListState
  /** The original of an object with embedded Secret data. Never returns a Secret. */
  getUnmasked?(object: KubeObject): KubeObject | undefined
}

export interface ListResult {
  readonly items: readonly KubeObject[]
  /** Why objects may be missing from `items`. Empty if the list is complete. */
  readonly gap: string
}

type Normalizer = (object: KubeObject) => Fields | string

const toJson = (content: Fields | string): string =>
  typeof content === 'string' ? content : toSortedJson(content)

const parts = new WeakMap<Normalizer, WeakMap<KubeObject, Part>>()

/** Reads a source and records what is missing from it. */
export class DriftReader {
  readonly source: DriftSource
  /** Messages by `group/kind`. */
  readonly gaps = new Map<string, string>()
  readonly loadingKinds = new Set<string>()
  /** By `group/kind`: the namespaces that were listed completely, although the kind has a gap. */
  readonly readIn = new Map<string, readonly string[]>()
  readonly #resources: ReadonlyMap<string, ResourceInfo>

  constructor(source: DriftSource) {
    this.source = source
    this.#resources = new Map(source.servedApis.resources.map(info => [`${info.group}/${info.kind}`, info]))
  }

  list(query: DriftQuery): ListResult {
    return this.#record(query, this.source.read(query))
  }

  #record(query: DriftQuery, list: ObjectListState): ListResult {
    if (list.state === 'loading') this.loadingKinds.add(query.kind)
    const isStale = list.state === 'known' && list.staleSince !== null
    const gap = isStale
      ? `The ${query.kind} list is out of date, because its watch was interrupted.`
      : this.#findGap(list, query)
    const key = `${query.group}/${query.kind}`
    // A failure to read one object or namespace says nothing about the rest of the kind.
    if (gap !== '')
      this.gaps.set(query.name || query.namespace || query.labelSelector ? `${key} ${gap}` : key, gap)
    return { items: isStale ? [] : itemsOf(list), gap }
  }

  /** Lists a namespaced kind, and records the namespaces in which a partial list is conclusive. */
  listNamespaced(query: DriftQuery): readonly KubeObject[] {
    const list = this.#limitToExported(this.source.read(query), query)
    if (list.state === 'known' && list.staleSince === null && list.readIn)
      this.readIn.set(`${query.group}/${query.kind}`, list.readIn)
    return this.#record(query, list).items
  }

  /** Why an object of this kind may exist although it was not listed. Empty if the kind was listed completely. */
  getGap({ group, kind }: GroupKind, namespace = ''): string {
    const key = `${group}/${kind}`
    if (this.readIn.get(key)?.includes(namespace)) return ''
    if (this.gaps.has(key) || this.#resources.has(key) || group === '' || group.endsWith('.k8s.io'))
      return this.gaps.get(key) ?? ''
    const { failedGroups, mayLackCrds, assumeComplete } = this.source.servedApis
    if (failedGroups.has(group)) return `API discovery failed for ${group}.`
    return mayLackCrds && !assumeComplete ? this.getGap(crdKind) : ''
  }

  toPart(object: KubeObject, normalize: Normalizer): Part {
    const cache = getOrCreate(parts, normalize, () => new WeakMap<KubeObject, Part>())
    const cached = cache.get(object)
    if (cached !== undefined) return cached
    const { kind } = object
    const { namespace, name } = identityOf(object)
    const { group, version } = parseApiVersion(object.apiVersion)
    const info = this.#resources.get(`${group}/${kind}`)
    const unmasked = this.source.getUnmasked?.(object)
    const part: Part = {
      link: { kind, namespace, name, ref: info ? toRef({ ...info, version }, namespace, name) : null },
      json: toJson(normalize(object)),
      origin: readOrigin(object),
      ...(unmasked && { unmaskedJson: toJson(normalize(unmasked)) }),
    }
    // Discovery can add the kind while the source is being read, and the link is then incomplete.
    if (info !== undefined) cache.set(object, part)
    return part
  }

  /** An export counts as cluster-wide only if it spans namespaces and comes with the list of Namespaces. */
  #limitToExported(list: ObjectListState, { kind }: GroupKind): ObjectListState {
    const { mayLackCrds, assumeComplete } = this.source.servedApis
    if (!mayLackCrds || assumeComplete || list.state !== 'known' || list.partialError) return list
    const readIn = [...new Set(list.items.map(({ metadata }) => metadata.namespace ?? ''))]
    if (readIn.length > 1 && this.source.read({ group: '', kind: 'Namespace' }).state === 'known') return list
    const message = `The snapshot may not include the ${kind} objects of every namespace.`
    return { ...list, readIn, partialError: { kind: 'gone', reason: notInSnapshotReason, message } }
  }

  #findGap(list: ObjectListState, { kind }: GroupKind): string {
    const { mayLackCrds, assumeComplete } = this.source.servedApis
    if (list.state === 'loading') return `Loading ${kind} objects…`
    if (list.state === 'notServed' && mayLackCrds && !assumeComplete)
      return `The snapshot has no ${kind} objects.`
    return getListError(list)?.message ?? ''
  }
}
