import type { Shape } from '#shared/diff/index.ts'
import { isEqual, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { type FieldSet, readFieldSet } from './fieldSet.ts'
import { isAppliedBy, managersOf } from './owners.ts'
import { type ApplyConflict, predictApply } from './predict.ts'
import { differenceOf, isGranularMap, itemsOf } from './walk.ts'

interface Wish {
  readonly live: KubeObject
  /** The whole object as it is to be. */
  readonly wanted: KubeObject
  readonly manager: string
  readonly shape: Shape
}

/**
 * The least that a manager has to apply for an object to be as wanted: what differs, and what it applied before.
 * Null where no such apply does it: an apply removes nothing that another manager has too, and puts no item
 * between those that it does not name.
 */
export function configurationFor({ live, wanted, manager, shape }: Wish): KubeObject | null {
  const { added, modified } = differenceOf(withoutManagedFields(live), withoutManagedFields(wanted), shape)
  const own = readFieldSet(live.metadata.managedFields?.find(entry => isAppliedBy(entry, manager))?.fieldsV1)
  const { metadata, ...fields } = extracted(
    wanted,
    own.union(added).union(modified),
    shape,
  ) as Partial<KubeObject>
  const { name, namespace } = live.metadata
  const applied = {
    apiVersion: live.apiVersion,
    kind: live.kind,
    metadata: { name, ...(namespace === undefined ? {} : { namespace }), ...metadata },
    ...fields,
  }
  const { object } = predictApply({ live, applied, manager, shape, force: true, now: '' })
  return isEqual(withoutManagedFields(object), withoutManagedFields(wanted)) ? applied : null
}

/** Fields of other managers that are changed or removed when the object is put as it is wanted. */
export function conflictsOfUpdate({ live, wanted, manager, shape }: Wish): readonly ApplyConflict[] {
  const { modified, removed } = differenceOf(withoutManagedFields(live), withoutManagedFields(wanted), shape)
  const touched = modified.union(removed)
  const managersAt = managersOf(live)
  return touched
    .paths()
    .filter(path => !touched.has(path.slice(0, -1)))
    .map(path => ({ path, managers: managersAt(path).filter(each => each !== manager) }))
    .filter(({ managers }) => managers.length > 0)
}

/** The parts of a value that a set names, items in their order and with their keys. */
function extracted(value: unknown, set: FieldSet, shape: Shape, keys: readonly string[] = []): unknown {
  const items = Array.isArray(value) ? itemsOf(value, shape) : null
  if (items !== null) {
    const pairing = shape.appliedPairing()
    return [...items.values()].flatMap(item => {
      const below = set.child(item.element)?.below
      if (below === undefined) return []
      return [extracted(item.value, below, shape.item(), pairing.type === 'map' ? pairing.keys : [])]
    })
  }
  if (!isGranularMap(value, shape)) return value
  const fields = Object.entries(value).flatMap(([name, field]) => {
    const below = set.child(name)?.below
    if (below !== undefined) return [[name, extracted(field, below, shape.field(name))]]
    return keys.includes(name) ? [[name, field]] : []
  })
  return Object.fromEntries(fields)
}
