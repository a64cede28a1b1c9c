import { doubleQuoted, yamlLines } from '#shared/diff/index.ts'
import type { EditCollector, Slot } from './editTypes.ts'
import { formatFlowValue } from './flowFormat.ts'
import type { TreeDocument, TreeNode } from './tree.ts'

/** Replaces an entire YAML value, regardless of its old or new type. */
export class ValueReplacer {
  readonly #editor: EditCollector
  readonly #tree: TreeDocument

  constructor(editor: EditCollector, tree: TreeDocument) {
    this.#editor = editor
    this.#tree = tree
  }

  replace(slot: Slot, after: unknown): void {
    const anchor = slot.node?.anchor ?? null
    const anchorPrefix = anchor === null ? '' : ` &${anchor}`
    if (slot.isFlow) {
      const { node } = slot
      const text = formatFlowValue(after, false)
      if (node === null || node.from === node.to)
        this.#editor.push(slot.offset, slot.offset, `${slot.isItem ? '' : ' '}${text}`)
      else
        this.#editor.push(
          node.from,
          node.to,
          anchorPrefix === '' ? text : `${anchorPrefix.trimStart()} ${text}`,
        )
    } else if (slot.column < 0) this.#replaceRoot(slot, after)
    else this.#replaceBlock(slot, after, anchorPrefix)
  }

  #replaceBlock({ node, offset, column, isItem }: Slot, after: unknown, anchorPrefix: string): void {
    const keyLineEnd = this.#editor.lines.lineEnd(offset)
    const end = Math.max(keyLineEnd, node === null ? 0 : this.#editor.lines.lineEnd(node.to))
    const [header, rest] = this.#canUseBlock(after, end, column)
      ? this.#format(after, column, isItem, anchorPrefix)
      : [`${anchorPrefix} ${doubleQuoted(String(after))}`, '']
    if (node === null || node.from === node.to) {
      this.#editor.push(offset, offset, header)
      this.#editor.push(keyLineEnd, keyLineEnd, rest)
    } else if (node.from > keyLineEnd) {
      // The old value starts on its own line, so preserve the rest of the key's line.
      this.#editor.push(offset, offset, header)
      this.#editor.push(keyLineEnd, end, rest)
    } else if (isBlock(node)) this.#editor.push(offset, end, header + rest)
    else {
      this.#editor.push(offset, node.to, header)
      this.#editor.push(end, end, rest)
    }
  }

  /** A block scalar would absorb any indented comments or blank lines that follow it. */
  #canUseBlock(after: unknown, end: number, column: number): boolean {
    if (typeof after !== 'string' || !after.includes('\n')) return true
    return !after.endsWith('\n\n') && this.#editor.lines.entryEnd(end, column) === end
  }

  /** Returns the text after the colon or dash, and the remaining lines. */
  #format(after: unknown, column: number, isItem: boolean, anchorPrefix: string): readonly [string, string] {
    const lines = yamlLines(isItem ? [after] : { k: after }).map(line => line.text)
    const [first = '', ...others] = lines
    const isCollection = typeof after === 'object' && after !== null && Object.keys(after).length > 0
    const head = first.slice(isItem ? '-'.length : 'k:'.length) // Strip the placeholder dash or key.
    // An anchor on the same line as the first field would attach to that field's key.
    const isSplit = isItem && isCollection && anchorPrefix !== ''
    const indent = ' '.repeat(column)
    const bodyLines = isSplit ? [` ${head}`, ...others] : others
    const rest = bodyLines.map(line => this.#editor.lineEnd + (line === '' ? '' : indent + line)).join('')
    return [anchorPrefix + (isSplit ? '' : head), rest]
  }

  #replaceRoot({ node }: Slot, after: unknown): void {
    const yaml = yamlLines(after)
      .map(line => line.text)
      .join(this.#editor.lineEnd)
    if (node !== null) {
      const startsLine = this.#editor.lines.lineStart(node.from) === node.from
      this.#editor.push(node.from, node.to, (startsLine ? '' : this.#editor.lineEnd) + yaml)
      return
    }
    const { from, to } = this.#tree
    const isLineStart = to === 0 || this.#editor.text[to - 1] === '\n'
    const offset = isLineStart ? to : Math.max(from, to)
    this.#editor.push(
      offset,
      offset,
      `${isLineStart ? '' : this.#editor.lineEnd}${yaml}${this.#editor.lineEnd}`,
    )
  }
}

function isBlock(node: TreeNode): boolean {
  return (node.type === 'map' || node.type === 'list') && !node.isFlow
}
