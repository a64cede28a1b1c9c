import { type FieldSet, fieldSetFromPaths, parseFieldSet } from '#shared/apiserver/apply/fieldSet.ts'
import { unionFields, withFields } from '#shared/apiserver/apply/owners.ts'
import { toFieldSet } from '#shared/apiserver/apply/walk.ts'
import { valueAt } from '#shared/diff/index.ts'
import {
  apiVersionOf,
  type FieldPath,
  formatPath,
  type KubeObject,
  type ManagedFieldsEntry,
} from '#shared/kube/index.ts'
import { getEntryVersion, type Retirement } from './versions.ts'

/** One object at planning time, keyed by the version through which it was read. */
export type ObjectViews = ReadonlyMap<string, KubeObject>

interface MigratedOwnership {
  /** Null if no entry needs to change. */
  readonly entries: readonly ManagedFieldsEntry[] | null
  /** Owned fields whose path in the storage version is unknown. */
  readonly unmapped: readonly string[]
}

/**
 * Moves `managedFields` entries to the storage version. An update erases all entries if one of them names a
 * version that is removed or lacks a field of the object, so other versions stay only if a webhook converts them.
 */
export function migrateOwnership(
  retirement: Retirement,
  object: KubeObject,
  views: ObjectViews,
): MigratedOwnership {
  const remaining = (retirement.hasWebhook ? retirement.versions : [retirement.storage])
    .map(({ version }) => version)
    .filter(name => name !== retirement.version)
  const isCurrent = (entry: ManagedFieldsEntry): boolean => remaining.includes(getEntryVersion(entry))
  const { managedFields = [] } = object.metadata
  if (managedFields.every(isCurrent)) return { entries: null, unmapped: [] }
  const unmapped = new Set<string>()
  const entries = managedFields.flatMap(entry => {
    if (isCurrent(entry)) return entry
    const mapPath = createPathMapper(retirement, getEntryVersion(entry), object, views)
    const owned = parseFieldSet(entry.fieldsV1)
    const paths = owned.paths().flatMap(path => {
      const mapped = mapPath(path)
      if (mapped === null && isLeaf(owned, path)) unmapped.add(formatPath(path))
      return mapped ?? []
    })
    return withFields({ ...entry, apiVersion: apiVersionOf(retirement.storage) }, fieldSetFromPaths(paths))
  })
  return { entries: mergeDuplicates(entries), unmapped: [...unmapped] }
}

/** The API server keeps only the last entry with the same identity. */
function mergeDuplicates(entries: readonly ManagedFieldsEntry[]): readonly ManagedFieldsEntry[] {
  const oldestFirst = entries.toSorted((a, b) => (a.time ?? '').localeCompare(b.time ?? ''))
  const groups = Map.groupBy(oldestFirst, ({ manager, operation, apiVersion, subresource }) =>
    JSON.stringify([manager, operation, apiVersion, subresource]),
  )
  return [...groups.values()].flatMap(group => withFields(group.at(-1) ?? {}, unionFields(group)))
}

/** The mapper returns a field's paths in the storage version: none if it is gone, or null if unknown. */
function createPathMapper(
  { versions, compatible, storage, hasWebhook }: Retirement,
  version: string,
  object: KubeObject,
  views: ObjectViews,
): (path: FieldPath) => readonly FieldPath[] | null {
  const source = versions.find(entry => entry.version === version)
  if (source !== undefined && compatible.includes(source)) return path => [path]
  const oldView = views.get(version)
  const oldFields = toFieldSet(oldView ?? object, (source ?? storage).mergeSchema)
  const newFields = toFieldSet(object, storage.mergeSchema)
  const moves = findMoves(oldView, oldFields, views.get(storage.version), newFields)
  return path => {
    if (path[0] === 'metadata') return [path]
    if (valueAt(object, path) === undefined) return hasWebhook ? (moves.get(formatPath(path)) ?? null) : []
    const children = childrenAt(newFields, path)
    // The API server gives an atomic value to the owners of its parts. Otherwise, the list keys differ.
    if (children === undefined)
      return prefixesOf(path).some(prefix => isLeaf(newFields, prefix)) ? [path] : null
    // The owner of an atomic value owns all of its parts.
    return isLeaf(oldFields, path) ? [path, ...children.paths().map(child => [...path, ...child])] : [path]
  }
}

/** Finds the fields that a conversion webhook moves: a value that leaves one path and appears at one other. */
function findMoves(
  oldView: unknown,
  oldFields: FieldSet,
  newView: unknown,
  newFields: FieldSet,
): ReadonlyMap<string, readonly FieldPath[]> {
  const groupByValue = (view: unknown, fields: FieldSet, other: unknown): Map<string, FieldPath[]> =>
    Map.groupBy(
      fields.paths().filter(path => isLeaf(fields, path) && valueAt(other, path) === undefined),
      path => JSON.stringify([valueAt(view, path), path.filter(element => typeof element !== 'string')]),
    )
  const moves = new Map<string, readonly FieldPath[]>()
  if (oldView === undefined) return moves
  const added = groupByValue(newView, newFields, oldView)
  for (const [value, [from, ...otherSources]] of groupByValue(oldView, oldFields, newView)) {
    const [to, ...otherTargets] = added.get(value) ?? []
    if (from === undefined || to === undefined || otherSources.length + otherTargets.length > 0) continue
    const newMembers = prefixesOf(to).filter(
      path => newFields.has(path) && valueAt(oldView, path) === undefined,
    )
    moves.set(formatPath(from), newMembers)
  }
  return moves
}

function childrenAt(fields: FieldSet, path: FieldPath): FieldSet | undefined {
  return path.reduce<FieldSet | undefined>((set, element) => set?.child(element)?.children, fields)
}

const isLeaf = (fields: FieldSet, path: FieldPath): boolean => childrenAt(fields, path)?.isEmpty === true

const prefixesOf = (path: FieldPath): readonly FieldPath[] => path.map((_, end) => path.slice(0, end + 1))
