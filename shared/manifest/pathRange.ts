import { parseTextCached } from './parse.ts'
import { findChild, nearestNode, type TreeNode } from './tree.ts'

export type ManifestPath = readonly (string | number)[]

export interface PathRange {
  /** UTF-16 offsets of the whole entry, starting at its key or dash. */
  readonly from: number
  readonly to: number
  /** The 1-based position of `from`. */
  readonly line: number
  readonly column: number
}

/** Returns null if the path does not exist in the document. */
export function findPathRange(text: string, documentIndex: number, path: ManifestPath): PathRange | null {
  const { trees, lines } = parseTextCached(text)
  let node: TreeNode | null = trees[documentIndex]?.root ?? null
  if (node === null) return null
  let range: { readonly from: number; readonly to: number } = node
  for (const segment of path) {
    const child = findChild(node, segment)
    if (child === null) return null
    range = child
    node = child.value
  }
  return { from: range.from, to: range.to, ...lines.at(range.from) }
}

/** Line and column of the value at a path, or of its closest ancestor that exists. */
export function findPathPosition(
  text: string,
  documentIndex: number,
  path: ManifestPath,
): Pick<PathRange, 'line' | 'column'> {
  const { trees, lines } = parseTextCached(text)
  const root = trees[documentIndex]?.root
  return lines.at(root ? nearestNode(root, path).contentFrom : 0)
}

export function splitFieldPath(fieldPath: string): ManifestPath {
  return [...fieldPath.matchAll(/\[(\d+)\]|\["?([^\]"]+)"?\]|([^.[\]]+)/g)].map(([, index, key, name]) =>
    index === undefined ? (key ?? name ?? '') : Number(index),
  )
}

/** Finds the source position of a server field path such as `spec.template.spec.containers[0].image`. */
export function locateServerField(
  text: string,
  documentIndex: number,
  objectPath: readonly (string | number)[],
  fieldPath: string,
): { readonly line: number; readonly column: number } | null {
  const segments = splitFieldPath(fieldPath)
  for (let length = segments.length; length > 0; length--) {
    const range = findPathRange(text, documentIndex, [...objectPath, ...segments.slice(0, length)])
    if (range !== null) return { line: range.line, column: range.column }
  }
  return null
}
