/** Determines which validation in a Kyverno or Gatekeeper rule produced a denial message. */

import { matchRules } from '#shared/admission/matching/ruleMatch.ts'
import { at } from '#shared/kube/index.ts'
import type { EnginePolicy, EngineRule } from './model.ts'

/** Returns an expression's parent, such as `spec.validations[0]` for `spec.validations[0].expression`. */
function getParentEntry(object: unknown, field: string): unknown {
  return (field.match(/\w+/g) ?? [])
    .slice(0, -1)
    .reduce((value, key) => (Array.isArray(value) ? value[Number(key)] : at(value, key)), object)
}

/** Returns the path of the failed expression, or of the whole rule if the message does not identify one. */
export function findFailedExpression({ object }: EnginePolicy, rule: EngineRule, message: string): string {
  const validations = rule.expressions.filter(({ role }) => role === 'validation' || role === 'rego')
  const spec = { validations: validations.map(({ field }) => getParentEntry(object, field)) }
  const matches = matchRules({ ...object, spec }, message).map(({ path }) => /\d+/.exec(path)?.[0])
  const index =
    /^CEL expression validation failed at index (\d+)/.exec(message)?.[1] ??
    (matches.length === 1 ? matches[0] : undefined)
  return validations[validations.length === 1 ? 0 : Number(index)]?.field ?? rule.field
}
