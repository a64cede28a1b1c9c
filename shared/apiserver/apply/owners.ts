import type { MergeSchema } from '#shared/diff/index.ts'
import type { FieldPath, KubeObject, ManagedFieldsEntry } from '#shared/kube/index.ts'
import { FieldSet, fieldSetFromPaths, parseFieldSet, serializeFieldSet } from './fieldSet.ts'
import type { ApplyConflict } from './predict.ts'
import { toFieldSet } from './walk.ts'

/** Returns a function that lists the managers of a path or its descendants. */
export function createManagerLookup({ metadata }: KubeObject): (path: FieldPath) => readonly string[] {
  const entries = (metadata.managedFields ?? []).map(({ manager = '', fieldsV1 }) => ({
    manager,
    set: parseFieldSet(fieldsV1),
  }))
  const hasPath = (set: FieldSet | undefined, path: FieldPath): boolean =>
    path.reduce((inner, element) => inner?.child(element)?.children, set) !== undefined
  return path => [...new Set(entries.filter(({ set }) => hasPath(set, path)).map(({ manager }) => manager))]
}

/** Whether the entry is the manager's server-side apply to the main resource. */
export function isAppliedBy(entry: ManagedFieldsEntry, manager: string): boolean {
  return entry.manager === manager && entry.operation === 'Apply' && (entry.subresource ?? '') === ''
}

/** Returns the union of the entries' fields. */
export function unionFields(entries: readonly ManagedFieldsEntry[]): FieldSet {
  return entries.reduce((union, { fieldsV1 }) => union.union(parseFieldSet(fieldsV1)), new FieldSet())
}

/** For `flatMap`: replaces the entry's fields, or drops the entry if `fields` is empty. */
export function withFields(entry: ManagedFieldsEntry, fields: FieldSet): readonly ManagedFieldsEntry[] {
  return fields.isEmpty ? [] : [{ ...entry, fieldsV1: serializeFieldSet(fields) }]
}

export function withManagedFields(
  object: KubeObject,
  managedFields: readonly ManagedFieldsEntry[],
): KubeObject {
  return { ...object, metadata: { ...object.metadata, managedFields } }
}

/** Removes fields from a manager. Returns the same object if the manager owns none of them. */
export function releaseFields(object: KubeObject, manager: string, paths: readonly FieldPath[]): KubeObject {
  if (!paths.some(path => createManagerLookup(object)(path).includes(manager))) return object
  const entries = (object.metadata.managedFields ?? []).flatMap(entry =>
    entry.manager === manager
      ? withFields(entry, unionFields([entry]).recursiveDifference(fieldSetFromPaths(paths)))
      : entry,
  )
  return withManagedFields(object, entries)
}

/** Returns the leaf fields that a manager owns through server-side apply, excluding list keys. */
export function getAppliedFields({ metadata }: KubeObject, manager: string): readonly FieldPath[] {
  const entries = metadata.managedFields ?? []
  const allFields = unionFields(entries)
  const isLeaf = (path: FieldPath): boolean =>
    path.reduce<FieldSet | undefined>((set, element) => set?.child(element)?.children, allFields)?.isEmpty ===
    true
  return unionFields(entries.filter(entry => isAppliedBy(entry, manager)))
    .paths()
    .filter(path => isLeaf(path) && !isListKeyField(path))
}

function isListKeyField(path: FieldPath): boolean {
  const item = path.at(-2)
  return typeof item === 'object' && 'key' in item && item.key.some(([name]) => name === path.at(-1))
}

/** Fields that a manager drops from its manifest, but that stay because other managers own them too. */
export function findRetainedFields(
  live: KubeObject,
  manifest: KubeObject,
  manager: string,
  schema: MergeSchema,
): readonly ApplyConflict[] {
  const managersAt = createManagerLookup(live)
  const sharedFields = getAppliedFields(live, manager)
    .map(path => ({ path, managers: managersAt(path).filter(other => other !== manager) }))
    .filter(({ managers }) => managers.length > 0)
  if (sharedFields.length === 0) return []
  const manifestFields = toFieldSet(manifest, schema)
  return sharedFields.filter(({ path }) => !manifestFields.has(path))
}
