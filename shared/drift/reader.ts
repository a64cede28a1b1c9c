import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { getOrCreate } from '#shared/async/index.ts'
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
import { type Part, toSortedJson } from './part.ts'

export type DriftQuery = GroupKind & Partial<ObjectQuery> & { readonly labelSelector?: string }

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
  readonly #resources: ReadonlyMap<string, ResourceInfo>

  constructor(source: DriftSource) {
    this.source = source
    this.#resources = new Map(source.servedApis.resources.map(info => [`${info.group}/${info.kind}`, info]))
  }

  list(query: DriftQuery): ListResult {
    const list = this.source.read(query)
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

  /** Why an object of this kind may exist although it was not listed. Empty if the kind was listed completely. */
  getGap({ group, kind }: GroupKind): string {
    const key = `${group}/${kind}`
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
      ...(unmasked && { unmaskedJson: toJson(normalize(unmasked)) }),
    }
    // Discovery can add the kind while the source is being read, and the link is then incomplete.
    if (info !== undefined) cache.set(object, part)
    return part
  }

  #findGap(list: ObjectListState, { kind }: GroupKind): string {
    const { mayLackCrds, assumeComplete } = this.source.servedApis
    if (list.state === 'loading') return `Loading ${kind} objects…`
    if (list.state === 'notServed' && mayLackCrds && !assumeComplete)
      return `The snapshot has no ${kind} objects.`
    return getListError(list)?.message ?? ''
  }
}
