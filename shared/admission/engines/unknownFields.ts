import type { EngineCheck } from './model.ts'
import { notEvaluated } from './outcomes.ts'

/** An unknown field could change the match, the result or the action. Only requests for other kinds are certain. */
export function guardUnknownField(check: EngineCheck, field: string | undefined): EngineCheck {
  if (field === undefined) return check
  const unknown = {
    ...notEvaluated(`Gatehouse does not know the field ${field}.`, field),
    isActionUnknown: true,
  }
  return {
    ...check,
    evaluate: context =>
      check
        .evaluate(context)
        .map(outcome =>
          outcome.outcome === 'notMatched' && /\.kinds$|\.applyTo$|\.resourceRules\b/.test(outcome.field)
            ? outcome
            : unknown,
        ),
  }
}
