import type { Shape } from '#shared/diff/index.ts'
import { isEqual, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { type FieldSet, readFieldSet } from './fieldSet.ts'
import { isAppliedBy, managersOf } from './owners.ts'
import { type ApplyConflict, predictApply } from './predict.ts'
import { differenceOf, isGranularMap, itemsOf } from './walk.ts'

interface Wish {
  readonly live: KubeObject
  /** The complete desired object. */
  readonly wanted: KubeObject
  readonly manager: string
  readonly shape: Shape
}

/**
 * Builds the minimal apply configuration that produces `desired`: the changes, plus the fields that the
 * manager already owns. Returns null if apply cannot express the edit, because it cannot remove co-owned
 * fields or insert between items that it omits.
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

/** Finds other managers' fields that an update to `desired` would change or remove. */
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

/** Extracts the fields in `set`. List items keep their order and key fields. */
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
