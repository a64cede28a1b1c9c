import {
  elementKey,
  type FieldPath,
  type Fields,
  isMapping,
  ownValue,
  type PathElement,
} from '#shared/kube/index.ts'
import { isRespelt } from './normal.ts'
import { pairItems } from './pairing.ts'
import { type Shape, unknownShape } from './shape.ts'

/** A path that both sides changed differently. A side is omitted if it has no value there. */
export interface MergeConflict {
  readonly path: FieldPath
  readonly base?: unknown
  readonly mine?: unknown
  readonly theirs?: unknown
}

export interface Merged {
  /** Conflicts resolve to `mine`. */
  readonly merged: unknown
  readonly conflicts: readonly MergeConflict[]
  /** Paths whose value comes from `theirs`. */
  readonly taken: readonly FieldPath[]
}

interface Sides {
  readonly base: unknown
  readonly mine: unknown
  readonly theirs: unknown
}

interface Walk {
  readonly conflicts: MergeConflict[]
  readonly taken: FieldPath[]
}

/** Deeper values are merged atomically, because each level compares its entire subtree. */
const deepest = 32

/**
 * Merges two versions of `base`. Maps merge by field, keyed lists by item key, and other values atomically.
 * Quantities and int-or-string fields are compared by value.
 */
export function mergeThreeWay({
  shape = unknownShape,
  ...sides
}: Sides & { readonly shape?: Shape }): Merged {
  const walk: Walk = { conflicts: [], taken: [] }
  const merged = mergeAt(sides, shape, [], walk)
  return { merged, ...walk }
}

function mergeAt(sides: Sides, shape: Shape, path: FieldPath, walk: Walk): unknown {
  const { base, mine, theirs } = sides
  const take = (side: 'mine' | 'theirs'): unknown => {
    if (side === 'theirs') walk.taken.push(path)
    return sides[side]
  }
  // Compare literally first: `"80"` can be a port name and `80` a port number, so a change of notation is
  // kept unless the other side changed the value.
  const changed = changedSide(sides, unknownShape)
  if (changed !== null) return take(changed)
  if (path.length < deepest) {
    if (isMapping(mine) && isMapping(theirs) && !shape.isAtomicMap)
      return mergeFields(isMapping(base) ? base : {}, mine, theirs, shape, path, walk)
    if (Array.isArray(mine) && Array.isArray(theirs)) {
      const list = mergeItems(Array.isArray(base) ? base : [], mine, theirs, shape, path, walk)
      if (list !== null) return list
    }
  }
  const changedByValue = changedSide(sides, shape)
  if (changedByValue !== null) return take(changedByValue)
  walk.conflicts.push({ path, ...present(sides) })
  return mine
}

/** Returns the side that contains all changes, or null if the sides diverge. */
function changedSide({ base, mine, theirs }: Sides, shape: Shape): 'mine' | 'theirs' | null {
  if (isSame(mine, theirs, shape)) return 'mine'
  if (isSame(base, mine, shape)) return 'theirs'
  return isSame(base, theirs, shape) ? 'mine' : null
}

function mergeFields(
  base: Fields,
  mine: Fields,
  theirs: Fields,
  shape: Shape,
  path: FieldPath,
  walk: Walk,
): Fields {
  const merged = new Map<string, unknown>()
  for (const name of new Set([...Object.keys(mine), ...Object.keys(theirs), ...Object.keys(base)])) {
    const sides = { base: ownValue(base, name), mine: ownValue(mine, name), theirs: ownValue(theirs, name) }
    const value = mergeAt(sides, shape.field(name), [...path, name], walk)
    if (value !== undefined) merged.set(name, value)
  }
  return Object.fromEntries(merged)
}

/** Returns null for unkeyed lists, which are merged atomically. */
function mergeItems(
  base: readonly unknown[],
  mine: readonly unknown[],
  theirs: readonly unknown[],
  shape: Shape,
  path: FieldPath,
  walk: Walk,
): readonly unknown[] | null {
  const pairing = shape.pairing()
  const [toMine, toTheirs, across] = [
    pairItems(base, mine, pairing),
    pairItems(base, theirs, pairing),
    pairItems(mine, theirs, pairing),
  ]
  if (!toMine.isKeyed || !toTheirs.isKeyed || !across.isKeyed) return null
  const itemOf = (list: readonly unknown[], pairs: typeof across.pairs, side: 'from' | 'to') =>
    new Map(
      pairs
        .flatMap(pair => {
          const index = pair[side]
          return index === null ? [] : [{ index, element: pair.element, value: list[index] }]
        })
        .sort((one, other) => one.index - other.index)
        .map(item => [elementKey(item.element), item] as const),
    )
  const before = itemOf(base, toMine.pairs, 'from')
  const left = itemOf(mine, across.pairs, 'from')
  const right = itemOf(theirs, across.pairs, 'to')
  const itemShape = shape.item()
  return inOrder([...left.keys()], [...right.keys()], orderOf(base, mine, toMine.pairs)).flatMap(key => {
    const element = (left.get(key) ?? right.get(key))?.element as PathElement
    const sides = { base: before.get(key)?.value, mine: left.get(key)?.value, theirs: right.get(key)?.value }
    const value = mergeAt(sides, itemShape, [...path, element], walk)
    return value === undefined ? [] : [value]
  })
}

/** Whether `mine` reordered the items it shares with `base`. */
function orderOf(
  base: readonly unknown[],
  mine: readonly unknown[],
  pairs: ReturnType<typeof pairItems>['pairs'],
): boolean {
  if (base.length === 0 || mine.length === 0) return false
  const kept = pairs.flatMap(({ from, to }) => (from === null || to === null ? [] : [from]))
  return kept.some((from, index) => index > 0 && from < (kept[index - 1] ?? 0))
}

/**
 * Uses the order of `mine` if it was reordered, otherwise that of `theirs`. Keys found only on the other side
 * are inserted after their predecessor.
 */
function inOrder(
  mine: readonly string[],
  theirs: readonly string[],
  isMineMoved: boolean,
): readonly string[] {
  const [first, second] = isMineMoved ? [mine, theirs] : [theirs, mine]
  const known = new Set(first)
  const followers = new Map<string, string[]>()
  let last = ''
  for (const key of second) {
    if (known.has(key)) last = key
    else if (followers.get(last)?.push(key) === undefined) followers.set(last, [key])
  }
  return ['', ...first].flatMap(key => [...(key === '' ? [] : [key]), ...(followers.get(key) ?? [])])
}

/** Deep equality. Iterative because the API server accepts nesting that would overflow the stack. */
function isSame(...first: [one: unknown, other: unknown, shape: Shape]): boolean {
  const open = [first]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [one, other, shape] = next
    if (one === other) continue
    if (Array.isArray(one) && Array.isArray(other) && one.length === other.length)
      for (const [index, item] of one.entries()) open.push([item, other[index], shape.item()])
    else if (isMapping(one) && isMapping(other))
      for (const name of new Set([...Object.keys(one), ...Object.keys(other)]))
        open.push([ownValue(one, name), ownValue(other, name), shape.field(name)])
    else if (!isRespelt(one, other, shape)) return false
  }
  return true
}

function present({ base, mine, theirs }: Sides): Omit<MergeConflict, 'path'> {
  return {
    ...(base === undefined ? {} : { base }),
    ...(mine === undefined ? {} : { mine }),
    ...(theirs === undefined ? {} : { theirs }),
  }
}
