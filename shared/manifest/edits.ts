import { compare, type Shape, unknownShape } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { applyEdits } from './applyEdits.ts'
import { TextChange } from './change.ts'
import { fillEmptyLabels } from './emptyLabels.ts'
import { type ReadText, readText } from './parse.ts'
import type { TextEdit } from './problems.ts'

/**
 * Returns the edits, last first, that change a document's value to `after`. Unchanged lines keep their
 * comments, order, anchors and formatting. `shape` determines how list items pair.
 * @throws AppError `invalid` if the document is invalid or the change cannot be made in place
 */
export function editsFor(
  text: string,
  document: number,
  after: unknown,
  shape: Shape = unknownShape,
): readonly TextEdit[] {
  const read = readText(text)
  const tree = read.trees[document]
  const before = read.manifest.documents[document]
  if (
    tree === undefined ||
    tree.isBroken ||
    before === undefined ||
    (before.value === undefined && !before.isEmpty)
  )
    throw cannot('The text is not valid YAML. Fix the marked errors first.')
  const edits = new TextChange(read, tree).edits(before.value ?? null, after, shape)
  if (edits.length > 0) verify(read, document, edits, after)
  return [...edits].reverse()
}

function verify(read: ReadText, document: number, edits: readonly TextEdit[], after: unknown): void {
  const changed = readText(applyEdits(read.text, edits))
  const value = changed.manifest.documents[document]?.value
  if (value === undefined || compare(value, fillEmptyLabels(after)).type !== 'same')
    throw cannot('Cannot make this change without rewriting other parts of the YAML. Edit the YAML manually.')
}

function cannot(message: string): AppError {
  return new AppError({ kind: 'invalid', message })
}
