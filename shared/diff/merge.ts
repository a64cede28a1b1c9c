import {
  elementKey,
  type FieldPath,
  type Fields,
  isMapping,
  omitUndefined,
  ownValue,
  type PathElement,
} from '#shared/kube/index.ts'
import { type MergeSchema, unknownSchema } from './mergeSchema.ts'
import { isEquivalentScalar } from './normalize.ts'
import { type ItemPair, pairItems } from './pairing.ts'

/** A path that both sides changed differently. A side is omitted if it has no value there. */
export interface MergeConflict {
  readonly path: FieldPath
  readonly base?: unknown
  readonly mine?: unknown
  readonly theirs?: unknown
}

export interface MergeResult {
  /** Conflicts resolve to `mine`. */
  readonly merged: unknown
  readonly conflicts: readonly MergeConflict[]
}

interface Sides {
  readonly base: unknown
  readonly mine: unknown
  readonly theirs: unknown
}

/** Deeper values are merged atomically, because each level compares its entire subtree. */
const maxDepth = 32

/**
 * Merges two versions of `base`. Maps merge by field, keyed lists by item key, and other values atomically.
 * Quantities and int-or-string fields are compared by value.
 */
export function mergeThreeWay({
  shape = unknownSchema,
  ...sides
}: Sides & { readonly shape?: MergeSchema }): MergeResult {
  const conflicts: MergeConflict[] = []
  const merged = mergeAt(sides, shape, [], conflicts)
  return { merged, conflicts }
}

function mergeAt(sides: Sides, shape: MergeSchema, path: FieldPath, conflicts: MergeConflict[]): unknown {
  const { base, mine, theirs } = sides
  // Compare without the schema first, so that a change from `80` (a port number) to `"80"` (possibly a port
  // name) counts as an edit. That edit is dropped only if the other side changed the value.
  const changedSide = findChangedSide(sides, unknownSchema)
  if (changedSide !== null) return sides[changedSide]
  if (path.length < maxDepth) {
    if (isMapping(mine) && isMapping(theirs) && !shape.isAtomicMap)
      return mergeFields(isMapping(base) ? base : {}, mine, theirs, shape, path, conflicts)
    if (Array.isArray(mine) && Array.isArray(theirs)) {
      const list = mergeItems(Array.isArray(base) ? base : [], mine, theirs, shape, path, conflicts)
      if (list !== null) return list
    }
  }
  const changedByValue = findChangedSide(sides, shape)
  if (changedByValue !== null) return sides[changedByValue]
  conflicts.push({ path, ...omitUndefined({ base, mine, theirs }) })
  return mine
}

/** Returns the side that contains all changes, or null if the sides diverge. */
function findChangedSide({ base, mine, theirs }: Sides, shape: MergeSchema): 'mine' | 'theirs' | null {
  if (isSame(mine, theirs, shape)) return 'mine'
  if (isSame(base, mine, shape)) return 'theirs'
  return isSame(base, theirs, shape) ? 'mine' : null
}

function mergeFields(
  base: Fields,
  mine: Fields,
  theirs: Fields,
  shape: MergeSchema,
  path: FieldPath,
  conflicts: MergeConflict[],
): Fields {
  const merged = new Map<string, unknown>()
  for (const name of new Set([...Object.keys(mine), ...Object.keys(theirs), ...Object.keys(base)])) {
    const sides = { base: ownValue(base, name), mine: ownValue(mine, name), theirs: ownValue(theirs, name) }
    const value = mergeAt(sides, shape.field(name), [...path, name], conflicts)
    if (value !== undefined) merged.set(name, value)
  }
  return Object.fromEntries(merged)
}

/** Returns null for unkeyed lists, which are merged atomically. */
function mergeItems(
  base: readonly unknown[],
  mine: readonly unknown[],
  theirs: readonly unknown[],
  shape: MergeSchema,
  path: FieldPath,
  conflicts: MergeConflict[],
): readonly unknown[] | null {
  const pairing = shape.listType()
  const [baseToMine, baseToTheirs, mineToTheirs] = [
    pairItems(base, mine, pairing),
    pairItems(base, theirs, pairing),
    pairItems(mine, theirs, pairing),
  ]
  if (!baseToMine.isKeyed || !baseToTheirs.isKeyed || !mineToTheirs.isKeyed) return null
  const indexByKey = (list: readonly unknown[], pairs: typeof mineToTheirs.pairs, side: 'from' | 'to') =>
    new Map(
      pairs
        .flatMap(pair => {
          const index = pair[side]
          return index === null ? [] : [{ index, element: pair.element, value: list[index] }]
        })
        .sort((a, b) => a.index - b.index)
        .map(item => [elementKey(item.element), item] as const),
    )
  const baseItems = indexByKey(base, baseToMine.pairs, 'from')
  const myItems = indexByKey(mine, mineToTheirs.pairs, 'from')
  const theirItems = indexByKey(theirs, mineToTheirs.pairs, 'to')
  const itemShape = shape.item()
  return mergeKeyOrder([...myItems.keys()], [...theirItems.keys()], isReordered(baseToMine.pairs)).flatMap(
    key => {
      const element = (myItems.get(key) ?? theirItems.get(key))?.element as PathElement
      const sides = {
        base: baseItems.get(key)?.value,
        mine: myItems.get(key)?.value,
        theirs: theirItems.get(key)?.value,
      }
      const value = mergeAt(sides, itemShape, [...path, element], conflicts)
      return value === undefined ? [] : [value]
    },
  )
}

/** Whether `mine` reordered the items it shares with `base`. */
function isReordered(pairs: readonly ItemPair[]): boolean {
  const baseIndices = pairs.flatMap(({ from, to }) => (from === null || to === null ? [] : [from]))
  return baseIndices.some((from, index) => index > 0 && from < (baseIndices[index - 1] ?? 0))
}

/**
 * Uses the order of `mine` if it was reordered, otherwise that of `theirs`. Keys found only on the other side
 * are inserted after their predecessor.
 */
function mergeKeyOrder(
  mine: readonly string[],
  theirs: readonly string[],
  isMineReordered: boolean,
): readonly string[] {
  const [primary, secondary] = isMineReordered ? [mine, theirs] : [theirs, mine]
  const primaryKeys = new Set(primary)
  const insertions = new Map<string, string[]>()
  let previousKey = ''
  for (const key of secondary) {
    if (primaryKeys.has(key)) previousKey = key
    else if (insertions.get(previousKey)?.push(key) === undefined) insertions.set(previousKey, [key])
  }
  return ['', ...primary].flatMap(key => [...(key === '' ? [] : [key]), ...(insertions.get(key) ?? [])])
}

/** Deep equality. Iterative because the API server accepts nesting that would overflow the stack. */
function isSame(...args: [a: unknown, b: unknown, shape: MergeSchema]): boolean {
  const stack = [args]
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const [a, b, shape] = next
    if (a === b) continue
    if (Array.isArray(a) && Array.isArray(b) && a.length === b.length)
      for (const [index, item] of a.entries()) stack.push([item, b[index], shape.item()])
    else if (isMapping(a) && isMapping(b))
      for (const name of new Set([...Object.keys(a), ...Object.keys(b)]))
        stack.push([ownValue(a, name), ownValue(b, name), shape.field(name)])
    else if (!isEquivalentScalar(a, b, shape)) return false
  }
  return true
}
