import type { DiffItem, DiffNode } from '#shared/diff/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import type { Additions } from './mapParts.ts'
import type { Addition } from './parts.ts'

export interface TextPair {
  /** The old index; null for an added item. */
  readonly from: number | null
  /** The new index; null for a removed item. */
  readonly to: number | null
  /** Undefined if the items were paired by similarity rather than by the diff. */
  readonly node?: DiffNode
}

/**
 * Pairs a removed item with a similar added one at the same position, so that renaming an item preserves its
 * other lines.
 */
function textPairs(
  items: readonly DiffItem[],
  before: readonly unknown[],
  after: readonly unknown[],
): readonly TextPair[] {
  const pairs: TextPair[] = []
  let gone: number[] = []
  let come: number[] = []
  const flush = (): void => {
    for (const from of gone) {
      const to = come.find(index => isLike(before[from], after[index]))
      if (to === undefined) pairs.push({ from, to: null })
      else {
        for (const earlier of come.filter(index => index < to)) pairs.push({ from: null, to: earlier })
        come = come.filter(index => index > to)
        pairs.push({ from, to })
      }
    }
    for (const to of come) pairs.push({ from: null, to })
    gone = []
    come = []
  }
  for (const { from, to, node } of items) {
    if (from !== null && to !== null) {
      flush()
      pairs.push({ from, to, node })
    } else if (from !== null) gone.push(from)
    else if (to !== null) come.push(to)
  }
  flush()
  return pairs
}

/**
 * Mappings are similar if they have the same keys or half their fields are equal. Other values are similar if
 * both are lists or both are scalars.
 */
function isLike(before: unknown, after: unknown): boolean {
  if (!isMapping(before) || !isMapping(after))
    return Array.isArray(before) === Array.isArray(after) && isMapping(before) === isMapping(after)
  const names = Object.keys(before)
  const others = Object.keys(after)
  const common = names.filter(name => Object.hasOwn(after, name))
  if (common.length === names.length && common.length === others.length) return true
  const same = common.filter(name => JSON.stringify(before[name]) === JSON.stringify(after[name])).length
  return same * 2 >= Math.max(names.length, others.length)
}

export function listPairs(
  diff: DiffNode,
  before: readonly unknown[],
  after: readonly unknown[],
): readonly TextPair[] {
  if (diff.type === 'items') return textPairs(diff.items, before, after)
  return before.length === after.length ? before.map((_, index) => ({ from: index, to: index })) : []
}

/** Groups added items by the existing item they follow. */
export function additionsOfList(pairs: readonly TextPair[], after: readonly unknown[]): Additions<number> {
  const first: Addition[] = []
  const behind = new Map<number, Addition[]>()
  let last = -1
  for (const { from, to } of pairs) {
    if (to === null) continue
    const added = { name: null, value: after[to] }
    if (from !== null) last = from
    else if (last < 0) first.push(added)
    else if (behind.has(last)) behind.get(last)?.push(added)
    else behind.set(last, [added])
  }
  return { first, behind }
}
