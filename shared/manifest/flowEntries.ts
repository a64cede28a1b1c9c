import { applyEdits } from './applyEdits.ts'
import type { Addition, EditableEntry, EditCollector, ReorderedItem } from './editTypes.ts'
import { formatFlowEntry, formatFlowValue } from './flowFormat.ts'
import type { ListNode, MapNode } from './tree.ts'

/** Edits the entries of a flow-style mapping or list. */
export class FlowEntries {
  readonly #editor: EditCollector
  readonly #node: MapNode | ListNode
  readonly #hasQuotedKeys: boolean

  constructor(editor: EditCollector, node: MapNode | ListNode, hasQuotedKeys: boolean) {
    this.#editor = editor
    this.#node = node
    this.#hasQuotedKeys = hasQuotedKeys
  }

  /** Requires at least one entry to be kept. */
  write(entries: readonly EditableEntry[], prepended: readonly Addition[]): void {
    const firstKept = entries.find(entry => entry.isKept)
    if (prepended.length > 0 && firstKept !== undefined) {
      const { separator } = this.#getLayout(firstKept.from)
      this.#editor.push(
        firstKept.from,
        firstKept.from,
        prepended.map(addition => `${this.#format(addition)},${separator}`).join(''),
      )
    }
    const lastKeptIndex = entries.findLastIndex(entry => entry.isKept)
    for (const [index, entry] of entries.slice(0, lastKeptIndex + 1).entries()) {
      if (entry.isKept) entry.emitEdits()
      else this.#remove(entries, index)
      if (entry.additions.length > 0 && (index < lastKeptIndex || lastKeptIndex === entries.length - 1))
        this.#add(entry)
    }
    if (lastKeptIndex < entries.length - 1) this.#replaceTail(entries, lastKeptIndex)
  }

  /** Replaces everything after the last kept entry with its additions. */
  #replaceTail(entries: readonly EditableEntry[], lastKeptIndex: number): void {
    const { text, lines } = this.#editor
    const keptEntry = entries[lastKeptIndex]
    const lastEntry = entries.at(-1)
    if (keptEntry === undefined || lastEntry === undefined) return
    const { separator } = this.#getLayout(keptEntry.from)
    const rest = text.slice(keptEntry.to, Math.min(lines.lineEnd(keptEntry.to), lastEntry.to))
    const comment = /^\s*,(\s*#.*)$/.exec(rest)?.[1] ?? ''
    const addedText = keptEntry.additions.map(addition => separator + this.#format(addition)).join(',')
    // A comment runs to the end of the line, so start a new one.
    const lineBreak = comment !== '' && !separator.includes('\n') ? this.#editor.newline : ''
    this.#editor.push(
      keptEntry.to,
      lastEntry.to,
      addedText === '' ? comment : `,${comment}${lineBreak}${addedText}`,
    )
  }

  #add({ from, to, additions }: EditableEntry): void {
    const { text, lines } = this.#editor
    const { separator, isOwnLine } = this.#getLayout(from)
    const endOfLine = lines.lineEnd(to)
    if (isOwnLine && /^\s*,\s*(?:#.*)?$/.test(text.slice(to, endOfLine)))
      this.#editor.push(
        endOfLine,
        endOfLine,
        additions.map(addition => `${separator}${this.#format(addition)},`).join(''),
      )
    else
      this.#editor.push(to, to, additions.map(addition => `,${separator}${this.#format(addition)}`).join(''))
  }

  #remove(entries: readonly EditableEntry[], index: number): void {
    const { text, lines } = this.#editor
    const entry = entries[index]
    if (entry === undefined) return
    const start = lines.lineStart(entry.from)
    const endOfLine = lines.lineEnd(entry.to)
    const isAlone =
      /^\s*$/.test(text.slice(start, entry.from)) && /^\s*,\s*(?:#.*)?$/.test(text.slice(entry.to, endOfLine))
    if (isAlone) this.#editor.push(start, lines.nextLineStart(entry.to), '')
    else this.#editor.push(entry.from, entries[index + 1]?.from ?? entry.to, '')
  }

  reorder(
    items: readonly { readonly from: number; readonly to: number }[],
    newOrder: readonly ReorderedItem[],
  ): void {
    const itemTexts = newOrder.map(({ oldIndex, value, emitEdits }) => {
      const item = oldIndex === null ? undefined : items[oldIndex]
      if (item === undefined) return formatFlowValue(value, this.#hasQuotedKeys)
      const edits = this.#editor.capture(emitEdits)
      const relativeEdits = edits.map(edit => ({
        ...edit,
        from: edit.from - item.from,
        to: edit.to - item.from,
      }))
      return applyEdits(this.#editor.text.slice(item.from, item.to), relativeEdits)
    })
    this.#editor.push(this.#node.contentFrom, this.#node.to, `[${itemTexts.join(', ')}]`)
  }

  /** The separator is a space, or a line break plus the entry's indentation. */
  #getLayout(from: number): { readonly separator: string; readonly isOwnLine: boolean } {
    const { text, lines, newline } = this.#editor
    const prefix = text.slice(lines.lineStart(from), from)
    const isOwnLine = /^\s*$/.test(prefix) && lines.lineStart(from) > this.#node.contentFrom
    return { separator: isOwnLine ? newline + prefix : ' ', isOwnLine }
  }

  #format({ name, value }: Addition): string {
    return name === null
      ? formatFlowValue(value, this.#hasQuotedKeys)
      : formatFlowEntry(name, value, this.#hasQuotedKeys)
  }
}
