import { compare, type DiffNode, type MergeSchema, measureCommonEnds } from '#shared/diff/index.ts'
import { type Fields, isMapping } from '#shared/kube/index.ts'
import { BlockEntryEditor } from './blockEntryEditor.ts'
import type { EditableEntry, EditCollector, ValueLocation } from './editTypes.ts'
import { FlowEntries } from './flowEntries.ts'
import type { LineIndex } from './lines.ts'
import { getListAdditions, pairListItems } from './listEdits.ts'
import { getFieldStates, getMapAdditions } from './mapEdits.ts'
import type { ParsedText } from './parse.ts'
import type { TextEdit } from './problems.ts'
import { formatScalarReplacement } from './scalarText.ts'
import type { ListNode, MapNode, ScalarNode, TreeDocument, TreeNode } from './tree.ts'
import { ValueReplacer } from './valueReplacer.ts'

/** Computes text edits by walking the syntax tree and the diff together. */
export class EditBuilder implements EditCollector {
  readonly text: string
  readonly lines: LineIndex
  readonly newline: string
  readonly #tree: TreeDocument
  readonly #replacer: ValueReplacer
  /** The new values of anchored nodes, which their aliases will resolve to. */
  readonly #anchorValues = new Map<TreeNode, unknown>()
  readonly #hasAliases: boolean
  #edits: TextEdit[] = []

  constructor({ text, lines }: ParsedText, tree: TreeDocument) {
    this.text = text
    this.lines = lines
    this.newline = /\r?\n/.exec(text)?.[0] ?? '\n'
    this.#tree = tree
    this.#replacer = new ValueReplacer(this, tree)
    this.#hasAliases = hasAlias(tree.root)
  }

