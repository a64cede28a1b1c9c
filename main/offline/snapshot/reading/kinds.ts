import { builtInGroups } from '#main/offline/simulator/catalog/catalog.ts'

export interface KnownKind {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly resource: string
  readonly namespaced: boolean
}

/** An index of the built-in kinds. */
export class BuiltInKinds {
  readonly #exact = new Map<string, KnownKind>()
  readonly #anyVersion = new Map<string, KnownKind>()
  readonly #anyGroup = new Map<string, KnownKind>()
  readonly #spellings = new Map<string, string>()

  constructor() {
    for (const { metadata, versions } of builtInGroups())
      for (const { version, resources } of versions)
        for (const { resource, responseKind, scope } of resources) {
          const group = metadata.name ?? ''
          const { kind } = responseKind
          const known = { group, version, kind, resource, namespaced: scope === 'Namespaced' }
          this.#spellings.set(`${group}/${kind.toLowerCase()}`, kind)
          this.#exact.set(`${group}/${version}/${kind}`, known)
          if (!this.#anyVersion.has(`${group}/${kind}`)) this.#anyVersion.set(`${group}/${kind}`, known)
          if (!this.#anyGroup.has(kind)) this.#anyGroup.set(kind, known)
        }
  }

  find(group: string, version: string, kind: string): KnownKind | null {
    return this.#exact.get(`${group}/${version}/${kind}`) ?? null
  }

  /** The correct capitalization of a built-in kind. Other kinds are returned unchanged. */
  spelling(group: string, kind: string): string {
    return this.#spellings.get(`${group}/${kind.toLowerCase()}`) ?? kind
  }

  /** Looks up a kind regardless of its version. */
  inAnyVersion(group: string, kind: string): KnownKind | null {
    return this.#anyVersion.get(`${group}/${kind}`) ?? null
  }

  /** Returns the plural and scope of a Kubernetes kind whose group or version is not served here. */
  elsewhere(group: string, kind: string): Pick<KnownKind, 'resource' | 'namespaced'> | null {
    const isUpstream = group === '' || !group.includes('.') || group.endsWith('.k8s.io')
    if (!isUpstream) return null
    const further = furtherKinds.get(kind)
    if (further !== undefined) return further
    return movedGroups.has(group) ? (this.#anyGroup.get(kind) ?? null) : null
  }
}

/** Groups whose kinds are served from another group. */
const movedGroups = new Set(['extensions', 'events.k8s.io'])

const cluster = (resource: string) => ({ resource, namespaced: false })
const namespaced = (resource: string) => ({ resource, namespaced: true })

/** Kubernetes kinds that were removed or are not in the bundled discovery data. */
const furtherKinds: ReadonlyMap<string, Pick<KnownKind, 'resource' | 'namespaced'>> = new Map([
  ['APIService', cluster('apiservices')],
  ['CertificateSigningRequest', cluster('certificatesigningrequests')],
  ['ClusterTrustBundle', cluster('clustertrustbundles')],
  ['ComponentStatus', cluster('componentstatuses')],
  ['DeviceClass', cluster('deviceclasses')],
  ['FlowSchema', cluster('flowschemas')],
  ['NodeMetrics', cluster('nodes')],
  ['PodCertificateRequest', namespaced('podcertificaterequests')],
  ['PodMetrics', namespaced('pods')],
  ['PodPreset', namespaced('podpresets')],
  ['PodSecurityPolicy', cluster('podsecuritypolicies')],
  ['PriorityLevelConfiguration', cluster('prioritylevelconfigurations')],
  ['ResourceClaim', namespaced('resourceclaims')],
  ['ResourceClaimTemplate', namespaced('resourceclaimtemplates')],
  ['ResourceSlice', cluster('resourceslices')],
  ['RuntimeClass', cluster('runtimeclasses')],
  ['StorageVersion', cluster('storageversions')],
  ['StorageVersionMigration', cluster('storageversionmigrations')],
])
