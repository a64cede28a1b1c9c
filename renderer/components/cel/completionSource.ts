import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { type CompletionSources, getCelSuggestions } from './completion.ts'
import type { ExpressionLocation } from './locations.ts'

/** Fields rank above variables, and variables above functions. */
const boosts = { field: 2, variable: 1, function: 0 } as const

/** Finds the expression at the cursor. Trailing spaces count as part of the expression. */
export function findExpressionAtCursor(
  { state, pos }: CompletionContext,
  locations: readonly ExpressionLocation[],
): ExpressionLocation | undefined {
  const location = locations.findLast(({ start }) => start <= pos)
  return location !== undefined && (pos <= location.end || /^ +$/.test(state.sliceDoc(location.end, pos)))
    ? location
    : undefined
}

export function completeCel(
  context: CompletionContext,
  location: ExpressionLocation,
  sources: CompletionSources,
): CompletionResult | null {
  const previousChar = context.state.sliceDoc(context.pos - 1, context.pos)
  const prefix = getExpressionPrefix(location, context.pos, previousChar)
  // After whitespace or an operator, complete only if the user explicitly asks.
  if (!/[\w.?]$/.test(prefix) && !context.explicit) return null
  const suggestions = getCelSuggestions(prefix, sources)
  if (suggestions === null) return null
  return {
    from: context.pos - (prefix.length - suggestions.from),
    options: suggestions.options.map(({ label, detail, info, kind }) => ({
      label,
      detail,
      type: kind,
      boost: boosts[kind],
      ...(info === '' ? {} : { info }),
    })),
    validFor: /^\w*$/,
  }
}

/** The expression up to a position in the text, without YAML quotes, escapes and indentation. */
function getExpressionPrefix(
  { source, toTextOffset }: ExpressionLocation,
  position: number,
  previousChar: string,
): string {
  let length = 0
  while (length < source.length && toTextOffset(length) < position) length++
  const prefix = source.slice(0, length)
  return /\s/.test(previousChar) ? `${prefix} ` : prefix
}
