import type { MergeSchema } from '#shared/diff/index.ts'
import { type KubeObject, type ManagedFieldsEntry, withoutManagedFields } from '#shared/kube/index.ts'
import { unionFields, withFields, withManagedFields } from './owners.ts'
import { diffFields } from './walk.ts'

/**
 * Reassigns to their original managers the fields that `manager` took over and whose values match `original`
 * again. Returns `object` unchanged if there are no such fields.
 */
export function restoreManagers(
  object: KubeObject,
  original: KubeObject,
  manager: string,
  shape: MergeSchema,
): KubeObject {
  const entries = object.metadata.managedFields ?? []
  const originalEntries = (original.metadata.managedFields ?? []).filter(
    entry => entry.subresource !== 'status',
  )
  const isByManager = (entry: ManagedFieldsEntry): boolean => entry.manager === manager
  const { added, modified } = diffFields(withoutManagedFields(original), withoutManagedFields(object), shape)
  const acquired = unionFields(entries.filter(isByManager))
    .difference(unionFields(originalEntries.filter(isByManager)))
    .difference(added.union(modified))
  const restored = originalEntries.flatMap(entry =>
    withFields(entry, unionFields([entry]).intersection(acquired)),
  )
  if (restored.length === 0) return object
  const remaining = entries.flatMap(entry =>
    isByManager(entry) ? withFields(entry, unionFields([entry]).difference(acquired)) : entry,
  )
  const groups = [...Map.groupBy([...remaining, ...restored], getEntryKey).values()]
  return withManagedFields(
    object,
    groups.flatMap(group => withFields(group[0] ?? {}, unionFields(group))),
  )
}

/** The API server keeps one Apply entry per manager, and one Update entry per manager and API version. */
function getEntryKey({ manager, operation, subresource = '', apiVersion }: ManagedFieldsEntry): string {
  return JSON.stringify([manager, operation, subresource, operation === 'Apply' ? '' : apiVersion])
}
