/** Guards against fields that a newer engine has added, or that are misspelled. */

import { isMapping } from '#shared/kube/index.ts'
import type { EngineCheck } from './model.ts'
import { notEvaluated } from './outcomes.ts'

/**
 * The known keys of each mapping, separated by spaces. A mapping is named by its path without list indexes, and
 * the root by an empty string. Mappings without an entry are not checked.
 */
export type KnownFields = Readonly<Record<string, string>>

/** Returns the path of the first unknown field in `value`, which is located at `path`. */
export function findUnknownField(
  value: unknown,
  path: string,
  known: KnownFields,
  entry = '',
): string | undefined {
  if (!Object.hasOwn(known, entry)) return undefined
  if (Array.isArray(value))
    return value.map((item, index) => findUnknownField(item, `${path}[${index}]`, known, entry)).find(Boolean)
  const keys = known[entry]?.split(' ') ?? []
  return Object.entries(isMapping(value) ? value : {})
    .map(([key, child]) =>
      keys.includes(key)
        ? findUnknownField(child, `${path}.${key}`, known, entry ? `${entry}.${key}` : key)
        : `${path}.${key}`,
    )
    .find(Boolean)
}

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
