import { defineSummaryStore, KindWatch, type KindWatchOptions } from '#main/cluster/live/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, parseApiVersion, toManifestRef } from '#shared/kube/index.ts'
import type { OwnerResolver } from '#shared/policy/audit/owners.ts'
import type { AuditedObject } from '#shared/policy/audit/types.ts'

/** Kinds whose audit results are attributed to their controller, mapped to their API group. */
const ownedKinds = new Map(Object.entries({ Pod: '', ReplicaSet: 'apps', Job: 'batch' }))
const loadTimeoutMs = 10_000

const isOwnedKind = ({ apiVersion, kind }: AuditedObject): boolean =>
  ownedKinds.has(kind) && (apiVersion === '' || parseApiVersion(apiVersion).group === ownedKinds.get(kind))

/** Stores the owner as a string, so that unrelated updates compare equal. */
const storeFactory = defineSummaryStore('metadata', ({ object }) => {
  const owner = object && mainOwner(object)
  return owner?.isController ? `${owner.kind.group}/${owner.kind.kind}/${owner.name}` : null
})

/** Remembers owners so that results stay attributed after a Pod is deleted. */
const lastOwners = new WeakMap<AuditedObject, AuditedObject>()

type OwnerIndexOptions = Omit<KindWatchOptions, 'onChange'> &
  Readonly<{ clock: Clock; onChange?: () => void }>

/** Finds owners up to two levels up (Pod, ReplicaSet, Deployment). Falls back to the object itself. */
export class OwnerIndex {
  readonly #options: OwnerIndexOptions
  readonly #kindWatches = new Map<string, KindWatch<string>>()
  readonly #loaded = Promise.withResolvers<void>()
  #isClosed = false

  constructor(options: OwnerIndexOptions) {
    this.#options = options
  }

  /** Starts the metadata watches if any of the objects can have an owner, and waits for the first lists. */
  async load(objects: readonly AuditedObject[], namespace?: string): Promise<void> {
    const inScope = objects.filter(object => (namespace ?? object.namespace) === object.namespace)
    if (this.#isClosed || !inScope.some(isOwnedKind)) return
    if (this.#kindWatches.size > 0) return this.#loaded.promise
    const onChange = (): void => {
      const isLoading = this.#kindWatches
        .values()
        .some(watch => watch.getStatus().state === 'loading' || watch.isFallbackLoading)
      if (!isLoading && this.#kindWatches.size === ownedKinds.size) this.#loaded.resolve()
      this.#options.onChange?.()
    }
    const query = { storeFactory, ...(namespace && { namespace }) }
    for (const [kind, group] of ownedKinds)
      this.#kindWatches.set(kind, new KindWatch({ ...this.#options, onChange }, { ...query, group, kind }))
    onChange()
    const timer = this.#options.clock.after(loadTimeoutMs, this.#loaded.resolve)
    await this.#loaded.promise
    timer.cancel()
  }

  readonly ownerOf: OwnerResolver = object => {
    const owner = this.#controllerOf(this.#controllerOf(lastOwners.get(object) ?? object))
    if (owner !== object) lastOwners.set(object, owner)
    return owner
  }

  async ownersOf(objects: readonly KubeObject[]): Promise<readonly AuditedObject[]> {
    await this.load(objects.filter(mainOwner).map(toManifestRef))
    return objects.map(object => this.ownerOf(toManifestRef(object)))
  }

  close(): void {
    this.#isClosed = true
    this.#loaded.resolve()
    for (const watch of this.#kindWatches.values()) watch.close()
  }

  #controllerOf(object: AuditedObject): AuditedObject {
    if (!isOwnedKind(object)) return object
    const key = `${object.namespace}/${object.name}`
    const store = this.#kindWatches.get(object.kind)?.stores.find(({ summaries }) => summaries.has(key))
    const [group = '', kind = '', name = ''] = store?.summaries.get(key)?.split('/') ?? []
    const info = store && this.#options.api.findKind(group, kind)
    // Ignore Nodes, which own static Pods, and owners that could form a cycle.
    if (!info?.namespaced || kind === 'Pod' || (object.kind !== 'Pod' && ownedKinds.get(kind) === group))
      return object
    return { apiVersion: apiVersionOf(info), kind, namespace: object.namespace, name }
  }
}
