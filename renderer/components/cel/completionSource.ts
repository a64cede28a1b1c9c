import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { type CompletionSources, suggestionsFor } from './completion.ts'
import type { ExpressionPlace } from './places.ts'

/** Fields rank above variables, and variables above functions. */
const boosts = { field: 2, variable: 1, function: 0 } as const

/** The expression that the cursor is in, or that it follows after spaces. */
export function placeAtCursor(
  { state, pos }: CompletionContext,
  places: readonly ExpressionPlace[],
): ExpressionPlace | undefined {
  const place = places.findLast(({ start }) => start <= pos)
  return place !== undefined && (pos <= place.end || /^ +$/.test(state.sliceDoc(place.end, pos)))
    ? place
    : undefined
}

export function completeCel(
  context: CompletionContext,
  place: ExpressionPlace,
  sources: CompletionSources,
): CompletionResult | null {
  const before = sourceBefore(place, context.pos, context.state.sliceDoc(context.pos - 1, context.pos))
  // A space opens the list only on request.
  if (!/[\w.?]$/.test(before) && !context.explicit) return null
  const suggestions = suggestionsFor(before, sources)
  if (suggestions === null) return null
  return {
    from: context.pos - (before.length - suggestions.from),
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
function sourceBefore({ source, at }: ExpressionPlace, position: number, previous: string): string {
  let length = 0
  while (length < source.length && at(length) < position) length++
  const before = source.slice(0, length)
  return /\s/.test(previous) ? `${before} ` : before
}
