import type { ListItem, MapEntry, TreeNode } from '../tree.ts'
import type { Cursor } from './cursor.ts'
import type { NodeFactory, NodeProperties } from './nodes.ts'
import { scanBlock, scanPlain, scanQuoted } from './scanScalar.ts'

/**
 * What precedes a block node. After `key:`, a collection must start on a new line. After anything
 * but a dash, a list may have the same indentation as its parent.
 */
type BlockContext = 'afterKey' | 'afterDash' | 'explicit'

const reservedChars: ReadonlySet<string> = new Set(',]}%@`')

/** Recursive descent parser for one document in the YAML dialect that kubectl reads, which includes JSON. */
export class Parser {
  readonly #cursor: Cursor
  readonly #nodes: NodeFactory
  readonly #isJson: boolean

  constructor(cursor: Cursor, nodes: NodeFactory, isJson: boolean) {
    this.#cursor = cursor
    this.#nodes = nodes
    this.#isJson = isJson
  }

  /** @throws YamlSyntaxError, LimitError */
  parse(): TreeNode | null {
    return this.#isJson ? this.#parseFlowMap() : this.#parseBlockNode(-1, 'explicit')
  }

  /** @param propertyLines the number of preceding lines that had only this node's anchor or tag */
  #parseBlockNode(indent: number, context: BlockContext, propertyLines = 0): TreeNode | null {
    const cursor = this.#cursor
    cursor.skipToToken()
    if (cursor.isAtDocumentEnd) return null
    const allowsBlock = cursor.isFirstOnLine || context !== 'afterKey'
    if (allowsBlock) cursor.rejectTab()
    if (!this.#isChildOf(indent, context)) return null
    const { column, lineStart } = cursor
    if (allowsBlock && cursor.isAtIndicator('-')) return this.#parseBlockList(column)
    if (allowsBlock && cursor.isAtIndicator('?')) return this.#parseBlockMap(column, null)
    const properties = this.#nodes.readProperties(false)
    if (properties !== null && (cursor.isFirstOnLine || cursor.isAtEnd)) {
      if (propertyLines === 2) throw cursor.error('property', properties.from)
      return this.#nodes.applyProperties(properties, this.#parseBlockNode(indent, context, propertyLines + 1))
    }
    const node = this.#parseInlineNode(properties, indent, false)
    if (!this.#isAtColon()) return node
    if (!allowsBlock) throw cursor.error('extraColon')
    if (cursor.lineStart !== lineStart) throw cursor.error('missingColon', node.from)
    return this.#parseBlockMap(column, node)
  }

  /** Whether the next token is indented enough to be a child of the collection at `indent`. */
  #isChildOf(indent: number, context: BlockContext): boolean {
    const cursor = this.#cursor
    if (cursor.column !== indent) return cursor.column > indent
    return (
      cursor.char === '|' || cursor.char === '>' || (context !== 'afterDash' && cursor.isAtIndicator('-'))
    )
  }

