import { isMapping } from '#shared/kube/index.ts'
import { type DefaultRule, isDefaulted } from './defaults.ts'
import { type MergeSchema, unknownSchema } from './mergeSchema.ts'
import { canonicalize, isEquivalentScalar } from './normalize.ts'
import { type ItemPair, pairItems } from './pairing.ts'
import { definedKeys, sortFieldNames } from './yaml.ts'

/** A node in the structural diff of two values. */
export type DiffNode =
  | {
      readonly type: 'same'
      readonly before: unknown
      readonly after: unknown
      /** False if the values differ only in ignored defaults or notation. */
      readonly isIdentical: boolean
    }
  | { readonly type: 'added'; readonly after: unknown }
  | { readonly type: 'removed'; readonly before: unknown }
  | { readonly type: 'replaced'; readonly before: unknown; readonly after: unknown }
  | {
      readonly type: 'fields'
      readonly before: unknown
      readonly after: unknown
      readonly fields: readonly DiffField[]
    }
  | {
      readonly type: 'items'
      readonly before: readonly unknown[]
      readonly after: readonly unknown[]
      /** If false, items are paired for display only and the list changes as a whole. */
      readonly isKeyed: boolean
      /** Whether the items common to both lists changed order. */
      readonly isReordered: boolean
      readonly items: readonly DiffItem[]
    }

export interface DiffField {
  readonly name: string
  readonly node: DiffNode
}

export interface DiffItem extends ItemPair {
  readonly node: DiffNode
}

export interface CompareOptions {
  /** The kind's schema. Without it, list items are paired by name if they all have one. */
  readonly schema?: MergeSchema
  /** A field present on only one side is ignored if it has its default value. */
  readonly defaults?: readonly DefaultRule[]
  /** Compares quantities and int-or-string fields by value, ignoring notation. */
  readonly ignoreNotation?: boolean
}

/** A path stored as a linked list from leaf to root, so extending it does not copy. */
interface PathNode {
  readonly parent: PathNode | null
  readonly name: string
  readonly depth: number
}

/** Recursion limit. The API server accepts 10,000 levels, which would overflow the stack. */
const maxDepth = 500

/** Diffs two values, ignoring key order. `1` differs from `"1"`, and null differs from an absent field. */
export function compare(before: unknown, after: unknown, options: CompareOptions = {}): DiffNode {
  return compareValues(before, after, options.schema ?? unknownSchema, null, options)
}

function compareValues(
  before: unknown,
  after: unknown,
  schema: MergeSchema,
  path: PathNode | null,
  options: CompareOptions,
): DiffNode {
  if (before === after) return { type: 'same', before, after, isIdentical: true }
  if (options.ignoreNotation && isEquivalentScalar(before, after, schema))
    return { type: 'same', before, after, isIdentical: false }
  if (path !== null && path.depth >= maxDepth)
    return canonicalize(before) === canonicalize(after)
      ? { type: 'same', before, after, isIdentical: true }
      : { type: 'replaced', before, after }
  if (isMapping(before) && isMapping(after)) return compareFields(before, after, schema, path, options)
  if (Array.isArray(before) && Array.isArray(after)) return compareItems(before, after, schema, path, options)
  return { type: 'replaced', before, after }
}

function compareFields(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
  schema: MergeSchema,
  path: PathNode | null,
  options: CompareOptions,
): DiffNode {
  const names = definedKeys(before)
  for (const name of definedKeys(after))
    if (!Object.hasOwn(before, name) || before[name] === undefined) names.push(name)
  let isSame = true
  let isIdentical = true
  const fields: DiffField[] = []
  for (const name of sortFieldNames(names, path === null)) {
    const node = compareField(before, after, name, schema.field(name), childPath(path, name), options)
    if (node.type !== 'same') isSame = false
    else if (!node.isIdentical) isIdentical = false
    fields.push({ name, node })
  }
  return isSame ? { type: 'same', before, after, isIdentical } : { type: 'fields', before, after, fields }
}

function compareField(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
  name: string,
  schema: MergeSchema,
  path: PathNode | null,
  options: CompareOptions,
): DiffNode {
  const hasBefore = Object.hasOwn(before, name) && before[name] !== undefined
  const hasAfter = Object.hasOwn(after, name) && after[name] !== undefined
  if (hasBefore && hasAfter) return compareValues(before[name], after[name], schema, path, options)
  const value = hasBefore ? before[name] : after[name]
  if (options.defaults !== undefined && isDefaulted(value, toSegments(path), schema, options.defaults))
    return { type: 'same', before: before[name], after: after[name], isIdentical: false }
  return hasBefore ? { type: 'removed', before: value } : { type: 'added', after: value }
}

function compareItems(
  before: readonly unknown[],
  after: readonly unknown[],
  schema: MergeSchema,
  path: PathNode | null,
  options: CompareOptions,
): DiffNode {
  const { pairs, isKeyed } = pairItems(before, after, schema.listType())
  const itemSchema = schema.item()
  const itemPath = childPath(path, '*')
  let isSame = true
  let isIdentical = true
  let maxOldIndex = -1
  let isReordered = false
  const items = pairs.map(({ element, from, to }): DiffItem => {
    let node: DiffNode
    if (from === null) node = { type: 'added', after: to === null ? null : after[to] }
    else if (to === null) node = { type: 'removed', before: before[from] }
    else {
      if (from < maxOldIndex) isReordered = true
      maxOldIndex = Math.max(maxOldIndex, from)
      node = compareValues(before[from], after[to], itemSchema, itemPath, options)
    }
    if (node.type !== 'same') isSame = false
    else if (!node.isIdentical) isIdentical = false
    return { element, from, to, node }
  })
  if (isSame && !isReordered) return { type: 'same', before, after, isIdentical }
  return { type: 'items', before, after, isKeyed, isReordered, items }
}

const childPath = (parent: PathNode | null, name: string): PathNode => ({
  parent,
  name,
  depth: parent === null ? 1 : parent.depth + 1,
})

function toSegments(path: PathNode | null): readonly string[] {
  const segments: string[] = []
  for (let node = path; node !== null; node = node.parent) segments.unshift(node.name)
  return segments
}
