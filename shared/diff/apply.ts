import {
  elementKey,
  type FieldPath,
  formatPath,
  getItemKey,
  isMapping,
  isScalar,
  type PathElement,
} from '#shared/kube/index.ts'
import type { Change } from './changes.ts'
import { type MergeSchema, unknownSchema } from './mergeSchema.ts'
import { fallbackKeyDefaults } from './pairing.ts'

/**
 * Returns a copy of `value` with the changes applied. `value` and `schema` must be those the changes were
 * computed from. Throws if a path does not resolve.
 */
export function applyChanges(
  value: unknown,
  changes: readonly Change[],
  schema: MergeSchema = unknownSchema,
): unknown {
  const pending = changes.map(change => ({ change, rest: change.path }))
  return applyAt(value, pending, [], schema)
}

interface PendingChange {
  readonly change: Change
  /** The remaining path, relative to the current value. */
  readonly rest: FieldPath
}

function applyAt(
  value: unknown,
  pending: readonly PendingChange[],
  path: FieldPath,
  schema: MergeSchema,
): unknown {
  const directChange = pending.find(
    ({ rest, change }) => rest.length === 0 && change.kind !== 'moved',
  )?.change
  if (directChange !== undefined) return 'after' in directChange ? directChange.after : undefined
  if (pending.length === 0) return value
  if (Array.isArray(value)) return applyToList(value, pending, path, schema)
  if (isMapping(value)) return applyToFields(value, pending, path, schema)
  throw new Error(`no value at ${formatPath(path)}`)
}

function applyToFields(
  value: Readonly<Record<string, unknown>>,
  pending: readonly PendingChange[],
  path: FieldPath,
  schema: MergeSchema,
): Record<string, unknown> {
  const fields = new Map(Object.entries(value))
  for (const { element, children } of groupByFirstElement(pending)) {
    if (typeof element !== 'string') throw new Error(`a field was expected at ${formatPath(path)}`)
    const result = applyAt(fields.get(element), children, [...path, element], schema.field(element))
    if (result === undefined) fields.delete(element)
    else fields.set(element, result)
  }
  return Object.fromEntries(fields)
}

function applyToList(
  list: readonly unknown[],
  pending: readonly PendingChange[],
  path: FieldPath,
  schema: MergeSchema,
): unknown[] {
  const groups = groupByFirstElement(pending.filter(({ rest }) => rest.length > 0))
  const moveChange = pending.find(({ rest }) => rest.length === 0)?.change
  const elements = [
    ...groups.map(group => group.element),
    ...(moveChange?.kind === 'moved' ? moveChange.before : []),
  ]
  const items = indexItems(list, elements, schema)
  const addedItems: { readonly index: number; readonly item: unknown }[] = []
  for (const { element, children } of groups) {
    const change = children[0]?.change
    if (change?.kind === 'added' && children[0]?.rest.length === 0) {
      addedItems.push({ index: change.index ?? list.length, item: change.after })
      continue
    }
    const key = elementKey(element)
    if (!items.has(key)) throw new Error(`no item ${formatPath([...path, element])}`)
    items.set(key, applyAt(items.get(key), children, [...path, element], schema.item()))
  }
  const ordered: readonly unknown[] =
    moveChange?.kind === 'moved'
      ? moveChange.after.map(element => items.get(elementKey(element)))
      : [...items.values()]
  const result = ordered.filter(item => item !== undefined) as unknown[]
  for (const { index, item } of addedItems.sort((a, b) => a.index - b.index)) result.splice(index, 0, item)
  return result
}

function groupByFirstElement(
  pending: readonly PendingChange[],
): readonly { element: PathElement; children: PendingChange[] }[] {
  const groups = new Map<string, { element: PathElement; children: PendingChange[] }>()
  for (const { change, rest } of pending) {
    const [element, ...tail] = rest
    if (element === undefined) continue
    const key = elementKey(element)
    const group = groups.get(key) ?? { element, children: [] }
    group.children.push({ change, rest: tail })
    groups.set(key, group)
  }
  return [...groups.values()]
}

/** Indexes items by path element. The key fields are inferred from `elements`. */
function indexItems(
  list: readonly unknown[],
  elements: readonly PathElement[],
  schema: MergeSchema,
): Map<string, unknown> {
  const sampleElement = elements.find(element => typeof element === 'object')
  return new Map(
    list.map((item, index) => [elementKey(toPathElement(item, index, sampleElement, schema)), item]),
  )
}

function toPathElement(
  item: unknown,
  index: number,
  sampleElement: PathElement | undefined,
  schema: MergeSchema,
): PathElement {
  if (typeof sampleElement !== 'object') return index
  if ('value' in sampleElement) return isScalar(item) ? { value: item } : index
  const listType = schema.listType()
  const defaults = listType?.type === 'map' ? listType.defaults : fallbackKeyDefaults
  return (
    getItemKey(
      item,
      sampleElement.key.map(([field]) => field),
      defaults,
    ) ?? index
  )
}
