import { withSchemaDefaults } from '#shared/apiserver/schema/defaults.ts'
import type { StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  objectsAt,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { getChildSchema } from './constraints.ts'

/** Whether the object was written with the CRD's current defaults, which stores them. */
export function hasStoredDefaults(object: Fields, crd: Fields): boolean {
  if (at(crd, 'metadata', 'generation') === 1) return true
  const specWrites = objectsAt(crd, 'metadata', 'managedFields').filter(entry =>
    at(entry, 'fieldsV1', 'f:spec', 'f:versions'),
  )
  return (
    specWrites.length > 0 &&
    objectsAt(object, 'metadata', 'managedFields').some(({ time }) =>
      specWrites.every(entry => stringOf(time) > (textAt(entry, 'time') || stringOf(time))),
    )
  )
}

/**
 * Removes the values that equal a changed default and that no field manager owns. The API server adds
 * defaults on every read, so these values may not be in etcd.
 * @param owners The `fieldsV1` nodes for `value`. A manager's ownership is not followed into lists.
 */
export function withoutChangedDefaults(
  value: unknown,
  old: StructuralSchema | null | undefined,
  next: StructuralSchema | null | undefined,
  owners: readonly unknown[],
): unknown {
  if (!old) return value
  if (Array.isArray(value)) return value.map(item => withoutChangedDefaults(item, old.items, next?.items, []))
  if (!isMapping(value)) return value
  const entries = Object.entries(value).flatMap(([name, field]) => {
    const [from, to] = [getChildSchema(old, name), next && getChildSchema(next, name)]
    const fieldOwners = owners.flatMap(owner => fieldsOf(owner)[`f:${name}`] ?? [])
    const isOldDefault =
      from?.default !== undefined &&
      !isEqual(from.default, to?.default) &&
      old.properties.get(name) &&
      isEqual(field, withSchemaDefaults(from.default, from))
    return isOldDefault && fieldOwners.length === 0
      ? []
      : [[name, withoutChangedDefaults(field, from, to, fieldOwners)]]
  })
  return Object.fromEntries(entries)
}
