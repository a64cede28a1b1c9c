import type { ApiClient } from '#main/cluster/api/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { containsValues, isInInventory, type Manager } from '#shared/gitops/index.ts'
import {
  deliveryGroups,
  type FluxReference,
  getFluxSource,
  type ManagedBy,
  managedBy,
  namespaceOf,
} from '#shared/kinds/index.ts'
import {
  dnsSubdomainErrors,
  isSet,
  type KubeObject,
  parseApiVersion,
  textAt,
  toRef,
} from '#shared/kube/index.ts'

/** Null if the request failed. */
type Matches = readonly KubeObject[] | null

const defaultArgoNamespace = 'argocd'

/** Finds the managers of objects, and reads each manager and source once. */
export class ManagerReader {
  readonly #api: ApiClient
  readonly #signal: AbortSignal
  readonly #reads = new Map<string, Promise<Matches>>()

  constructor(api: ApiClient, signal: AbortSignal) {
    this.#api = api
    this.#signal = signal
  }

  /** Returns null if no tool manages the object. @throws AppError `cancelled` */
  async find(object: KubeObject): Promise<Manager | null> {
    const manager = await this.#findDirect(object)
    if (!manager?.object || !containsValues(manager)) return manager
    return { ...manager, parent: await this.#findDirect(manager.object) }
  }

  async #findDirect(managed: KubeObject): Promise<Manager | null> {
    const owner = managedBy(managed)
    if (owner === null) return null
    const base: Manager = { ...owner, ...identify(owner, managed), object: null }
    if (owner.kind === 'release') return base
    const group = deliveryGroups[owner.kind]
    let matches = await this.#read(group, base)
    // A user who cannot list all Applications may be able to read this one.
    for (const namespace of base.namespace === '' ? [defaultArgoNamespace, namespaceOf(managed)] : []) {
      const found = matches ?? (await this.#read(group, { ...base, namespace }))
      if (found?.length) matches = found
    }
    const local = (matches ?? []).filter(item => !isSet(item, 'spec', 'kubeConfig'))
    const object = local.find(item => local.length === 1 || isInInventory({ ...base, object: item }, managed))
    if (object === undefined) return { ...base, isUnreadable: matches === null }
    const reference = owner.kind === 'Kustomization' ? getFluxSource(object) : null
    const sources = reference && (await this.#read('source.toolkit.fluxcd.io', reference))
    return { ...base, namespace: namespaceOf(object), object, source: sources?.[0] ?? null }
  }

  #read(group: string, { kind, namespace, name }: FluxReference): Promise<Matches> {
    return getOrCreate(this.#reads, [group, kind, namespace, name].join('/'), async () => {
      const [api, signal] = [this.#api, this.#signal]
      const info = api.findKind(group, kind)
      const { failures } = api.discovery.get()
      if (info === null)
        return failures.some(item => parseApiVersion(item.groupVersion).group === group) ? null : []
      // The names come from annotations, which can contain anything.
      if ([name, namespace || name].some(text => dnsSubdomainErrors(text).length > 0)) return []
      try {
        if (namespace !== '') return [await api.get(toRef(info, namespace, name), signal)]
        return (await api.list(info, { fieldSelector: `metadata.name=${name}`, signal })).items
      } catch (error) {
        if (!isAppError(error) || isCanceled(error)) throw error
        return error.body.status === 404 ? [] : null
      }
    })
  }
}

function identify({ kind, name }: ManagedBy, managed: KubeObject): Pick<Manager, 'namespace' | 'name'> {
  if (kind === 'release') return { namespace: '', name }
  if (kind !== 'Application')
    return { namespace: textAt(managed, 'metadata', 'labels', `${deliveryGroups[kind]}/namespace`), name }
  // Outside Argo CD's own namespace, an Application is tracked as `namespace_name`.
  const separator = name.indexOf('_')
  return { namespace: name.slice(0, Math.max(0, separator)), name: name.slice(separator + 1) }
}
