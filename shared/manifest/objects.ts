import { isMapping } from '#shared/kube/index.ts'
import { fillEmptyLabels } from './emptyLabels.ts'
import { listItems } from './lists.ts'
import { type FragmentOptions, notAnObjectMessage, parseText } from './parse.ts'
import type { ManifestProblem } from './problems.ts'
import { nearestNode } from './tree.ts'

export type InputError = Pick<ManifestProblem, 'message' | 'line' | 'column'>

export interface LocatedObject {
  readonly object: Readonly<Record<string, unknown>>
  readonly document: number // The index of the YAML document.
  /** Empty, or the path to a List item. */
  readonly path: readonly (string | number)[]
  readonly line: number
}

export type ReadResult<Content> = ({ readonly ok: true } & Content) | ({ readonly ok: false } & InputError)

function firstError(problems: readonly ManifestProblem[]): ({ readonly ok: false } & InputError) | undefined {
  const error = problems.find(({ severity }) => severity === 'error')
  return error && { ok: false, message: error.message, line: error.line, column: error.column }
}

/** Parses a manifest and expands Lists, or returns the first error. The caller validates the fields. */
export function readObjects(text: string): ReadResult<{
  readonly objects: readonly LocatedObject[]
  /** The value of each document, with Lists intact. */
  readonly values: readonly unknown[]
  readonly nodeCount: number
}> {
  const { manifest, trees, lines } = parseText(text, 'values')
  const error = firstError(manifest.problems)
  if (error !== undefined) return error
  const values = manifest.documents.map(({ value }) => fillEmptyLabels(value))
  const objects: LocatedObject[] = []
  for (const { index, root } of trees) {
    if (root === null || values[index] === null) continue
    for (const { path, value } of listItems(values[index])) {
      const position = lines.at(nearestNode(root, path).from)
      if (!isMapping(value)) return { ok: false, message: notAnObjectMessage, ...position }
      objects.push({ object: value, document: index, path, line: position.line })
    }
  }
  return { ok: true, objects, values, nodeCount: manifest.nodeCount }
}

/** The value of each document, or the first error. */
export function readValues(
  text: string,
  fragment?: FragmentOptions,
): ReadResult<{ readonly values: readonly unknown[] }> {
  const { problems, documents } = parseText(text, 'values', fragment).manifest
  return firstError(problems) ?? { ok: true, values: documents.map(({ value }) => value) }
}
