import { elementKey, getItemKey, isMapping, isScalar, type PathElement } from '#shared/kube/index.ts'
import { alignSequences } from './align.ts'
import type { ListType } from './mergeSchema.ts'
import { canonicalize } from './normalize.ts'

/** An item's index in the old list (`from`) and the new list (`to`), or null where it is absent. */
export interface ItemPair {
  /** The item's key or value in a keyed list; otherwise its new index, or its old one if removed. */
  readonly element: PathElement
  readonly from: number | null
  readonly to: number | null
}

export interface PairedItems {
  readonly pairs: readonly ItemPair[]
  /** True if items were paired by a unique key or value instead of by position. */
  readonly isKeyed: boolean
}

/** Built-in merge keys, tried in order if there is no schema. A key must be unique and set on every item. */
const candidateKeys: readonly (readonly string[])[] = [
  ['name'],
  ['key'],
  ['containerPort', 'protocol'],
  ['port', 'protocol'],
  ['mountPath'],
  ['type'],
  ['uid'],
  ['ip'],
  ['id'],
]
/** Defaults for omitted key fields when keys are guessed. */
export const fallbackKeyDefaults: ReadonlyMap<string, string> = new Map([['protocol', 'TCP']])

/** Pairs the items of two lists in the order of `after`. Removed items keep their position. */
export function pairItems(
  before: readonly unknown[],
  after: readonly unknown[],
  pairing: ListType | null,
): PairedItems {
  const keyed = pairByKey(before, after, pairing)
  if (keyed !== null) return { pairs: keyed, isKeyed: true }
  return { pairs: pairBySequence(before, after), isKeyed: false }
}

function pairByKey(
  before: readonly unknown[],
  after: readonly unknown[],
  pairing: ListType | null,
): readonly ItemPair[] | null {
  if (pairing?.type === 'atomic') return null
  if (pairing?.type === 'set') return pairByElement(before, after, toValueElement)
  if (pairing?.type === 'map')
    return pairByElement(before, after, item => getItemKey(item, pairing.keys, pairing.defaults))
  if (!before.every(isMapping) || !after.every(isMapping)) return null
  for (const keys of candidateKeys) {
    const pairs = pairByElement(before, after, item => guessKey(item, keys))
    if (pairs !== null) return pairs
  }
  return null
}

function guessKey(item: unknown, keys: readonly string[]): PathElement | null {
  const [primaryKey] = keys
  if (!isMapping(item) || primaryKey === undefined || !isValidKey(item[primaryKey])) return null
  return getItemKey(item, keys, fallbackKeyDefaults)
}

function isValidKey(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number'
}

function toValueElement(item: unknown): PathElement | null {
  return isScalar(item) ? { value: item } : null
}

/** Returns null if an item has no key or a list has duplicate keys. */
function pairByElement(
  before: readonly unknown[],
  after: readonly unknown[],
  elementOf: (item: unknown) => PathElement | null,
): readonly ItemPair[] | null {
  const beforeByKey = indexByElement(before, elementOf)
  const afterByKey = beforeByKey === null ? null : indexByElement(after, elementOf)
  if (beforeByKey === null || afterByKey === null) return null
  const pairs: ItemPair[] = []
  const beforeKeys = [...beforeByKey.keys()]
  let nextIndex = 0
  const flushRemoved = (endIndex: number): void => {
    for (; nextIndex < endIndex; nextIndex++) {
      const entry = beforeByKey.get(beforeKeys[nextIndex] ?? '')
      if (entry !== undefined && !afterByKey.has(beforeKeys[nextIndex] ?? ''))
        pairs.push({ element: entry.element, from: entry.index, to: null })
    }
  }
  for (const [key, { element, index }] of afterByKey) {
    const from = beforeByKey.get(key)?.index ?? null
    if (from !== null) flushRemoved(from)
    pairs.push({ element, from, to: index })
  }
  flushRemoved(before.length)
  return pairs
}

function indexByElement(
  list: readonly unknown[],
  elementOf: (item: unknown) => PathElement | null,
): ReadonlyMap<string, { readonly element: PathElement; readonly index: number }> | null {
  const byKey = new Map<string, { readonly element: PathElement; readonly index: number }>()
  for (const [index, item] of list.entries()) {
    const element = elementOf(item)
    if (element === null) return null
    const key = elementKey(element)
    if (byKey.has(key)) return null
    byKey.set(key, { element, index })
  }
  return byKey
}

/** Pairs equal items by longest common subsequence, then by position (mappings only with mappings). */
function pairBySequence(before: readonly unknown[], after: readonly unknown[]): readonly ItemPair[] {
  const anchors = alignSequences(before.map(canonicalize), after.map(canonicalize))
  const pairs: ItemPair[] = []
  let from = 0
  let to = 0
  for (const [nextFrom, nextTo] of [...anchors, [before.length, after.length] as const]) {
    while (from < nextFrom && to < nextTo && isMapping(before[from]) === isMapping(after[to])) {
      pairs.push({ element: to, from: from++, to: to++ })
    }
    while (from < nextFrom) pairs.push({ element: from, from: from++, to: null })
    while (to < nextTo) pairs.push({ element: to, from: null, to: to++ })
    if (from < before.length && to < after.length) pairs.push({ element: to, from: from++, to: to++ })
  }
  return pairs
}
