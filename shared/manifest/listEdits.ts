import { getOrCreate } from '#shared/async/index.ts'
import type { DiffItem, DiffNode } from '#shared/diff/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import type { Addition } from './editTypes.ts'
import type { Additions } from './mapEdits.ts'

export interface ListItemPair {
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
function pairSimilarItems(
  items: readonly DiffItem[],
  before: readonly unknown[],
  after: readonly unknown[],
): readonly ListItemPair[] {
  const pairs: ListItemPair[] = []
  let removed: number[] = []
  let added: number[] = []
  const flush = (): void => {
    for (const from of removed) {
      const to = added.find(index => isSimilar(before[from], after[index]))
      if (to === undefined) pairs.push({ from, to: null })
      else {
        for (const earlier of added.filter(index => index < to)) pairs.push({ from: null, to: earlier })
        added = added.filter(index => index > to)
        pairs.push({ from, to })
      }
    }
    for (const to of added) pairs.push({ from: null, to })
    removed = []
    added = []
  }
  for (const { from, to, node } of items) {
    if (from !== null && to !== null) {
      flush()
      pairs.push({ from, to, node })
    } else if (from !== null) removed.push(from)
    else if (to !== null) added.push(to)
  }
  flush()
  return pairs
}

/**
 * Mappings are similar if they have the same keys or at least half their fields are equal. Other values are
 * similar if both are lists or both are scalars.
 */
function isSimilar(before: unknown, after: unknown): boolean {
  if (!isMapping(before) || !isMapping(after))
    return Array.isArray(before) === Array.isArray(after) && isMapping(before) === isMapping(after)
  const names = Object.keys(before)
  const afterNames = Object.keys(after)
  const commonNames = names.filter(name => Object.hasOwn(after, name))
  if (commonNames.length === names.length && commonNames.length === afterNames.length) return true
  const equalCount = commonNames.filter(
    name => JSON.stringify(before[name]) === JSON.stringify(after[name]),
  ).length
  return equalCount * 2 >= Math.max(names.length, afterNames.length)
}

export function pairListItems(
  diff: DiffNode,
  before: readonly unknown[],
  after: readonly unknown[],
): readonly ListItemPair[] {
  if (diff.type === 'items') return pairSimilarItems(diff.items, before, after)
  return before.length === after.length ? before.map((_, index) => ({ from: index, to: index })) : []
}

/** Groups added items by the existing item they follow. */
export function getListAdditions(
  pairs: readonly ListItemPair[],
  after: readonly unknown[],
): Additions<number> {
  const prepended: Addition[] = []
  const insertedAfter = new Map<number, Addition[]>()
  let previousIndex = -1
  for (const { from, to } of pairs) {
    if (to === null) continue
    const addition = { name: null, value: after[to] }
    if (from !== null) previousIndex = from
    else if (previousIndex < 0) prepended.push(addition)
    else getOrCreate(insertedAfter, previousIndex, () => []).push(addition)
  }
  return { prepended, insertedAfter }
}
