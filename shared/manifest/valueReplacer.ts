import { toYamlSafeJson, yamlLines } from '#shared/diff/index.ts'
import type { EditCollector, ValueLocation } from './editTypes.ts'
import { formatFlowValue } from './flowFormat.ts'
import type { TreeDocument, TreeNode } from './tree.ts'

/** Replaces an entire YAML value, regardless of its old or new type. */
export class ValueReplacer {
  readonly #edits: EditCollector
  readonly #tree: TreeDocument

  constructor(edits: EditCollector, tree: TreeDocument) {
    this.#edits = edits
    this.#tree = tree
  }

  replace(location: ValueLocation, value: unknown): void {
    const anchor = location.node?.anchor ?? null
    const anchorPrefix = anchor === null ? '' : ` &${anchor}`
    if (location.isFlow) {
      const { node } = location
      const text = formatFlowValue(value, false)
      if (node === null || node.from === node.to)
        this.#edits.push(location.offset, location.offset, `${location.isListItem ? '' : ' '}${text}`)
      else
        this.#edits.push(
          node.from,
          node.to,
          anchorPrefix === '' ? text : `${anchorPrefix.trimStart()} ${text}`,
        )
    } else if (location.column < 0) this.#replaceRoot(location, value)
    else this.#replaceBlock(location, value, anchorPrefix)
  }

  #replaceBlock(
    { node, offset, column, isListItem }: ValueLocation,
    value: unknown,
    anchorPrefix: string,
  ): void {
    const keyLineEnd = this.#edits.lines.lineEnd(offset)
    const end = Math.max(keyLineEnd, node === null ? 0 : this.#edits.lines.lineEnd(node.to))
    const [firstLine, rest] = this.#canUseBlockScalar(value, end, column)
      ? this.#format(value, column, isListItem, anchorPrefix)
      : [`${anchorPrefix} ${toYamlSafeJson(String(value))}`, '']
    if (node === null || node.from === node.to) {
      this.#edits.push(offset, offset, firstLine)
      this.#edits.push(keyLineEnd, keyLineEnd, rest)
    } else if (node.from > keyLineEnd) {
      // The old value starts on its own line, so preserve the rest of the key's line.
      this.#edits.push(offset, offset, firstLine)
      this.#edits.push(keyLineEnd, end, rest)
    } else if (isBlockCollection(node)) this.#edits.push(offset, end, firstLine + rest)
    else {
      this.#edits.push(offset, node.to, firstLine)
      this.#edits.push(end, end, rest)
    }
  }

  /** A block scalar would absorb any indented comments or blank lines that follow it. */
  #canUseBlockScalar(value: unknown, end: number, column: number): boolean {
    if (typeof value !== 'string' || !value.includes('\n')) return true
    return !value.endsWith('\n\n') && this.#edits.lines.entryEnd(end, column) === end
  }

  /** Returns the text after the colon or dash, and the remaining lines. */
  #format(value: unknown, column: number, isItem: boolean, anchorPrefix: string): readonly [string, string] {
    const lines = yamlLines(isItem ? [value] : { k: value }).map(line => line.text)
    const [first = '', ...others] = lines
    const isCollection = typeof value === 'object' && value !== null && Object.keys(value).length > 0
    const inlineText = first.slice(isItem ? '-'.length : 'k:'.length) // Strip the placeholder dash or key.
    // An anchor on the same line as the first field would attach to that field's key.
    const startsOnNextLine = isItem && isCollection && anchorPrefix !== ''
    const indent = ' '.repeat(column)
    const bodyLines = startsOnNextLine ? [` ${inlineText}`, ...others] : others
    const rest = bodyLines.map(line => this.#edits.newline + (line === '' ? '' : indent + line)).join('')
    return [anchorPrefix + (startsOnNextLine ? '' : inlineText), rest]
  }

  #replaceRoot({ node }: ValueLocation, value: unknown): void {
    const yaml = yamlLines(value)
      .map(line => line.text)
      .join(this.#edits.newline)
    if (node !== null) {
      const startsLine = this.#edits.lines.lineStart(node.from) === node.from
      this.#edits.push(node.from, node.to, (startsLine ? '' : this.#edits.newline) + yaml)
      return
    }
    const { from, to } = this.#tree
    const isLineStart = to === 0 || this.#edits.text[to - 1] === '\n'
    const offset = isLineStart ? to : Math.max(from, to)
    this.#edits.push(offset, offset, `${isLineStart ? '' : this.#edits.newline}${yaml}${this.#edits.newline}`)
  }
}

function isBlockCollection(node: TreeNode): boolean {
  return (node.type === 'map' || node.type === 'list') && !node.isFlow
}
