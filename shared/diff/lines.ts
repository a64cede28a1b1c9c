import { alignSequences } from './align.ts'
import type { DiffItem, DiffNode } from './compare.ts'
import { type LinePath, writeField, writeItem, type YamlLine, yamlLines } from './yaml.ts'
import { yamlKey } from './yamlScalar.ts'

export interface DiffSide {
  /** 1-based line number on this side. */
  readonly number: number
  readonly text: string
}

/** A row of a side-by-side diff. One side is null if the line exists only on the other. */
export interface DiffRow {
  readonly kind: 'same' | 'changed' | 'added' | 'removed'
  readonly before: DiffSide | null
  readonly after: DiffSide | null
}

/** The rows in the range [from, to). */
export interface DiffSegment {
  readonly type: 'rows' | 'fold'
  readonly from: number
  readonly to: number
}

/** Renders a diff tree as side-by-side YAML. */
export function diffLines(node: DiffNode): readonly DiffRow[] {
  const writer = new RowWriter()
  writer.writeRoot(node)
  return writer.rows
}

/** Renders a side-by-side line diff of two strings. */
export function diffTexts(before: string, after: string): readonly DiffRow[] {
  const splitLines = (source: string): readonly YamlLine[] =>
    source === ''
      ? []
      : source
          .replace(/\r?\n$/, '')
          .split(/\r?\n/)
          .map(text => ({ text, path: null }))
  const writer = new RowWriter()
  writer.writeReplaced(splitLines(before), splitLines(after))
  return writer.rows
}

/** Folds unchanged runs, keeping `context` rows around each change. A fold hides at least 4 rows. */
export function foldUnchanged(rows: readonly DiffRow[], context = 3): readonly DiffSegment[] {
  const segments: DiffSegment[] = []
  let visibleFrom = 0
  let from = 0
  while (from < rows.length) {
    if (rows[from]?.kind !== 'same') {
      from++
      continue
    }
    let to = from
    while (to < rows.length && rows[to]?.kind === 'same') to++
    const foldFrom = from === 0 ? 0 : from + context
    const foldTo = to === rows.length ? to : to - context
    if (foldTo - foldFrom >= 4) {
      if (foldFrom > visibleFrom) segments.push({ type: 'rows', from: visibleFrom, to: foldFrom })
      segments.push({ type: 'fold', from: foldFrom, to: foldTo })
      visibleFrom = foldTo
    }
    from = to
  }
  if (visibleFrom < rows.length) segments.push({ type: 'rows', from: visibleFrom, to: rows.length })
  return segments
}

/** The prefix for each side's next line: `- ` at the start of an item, otherwise indentation. */
interface Prefixes {
  before: string
  after: string
}

type LineWriter = (value: unknown, prefix: string, lines: YamlLine[]) => void

type BlockNode = Extract<DiffNode, { type: 'fields' | 'items' }>

/** Whether both sides span multiple lines. `{}` and `[]` are printed inline. */
function isBlockNode(node: DiffNode): node is BlockNode {
  if (node.type !== 'fields' && node.type !== 'items') return false
  return [node.before, node.after].every(
    side => typeof side === 'object' && side !== null && Object.keys(side).length > 0,
  )
}

class RowWriter {
  readonly rows: DiffRow[] = []
  #beforeLine = 0
  #afterLine = 0

  writeRoot(node: DiffNode): void {
    const prefixes = { before: '', after: '' }
    if (isBlockNode(node)) {
      if (node.type === 'fields') this.#writeFields(node, '', prefixes)
      else this.#writeItems(node.items, '', prefixes)
    } else if (node.type === 'same') this.#writeSame(yamlLines(node.before), yamlLines(node.after))
    else {
      const before = node.type === 'added' ? [] : yamlLines(node.before)
      this.writeReplaced(before, node.type === 'removed' ? [] : yamlLines(node.after))
    }
  }

