import { toYamlSafeJson, yamlKey, yamlLines } from '#shared/diff/index.ts'
import { applyEdits } from './applyEdits.ts'
import type { Addition, EditableEntry, EditCollector, ReorderedItem } from './editTypes.ts'

/** Edits the entries of a block-style mapping or list. */
export class BlockEntryEditor {
  readonly #editor: EditCollector
  readonly #column: number

  constructor(editor: EditCollector, column: number) {
    this.#editor = editor
    this.#column = column
  }

  /** Records the edits that update, remove and add entries. At least one entry must be kept. */
  write(entries: readonly EditableEntry[], prepended: readonly Addition[]): void {
    const { lines } = this.#editor
    const firstKept = entries.find(entry => entry.isKept)
    if (prepended.length > 0 && firstKept !== undefined)
      this.#editor.push(
        firstKept.from,
        firstKept.from,
        this.#format(prepended) + this.#editor.newline + ' '.repeat(this.#column),
      )
    for (const [index, entry] of entries.entries()) {
      if (entry.isKept) entry.emitEdits()
      else this.#remove(entries, index)
      if (entry.additions.length === 0) continue
      const offset = lines.entryEnd(entry.to, this.#column)
      this.#editor.push(
        offset,
        offset,
        this.#editor.newline + ' '.repeat(this.#column) + this.#format(entry.additions),
      )
    }
  }

  #remove(entries: readonly EditableEntry[], index: number): void {
    const { lines, text } = this.#editor
    const entry = entries[index]
    if (entry === undefined) return
    const start = lines.lineStart(entry.from)
    if (/^\s*$/.test(text.slice(start, entry.from))) {
      const end = lines.entryEnd(entry.to, this.#column)
      const next = lines.nextLineStart(end)
      const isLast = next === text.length && !text.endsWith('\n')
      if (isLast && start > 0) this.#editor.push(lines.lineEnd(start - 1), text.length, '')
      else this.#editor.push(start, next, '')
      return
    }
    this.#removeInline(entries, index)
  }

  /** Removes a field that shares a line with its item's dash, moving the next field up. */
  #removeInline(entries: readonly EditableEntry[], index: number): void {
    const { lines, text } = this.#editor
    const entry = entries[index]
    const next = entries[index + 1]
    if (entry === undefined) return
    const end = lines.lineEnd(entry.to)
    const textBetween = next === undefined ? '' : text.slice(lines.nextLineStart(entry.to), next.from)
    if (next?.isKept === true && textBetween.trim() === '') {
      this.#editor.push(entry.from, next.from, '')
      return
    }
    const whitespaceLength =
      /[ \t]*$/.exec(text.slice(lines.lineStart(entry.from), entry.from))?.[0].length ?? 0
    this.#editor.push(entry.from - whitespaceLength, end, '')
  }

  /** Reorders items along with their leading comments. */
  reorder(
    items: readonly { readonly from: number; readonly to: number }[],
    newOrder: readonly ReorderedItem[],
  ): void {
    const { lines, text, newline } = this.#editor
    const indent = ' '.repeat(this.#column)
    const [first] = items
    const last = items.at(-1)
    if (first === undefined || last === undefined) return
    const itemTexts = newOrder.map(({ oldIndex, value, emitEdits }) => {
      const item = oldIndex === null ? undefined : items[oldIndex]
      if (item === undefined || oldIndex === null) return indent + this.#format([{ name: null, value }])
      const start = oldIndex === 0 ? first.from : lines.nextLineStart(items[oldIndex - 1]?.to ?? 0)
      const end = lines.lineEnd(item.to)
      const edits = this.#editor.capture(emitEdits)
      const relativeEdits = edits.map(edit => ({ ...edit, from: edit.from - start, to: edit.to - start }))
      return (oldIndex === 0 ? indent : '') + applyEdits(text.slice(start, end), relativeEdits)
    })
    this.#editor.push(first.from, lines.lineEnd(last.to), itemTexts.join(newline).slice(indent.length))
  }

  /** Formats new entries. The first line is not indented. */
  #format(added: readonly Addition[]): string {
    const lines = added.flatMap(formatAddition)
    const indent = this.#editor.newline + ' '.repeat(this.#column)
    return lines
      .map((line, index) => (index === 0 ? line : line === '' ? this.#editor.newline : indent + line))
      .join('')
  }
}

/** Quotes strings that end in blank lines, since a block scalar would absorb those that follow. */
function formatAddition({ name, value }: Addition): readonly string[] {
  if (typeof value === 'string' && value.endsWith('\n\n'))
    return [`${name === null ? '-' : `${yamlKey(name)}:`} ${toYamlSafeJson(value)}`]
  return yamlLines(name === null ? [value] : { [name]: value }).map(line => line.text)
}
