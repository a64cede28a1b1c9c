import { parseTextCached } from './parse.ts'
import type { TreeNode } from './tree.ts'

export interface StringField {
  /** Such as `spec.validations[0].expression`. */
  readonly field: string
  readonly value: string
  /** Offsets of the scalar, including its quotes or block header. */
  readonly start: number
  readonly end: number
  readonly isBlock: boolean
}

/** Finds the strings under the given keys, skipping aliases. Defaults to the first non-empty document. */
export function findStringFields(
  text: string,
  keys: ReadonlySet<string>,
  documentIndex?: number,
): readonly StringField[] {
  const visit = (node: TreeNode | null, field: string, isMatchingKey: boolean): readonly StringField[] => {
    if (node?.type === 'list')
      return node.items.flatMap(({ value }, index) => visit(value, `${field}[${index}]`, false))
    if (node?.type === 'map')
      return node.entries.flatMap(({ name, value }) =>
        name === null ? [] : visit(value, field === '' ? name : `${field}.${name}`, keys.has(name)),
      )
    if (!isMatchingKey || node?.type !== 'scalar' || typeof node.value !== 'string') return []
    const { value, contentFrom, to: end, style } = node
    return [{ field, value, start: contentFrom, end, isBlock: style === 'literal' || style === 'folded' }]
  }
  const { trees } = parseTextCached(text)
  const tree = trees.find(({ root, index }) => root !== null && index === (documentIndex ?? index))
  return visit(tree?.root ?? null, '', false)
}
