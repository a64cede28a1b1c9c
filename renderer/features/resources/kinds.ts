import { kindInfo, navGroups } from '#shared/kinds/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

export interface KindGroup {
  /** `Workloads`, …, or the API group of custom kinds. */
  readonly title: string
  readonly kinds: readonly ResourceInfo[]
}

/** Returns the unversioned key used in the settings, such as `apps/deployments` or `/pods`. */
export function kindKey({ group, resource }: { readonly group: string; readonly resource: string }): string {
  return `${group}/${resource}`
}

function isListable(kind: ResourceInfo): boolean {
  return kind.verbs.includes('list')
}

/** Listable kinds in their preferred version, grouped for the navigation. */
export function groupKinds(resources: readonly ResourceInfo[]): readonly KindGroup[] {
  const groups = new Map<string, ResourceInfo[]>(navGroups.map(title => [title, []]))
  const customs = new Map<string, ResourceInfo[]>()
  for (const kind of preferredKinds(resources)) {
    const title = kindInfo(kind).navGroup
    const list = title === undefined ? customs.get(kind.group) : groups.get(title)
    if (list === undefined) customs.set(kind.group, [kind])
    else list.push(kind)
  }
  const custom = [...customs].sort(([a], [b]) => (a < b ? -1 : 1))
  return [...groups, ...custom]
    .map(([title, kinds]) => ({ title, kinds: kinds.sort(byPlace) }))
    .filter(({ kinds }) => kinds.length > 0)
}

/** Returns each listable kind once, in its preferred version if it has one. */
export function preferredKinds(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const kinds = new Map<string, ResourceInfo>()
  for (const kind of resources) {
    if (!isListable(kind)) continue
    const other = kinds.get(kindKey(kind))
    if (other === undefined || (kind.preferred && !other.preferred)) kinds.set(kindKey(kind), kind)
  }
  return [...kinds.values()]
}

function byPlace(a: ResourceInfo, b: ResourceInfo): number {
  return kindInfo(a).navOrder - kindInfo(b).navOrder || (a.kind < b.kind ? -1 : 1)
}

/** Matches a search text against a kind's plural, name, group and short names. */
export function kindMatches(kind: ResourceInfo, text: string): boolean {
  const wanted = text.trim().toLowerCase()
  return (
    wanted === '' ||
    kind.resource.includes(wanted) ||
    kind.kind.toLowerCase().includes(wanted) ||
    kind.group.includes(wanted) ||
    kind.shortNames.includes(wanted)
  )
}
