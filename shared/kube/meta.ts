import { at, fieldsOf, listAt, listOf, stringOf } from './access.ts'
import type { KubeObject } from './object.ts'

/** The metadata that admission needs, read defensively. */
export interface ObjectIdentity {
  readonly name: string
  readonly namespace: string
  readonly uid: string
  readonly labels: Readonly<Record<string, string>>
}

export function identityOf(object: KubeObject): ObjectIdentity {
  const metadata = fieldsOf(object.metadata)
  return {
    name: stringOf(metadata.name),
    namespace: stringOf(metadata.namespace),
    uid: stringOf(metadata.uid),
    labels: readLabels(metadata.labels),
  }
}

/** Reads a label map, and ignores values that are not strings. */
export function readLabels(value: unknown): Readonly<Record<string, string>> {
  const labels: Record<string, string> = Object.create(null)
  for (const [key, label] of Object.entries(fieldsOf(value)))
    if (typeof label === 'string') labels[key] = label
  return labels
}

/** A field manager from `managedFields`. */
export interface FieldManager {
  readonly manager: string
  /** The time of the last write in milliseconds since the epoch, or 0. */
  readonly writtenAt: number
}

/** Returns distinct managers, most recent first. Ignores writes to subresources such as status. */
export function getFieldManagers(object: KubeObject): readonly FieldManager[] {
  const latest = new Map<string, FieldManager>()
  for (const entry of listOf(fieldsOf(object.metadata).managedFields)) {
    const fields = fieldsOf(entry)
    const manager = stringOf(fields.manager)
    if (manager === '' || stringOf(fields.subresource) !== '') continue
    const time = Date.parse(stringOf(fields.time)) || 0
    const existing = latest.get(manager)
    if (existing === undefined || existing.writtenAt < time) {
      latest.set(manager, { manager, writtenAt: time })
    }
  }
  return [...latest.values()].sort((a, b) => b.writtenAt - a.writtenAt)
}

export function withoutManagedFields(object: KubeObject): KubeObject {
  const { managedFields: _managedFields, ...metadata } = object.metadata
  return { ...object, metadata }
}

/** Whether `status.conditions` has a condition of this type with status `True`. */
export function hasCondition(object: unknown, type: string): boolean {
  return listAt(object, 'status', 'conditions').some(
    condition => at(condition, 'type') === type && at(condition, 'status') === 'True',
  )
}

export const isPodReady = (pod: KubeObject): boolean => hasCondition(pod, 'Ready')

/** The entry of `status.conditions` with this type, whatever its status. */
export function findCondition(object: unknown, type: string): unknown {
  return listAt(object, 'status', 'conditions').find(condition => at(condition, 'type') === type)
}
