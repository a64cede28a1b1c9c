import { readText } from './parse.ts'
import { findChild, nearestNode, type TreeNode } from './tree.ts'

export type ManifestPath = readonly (string | number)[]

export interface PathRange {
  /** Of the whole entry: from the key, or from the dash of an item. UTF-16 offsets. */
  readonly from: number
  readonly to: number
  /** Of the value; empty where nothing is written. */
  readonly valueFrom: number
  /** Of `from`, from 1. */
  readonly line: number
  readonly column: number
}

/** Where a path of field names and indices stands in a document; null where it is not in the text. */
export function rangeOf(text: string, document: number, path: ManifestPath): PathRange | null {
  const { trees, lines } = readText(text)
  let node: TreeNode | null = trees[document]?.root ?? null
  if (node === null) return null
  let place: { readonly from: number; readonly to: number } = node
  for (const step of path) {
    const found = findChild(node, step)
    if (found === null) return null
    place = found
    node = found.value
  }
  return {
    from: place.from,
    to: place.to,
    valueFrom: node?.from ?? place.to,
    ...lines.at(place.from),
  }
}

/** Line and column of the value at a path, or of its closest ancestor that exists. */
export function positionOf(
  text: string,
  document: number,
  path: ManifestPath,
): Pick<PathRange, 'line' | 'column'> {
  const { trees, lines } = readText(text)
  const root = trees[document]?.root
  return lines.at(root ? nearestNode(root, path).start : 0)
}