  /** Returns the edits in document order. */
  build(before: unknown, after: unknown, schema: MergeSchema): readonly TextEdit[] {
    const { root, from } = this.#tree
    const location: ValueLocation = {
      node: root,
      offset: root?.from ?? from,
      column: -1,
      isFlow: false,
      isListItem: false,
    }
    this.#editNode(location, compare(before, after, { schema }), before, after, schema)
    return mergeAdjacent(sortEdits(this.#edits))
  }

  push(from: number, to: number, insert: string): void {
    // A block scalar at the end of the file needs a line break to keep its trailing newline.
    const needsLineBreak =
      to === this.text.length && !this.text.endsWith('\n') && /[|>][-+]?\r?\n/.test(insert)
    const edit = trimEdit(this.text, { from, to, insert: needsLineBreak ? insert + this.newline : insert })
    if (edit.from !== edit.to || edit.insert !== '') this.#edits.push(edit)
  }

  capture(action: () => void): readonly TextEdit[] {
    const outerEdits = this.#edits
    this.#edits = []
    action()
    const captured = sortEdits(this.#edits)
    this.#edits = outerEdits
    return captured
  }

  #editNode(
    location: ValueLocation,
    diff: DiffNode,
    before: unknown,
    after: unknown,
    schema: MergeSchema,
  ): void {
    const { node } = location
    if (node !== null && node.anchor !== null) this.#anchorValues.set(node, after)
    const isSame = diff.type === 'same'
    if (isSame && (!this.#hasAliases || node === null || node.type === 'scalar')) return
    if (node?.type === 'alias') this.#editAlias(location, node.target, after)
    else if (node?.type === 'scalar') this.#editScalar(node, location, after)
    else if (node?.type === 'map' && isMapping(before) && isMapping(after))
      this.#editMap(node, location, diff, before, after, schema)
    else if (node?.type === 'list' && Array.isArray(before) && Array.isArray(after))
      this.#editList(node, location, diff, before, after, schema)
    else this.#replacer.replace(location, after)
  }

  /** Keeps an alias if its anchor has the desired value. */
  #editAlias(location: ValueLocation, target: TreeNode | null, after: unknown): void {
    const hasAnchor = target !== null && this.#anchorValues.has(target)
    if (!hasAnchor || compare(this.#anchorValues.get(target), after).type !== 'same')
      this.#replacer.replace(location, after)
  }

  #editScalar(node: ScalarNode, location: ValueLocation, after: unknown): void {
    const keepsTag = node.tag === null || (node.tag === 'tag:yaml.org,2002:str' && typeof after === 'string')
    const isAnchorOnly = node.contentFrom === node.to
    const context = { isFlow: location.isFlow, column: location.column, lineEnd: this.newline }
    const canEditInPlace = (after === null || typeof after !== 'object') && keepsTag && !isAnchorOnly
    const formatted = canEditInPlace
      ? formatScalarReplacement(node, this.text.slice(node.contentFrom, node.to), after, context)
      : null
    const isNewBlock =
      formatted !== null && /^[|>]/.test(formatted) && node.style !== 'literal' && node.style !== 'folded'
    if (formatted === null || isNewBlock) this.#replacer.replace(location, after)
    else this.push(node.contentFrom, node.to, formatted)
  }

  #editMap(
    node: MapNode,
    location: ValueLocation,
    diff: DiffNode,
    before: Fields,
    after: Fields,
    schema: MergeSchema,
  ): void {
    const states = getFieldStates(node, after, this.#anchorValues)
    if (!node.entries.some(states.isKept)) {
      this.#replacer.replace(location, after)
      return
    }
    const column = this.#columnOf(node.entries[0]?.from ?? node.contentFrom)
    const { prepended, insertedAfter } = getMapAdditions(node, after, states)
    const fields = diff.type === 'fields' ? new Map(diff.fields.map(field => [field.name, field.node])) : null
    const entries = node.entries.map((entry): EditableEntry => {
      const { value, name } = entry
      const offset = entry.afterColon < 0 ? entry.key.to : entry.afterColon
      const childLocation: ValueLocation = {
        node: value,
        offset,
        column,
        isFlow: node.isFlow,
        isListItem: false,
      }
      const emitEdits = (): void => {
        if (entry.isMerge || name === null) return
        const childDiff =
          fields?.get(name) ?? compare(before[name], after[name], { schema: schema.field(name) })
        this.#editNode(childLocation, childDiff, before[name], after[name], schema.field(name))
      }
      return {
        from: entry.from,
        to: entry.to,
        isKept: states.isKept(entry),
        additions: insertedAfter.get(entry) ?? [],
        emitEdits,
      }
    })
    const [firstEntry] = node.entries
    const hasQuotedKeys = firstEntry?.key.type === 'scalar' && firstEntry.key.style === 'double'
    const writer = node.isFlow
      ? new FlowEntries(this, node, hasQuotedKeys)
      : new BlockEntryEditor(this, column)
    writer.write(entries, prepended)
  }

  #editList(
    node: ListNode,
    location: ValueLocation,
    diff: DiffNode,
    before: readonly unknown[],
    after: readonly unknown[],
    schema: MergeSchema,
  ): void {
    // In a pair, `from` and `to` are the old and new list indices, not text offsets.
    const pairs = pairListItems(diff, before, after)
    const keptIndices = pairs.flatMap(({ from, to }) => (from === null || to === null ? [] : [from]))
    if (keptIndices.length === 0) {
      if (diff.type !== 'same') this.#replacer.replace(location, after)
      return
    }
    const column = this.#columnOf(node.items[0]?.from ?? node.contentFrom)
    const createChange =
      (from: number | null, to: number | null, childDiff: DiffNode | undefined) => (): void => {
        const item = from === null || to === null ? undefined : node.items[from]
        if (item === undefined || from === null || to === null) return
        const offset = node.isFlow ? item.from : item.from + 1
        const childLocation: ValueLocation = {
          node: item.value,
          offset,
          column,
          isFlow: node.isFlow,
          isListItem: true,
        }
        const itemDiff = childDiff ?? compare(before[from], after[to], { schema: schema.item() })
        this.#editNode(childLocation, itemDiff, before[from], after[to], schema.item())
      }
    const writer = node.isFlow ? new FlowEntries(this, node, false) : new BlockEntryEditor(this, column)
    if (keptIndices.some((from, index) => index > 0 && from < (keptIndices[index - 1] ?? 0))) {
      const newOrder = pairs.filter(({ to }) => to !== null).sort((a, b) => (a.to ?? 0) - (b.to ?? 0))
      writer.reorder(
        node.items,
        newOrder.map(({ from: oldIndex, to, node: childDiff }) => ({
          oldIndex,
          value: after[to ?? 0],
          emitEdits: createChange(oldIndex, to, childDiff),
        })),
      )
      return
    }
    const { prepended, insertedAfter } = getListAdditions(pairs, after)
    const byIndex = new Map(pairs.map(pair => [pair.from, pair] as const))
    const entries = node.items.map(({ from, to }, index): EditableEntry => {
      const pair = byIndex.get(index)
      const newIndex = pair?.to ?? null
      return {
        from,
        to,
        isKept: newIndex !== null,
        additions: insertedAfter.get(index) ?? [],
        emitEdits: createChange(index, newIndex, pair?.node),
      }
    })
    writer.write(entries, prepended)
  }

  #columnOf(offset: number): number {
    return offset - this.lines.lineStart(offset)
  }
}

function hasAlias(node: TreeNode | null): boolean {
  if (node === null || node.type === 'scalar') return false
  if (node.type === 'alias') return true
  const entries: readonly { readonly value: TreeNode | null }[] =
    node.type === 'list' ? node.items : node.entries
  return entries.some(({ value }) => hasAlias(value))
}

/** The sort is stable, so edits at the same offset keep their creation order. */
function sortEdits(edits: TextEdit[]): readonly TextEdit[] {
  return edits.sort((a, b) => a.from - b.from)
}

/** Trims the prefix and suffix that an edit shares with the text it replaces. */
function trimEdit(text: string, { from, to, insert }: TextEdit): TextEdit {
  const { prefixLength, suffixLength } = measureCommonEnds(text.slice(from, to), insert)
  return {
    from: from + prefixLength,
    to: to - suffixLength,
    insert: insert.slice(prefixLength, insert.length - suffixLength),
  }
}

/** Merges adjacent edits so that their order is unambiguous. */
function mergeAdjacent(edits: readonly TextEdit[]): readonly TextEdit[] {
  const result: TextEdit[] = []
  for (const edit of edits) {
    const last = result.at(-1)
    if (last === undefined || last.to !== edit.from) result.push(edit)
    else result[result.length - 1] = { from: last.from, to: edit.to, insert: last.insert + edit.insert }
  }
  return result
}
