/** A fast check for audits, in which most policies pass. Any other result needs `evaluateValidatingPolicy`. */

import { getOrCreate } from '#shared/async/index.ts'
import { costBudgets, EvaluationGroup } from '#shared/cel/kubernetes/index.ts'
import type { CompiledPolicy } from './compiled.ts'
import { evaluateMessages } from './decisions.ts'
import { type EvaluationContext, evaluateConditions } from './evaluate.ts'
import { toConditionContext } from './evaluationContext.ts'

/** The validations that passed for one input, each with an upper bound of its cost. */
export type PassedValidations = Map<string, number>

const validationKeys = new WeakMap<CompiledPolicy, readonly string[]>()

/** Validations with the same key have the same result for the same input, in any policy or binding. */
function getValidationKeys(compiled: CompiledPolicy): readonly string[] {
  const { validations, paramKind, variables } = compiled.policy
  return getOrCreate(validationKeys, compiled, () =>
    validations.map(({ expression }) =>
      JSON.stringify([expression, paramKind !== null, expression.includes('variables') && variables]),
    ),
  )
}

/** Returns null unless the policy is skipped, or passes without errors and within its cost budget. */
export function screenValidatingPolicy(
  compiled: CompiledPolicy,
  context: EvaluationContext,
  passed: PassedValidations,
): 'skipped' | 'passed' | null {
  const expressions = compiled.expressions()
  if (context.unknownVariables.size > 0 || expressions.auditAnnotations.length > 0) return null
  if (expressions.matchConditions.length > 0) {
    const conditions = compiled.policy.matchConditions
    const { type } = evaluateConditions(
      conditions,
      expressions.matchConditions,
      toConditionContext(context),
      '',
    )
    if (type !== 'true') return type === 'false' ? 'skipped' : null
  }
  const { input, variables, isCanceled } = context
  const budget = costBudgets.validations
  const keys = getValidationKeys(compiled)
  let group: EvaluationGroup | undefined
  let reusedCost = 0
  let index = 0
  for (const expression of expressions.validations) {
    const key = keys[index++] ?? ''
    const cost = passed.get(key)
    reusedCost += cost ?? 0
    if (cost !== undefined) continue
    group ??= new EvaluationGroup({ input, variables, isCanceled, budget })
    const outcome = group.evaluate(expression)
    if (outcome.kind !== 'value' || outcome.value !== true) return null
    // The group's total includes the variables that earlier validations paid for.
    passed.set(key, budget - group.remainingBudget)
  }
  const remainingBudget = (group?.remainingBudget ?? budget) - reusedCost
  if (remainingBudget < 0) return null
  if (!expressions.messageExpressions.some(Boolean)) return 'passed'
  return evaluateMessages(expressions, context, remainingBudget).budgetError === '' ? 'passed' : null
}
