import { compare, type MergeSchema, unknownSchema } from '#shared/diff/index.ts'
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
  documentIndex: number,
  newValue: unknown,
  schema: MergeSchema = unknownSchema,
): readonly TextEdit[] {
  const parsed = parseTextCached(text)
  const tree = parsed.trees[documentIndex]
  const original = parsed.manifest.documents[documentIndex]
  if (
    tree === undefined ||
    tree.hasParseError ||
    original === undefined ||
    (original.value === undefined && !original.isEmpty)
  )
    throw invalidError('The text is not valid YAML. Fix the marked errors first.')
  const edits = new EditBuilder(parsed, tree).build(original.value ?? null, newValue, schema)
  if (edits.length > 0) verifyEdits(parsed, documentIndex, edits, newValue)
  return [...edits].reverse()
}

function verifyEdits(
  parsed: ParsedText,
  documentIndex: number,
  edits: readonly TextEdit[],
  newValue: unknown,
): void {
  const changed = parseTextCached(applyEdits(parsed.text, edits))
  const value = changed.manifest.documents[documentIndex]?.value
  if (value === undefined || compare(value, fillEmptyLabels(newValue)).type !== 'same')
    throw invalidError(
      'Cannot make this change without rewriting other parts of the YAML. Edit the YAML manually.',
    )
}

function invalidError(message: string): AppError {
  return new AppError({ kind: 'invalid', message })
}
