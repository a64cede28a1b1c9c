import { type LimitTracker, manifestLimits } from '../limits.ts'
import { countLineFeeds } from '../lines.ts'
import type { ProblemList } from '../problems.ts'
import { keyName, resolvePlainScalar } from '../scalars.ts'
import { resolveTaggedScalar, standardTagPrefix } from '../tags.ts'
import type { ListItem, MapEntry, ScalarStyle, TreeNode } from '../tree.ts'
import type { Cursor } from './cursor.ts'

interface Anchor {
  readonly name: string
  /** Null until the anchored node is complete. */
  node: TreeNode | null
}

export type Anchors = Map<string, Anchor>

/** The anchor and tag written before a node. */
export interface NodeProperties {
  readonly from: number
  to: number
  anchor: Anchor | null
  tag: string | null
}

const anchorPattern = /[&*][\w-]+(?=[\s\u0085?:,\]}%@`]|$)/y
const tagPattern = /!(?:<[^\s>]+>|[\w;/?:@&=+$,.!~*'()[\]%-]*)(?=[ \t\r\n\u0085\u2028\u2029]|$)/y

/** Creates the nodes of one document, binds aliases to anchors and enforces the size limits. */
export class NodeFactory {
  readonly #cursor: Cursor
  readonly #problems: ProblemList
  readonly #budget: LimitTracker
  readonly #anchors: Anchors
  #depth = 0

  constructor(cursor: Cursor, problems: ProblemList, budget: LimitTracker, anchors: Anchors = new Map()) {
    this.#cursor = cursor
    this.#problems = problems
    this.#budget = budget
    this.#anchors = anchors
  }

  /** Reads an anchor and a tag, and moves to the next token. In block style, stops at the end of the line. */
  readProperties(isFlow: boolean): NodeProperties | null {
    const cursor = this.#cursor
    let properties: NodeProperties | null = null
    while (cursor.char === '&' || cursor.char === '!') {
      const { offset: from, char } = cursor
      properties ??= { from, to: from, anchor: null, tag: null }
      const [existing, pattern] =
        char === '&' ? [properties.anchor, anchorPattern] : [properties.tag, tagPattern]
      if (existing !== null || !cursor.advance(pattern)) throw cursor.error('property')
      const source = cursor.text.slice(from, cursor.offset)
      if (char === '&') {
        this.#budget.addNode()
        properties.anchor = { name: source.slice(1), node: null }
        this.#anchors.set(properties.anchor.name, properties.anchor)
      } else properties.tag = source.replace(/^!<(.*)>$/, '$1').replace(/^!!/, standardTagPrefix)
      properties.to = cursor.offset
      cursor.skipToToken()
      if (cursor.isFirstOnLine && !isFlow) break
    }
    return properties
  }

  /** Applies properties to a node. Without a node, they belong to an empty scalar. */
  applyProperties({ from, to, anchor, tag }: NodeProperties, content: TreeNode | null): TreeNode {
    const node = content ?? this.scalar('plain', '', to, to)
    if (
      node.type === 'alias' ||
      (anchor !== null && node.anchor !== null) ||
      (tag !== null && node.tag !== null)
    )
      throw this.#cursor.error('property', from)
    Object.assign(node, { from, anchor: anchor?.name ?? node.anchor, tag: tag ?? node.tag })
    if (tag !== null && node.type === 'scalar') {
      const value = resolveTaggedScalar(node.text, tag, message => this.#problems.add('error', message, node))
      Object.assign(node, { value })
    }
    if (anchor !== null) anchor.node = node
    return node
  }

  readAlias(): TreeNode {
    const cursor = this.#cursor
    const from = cursor.offset
    if (!cursor.advance(anchorPattern)) throw cursor.error('property')
    const name = cursor.text.slice(from + 1, cursor.offset)
    const target = this.#anchors.get(name)?.node
    if (!target) throw cursor.error(target === null ? 'recursiveAlias' : 'unknownAlias', from)
    return { type: 'alias', target, from, contentFrom: from, to: cursor.offset, anchor: null, tag: null }
  }

  scalar(style: ScalarStyle, text: string, from: number, to: number = this.#cursor.offset): TreeNode {
    this.#budget.addLines(countLineFeeds(text))
    const value = style === 'plain' ? resolvePlainScalar(text) : text
    return { type: 'scalar', style, text, value, from, contentFrom: from, to, anchor: null, tag: null }
  }

  entry(from: number, key: TreeNode, afterColon: number, value: TreeNode | null): MapEntry {
    this.#budget.addNode()
    this.#budget.addNode()
    const resolved = key.type === 'alias' ? key.target : key
    const name = resolved?.type === 'scalar' ? keyName(resolved) : null
    const isMerge =
      name === '<<' &&
      key.type === 'scalar' &&
      (key.tag === null ? key.style === 'plain' : key.tag === '!' || key.tag === `${standardTagPrefix}merge`)
    return { key, name, isMerge, value, from, afterColon, to: value?.to ?? Math.max(key.to, afterColon) }
  }

  item(from: number, value: TreeNode | null): ListItem {
    this.#budget.addNode()
    return { from, value, to: value?.to ?? from + 1 }
  }

  /** Starts a collection, which `map` or `list` completes. */
  startCollection(): void {
    if (++this.#depth > manifestLimits.depth) throw this.#cursor.error('tooDeep')
  }

  // `slice` drops the spare capacity of an array that grew by `push`, which would double a tree's size.
  map(
    entries: readonly MapEntry[],
    isFlow: boolean,
    from: number,
    to = entries.at(-1)?.to ?? from,
  ): TreeNode {
    this.#depth--
    return {
      type: 'map',
      isFlow,
      entries: entries.slice(),
      from,
      contentFrom: from,
      to,
      anchor: null,
      tag: null,
    }
  }

  list(items: readonly ListItem[], isFlow: boolean, from: number, to = items.at(-1)?.to ?? from): TreeNode {
    this.#depth--
    return {
      type: 'list',
      isFlow,
      items: items.slice(),
      from,
      contentFrom: from,
      to,
      anchor: null,
      tag: null,
    }
  }
}

/** Counts nodes without building a tree. To save memory, it always returns the first entry or item. */
export class CountingNodeFactory extends NodeFactory {
  #entry: MapEntry | undefined
  #item: ListItem | undefined

  override entry(from: number, key: TreeNode, colon: number): MapEntry {
    const entry = super.entry(from, key, colon, null)
    this.#entry ??= entry
    return this.#entry
  }

  override item(from: number): ListItem {
    const item = super.item(from, null)
    this.#item ??= item
    return this.#item
  }
}
