import { kindInfo, navGroups } from '#shared/kinds/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

export interface KindGroup {
  /** A built-in category such as `Workloads`, or the API group for custom kinds. */
  readonly title: string
  readonly kinds: readonly ResourceInfo[]
}

/** Returns the unversioned key used in the settings, such as `apps/deployments` or `/pods`. */
export function kindKey({ group, resource }: { readonly group: string; readonly resource: string }): string {
  return `${group}/${resource}`
}

/** Listable kinds in their preferred version, grouped for the navigation. */
export function groupKinds(resources: readonly ResourceInfo[]): readonly KindGroup[] {
  const groups = new Map<string, ResourceInfo[]>(navGroups.map(title => [title, []]))
  const customGroups = new Map<string, ResourceInfo[]>()
  for (const kind of getPreferredKinds(resources)) {
    const title = kindInfo(kind).navGroup
    const list = title === undefined ? customGroups.get(kind.group) : groups.get(title)
    if (list === undefined) customGroups.set(kind.group, [kind])
    else list.push(kind)
  }
  const custom = [...customGroups].sort(([a], [b]) => (a < b ? -1 : 1))
  return [...groups, ...custom]
    .map(([title, kinds]) => ({ title, kinds: kinds.sort(byNavOrder) }))
    .filter(({ kinds }) => kinds.length > 0)
}

/** Returns each listable kind once, in its preferred version if it has one. */
export function getPreferredKinds(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const kinds = new Map<string, ResourceInfo>()
  for (const kind of resources) {
    if (!kind.verbs.includes('list')) continue
    const existing = kinds.get(kindKey(kind))
    if (existing === undefined || (kind.preferred && !existing.preferred)) kinds.set(kindKey(kind), kind)
  }
  return [...kinds.values()]
}

function byNavOrder(a: ResourceInfo, b: ResourceInfo): number {
  return kindInfo(a).navOrder - kindInfo(b).navOrder || (a.kind < b.kind ? -1 : 1)
}

/** Matches a search text against a kind's plural, name, group and short names. */
export function kindMatches(kind: ResourceInfo, text: string): boolean {
  const query = text.trim().toLowerCase()
  return (
    query === '' ||
    kind.resource.includes(query) ||
    kind.kind.toLowerCase().includes(query) ||
    kind.group.includes(query) ||
    kind.shortNames.includes(query)
  )
}
