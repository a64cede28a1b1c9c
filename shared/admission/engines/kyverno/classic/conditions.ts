/** Evaluates `preconditions` and `deny.conditions`. Source: kyverno, pkg/engine/variables/evaluate.go. */
import { at, type Fields, fieldsOf, listAt, textAt } from '#shared/kube/index.ts'
import { wrapErrors } from './budget.ts'
import { applyOperator } from './operators.ts'
import type { Scope } from './scope.ts'
import { withInt64 } from './values.ts'
import { substitute } from './variables.ts'

export interface ConditionResult {
  readonly field: string
  readonly condition: Fields
  /** The operands after substitution. */
  readonly key: unknown
  readonly value: unknown
  readonly isTrue: boolean
  /** The fields that the operands read, each as its parent and key. */
  readonly reads: readonly (readonly [object, string])[]
}

export interface ConditionsResult {
  readonly isTrue: boolean
  /** The conditions that determined the result. */
  readonly deciding: readonly ConditionResult[]
  /** The messages of the deciding conditions, joined as Kyverno joins them. */
  readonly message: string
}

function evaluateCondition(condition: Fields, field: string, scope: Scope): ConditionResult {
  const firstRead = scope.reads.length
  const [key, value] = (['key', 'value'] as const).map(side => {
    const operand = withInt64(condition[side] ?? null)
    return wrapErrors(`failed to substitute variables in condition ${side}`, () => substitute(operand, scope))
  })
  const isTrue = applyOperator(textAt(condition, 'operator'), key, value, scope.budget)
  return { field, condition, key, value, isTrue, reads: scope.reads.slice(firstRead) }
}

/** `conditions` has `any` and `all`, or is a plain list in the older syntax. */
export function evaluateConditions(conditions: unknown, field: string, scope: Scope): ConditionsResult {
  const results: ConditionResult[] = []
  const test = (path: string) => (condition: unknown, index: number) => {
    const result = evaluateCondition(fieldsOf(condition), `${path}[${index}]`, scope)
    results.push(result)
    return result.isTrue
  }
  const isList = Array.isArray(conditions)
  const any = at(conditions, 'any')
  const isAnyTrue = !Array.isArray(any) || any.some(test(`${field}.any`))
  const isAllTrue = isList
    ? conditions.every(test(field))
    : listAt(conditions, 'all').every(test(`${field}.all`))
  const isTrue = isAnyTrue && isAllTrue
  const deciding = results.filter(result => result.isTrue === isTrue)
  const messages = deciding.map(({ condition }) => textAt(condition, 'message')).filter(Boolean)
  return { isTrue, deciding, message: messages.join(isList ? ';' : '; ') }
}
