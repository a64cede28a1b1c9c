import { createHash } from 'node:crypto'
import { at } from '#shared/kube/index.ts'
import { readSchemaFile } from '../schemas.ts'
import { type SnapshotStore, type StoredObject, type StoredResource, unpack } from '../store/index.ts'
import { type ColumnDefinition, createRowPrinter, toText } from '../tables/index.ts'
import { buildCustomGroups, buildCustomResources } from './custom.ts'
import type { GroupDiscovery, ResourceDiscovery } from './discovery.ts'
import {
  buildInferredGroups,
  buildInferredResource,
  type ExtraKinds,
  mergeGroups,
  noExtraKinds,
  omitHiddenResources,
} from './inferred.ts'
import type { ServedResource } from './served.ts'

const crdResource: StoredResource = {
  group: 'apiextensions.k8s.io',
  resource: 'customresourcedefinitions',
}

interface CatalogState {
  readonly groups: readonly GroupDiscovery[]
  readonly resources: ReadonlyMap<string, ServedResource>
  readonly etags: { readonly core: string; readonly named: string }
  readonly crdRevision: string
  readonly crdsByGroup: ReadonlyMap<string, readonly StoredObject[]>
}

/** The built-in API groups, as captured from a real server. */
export function readBuiltInGroups(): readonly GroupDiscovery[] {
  return readSchemaFile('discovery.json.gz') as readonly GroupDiscovery[]
}

/** The resources that the simulator serves: the built-in kinds, plus those defined by CRDs in the store. */
export class Catalog {
  readonly #store: SnapshotStore
  readonly #extraKinds: ExtraKinds
  readonly #builtInGroups: readonly GroupDiscovery[]
  readonly #columns: ReadonlyMap<string, readonly ColumnDefinition[]>
  readonly #unsubscribe: () => void
  #state: CatalogState | null = null

  constructor(store: SnapshotStore, extraKinds: ExtraKinds = noExtraKinds) {
    this.#store = store
    this.#extraKinds = extraKinds
    this.#builtInGroups = omitHiddenResources(readBuiltInGroups(), extraKinds)
    this.#columns = new Map(
      Object.entries(readSchemaFile('columns.json.gz') as Record<string, ColumnDefinition[]>),
    )
    this.#unsubscribe = store.collection(crdResource).subscribe(() => {
      this.#state = null
    })
  }

  /** Groups in discovery order. The core group has no name. */
  get groups(): readonly GroupDiscovery[] {
    return this.#getState().groups
  }

  /** ETags of the core and named-group discovery documents. */
  get etags(): CatalogState['etags'] {
    return this.#getState().etags
  }

  find(group: string, version: string, resource: string): ServedResource | null {
    return this.#getState().resources.get(`${group}/${version}/${resource}`) ?? null
  }

  getCrds(group: string): readonly StoredObject[] {
    return this.#getState().crdsByGroup.get(group) ?? []
  }

  /** Changes whenever a CRD changes. */
  get crdRevision(): string {
    return this.#getState().crdRevision
  }

  close(): void {
    this.#unsubscribe()
  }

  #getState(): CatalogState {
    this.#state ??= this.#build()
    return this.#state
  }

  #build(): CatalogState {
    const storedCrds = this.#store.collection(crdResource).listStored()
    const crds = storedCrds.map(unpack)
    const groups = mergeGroups([
      ...this.#builtInGroups,
      ...buildCustomGroups(crds),
      ...buildInferredGroups(this.#extraKinds.inferred),
    ])
    const resources = new Map<string, ServedResource>()
    for (const group of this.#builtInGroups)
      for (const version of group.versions)
        for (const resource of version.resources) {
          const served = this.#toServedResource(group.metadata.name ?? '', version.version, resource)
          resources.set(`${served.group}/${served.version}/${served.resource}`, served)
        }
    // Every kind has the same Name column, so reuse the one for ConfigMaps.
    const [nameColumn] = this.#columns.get('/v1/configmaps') ?? []
    if (nameColumn !== undefined) {
      for (const served of buildCustomResources(crds, nameColumn))
        resources.set(`${served.group}/${served.version}/${served.resource}`, served)
      for (const kind of this.#extraKinds.inferred) {
        const served = buildInferredResource(kind, nameColumn, this.#findColumns(kind))
        resources.set(`${served.group}/${served.version}/${served.resource}`, served)
      }
    }
    const isCore = (group: GroupDiscovery): boolean => (group.metadata.name ?? '') === ''
    const etags = {
      core: computeEtag(groups.filter(isCore)),
      named: computeEtag(groups.filter(group => !isCore(group))),
    }
    const crdsByGroup = Map.groupBy(storedCrds, (_crd, index) => toText(at(crds[index], 'spec', 'group')))
    return { groups, resources, etags, crdsByGroup, crdRevision: String(++buildCount) }
  }

  /** Returns a built-in kind's columns from any known version, since older versions use the same ones. */
  #findColumns({ group, resource }: StoredResource): readonly ColumnDefinition[] | null {
    for (const [key, columns] of this.#columns)
      if (key.startsWith(`${group}/`) && key.endsWith(`/${resource}`)) return columns
    return null
  }

  #toServedResource(group: string, version: string, resource: ResourceDiscovery): ServedResource {
    const columns = this.#columns.get(`${group}/${version}/${resource.resource}`) ?? []
    return {
      group,
      version,
      resource: resource.resource,
      kind: resource.responseKind.kind,
      namespaced: resource.scope === 'Namespaced',
      verbs: resource.verbs,
      subresources: (resource.subresources ?? []).map(({ subresource }) => subresource),
      columns,
      print: createRowPrinter(group, resource.resource, columns),
      selectableFields: selectableFieldsByResource.get(`${group}/${resource.resource}`) ?? [],
      isCustom: false,
    }
  }
}

/** Gives each catalog build a unique `crdRevision`. */
let buildCount = 0

function computeEtag(groups: readonly GroupDiscovery[]): string {
  return `"${createHash('sha512').update(JSON.stringify(groups)).digest('hex').toUpperCase()}"`
}

const involvedObjectFields = [
  'kind',
  'namespace',
  'name',
  'uid',
  'apiVersion',
  'resourceVersion',
  'fieldPath',
]

/** From the field label conversions of kubernetes/pkg/apis/.../v1/conversion.go. */
const selectableFieldsByResource: ReadonlyMap<string, readonly string[]> = new Map([
  [
    '/pods',
    [
      'spec.nodeName',
      'spec.restartPolicy',
      'spec.schedulerName',
      'spec.serviceAccountName',
      'spec.hostNetwork',
      'status.phase',
      'status.podIP',
      'status.podIPs',
      'status.nominatedNodeName',
    ],
  ],
  [
    '/events',
    [
      ...involvedObjectFields.map(field => `involvedObject.${field}`),
      'reason',
      'reportingComponent',
      'source',
      'type',
    ],
  ],
  ['/nodes', ['spec.unschedulable']],
  ['/namespaces', ['status.phase']],
  ['/secrets', ['type']],
  ['/services', ['spec.clusterIP', 'spec.type']],
  ['/replicationcontrollers', ['status.replicas']],
  ['apps/replicasets', ['status.replicas']],
  ['batch/jobs', ['status.successful']],
])
