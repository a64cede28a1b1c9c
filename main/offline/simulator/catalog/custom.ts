import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { buildCustomTable, type ColumnDefinition, toText, withNameCell } from '../tables/index.ts'
import type { GroupDiscovery, ResourceDiscovery } from './discovery.ts'
import type { ServedResource } from './served.ts'

const verbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch']

interface CustomVersion {
  readonly crd: KubeObject
  readonly group: string
  readonly version: string
  /** The `spec.versions` entry. */
  readonly versionSpec: unknown
}

function getServedVersions(crds: readonly KubeObject[]): readonly CustomVersion[] {
  return crds.flatMap(crd =>
    listAt(crd, 'spec', 'versions')
      .filter(versionSpec => at(versionSpec, 'served') === true)
      .map(versionSpec => ({
        crd,
        group: toText(at(crd, 'spec', 'group')),
        version: toText(at(versionSpec, 'name')),
        versionSpec,
      })),
  )
}

/** Returns the groups defined by CRDs, with versions in order of preference. */
export function buildCustomGroups(crds: readonly KubeObject[]): readonly GroupDiscovery[] {
  const groups = Map.groupBy(getServedVersions(crds), ({ group }) => group)
  return [...groups].map(([name, servedVersions]) => ({
    metadata: { name },
    versions: [...Map.groupBy(servedVersions, ({ version }) => version)]
      .sort(([a], [b]) => getVersionPriority(b) - getVersionPriority(a) || (a < b ? -1 : 1))
      .map(([version, served]) => ({
        version,
        resources: served.map(toResourceDiscovery),
        freshness: 'Current',
      })),
  }))
}

/** `v2` before `v1` before `v1beta1` before `v1alpha1`; other names last. */
function getVersionPriority(version: string): number {
  const match = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version)
  if (match === null) return -1
  const [, major, stage, minor] = match
  const base = stage === undefined ? 3e9 : stage === 'beta' ? 2e9 : 1e9
  return base + Number(major) * 1e4 + Number(minor ?? 0)
}

function toResourceDiscovery({ crd, group, version, versionSpec }: CustomVersion): ResourceDiscovery {
  const names = at(crd, 'spec', 'names')
  const kind = toText(at(names, 'kind'))
  const responseKind = { group, version, kind }
  const getNames = (field: string): readonly string[] => listAt(names, field).map(name => toText(name))
  const subresources = subresourcesOf(versionSpec).map(subresource => ({
    subresource,
    responseKind:
      subresource === 'scale' ? { group: 'autoscaling', version: 'v1', kind: 'Scale' } : responseKind,
    verbs: ['get', 'patch', 'update'],
  }))
  const shortNames = getNames('shortNames')
  const categories = getNames('categories')
  return {
    resource: toText(at(names, 'plural')),
    responseKind,
    scope: at(crd, 'spec', 'scope') === 'Namespaced' ? 'Namespaced' : 'Cluster',
    singularResource: toText(at(names, 'singular'), kind.toLowerCase()),
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
    ...(subresources.length === 0 ? {} : { subresources }),
  }
}

function subresourcesOf(versionSpec: unknown): readonly string[] {
  return ['status', 'scale'].filter(name => at(versionSpec, 'subresources', name) !== undefined)
}

export function buildCustomResources(
  crds: readonly KubeObject[],
  nameColumn: ColumnDefinition,
): readonly ServedResource[] {
  return getServedVersions(crds).map(({ crd, group, version, versionSpec }) => {
    const table = buildCustomTable(versionSpec, nameColumn)
    return {
      group,
      version,
      resource: toText(at(crd, 'spec', 'names', 'plural')),
      kind: toText(at(crd, 'spec', 'names', 'kind')),
      namespaced: at(crd, 'spec', 'scope') === 'Namespaced',
      verbs,
      subresources: subresourcesOf(versionSpec),
      columns: table.columns,
      print: withNameCell(table.print),
      selectableFields: listAt(versionSpec, 'selectableFields').map(field =>
        toText(at(field, 'jsonPath')).replace(/^\./, ''),
      ),
      isCustom: true,
    }
  })
}