  #writeFields(node: DiffNode & { type: 'fields' }, indent: string, prefixes: Prefixes): void {
    for (const { name, node: child } of node.fields) {
      const path: LinePath = { parent: null, element: name }
      if (isBlockNode(child)) {
        this.#writeHeader(`${yamlKey(name)}:`, indent, prefixes)
        const childIndent = child.type === 'fields' ? `${indent}  ` : indent
        const childPrefixes = { before: childIndent, after: childIndent }
        if (child.type === 'fields') this.#writeFields(child, childIndent, childPrefixes)
        else this.#writeItems(child.items, childIndent, childPrefixes)
      } else {
        const write: LineWriter = (value, prefix, lines) =>
          writeField(name, value, prefix, indent, path, lines)
        this.#writeLeaf(child, write, indent, prefixes)
      }
    }
  }

  #writeItems(items: readonly DiffItem[], indent: string, prefixes: Prefixes): void {
    for (const { node } of items) {
      const childIndent = `${indent}  `
      if (isBlockNode(node)) {
        const childPrefixes = { before: `${prefixes.before}- `, after: `${prefixes.after}- ` }
        if (node.type === 'fields') this.#writeFields(node, childIndent, childPrefixes)
        else this.#writeItems(node.items, childIndent, childPrefixes)
        prefixes.before = indent
        prefixes.after = indent
      } else {
        const path: LinePath = { parent: null, element: 0 }
        const write: LineWriter = (value, prefix, lines) => writeItem(value, prefix, indent, path, lines)
        this.#writeLeaf(node, write, indent, prefixes)
      }
    }
  }

  #writeLeaf(node: DiffNode, write: LineWriter, indent: string, prefixes: Prefixes): void {
    if (node.type === 'same' && node.isIdentical && prefixes.before === prefixes.after) {
      const lines: YamlLine[] = []
      write(node.after, prefixes.after, lines)
      prefixes.before = indent
      prefixes.after = indent
      this.#writeSame(lines, lines)
      return
    }
    const before: YamlLine[] = []
    const after: YamlLine[] = []
    if ('before' in node && node.before !== undefined) {
      write(node.before, prefixes.before, before)
      prefixes.before = indent
    }
    if ('after' in node && node.after !== undefined) {
      write(node.after, prefixes.after, after)
      prefixes.after = indent
    }
    if (node.type === 'same') this.#writeSame(before, after)
    else this.writeReplaced(before, after)
  }

  /** Writes the `key:` line of a common field. Prefixes can differ if items were added before it. */
  #writeHeader(label: string, indent: string, prefixes: Prefixes): void {
    this.#writeSame(
      [{ text: prefixes.before + label, path: null }],
      [{ text: prefixes.after + label, path: null }],
    )
    prefixes.before = indent
    prefixes.after = indent
  }

  /** Writes lines that are equal, or present on one side only as an ignored default. */
  #writeSame(before: readonly YamlLine[], after: readonly YamlLine[]): void {
    for (let index = 0; index < Math.max(before.length, after.length); index++)
      this.#push('same', before[index], after[index])
  }

  writeReplaced(before: readonly YamlLine[], after: readonly YamlLine[]): void {
    const matches = alignSequences(
      before.map(line => line.text),
      after.map(line => line.text),
    )
    let i = 0
    let j = 0
    for (const [beforeEnd, afterEnd] of [...matches, [before.length, after.length] as const]) {
      while (i < beforeEnd && j < afterEnd) this.#push('changed', before[i++], after[j++])
      while (i < beforeEnd) this.#push('removed', before[i++], undefined)
      while (j < afterEnd) this.#push('added', undefined, after[j++])
      if (i < before.length && j < after.length) this.#push('same', before[i++], after[j++])
    }
  }

  #push(kind: DiffRow['kind'], before: YamlLine | undefined, after: YamlLine | undefined): void {
    this.rows.push({
      kind,
      before: before === undefined ? null : { number: ++this.#beforeLine, text: before.text },
      after: after === undefined ? null : { number: ++this.#afterLine, text: after.text },
    })
  }
}
