import type { MergeSchema } from '#shared/diff/index.ts'
import { FieldSet } from './fieldSet.ts'
import { toFieldSet, withoutFields } from './walk.ts'

/**
 * Removes fields that the applier set previously and no manager owns now. Source: structured-merge-diff,
 * merge/update.go, prune.
 * @param previous The applier's previous fields.
 * @param ownedSets Every manager's fields after this apply, including the applier's.
 */
export function pruneUnowned(
  merged: unknown,
  previous: FieldSet,
  ownedSets: readonly FieldSet[],
  shape: MergeSchema,
): unknown {
  if (previous.isEmpty) return merged
  const withAncestors = (set: FieldSet): FieldSet => withDeclaredAncestors(set, shape)
  const allFields = withAncestors(toFieldSet(merged, shape))
  const stillOwned = ownedSets.reduce((union, set) => union.union(set), new FieldSet())
  let pruned = withoutFields(merged, withAncestors(previous), shape)
  // Add back fields that are still owned.
  const removed = allFields
    .difference(withAncestors(toFieldSet(pruned, shape)))
    .difference(withAncestors(stillOwned))
  pruned = withoutFields(merged, removed, shape)
  // Add back unowned fields too. The applier can remove only fields that it owned.
  const toRemove = allFields
    .difference(withAncestors(toFieldSet(pruned, shape)))
    .intersection(withAncestors(previous))
  return withoutFields(merged, toRemove, shape)
}

/** Adds each member's schema-declared ancestors to the set. Source: fieldpath/set.go. */
function withDeclaredAncestors(set: FieldSet, shape: MergeSchema): FieldSet {
  const nodes = new Map(
    [...set.nodes].map(([key, node]) => {
      const { element, children } = node
      const isField = typeof element === 'string'
      const childShape = isField ? shape.field(element) : shape.item()
      const isDeclared = isField && shape.hasField(element)
      return [
        key,
        {
          ...node,
          isMember: node.isMember || isDeclared,
          children: withDeclaredAncestors(children, childShape),
        },
      ] as const
    }),
  )
  return new FieldSet(nodes)
}
