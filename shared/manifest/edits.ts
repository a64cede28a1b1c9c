import { compare, type Shape, unknownShape } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { applyEdits } from './applyEdits.ts'
import { EditBuilder } from './editBuilder.ts'
import { fillEmptyLabels } from './emptyLabels.ts'
import { type ParsedText, parseTextCached } from './parse.ts'
import type { TextEdit } from './problems.ts'

/**
 * Returns the edits, last first, that change a document's value to `newValue`. Unchanged lines keep their
 * comments, order, anchors and formatting. `schema` determines how list items are matched.
 * @throws AppError `invalid` if the document is invalid or the change cannot be made in place
 */
export function computeEdits(
  text: string,
  document: number,
  after: unknown,
  shape: Shape = unknownShape,
): readonly TextEdit[] {
  const parsed = parseTextCached(text)
  const tree = parsed.trees[document]
  const before = parsed.manifest.documents[document]
  if (
    tree === undefined ||
    tree.isBroken ||
    before === undefined ||
    (before.value === undefined && !before.isEmpty)
  )
    throw invalidError('The text is not valid YAML. Fix the marked errors first.')
  const edits = new EditBuilder(parsed, tree).build(before.value ?? null, after, shape)
  if (edits.length > 0) verify(parsed, document, edits, after)
  return [...edits].reverse()
}

function verify(parsed: ParsedText, document: number, edits: readonly TextEdit[], after: unknown): void {
  const changed = parseTextCached(applyEdits(parsed.text, edits))
  const value = changed.manifest.documents[document]?.value
  if (value === undefined || compare(value, fillEmptyLabels(after)).type !== 'same')
    throw invalidError(
      'Cannot make this change without rewriting other parts of the YAML. Edit the YAML manually.',
    )
}

function invalidError(message: string): AppError {
  return new AppError({ kind: 'invalid', message })
}
