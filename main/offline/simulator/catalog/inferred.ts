import type { StoredResource } from '../store/index.ts'
import { buildCustomTable, type ColumnDefinition, createRowPrinter, withNameCell } from '../tables/index.ts'
import type { GroupDiscovery, ResourceDiscovery, VersionDiscovery } from './discovery.ts'
import type { ServedResource } from './served.ts'

/** A kind with no built-in definition or CRD, inferred from its objects. */
export interface InferredKind extends StoredResource {
  readonly version: string
  readonly kind: string
  readonly namespaced: boolean
  /** The storage key. Each version is stored separately, because versions can have different fields. */
  readonly storageResource: StoredResource
}

/** Adjustments to the catalog, based on the objects in the store. */
export interface ExtraKinds {
  readonly inferred: readonly InferredKind[]
  /** Built-in `group/version/resource` keys to hide, because all their objects use another version. */
  readonly hidden: ReadonlySet<string>
}

export const noExtraKinds: ExtraKinds = { inferred: [], hidden: new Set() }

const readOnlyVerbs = ['get', 'list', 'watch']

export function omitHiddenResources(
  groups: readonly GroupDiscovery[],
  { hidden }: ExtraKinds,
): readonly GroupDiscovery[] {
  if (hidden.size === 0) return groups
  return groups.map(group => ({
    ...group,
    versions: group.versions.map(entry => ({
      ...entry,
      resources: entry.resources.filter(
        ({ resource }) => !hidden.has(`${group.metadata.name ?? ''}/${entry.version}/${resource}`),
      ),
    })),
  }))
}

export function buildInferredGroups(kinds: readonly InferredKind[]): readonly GroupDiscovery[] {
  return kinds.map(({ group, version, kind, resource, namespaced }) => {
    const discovery: ResourceDiscovery = {
      resource,
      responseKind: { group, version, kind },
      scope: namespaced ? 'Namespaced' : 'Cluster',
      singularResource: kind.toLowerCase(),
      // A plan can delete the objects of a snapshot, but metrics are never stored.
      verbs: group === 'metrics.k8s.io' ? readOnlyVerbs : ['delete', ...readOnlyVerbs],
    }
    return {
      metadata: group === '' ? {} : { name: group },
      versions: [{ version, freshness: 'Current', resources: [discovery] }],
    }
  })
}

/** Merges groups with the same name, preserving the order of versions and resources. */
export function mergeGroups(groups: readonly GroupDiscovery[]): readonly GroupDiscovery[] {
  const merged = new Map<string, GroupDiscovery>()
  for (const group of groups) {
    const name = group.metadata.name ?? ''
    const existing = merged.get(name)
    if (existing === undefined) merged.set(name, group)
    else merged.set(name, { ...existing, versions: mergeVersions(existing.versions, group.versions) })
  }
  return [...merged.values()]
}

function mergeVersions(
  existing: readonly VersionDiscovery[],
  added: readonly VersionDiscovery[],
): readonly VersionDiscovery[] {
  const merged = new Map(existing.map(entry => [entry.version, entry]))
  for (const entry of added) {
    const current = merged.get(entry.version)
    if (current === undefined) {
      merged.set(entry.version, entry)
      continue
    }
    const names = new Set(current.resources.map(({ resource }) => resource))
    const newResources = entry.resources.filter(({ resource }) => !names.has(resource))
    merged.set(entry.version, { ...current, resources: [...current.resources, ...newResources] })
  }
  return [...merged.values()]
}

/** @param columns the kind's columns from another version, or null if unknown */
export function buildInferredResource(
  kind: InferredKind,
  nameColumn: ColumnDefinition,
  columns: readonly ColumnDefinition[] | null,
): ServedResource {
  const { group, version, resource, namespaced, storageResource } = kind
  const table = buildCustomTable({}, nameColumn)
  return {
    group,
    version,
    resource,
    storageResource,
    kind: kind.kind,
    namespaced,
    verbs: readOnlyVerbs,
    subresources: [],
    columns: columns ?? table.columns,
    print: columns === null ? withNameCell(table.print) : createRowPrinter(group, resource, columns),
    selectableFields: [],
    isCustom: true,
  }
}
