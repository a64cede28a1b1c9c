import { type ExpressionLocation, issueRange } from '#renderer/components/cel/locations.ts'
import type { EvaluatedExpression } from '#shared/ipc/index.ts'
import { describeIssue } from '#shared/policy/authoring/issues.ts'
import { excerpt } from '#shared/text/index.ts'
import { stripErrorPrefix } from './evaluationErrors.ts'

/** A path and its value, shown at the end of a line. */
export interface LineHint {
  /** The document offset of the path's last character. */
  readonly offset: number
  readonly name: string
  readonly value: string
}

/** A subexpression's range in the document and its value. */
export interface Subexpression {
  readonly start: number
  readonly end: number
  readonly value: string
  /** True if `value` is an error message. */
  readonly isError: boolean
}

/** Matches a field path such as `object.spec.containers[0].image`. */
const pathPattern = /^[A-Za-z_]\w*(?:\??\.\w+|\[[^[\]]{1,60}\])+$/
const maxValueLength = 48
/** Longer lists and maps get no hint. */
const maxCollectionLength = 24
const maxHintsPerLine = 3

/** Returns hints for the field paths in an expression, keeping the longest path at each start offset. */
export function getLineHints(
  expression: EvaluatedExpression,
  location: ExpressionLocation,
): readonly LineHint[] {
  if (location.source !== expression.source) return []
  const longestByStart = new Map<number, { readonly end: number; readonly text: string }>()
  for (const { start, end, text } of expression.parts) {
    if (!pathPattern.test(expression.source.slice(start, end))) continue
    // Errors are shown in the results pane instead.
    if (isExpressionError(expression, text)) continue
    if ((longestByStart.get(start)?.end ?? -1) < end) longestByStart.set(start, { end, text })
  }
  const seen = new Set<string>()
  return [...longestByStart].flatMap(([start, { end, text }]) => {
    const name = expression.source.slice(start, end)
    if (seen.has(name) || (/^[[{]/.test(text) && text.length > maxCollectionLength)) return []
    seen.add(name)
    return [{ offset: location.toTextOffset(end - 1), name, value: excerpt(text, maxValueLength) }]
  })
}

/** Returns whether a subexpression's text is the error message of the whole expression. */
function isExpressionError({ result }: EvaluatedExpression, text: string): boolean {
  return result.type === 'error' && text === stripErrorPrefix(result.message)
}

/** Returns the hint text for each line, keyed by the offset of the line end. */
export function formatLineHints(text: string, hints: readonly LineHint[]): ReadonlyMap<number, string> {
  const hintsByLineEnd = Map.groupBy(hints, ({ offset }) => {
    const lineEnd = text.indexOf('\n', offset)
    return lineEnd < 0 ? text.length : lineEnd
  })
  return new Map(
    [...hintsByLineEnd].map(([end, lineHints]) => [
      end,
      lineHints
        .toSorted((a, b) => a.offset - b.offset)
        .slice(0, maxHintsPerLine)
        .map(({ name, value }) => `${name} = ${value}`)
        .join('   '),
    ]),
  )
}

/** Maps each subexpression and its value to a range in the document. */
export function getSubexpressions(
  expression: EvaluatedExpression,
  location: ExpressionLocation,
): readonly Subexpression[] {
  if (location.source !== expression.source) return []
  return expression.parts
    .filter(({ start, end }) => end > start)
    .map(({ start, end, text }) => ({
      start: location.toTextOffset(start),
      end: location.toTextOffset(end - 1) + 1,
      value: text,
      isError: isExpressionError(expression, text),
    }))
}

/** Returns the smallest subexpression that contains the offset, or null. */
export function findSubexpressionAt(parts: readonly Subexpression[], offset: number): Subexpression | null {
  let smallest: Subexpression | null = null
  for (const part of parts) {
    if (offset < part.start || offset > part.end) continue
    if (smallest === null || part.end - part.start < smallest.end - smallest.start) smallest = part
  }
  return smallest
}

/** A compile error and its range in the document. */
export interface IssueMark {
  readonly start: number
  readonly end: number
  readonly message: string
}

export function getIssueMarks(
  expression: EvaluatedExpression,
  location: ExpressionLocation,
): readonly IssueMark[] {
  if (location.source !== expression.source) return []
  return expression.issues.flatMap(({ offset, message }) => {
    if (offset < 0) return []
    return [{ ...issueRange(location, offset), message: describeIssue(message, expression.source) }]
  })
}
