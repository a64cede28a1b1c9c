import type { MergeSchema } from '#shared/diff/index.ts'
import { isEqual, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { type FieldSet, parseFieldSet } from './fieldSet.ts'
import { createManagerLookup, isAppliedBy } from './owners.ts'
import { type ApplyConflict, predictApply } from './predict.ts'
import { diffFields, indexListItems, isGranularMap } from './walk.ts'

interface EditRequest {
  readonly live: KubeObject
  /** The complete desired object. */
  readonly desired: KubeObject
  readonly manager: string
  readonly schema: MergeSchema
}

/**
 * Builds the minimal apply configuration that produces `desired`: the changes, plus the fields that the
 * manager already owns. Returns null if apply cannot express the edit, because it cannot remove co-owned
 * fields or insert between items that it omits.
 */
export function buildApplyConfiguration({ live, desired, manager, schema }: EditRequest): KubeObject | null {
  const { added, modified } = diffFields(withoutManagedFields(live), withoutManagedFields(desired), schema)
  const ownedFields = parseFieldSet(
    live.metadata.managedFields?.find(entry => isAppliedBy(entry, manager))?.fieldsV1,
  )
  const { metadata, ...fields } = extractFields(
    desired,
    ownedFields.union(added).union(modified),
    schema,
  ) as Partial<KubeObject>
  const { name, namespace } = live.metadata
  const applied = {
    apiVersion: live.apiVersion,
    kind: live.kind,
    metadata: { name, ...(namespace === undefined ? {} : { namespace }), ...metadata },
    ...fields,
  }
  const { object } = predictApply({ live, applied, manager, schema, force: true, now: '' })
  return isEqual(withoutManagedFields(object), withoutManagedFields(desired)) ? applied : null
}

/** Finds other managers' fields that an update to `desired` would change or remove. */
export function findUpdateConflicts({
  live,
  desired,
  manager,
  schema,
}: EditRequest): readonly ApplyConflict[] {
  const { modified, removed } = diffFields(withoutManagedFields(live), withoutManagedFields(desired), schema)
  const changedFields = modified.union(removed)
  const managersAt = createManagerLookup(live)
  return changedFields
    .paths()
    .filter(path => !changedFields.has(path.slice(0, -1)))
    .map(path => ({ path, managers: managersAt(path).filter(owner => owner !== manager) }))
    .filter(({ managers }) => managers.length > 0)
}

/** Extracts the fields in `set`. List items keep their order and key fields. */
function extractFields(
  value: unknown,
  set: FieldSet,
  schema: MergeSchema,
  keys: readonly string[] = [],
): unknown {
  const items = Array.isArray(value) ? indexListItems(value, schema) : null
  if (items !== null) {
    const listType = schema.applyListType()
    return [...items.values()].flatMap(item => {
      const children = set.child(item.element)?.children
      if (children === undefined) return []
      return [
        extractFields(item.value, children, schema.item(), listType.type === 'map' ? listType.keys : []),
      ]
    })
  }
  if (!isGranularMap(value, schema)) return value
  const fields = Object.entries(value).flatMap(([name, field]) => {
    const children = set.child(name)?.children
    if (children !== undefined) return [[name, extractFields(field, children, schema.field(name))]]
    return keys.includes(name) ? [[name, field]] : []
  })
  return Object.fromEntries(fields)
}
