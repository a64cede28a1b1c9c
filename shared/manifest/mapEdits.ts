import { getOrCreate } from '#shared/async/index.ts'
import { compare } from '#shared/diff/index.ts'
import { type Fields, isMapping } from '#shared/kube/index.ts'
import type { Addition } from './editTypes.ts'
import { getMergeSources, type MapEntry, type MapNode, type TreeNode } from './tree.ts'

export interface FieldStates {
  readonly isKept: (entry: MapEntry) => boolean
  /** Whether the text already defines the field, directly or through a merge key. */
  readonly isPresent: (name: string) => boolean
}

/**
 * Determines which entries of a YAML map to keep. Merge keys (`<<`) are kept only if `newFields` has every
 * merged field, either unchanged or overridable by a later entry. Otherwise their fields are inlined.
 * @param anchorValues the values of anchors after the change
 */
export function getFieldStates(
  node: MapNode,
  newFields: Fields,
  anchorValues: ReadonlyMap<TreeNode, unknown>,
): FieldStates {
  const ownEntries = new Map<string, MapEntry>()
  for (const entry of node.entries)
    if (!entry.isMerge && entry.name !== null) ownEntries.set(entry.name, entry)
  const merged = mergedValues(node, anchorValues)
  const lastMergeIndex = node.entries.findLastIndex(entry => entry.isMerge)
  const namesAfterMerge = new Set(node.entries.slice(lastMergeIndex + 1).map(entry => entry.name))
  const isInNewFields = (name: string): boolean =>
    Object.hasOwn(newFields, name) && newFields[name] !== undefined
  const isMergeKept = [...merged].every(
    ([name, value]) =>
      isInNewFields(name) &&
      (!ownEntries.has(name) || namesAfterMerge.has(name) || isSame(value, newFields[name])),
  )
  return {
    isKept: entry => {
      if (entry.isMerge) return isMergeKept
      return entry.name === null || (isInNewFields(entry.name) && ownEntries.get(entry.name) === entry)
    },
    isPresent: name =>
      ownEntries.has(name) || (isMergeKept && merged.has(name) && isSame(merged.get(name), newFields[name])),
  }
}

function mergedValues(
  node: MapNode,
  anchorValues: ReadonlyMap<TreeNode, unknown>,
): ReadonlyMap<string, unknown> {
  const values = new Map<string, unknown>()
  for (const entry of node.entries) {
    if (!entry.isMerge) continue
    for (const source of getMergeSources(entry).toReversed()) {
      const target = source?.type === 'alias' ? source.target : source
      const fields = target === null ? null : anchorValues.get(target)
      if (isMapping(fields)) for (const [name, field] of Object.entries(fields)) values.set(name, field)
    }
  }
  return values
}

function isSame(a: unknown, b: unknown): boolean {
  return compare(a, b).type === 'same'
}

export interface Additions<Key> {
  /** Entries to insert before the first kept entry. */
  readonly prepended: readonly Addition[]
  readonly insertedAfter: ReadonlyMap<Key, readonly Addition[]>
}

/** Positions each new field after its predecessor in `newFields`, or last if a merge key is kept. */
export function getMapAdditions(
  node: MapNode,
  newFields: Fields,
  { isKept, isPresent }: FieldStates,
): Additions<MapEntry> {
  const keptEntries = new Map(node.entries.filter(isKept).map(entry => [entry.name, entry]))
  const finalEntry = node.entries.some(entry => entry.isMerge && isKept(entry))
    ? node.entries.findLast(isKept)
    : undefined
  const prepended: Addition[] = []
  const insertedAfter = new Map<MapEntry, Addition[]>()
  let previousEntry: MapEntry | undefined
  for (const [name, value] of Object.entries(newFields)) {
    if (value === undefined) continue
    if (isPresent(name)) {
      previousEntry = keptEntries.get(name) ?? previousEntry
      continue
    }
    const predecessor = finalEntry ?? previousEntry
    if (predecessor === undefined) prepended.push({ name, value })
    else getOrCreate(insertedAfter, predecessor, () => []).push({ name, value })
  }
  return { prepended, insertedAfter }
}
