import type { MergeSchema } from '#shared/diff/index.ts'
import {
  compareNames,
  type FieldOwner,
  type FieldPath,
  isEqual,
  type KubeObject,
  type ManagedFieldsEntry,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import { FieldSet, fieldSetFromPaths, parseFieldSet, serializeFieldSet } from './fieldSet.ts'
import { pruneUnowned } from './prune.ts'
import { diffFields, mergeApplied, toFieldSet } from './walk.ts'

interface WriteRequest {
  /** Null if the object does not exist. */
  readonly live: KubeObject | null
  readonly manager: string
  /** The kind's merge schema, including metadata. */
  readonly schema: MergeSchema
  /** RFC 3339, with second precision. */
  readonly now: string
  /** Empty for the main resource. */
  readonly subresource?: string
}

export interface ApplyRequest extends WriteRequest {
  readonly applied: KubeObject
  /** Takes ownership of conflicting fields. */
  readonly force: boolean
}

export interface UpdateRequest extends WriteRequest {
  readonly updated: KubeObject
}

/** A field that the apply would change but other managers own. */
export interface ApplyConflict {
  readonly path: FieldPath
  readonly managers: readonly string[]
}

/**
 * Predicts a server-side apply, before defaulting and admission. On conflicts (409), returns the live object.
 * Source: structured-merge-diff, merge/update.go, Apply.
 */
export function predictApply(request: ApplyRequest): {
  readonly object: KubeObject
  readonly conflicts: readonly ApplyConflict[]
} {
  const { live, applied, manager, schema, now, force } = request
  const before = withoutManagedFields(live ?? createEmptyObject(applied))
  const config = withoutManagedFields(applied)
  const owners = readOwners(live)
  const identity = {
    manager,
    operation: 'Apply',
    apiVersion: applied.apiVersion,
    subresource: request.subresource ?? '',
  } as const
  const previous = owners.find(owner => isSameOwner(owner, identity))
  const others = owners.filter(owner => !isSameOwner(owner, identity))
  const appliedFields = omitResetFields(toFieldSet(config, schema), request)
  const fields = appliedFields.difference(unmanagedFields)
  const merged = mergeApplied(before, config, schema)
  const ownedSets = [...others.map(owner => owner.fields), appliedFields]
  const content = previous === undefined ? merged : pruneUnowned(merged, previous.fields, ownedSets, schema)
  const difference = diffFields(before, content, schema)
  const changed = omitResetFields(difference.modified.union(difference.added), request)
  const conflicts = findConflicts(others, changed)
  if (conflicts.length > 0 && !force) return { object: live ?? applied, conflicts }
  const remainingOwners = others.map(owner => ({
    ...owner,
    fields: owner.fields.difference(changed).difference(omitResetFields(difference.removed, request)),
  }))
  // If only ownership changes, the timestamp is not updated, and a new manager has no timestamp.
  const isUnchanged = live !== null && isEqual(before, content)
  const currentOwner = { ...identity, fields, time: isUnchanged ? (previous?.time ?? '') : now }
  const allOwners = [...remainingOwners, currentOwner]
  return { object: withOwners(content as KubeObject, allOwners), conflicts: [] }
}

/**
 * Predicts the object and its managed fields after a create, update or patch. Source: structured-merge-diff,
 * merge/update.go, Update.
 */
export function predictUpdate(request: UpdateRequest): KubeObject {
  const { live, updated, manager, schema, now } = request
  const before = withoutManagedFields(live ?? createEmptyObject(updated))
  const content = withoutManagedFields(updated)
  const { added, modified, removed } = diffFields(before, content, schema)
  const changed = omitResetFields(modified.union(added), request)
  const removedFields = omitResetFields(removed, request)
  const owners = readOwners(live)
  const identity = {
    manager,
    operation: 'Update',
    apiVersion: updated.apiVersion,
    subresource: request.subresource ?? '',
  } as const
  const previous = owners.find(owner => isSameOwner(owner, identity))
  const fields = filterOwnable(
    (previous?.fields ?? new FieldSet()).difference(removedFields).union(changed),
    request,
  )
  const others = owners
    .filter(owner => owner !== previous)
    .map(owner => ({ ...owner, fields: owner.fields.difference(changed).difference(removedFields) }))
  const isUntouched = previous !== undefined && filterOwnable(changed, request).isEmpty
  const currentOwner = { ...identity, fields, time: isUntouched ? previous.time : now }
  return withOwners(content as unknown as KubeObject, [...others, currentOwner])
}

/** A parsed `managedFields` entry. */
interface Owner extends Omit<FieldOwner, 'time'> {
  readonly time: string
  readonly fields: FieldSet
}

type OwnerIdentity = Omit<Owner, 'time' | 'fields'>

function isSameOwner(owner: Owner, identity: OwnerIdentity): boolean {
  return (
    owner.manager === identity.manager &&
    owner.operation === identity.operation &&
    owner.subresource === identity.subresource &&
    // Apply entries span API versions, while Update entries are per version.
    (identity.operation === 'Apply' || owner.apiVersion === identity.apiVersion)
  )
}

function readOwners(object: KubeObject | null): readonly Owner[] {
  return (object?.metadata.managedFields ?? []).map(
    ({ manager, operation, apiVersion, subresource, time, fieldsV1 }) => ({
      manager: manager ?? '',
      operation: operation === 'Apply' ? ('Apply' as const) : ('Update' as const),
      ...{ apiVersion: apiVersion ?? '', subresource: subresource ?? '', time: time ?? '' },
      fields: parseFieldSet(fieldsV1),
    }),
  )
}

function createEmptyObject({ apiVersion, kind }: KubeObject): KubeObject {
  return { apiVersion, kind, metadata: {} as KubeObject['metadata'] }
}

/** Sorts entries as the API server does: Apply first, then by time and manager. */
function withOwners(content: KubeObject, owners: readonly Owner[]): KubeObject {
  const entries = owners
    .filter(({ fields }) => !fields.isEmpty)
    .sort(
      (a, b) =>
        compareNames(a.operation, b.operation) ||
        compareNames(a.time, b.time) ||
        compareNames(a.manager, b.manager) ||
        compareNames(a.apiVersion, b.apiVersion) ||
        compareNames(a.subresource, b.subresource),
    )
    .map(
      ({ fields, subresource, time, ...rest }): ManagedFieldsEntry => ({
        ...rest,
        ...(time === '' ? {} : { time }),
        fieldsType: 'FieldsV1',
        fieldsV1: serializeFieldSet(fields),
        ...(subresource === '' ? {} : { subresource }),
      }),
    )
  return { ...content, metadata: { ...content.metadata, managedFields: entries } }
}

function findConflicts(others: readonly Owner[], changed: FieldSet): readonly ApplyConflict[] {
  const conflicts = new Map<string, { path: FieldPath; managers: string[] }>()
  for (const { manager, fields } of others)
    for (const path of fields.intersection(changed).paths()) {
      const key = JSON.stringify(path)
      const existing = conflicts.get(key)
      if (existing === undefined) conflicts.set(key, { path, managers: [manager] })
      else if (!existing.managers.includes(manager)) existing.managers.push(manager)
    }
  return [...conflicts.values()]
}

/** Fields that never have a manager. Source: apimachinery, pkg/util/managedfields/internal/stripmeta.go. */
const unmanagedFields = fieldSetFromPaths([
  ['apiVersion'],
  ['kind'],
  ['metadata'],
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'clusterName',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map(name => ['metadata', name]),
])

function filterOwnable(fields: FieldSet, request: WriteRequest): FieldSet {
  return omitResetFields(fields, request).difference(unmanagedFields)
}

/** A write to the main resource cannot change the status. */
function omitResetFields(fields: FieldSet, { subresource }: WriteRequest): FieldSet {
  return subresource ? fields : fields.recursiveDifference(fieldSetFromPaths([['status']]))
}
