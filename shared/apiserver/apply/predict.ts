import type { Shape } from '#shared/diff/index.ts'
import {
  type FieldPath,
  isEqual,
  type KubeObject,
  type ManagedFieldsEntry,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import { FieldSet, printFieldSet, readFieldSet, setOf } from './fieldSet.ts'
import { prunedOf } from './prune.ts'
import { differenceOf, fieldSetOf, mergedWith } from './walk.ts'

interface Request {
  /** Null if the object does not exist. */
  readonly live: KubeObject | null
  readonly manager: string
  /** The kind's shape, including metadata. */
  readonly shape: Shape
  /** RFC 3339, with second precision. */
  readonly now: string
  /** Empty for the main resource. */
  readonly subresource?: string
  /** Fields that this write cannot change. Defaults to `status` for the main resource. */
  readonly resets?: readonly FieldPath[]
}

export interface ApplyRequest extends Request {
  readonly applied: KubeObject
  /** Takes ownership of conflicting fields. */
  readonly force: boolean
}

export interface UpdateRequest extends Request {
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
  const { live, applied, manager, shape, now, force } = request
  const before = withoutManagedFields(live ?? emptyOf(applied))
  const config = withoutManagedFields(applied)
  const owners = ownersOf(live)
  const self = {
    manager,
    operation: 'Apply',
    apiVersion: applied.apiVersion,
    subresource: request.subresource ?? '',
  } as const
  const last = owners.find(owner => isSelf(owner, self))
  const others = owners.filter(owner => !isSelf(owner, self))
  const written = ignoring(fieldSetOf(config, shape), request)
  const set = written.difference(unowned)
  const merged = mergedWith(before, config, shape)
  const sets = [...others.map(owner => owner.set), written]
  const content = last === undefined ? merged : prunedOf(merged, last.set, sets, shape)
  const difference = differenceOf(before, content, shape)
  const changed = ignoring(difference.modified.union(difference.added), request)
  const conflicts = conflictsOf(others, changed)
  if (conflicts.length > 0 && !force) return { object: live ?? applied, conflicts }
  const left = others.map(owner => ({
    ...owner,
    set: owner.set.difference(changed).difference(ignoring(difference.removed, request)),
  }))
  // An ownership-only change keeps the previous time. A new applier gets none.
  const isUnchanged = live !== null && isEqual(before, content)
  const mine = { ...self, set, time: isUnchanged ? (last?.time ?? '') : now }
  const all = [...left, mine]
  return { object: withOwners(content as KubeObject, all), conflicts: [] }
}

/**
 * Predicts the object and its managed fields after a create, update or patch. Source: structured-merge-diff,
 * merge/update.go, Update.
 */
export function predictUpdate(request: UpdateRequest): KubeObject {
  const { live, updated, manager, shape, now } = request
  const before = withoutManagedFields(live ?? emptyOf(updated))
  const content = withoutManagedFields(updated)
  const { added, modified, removed } = differenceOf(before, content, shape)
  const changed = ignoring(modified.union(added), request)
  const gone = ignoring(removed, request)
  const owners = ownersOf(live)
  const self = {
    manager,
    operation: 'Update',
    apiVersion: updated.apiVersion,
    subresource: request.subresource ?? '',
  } as const
  const own = owners.find(owner => isSelf(owner, self))
  const set = ownable((own?.set ?? new FieldSet()).difference(gone).union(changed), request)
  const others = owners
    .filter(owner => owner !== own)
    .map(owner => ({ ...owner, set: owner.set.difference(changed).difference(gone) }))
  const isUntouched = own !== undefined && ownable(changed, request).isEmpty
  const mine = { ...self, set, time: isUntouched ? own.time : now }
  return withOwners(content as unknown as KubeObject, [...others, mine])
}

interface Owner {
  readonly manager: string
  readonly operation: 'Apply' | 'Update'
  readonly apiVersion: string
  readonly subresource: string
  readonly time: string
  readonly set: FieldSet
}

type Self = Omit<Owner, 'time' | 'set'>

function isSelf(owner: Owner, self: Self): boolean {
  return (
    owner.manager === self.manager &&
    owner.operation === self.operation &&
    owner.subresource === self.subresource &&
    // Apply entries span API versions, while Update entries are per version.
    (self.operation === 'Apply' || owner.apiVersion === self.apiVersion)
  )
}

function ownersOf(object: KubeObject | null): readonly Owner[] {
  return (object?.metadata.managedFields ?? []).map(
    ({ manager, operation, apiVersion, subresource, time, fieldsV1 }) => ({
      manager: manager ?? '',
      operation: operation === 'Apply' ? ('Apply' as const) : ('Update' as const),
      ...{ apiVersion: apiVersion ?? '', subresource: subresource ?? '', time: time ?? '' },
      set: readFieldSet(fieldsV1),
    }),
  )
}

/** The baseline that a create is compared with. */
function emptyOf({ apiVersion, kind }: KubeObject): KubeObject {
  return { apiVersion, kind, metadata: {} as KubeObject['metadata'] }
}

/** Sorts entries as the API server does: Apply first, then by time and manager. */
function withOwners(content: KubeObject, owners: readonly Owner[]): KubeObject {
  const entries = owners
    .filter(({ set }) => !set.isEmpty)
    .sort(
      (a, b) =>
        compared(a.operation, b.operation) ||
        compared(a.time, b.time) ||
        compared(a.manager, b.manager) ||
        compared(a.apiVersion, b.apiVersion) ||
        compared(a.subresource, b.subresource),
    )
    .map(
      ({ set, subresource, time, ...rest }): ManagedFieldsEntry => ({
        ...rest,
        ...(time === '' ? {} : { time }),
        fieldsType: 'FieldsV1',
        fieldsV1: printFieldSet(set),
        ...(subresource === '' ? {} : { subresource }),
      }),
    )
  return { ...content, metadata: { ...content.metadata, managedFields: entries } }
}

const compared = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1)

function conflictsOf(others: readonly Owner[], changed: FieldSet): readonly ApplyConflict[] {
  const found = new Map<string, { path: FieldPath; managers: string[] }>()
  for (const { manager, set } of others)
    for (const path of set.intersection(changed).paths()) {
      const key = JSON.stringify(path)
      const known = found.get(key)
      if (known === undefined) found.set(key, { path, managers: [manager] })
      else if (!known.managers.includes(manager)) known.managers.push(manager)
    }
  return [...found.values()]
}

/** Fields that never have a manager. Source: apimachinery, pkg/util/managedfields/internal/stripmeta.go. */
const unowned = setOf([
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

function ownable(set: FieldSet, request: Request): FieldSet {
  return ignoring(set, request).difference(unowned)
}

function ignoring(set: FieldSet, { resets, subresource = '' }: Request): FieldSet {
  return set.withoutBelow(setOf(resets ?? (subresource === '' ? [['status']] : [])))
}
