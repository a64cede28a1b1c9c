import type { FieldPath, KubeObject, ManagedFieldsEntry } from '../kube/index.ts'
import { FieldSet, printFieldSet, readFieldSet, setOf } from './fieldSet.ts'

/** Tells who manages a place of an object, or anything below it. Nobody manages what the server counts by itself. */
export function managersOf({ metadata }: KubeObject): (path: FieldPath) => readonly string[] {
  const entries = (metadata.managedFields ?? []).map(({ manager = '', fieldsV1 }) => ({
    manager,
    set: readFieldSet(fieldsV1),
  }))
  const has = (set: FieldSet | undefined, path: FieldPath): boolean =>
    path.reduce((inner, element) => inner?.child(element)?.below, set) !== undefined
  return path => [...new Set(entries.filter(({ set }) => has(set, path)).map(({ manager }) => manager))]
}

/** Whether an entry is what a manager applied to the object itself. */
export function isAppliedBy(entry: ManagedFieldsEntry, manager: string): boolean {
  return entry.manager === manager && entry.operation === 'Apply' && (entry.subresource ?? '') === ''
}

/** The object of which a manager has these places no more; the same object where it has none of them. */
export function released(object: KubeObject, manager: string, paths: readonly FieldPath[]): KubeObject {
  if (!paths.some(path => managersOf(object)(path).includes(manager))) return object
  const managedFields = (object.metadata.managedFields ?? []).flatMap(entry => {
    if (entry.manager !== manager) return [entry]
    const left = readFieldSet(entry.fieldsV1).withoutBelow(setOf(paths))
    return left.isEmpty ? [] : [{ ...entry, fieldsV1: printFieldSet(left) }]
  })
  return { ...object, metadata: { ...object.metadata, managedFields } }
}

/** The manager under which kubectl applies on the client's side. Source: kubectl, pkg/cmd/apply. */
export const clientSideManager = 'kubectl-client-side-apply'
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * The object with what client-side apply set given to the one who applies from now on, so that fields left out
 * of the next apply go away. The same object where client-side apply owns nothing.
 * Source: client-go, util/csaupgrade/upgrade.go.
 */
export function migratedFromClientSide(object: KubeObject, manager: string): KubeObject {
  const entries = object.metadata.managedFields ?? []
  const isClientSide = (entry: ManagedFieldsEntry): boolean =>
    entry.manager === clientSideManager && entry.operation === 'Update' && (entry.subresource ?? '') === ''
  const theirs = entries.filter(isClientSide)
  const [first] = theirs
  if (first === undefined) return object
  const isOwn = (entry: ManagedFieldsEntry): boolean => isAppliedBy(entry, manager)
  const own = entries.find(isOwn)
  const given = [...theirs, ...(own === undefined ? [] : [own])]
    .map(entry => readFieldSet(entry.fieldsV1))
    .reduce((union, set) => union.union(set), new FieldSet())
  const annotation = readFieldSet({
    'f:metadata': { 'f:annotations': { '.': {}, [`f:${lastApplied}`]: {} } },
  })
  const migrated: ManagedFieldsEntry = {
    ...(own ?? first),
    manager,
    operation: 'Apply',
    fieldsV1: printFieldSet(given.difference(annotation)),
  }
  const left = entries.filter(entry => !isClientSide(entry) && !isOwn(entry))
  return { ...object, metadata: { ...object.metadata, managedFields: [migrated, ...left] } }
}
