import {
  type FieldOwner,
  type FieldPath,
  formatPath,
  type KubeObject,
  readOwnedFields,
} from '#shared/kube/index.ts'

/** A managedFields entry with formatted paths. */
export interface ManagerEntry {
  readonly key: string
  readonly owner: FieldOwner
  readonly paths: readonly string[]
}

export interface SharedField {
  readonly path: string
  readonly managers: readonly string[]
}

export interface FieldOwnership {
  /** Latest write first. */
  readonly entries: readonly ManagerEntry[]
  /** Fields owned by several managers. Applying a different value causes a conflict. */
  readonly shared: readonly SharedField[]
}

/** Summarizes an object's managedFields for display. */
export function getFieldOwnership(object: KubeObject): FieldOwnership {
  const ownedFields = readOwnedFields(object)
  const entries = ownedFields
    .map(({ owner, paths }, index) => ({
      key: `${index} ${owner.manager}`,
      owner,
      paths: getLeafPaths(paths).map(formatPath),
    }))
    .sort((a, b) => (b.owner.time ?? 0) - (a.owner.time ?? 0))
  const managersByPath = new Map<string, Set<string>>()
  for (const { owner, paths } of entries) {
    for (const path of paths) {
      const names = managersByPath.get(path) ?? new Set()
      names.add(managerName(owner))
      managersByPath.set(path, names)
    }
  }
  const shared = [...managersByPath]
    .filter(([, names]) => names.size > 1)
    .map(([path, names]) => ({ path, managers: [...names] }))
  return { entries, shared }
}

/** Includes the subresource, because writes through it count as a separate owner. */
export function managerName(owner: FieldOwner): string {
  return owner.subresource === '' ? owner.manager : `${owner.manager} (${owner.subresource})`
}

/** Omits paths that are ancestors of other owned paths. */
function getLeafPaths(paths: readonly FieldPath[]): readonly FieldPath[] {
  const ancestors = new Set<string>()
  for (const path of paths)
    for (let length = path.length - 1; length > 0; length--) {
      const ancestor = formatPath(path.slice(0, length))
      if (ancestors.has(ancestor)) break
      ancestors.add(ancestor)
    }
  return paths.filter(path => !ancestors.has(formatPath(path)))
}
