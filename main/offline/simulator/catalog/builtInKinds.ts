import type { GroupVersionKind } from '#shared/kube/index.ts'
import { readBuiltInGroups } from './catalog.ts'

export interface KnownKind extends GroupVersionKind {
  readonly resource: string
  readonly namespaced: boolean
}

export class BuiltInKinds {
  readonly #byGvk = new Map<string, KnownKind>()
  readonly #byGroupKind = new Map<string, KnownKind>()
  readonly #byKind = new Map<string, KnownKind>()
  readonly #byName = new Map<string, KnownKind>()
  readonly #canonicalNames = new Map<string, string>()

  constructor() {
    for (const { metadata, versions } of readBuiltInGroups())
      for (const { version, resources } of versions)
        for (const { resource, responseKind, scope } of resources) {
          const group = metadata.name ?? ''
          const { kind } = responseKind
          const entry = { group, version, kind, resource, namespaced: scope === 'Namespaced' }
          this.#canonicalNames.set(`${group}/${kind.toLowerCase()}`, kind)
          this.#byGvk.set(`${group}/${version}/${kind}`, entry)
          if (!this.#byGroupKind.has(`${group}/${kind}`)) this.#byGroupKind.set(`${group}/${kind}`, entry)
          if (!this.#byKind.has(kind)) this.#byKind.set(kind, entry)
        }
    for (const entry of this.#byKind.values())
      this.#byName.set(entry.resource, entry).set(entry.kind.toLowerCase(), entry)
  }

  find(group: string, version: string, kind: string): KnownKind | null {
    return this.#byGvk.get(`${group}/${version}/${kind}`) ?? null
  }

  /** Finds a kind by its singular or plural in any case, optionally within one group. */
  findByName(name: string, group?: string): KnownKind | null {
    const entry = this.#byName.get(name.toLowerCase()) ?? null
    return entry === null || group === undefined ? entry : this.findInAnyVersion(group, entry.kind)
  }

  /** The correct capitalization of a built-in kind. Other kinds are returned unchanged. */
  canonicalName(group: string, kind: string): string {
    return this.#canonicalNames.get(`${group}/${kind.toLowerCase()}`) ?? kind
  }

  findInAnyVersion(group: string, kind: string): KnownKind | null {
    return this.#byGroupKind.get(`${group}/${kind}`) ?? null
  }

  /** Returns the plural and scope of a Kubernetes kind that is missing from the bundled discovery data. */
  findUnserved(group: string, kind: string): Pick<KnownKind, 'resource' | 'namespaced'> | null {
    const isUpstream = !group.includes('.') || group.endsWith('.k8s.io')
    if (!isUpstream) return null
    const extra = extraKinds.get(kind)
    if (extra !== undefined) return extra
    return movedGroups.has(group) ? (this.#byKind.get(kind) ?? null) : null
  }
}

/** Groups whose kinds are served from another group. */
const movedGroups = new Set(['extensions', 'events.k8s.io'])

const clusterScoped = (resource: string) => ({ resource, namespaced: false })
const namespaced = (resource: string) => ({ resource, namespaced: true })

/** Kubernetes kinds that were removed or are not in the bundled discovery data. */
const extraKinds: ReadonlyMap<string, Pick<KnownKind, 'resource' | 'namespaced'>> = new Map([
  ['APIService', clusterScoped('apiservices')],
  ['CertificateSigningRequest', clusterScoped('certificatesigningrequests')],
  ['ClusterTrustBundle', clusterScoped('clustertrustbundles')],
  ['ComponentStatus', clusterScoped('componentstatuses')],
  ['DeviceClass', clusterScoped('deviceclasses')],
  ['FlowSchema', clusterScoped('flowschemas')],
  ['NodeMetrics', clusterScoped('nodes')],
  ['PodCertificateRequest', namespaced('podcertificaterequests')],
  ['PodMetrics', namespaced('pods')],
  ['PodPreset', namespaced('podpresets')],
  ['PodSecurityPolicy', clusterScoped('podsecuritypolicies')],
  ['PriorityLevelConfiguration', clusterScoped('prioritylevelconfigurations')],
  ['ResourceClaim', namespaced('resourceclaims')],
  ['ResourceClaimTemplate', namespaced('resourceclaimtemplates')],
  ['ResourceSlice', clusterScoped('resourceslices')],
  ['RuntimeClass', clusterScoped('runtimeclasses')],
  ['StorageVersion', clusterScoped('storageversions')],
  ['StorageVersionMigration', clusterScoped('storageversionmigrations')],
])
