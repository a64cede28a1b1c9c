/** Offsets are in UTF-16 code units. */
interface BaseNode {
  /** The start offset, including the anchor and tag. */
  readonly from: number
  /** The start offset, excluding the anchor and tag. */
  readonly contentFrom: number
  /** The end offset, excluding trailing comments and line breaks. */
  readonly to: number
  readonly anchor: string | null
  /** Long form, `tag:yaml.org,2002:int`. */
  readonly tag: string | null
}

export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded'

export interface ScalarNode extends BaseNode {
  readonly type: 'scalar'
  readonly style: ScalarStyle
  /** The content after unquoting and folding. */
  readonly text: string
  /** The resolved JSON value. Integers beyond 2^53 are bigints. */
  readonly value: unknown
}

export interface MapNode extends BaseNode {
  readonly type: 'map'
  readonly isFlow: boolean
  readonly entries: readonly MapEntry[]
}

export interface MapEntry {
  readonly key: TreeNode
  /** The JSON field name; null if the key is a mapping, list or null. */
  readonly name: string | null
  /** Whether this is a `<<` merge key. */
  readonly isMerge: boolean
  readonly value: TreeNode | null
  /** The offset of the key or its `?` indicator. */
  readonly from: number
  /** The offset just after the colon, or -1 if there is none. */
  readonly afterColon: number
  readonly to: number
}

export interface ListNode extends BaseNode {
  readonly type: 'list'
  readonly isFlow: boolean
  readonly items: readonly ListItem[]
}

export interface ListItem {
  /** The offset of the dash, or of the value in flow style. */
  readonly from: number
  readonly value: TreeNode | null
  readonly to: number
}

export interface AliasNode extends BaseNode {
  readonly type: 'alias'
  readonly target: TreeNode
}

export type TreeNode = ScalarNode | MapNode | ListNode | AliasNode

export interface TreeDocument {
  readonly index: number
  /** The range from the `---` marker, if any, to the next document or the end of the text. */
  readonly from: number
  readonly to: number
  /** Null for an empty document. */
  readonly root: TreeNode | null
  readonly hasParseError: boolean
}

/** The mappings or aliases after a `<<` key. The first takes precedence. */
export function getMergeSources({ value }: MapEntry): readonly (TreeNode | null)[] {
  return value?.type === 'list' ? value.items.map(item => item.value) : [value]
}

/** The entry that gives a field its value, following aliases and merge keys. */
export function findEntry(node: TreeNode | null, name: string, seen = new Set<TreeNode>()): MapEntry | null {
  const map = node?.type === 'alias' ? node.target : node
  if (map?.type !== 'map' || seen.has(map)) return null
  seen.add(map)
  for (const entry of map.entries.toReversed()) {
    if (!entry.isMerge && entry.name === name) return entry
    for (const source of entry.isMerge ? getMergeSources(entry) : []) {
      const merged = findEntry(source, name, seen)
      if (merged !== null) return merged
    }
  }
  return null
}

export function findChild(node: TreeNode | null, segment: string | number): MapEntry | ListItem | null {
  const target = node?.type === 'alias' ? node.target : node
  if (target?.type !== 'list') return findEntry(target, String(segment))
  return typeof segment === 'number' ? (target.items[segment] ?? null) : null
}

/** The node at a path, or its closest ancestor that exists. */
export function nearestNode(root: TreeNode, path: readonly (string | number)[]): TreeNode {
  let node = root
  for (const segment of path) {
    const child = findChild(node, segment)?.value
    if (!child) break
    node = child
  }
  return node
}