  #isAtColon(): boolean {
    this.#cursor.skipToToken()
    return !this.#cursor.isFirstOnLine && this.#cursor.isAtIndicator(':')
  }

  /** Moves to the next token and returns whether it continues the block collection at `column`. */
  #continuesAt(column: number): boolean {
    const cursor = this.#cursor
    cursor.skipToToken()
    if (cursor.isAtDocumentEnd) return false
    if (!cursor.isFirstOnLine) throw cursor.error('trailing')
    cursor.rejectTab()
    if (cursor.column > column) throw cursor.error('indentation')
    return cursor.column === column
  }

  #parseBlockList(column: number): TreeNode {
    const cursor = this.#cursor
    const from = cursor.offset
    const items: ListItem[] = []
    this.#nodes.startCollection()
    do items.push(this.#nodes.item(cursor.offset++, this.#parseBlockNode(column, 'afterDash')))
    while (this.#continuesAt(column) && cursor.isAtIndicator('-'))
    return this.#nodes.list(items, false, from)
  }

  #parseBlockMap(column: number, firstKey: TreeNode | null): TreeNode {
    this.#nodes.startCollection()
    const first = firstKey === null ? this.#parseBlockEntry(column) : this.#parseEntryValue(firstKey, column)
    const entries = [first]
    while (this.#continuesAt(column)) entries.push(this.#parseBlockEntry(column))
    return this.#nodes.map(entries, false, first.from)
  }

  #parseBlockEntry(column: number): MapEntry {
    const cursor = this.#cursor
    const { offset: from, lineStart } = cursor
    if (cursor.isAtIndicator('?')) {
      cursor.offset++
      const key = this.#parseBlockNode(column, 'explicit') ?? this.#nodes.scalar('plain', '', from, from + 1)
      return this.#continuesAt(column) && cursor.isAtIndicator(':')
        ? this.#nodes.entry(from, key, ++cursor.offset, this.#parseBlockNode(column, 'explicit'))
        : this.#nodes.entry(from, key, -1, null)
    }
    const key = this.#parseInlineNode(this.#nodes.readProperties(false), column, false)
    if (!this.#isAtColon() || cursor.lineStart !== lineStart) throw cursor.error('missingColon', from)
    return this.#parseEntryValue(key, column)
  }

  #parseEntryValue(key: TreeNode, column: number): MapEntry {
    return this.#nodes.entry(key.from, key, ++this.#cursor.offset, this.#parseBlockNode(column, 'afterKey'))
  }

  /** Any node except a block collection. */
  #parseInlineNode(properties: NodeProperties | null, indent: number, isFlow: boolean): TreeNode {
    const content = this.#parseContent(indent, isFlow)
    if (properties !== null) return this.#nodes.applyProperties(properties, content)
    if (content === null) throw this.#cursor.error(this.#cursor.isAtIndicator('-') ? 'dash' : 'character')
    return content
  }

  #parseContent(indent: number, isFlow: boolean): TreeNode | null {
    const cursor = this.#cursor
    const nodes = this.#nodes
    const { char, offset } = cursor
    switch (char) {
      case '{':
        return this.#parseFlowMap()
      case '[':
        return this.#parseFlowList()
      case '*':
        return nodes.readAlias()
      case '"':
        return nodes.scalar('double', scanQuoted(cursor, this.#isJson ? 'json' : 'double'), offset)
      case "'":
        return nodes.scalar('single', scanQuoted(cursor, 'single'), offset)
      case '|':
      case '>':
        return isFlow
          ? null
          : nodes.scalar(char === '|' ? 'literal' : 'folded', scanBlock(cursor, indent), offset)
      case '-':
      case '?':
      case ':':
        if (cursor.isAtIndicator(char) || (isFlow && char !== '-')) return null
    }
    return reservedChars.has(char) ? null : nodes.scalar('plain', scanPlain(cursor, indent, isFlow), offset)
  }

  #parseFlowMap(): TreeNode {
    const start = this.#cursor.offset
    const entries: MapEntry[] = []
    this.#parseFlowItems('}', (from, key) => entries.push(this.#parseFlowEntry(from, key)))
    return this.#nodes.map(entries, true, start, this.#cursor.offset)
  }

  #parseFlowList(): TreeNode {
    const nodes = this.#nodes
    const start = this.#cursor.offset
    const items: ListItem[] = []
    this.#parseFlowItems(']', (from, node) => {
      // `[a: b]` and `[? a]` contain a mapping without braces.
      const isPair = from < node.from || this.#cursor.char === ':'
      if (isPair) nodes.startCollection()
      items.push(nodes.item(from, isPair ? nodes.map([this.#parseFlowEntry(from, node)], true, from) : node))
    })
    return nodes.list(items, true, start, this.#cursor.offset)
  }

  /** Reads up to the closing bracket. Calls `finishItem` after the first node of each item. */
  #parseFlowItems(closing: string, finishItem: (from: number, first: TreeNode) => void): void {
    const cursor = this.#cursor
    this.#nodes.startCollection()
    const opening = cursor.offset++
    for (cursor.skipToToken(); cursor.char !== closing; cursor.skipToToken()) {
      if (cursor.isAtDocumentEnd) throw cursor.error('openBracket', opening)
      const from = cursor.offset
      if (cursor.char === '?') cursor.offset++
      finishItem(from, this.#parseFlowNode())
      if (cursor.char === ',') cursor.offset++
      else if (cursor.char !== closing && !cursor.isAtDocumentEnd) throw cursor.error('comma')
    }
    cursor.offset++
  }

  #parseFlowEntry(from: number, key: TreeNode): MapEntry {
    const cursor = this.#cursor
    if (cursor.char !== ':') return this.#nodes.entry(from, key, -1, null)
    // Only JSON allows a line break between a key and its colon. In YAML, a comma or bracket is missing.
    if (from === key.from && from < cursor.lineStart && !this.#isJson) throw cursor.error('comma')
    const colon = ++cursor.offset
    cursor.skipToToken()
    return this.#nodes.entry(from, key, colon, ',]}'.includes(cursor.char) ? null : this.#parseFlowNode())
  }

  #parseFlowNode(): TreeNode {
    this.#cursor.skipToToken()
    const node = this.#parseInlineNode(this.#nodes.readProperties(true), -1, true)
    this.#cursor.skipToToken()
    return node
  }
}
