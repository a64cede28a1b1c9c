import { pairListItems } from '#shared/apiserver/patch/merge.ts'
import type { MergeSchema } from '#shared/diff/index.ts'
import {
  elementKey,
  type FieldPath,
  type Fields,
  getItemKey,
  isEqual,
  isMapping,
  isScalar,
  type PathElement,
} from '#shared/kube/index.ts'
import { type FieldSet, FieldSetBuilder } from './fieldSet.ts'

/** Whether the value is a map whose fields are owned individually. */
export function isGranularMap(value: unknown, schema: MergeSchema): value is Fields {
  return isMapping(value) && !schema.isAtomicMap
}

/** Indexes list items by key, keeping the first duplicate. Returns null for an atomic list. */
export function indexListItems(
  list: readonly unknown[],
  schema: MergeSchema,
): ReadonlyMap<string, Item> | null {
  const listType = schema.applyListType()
  if (listType.type === 'atomic') return null
  const items = new Map<string, Item>()
  for (const value of list) {
    const element =
      listType.type === 'set'
        ? isScalar(value)
          ? { value }
          : null
        : getItemKey(value, [...listType.keys].sort(), listType.defaults)
    if (element === null) return null
    const key = elementKey(element)
    if (!items.has(key)) items.set(key, { element, value })
  }
  return items
}

export interface Item {
  readonly element: PathElement
  readonly value: unknown
}

/** Returns the fields that a value sets. Source: structured-merge-diff, typed/tofieldset.go. */
export function toFieldSet(value: unknown, schema: MergeSchema): FieldSet {
  const builder = new FieldSetBuilder()
  collectFields(value, schema, builder)
  return builder.build()
}

/** Returns true if the value is a leaf or atomic. */
function collectFields(value: unknown, schema: MergeSchema, builder: FieldSetBuilder): boolean {
  if (Array.isArray(value)) {
    const items = indexListItems(value, schema)
    if (items === null) return true
    for (const item of items.values()) {
      const node = builder.child(item.element)
      node.isMember = true
      collectFields(item.value, schema.item(), node.children)
    }
    return false
  }
  if (!isGranularMap(value, schema)) return true
  for (const [name, field] of Object.entries(value)) {
    if (field === undefined) continue
    const node = builder.child(name)
    const isLeaf = collectFields(field, schema.field(name), node.children)
    const isEmpty = isMapping(field) && Object.keys(field).length === 0
    if (isLeaf || isEmpty || field === null || !schema.hasField(name)) node.isMember = true
  }
  return false
}

export interface Difference {
  readonly added: FieldSet
  readonly modified: FieldSet
  readonly removed: FieldSet
}

interface Builders {
  readonly added: FieldSetBuilder
  readonly modified: FieldSetBuilder
  readonly removed: FieldSetBuilder
}

/** Source: structured-merge-diff, typed/compare.go. */
export function diffFields(before: unknown, after: unknown, schema: MergeSchema): Difference {
  const builders = {
    added: new FieldSetBuilder(),
    modified: new FieldSetBuilder(),
    removed: new FieldSetBuilder(),
  }
  compareAt(before, after, schema, [], builders)
  return {
    added: builders.added.build(),
    modified: builders.modified.build(),
    removed: builders.removed.build(),
  }
}

function compareAt(
  before: unknown,
  after: unknown,
  schema: MergeSchema,
  path: FieldPath,
  builders: Builders,
): void {
  if (before === undefined && after === undefined) return
  const isAtomic = compareChildren(before, after, schema, path, builders)
  if (before === undefined) builders.added.add(path)
  else if (after === undefined) builders.removed.add(path)
  else if (isAtomic && !isEqual(before, after)) builders.modified.add(path)
}

/** Returns true if the values are atomic and the caller must compare them. */
function compareChildren(
  before: unknown,
  after: unknown,
  schema: MergeSchema,
  path: FieldPath,
  builders: Builders,
): boolean {
  const [left, right] = [before ?? undefined, after ?? undefined]
  const presentValue = right ?? left
  if (Array.isArray(presentValue) && (left === undefined || Array.isArray(left))) {
    const items = [left ?? [], right ?? []].map(list => indexListItems(list as readonly unknown[], schema))
    const [old, current] = items
    if (old == null || current == null) return true
    for (const key of new Set([...old.keys(), ...current.keys()])) {
      const item = current.get(key) ?? old.get(key)
      if (item === undefined) continue
      compareAt(
        old.get(key)?.value,
        current.get(key)?.value,
        schema.item(),
        [...path, item.element],
        builders,
      )
    }
    return false
  }
  if (!isGranularMap(presentValue, schema) || (left !== undefined && !isMapping(left))) return true
  const [old, current] = [(left ?? {}) as Fields, (right ?? {}) as Fields]
  for (const name of new Set([...Object.keys(old), ...Object.keys(current)])) {
    const getField = (fields: Fields): unknown => (Object.hasOwn(fields, name) ? fields[name] : undefined)
    compareAt(getField(old), getField(current), schema.field(name), [...path, name], builders)
  }
  return false
}

/** Merges the applied value over the live one. Source: structured-merge-diff, typed/merge.go. */
export function mergeApplied(live: unknown, applied: unknown, schema: MergeSchema): unknown {
  if (Array.isArray(live) && Array.isArray(applied)) {
    const [liveItems, appliedItems] = [indexListItems(live, schema), indexListItems(applied, schema)]
    if (liveItems === null || appliedItems === null) return applied
    return pairListItems([...liveItems], [...appliedItems]).map(([left, right]) =>
      left && right ? mergeApplied(left.value, right.value, schema.item()) : (right ?? left)?.value,
    )
  }
  if (!isGranularMap(live, schema) || !isGranularMap(applied, schema)) return applied
  const fields = new Map(Object.entries(live))
  for (const [name, value] of Object.entries(applied))
    fields.set(name, Object.hasOwn(live, name) ? mergeApplied(live[name], value, schema.field(name)) : value)
  return Object.fromEntries(fields)
}

/** Removes the set's fields and items. Source: structured-merge-diff, typed/remove.go. */
export function withoutFields(value: unknown, set: FieldSet, schema: MergeSchema): unknown {
  if (set.isEmpty) return value
  if (Array.isArray(value)) {
    const items = indexListItems(value, schema)
    if (items === null) return value
    const remaining = [...items.values()].flatMap(({ element, value: item }) => {
      const node = set.child(element)
      if (node?.isMember === true) return []
      return [node === undefined ? item : withoutFields(item, node.children, schema.item())]
    })
    return remaining.length === 0 ? null : remaining
  }
  if (!isGranularMap(value, schema)) return value
  const remaining = Object.entries(value).flatMap(([name, field]): [string, unknown][] => {
    const node = set.child(name)
    if (node?.isMember === true) return []
    return [[name, node === undefined ? field : withoutFields(field, node.children, schema.field(name))]]
  })
  return remaining.length === 0 ? null : Object.fromEntries(remaining)
}
