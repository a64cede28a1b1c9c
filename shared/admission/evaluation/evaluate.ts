import type { MatchCondition } from '#shared/admission/model/conditions.ts'
import { joinErrors } from '#shared/apiserver/go/index.ts'
import type { Evidence, ExpressionTrace } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  type CompiledExpression,
  childrenOf,
  type Expr,
  explain,
  type NodeObservation,
  type Value,
} from '#shared/cel/index.ts'
import {
  type AdmissionInput,
  costBudgets,
  DeclaredVariables,
  EvaluationGroup,
  type Outcome,
} from '#shared/cel/kubernetes/index.ts'
import { findAccessedFields } from './evidence.ts'
import { createValueFormatter, type ValueFormatter } from './redaction.ts'

export interface EvaluationContext {
  readonly input: AdmissionInput
  /** Maps each unavailable variable, such as `object`, to the reason. */
  readonly unknownVariables: ReadonlyMap<string, string>
  readonly variables: DeclaredVariables
  readonly isCanceled?: (() => boolean) | undefined
  /** Computes only the outcome, without formatted values or subexpression traces. */
  readonly omitValues?: boolean
}

export type ExpressionResult = { readonly evidence?: Evidence } & (
  | {
      readonly type: 'value'
      readonly value: Value
      /** True if the value may contain Secret data, so text derived from it must not be shown. */
      readonly isSensitive: boolean
      readonly trace: ExpressionTrace
    }
  | { readonly type: 'error'; readonly message: string; readonly trace: ExpressionTrace }
  | { readonly type: 'outOfBudget'; readonly message: string; readonly trace: ExpressionTrace }
  | { readonly type: 'unknown'; readonly reason: string; readonly trace: ExpressionTrace }
)

export const noVariables = new DeclaredVariables()

/** Evaluates and traces expressions that share a cost budget. */
export class TracingEvaluator {
  readonly #context: EvaluationContext
  readonly #budget: number
  /** Created lazily, because many policies have no conditions or annotations. */
  #cachedGroup: EvaluationGroup | null = null

  constructor(context: EvaluationContext, budget: number) {
    this.#context = context
    this.#budget = budget
  }

  get remainingBudget(): number {
    return this.#cachedGroup?.remainingBudget ?? this.#budget
  }

  get #evaluationGroup(): EvaluationGroup {
    const { input, variables, isCanceled, omitValues = false } = this.#context
    this.#cachedGroup ??= new EvaluationGroup({
      input,
      variables,
      budget: this.#budget,
      trace: !omitValues,
      isCanceled,
    })
    return this.#cachedGroup
  }

  /** @param field The expression's path, such as `spec.validations[0].expression`. */
  evaluate(compiled: CompiledExpression, field: string): ExpressionResult {
    const { source } = compiled
    const reason = findUnknownReason(compiled, this.#context)
    if (reason !== null) return unknownResult(reason, field, source)
    const outcome = this.#evaluationGroup.evaluate(compiled)
    const formatter = createValueFormatter(this.#context.input, compiled)
    if (this.#context.omitValues === true && outcome.kind === 'value') {
      const result = { type: 'value', text: '' } as const
      const { isSensitive } = formatter
      return { type: 'value', value: outcome.value, isSensitive, trace: { field, source, result } }
    }
    const result = toExpressionResult(outcome, compiled, formatter, field)
    const isFailure = outcome.kind === 'error' || (outcome.kind === 'value' && outcome.value === false)
    if (!isFailure || compiled.expr === undefined || outcome.trace.size === 0) return result
    const { trace } = outcome
    const { input, variables } = this.#context
    const { parts } = explain(source, compiled.expr, trace, () => '')
    const operands = parts.map(({ start, end, value, expr }) => ({
      start,
      end,
      value: formatter.formatValue(value, expr),
    }))
    const paths = findAccessedFields(
      compiled.expr,
      parts.map(({ expr }) => expr),
      { object: input.object, variables, trace },
    )
    return { ...result, evidence: { field, operands, paths } }
  }
}

function unknownResult(reason: string, field: string, source: string): ExpressionResult {
  return { type: 'unknown', reason, trace: { field, source, result: { type: 'unknown', why: reason } } }
}

function toExpressionResult(
  outcome: Outcome,
  compiled: CompiledExpression,
  formatter: ValueFormatter,
  field: string,
): ExpressionResult {
  const { source } = compiled
  switch (outcome.kind) {
    case 'value': {
      const { value, cost } = outcome
      const result = { type: 'value', text: formatter.formatResult(value) } as const
      const explanation = buildExplanation(compiled, outcome.trace, formatter)
      const { isSensitive } = formatter
      return { type: 'value', value, isSensitive, trace: { field, source, result, cost, ...explanation } }
    }
    case 'error': {
      const { cost } = outcome
      const message = formatter.formatMessage(outcome.message)
      const result = { type: 'error', message } as const
      return {
        type: 'error',
        message,
        trace: { field, source, result, cost, ...buildExplanation(compiled, outcome.trace, formatter) },
      }
    }
    case 'outOfBudget': {
      const { message } = outcome
      return { type: 'outOfBudget', message, trace: { field, source, result: { type: 'error', message } } }
    }
    default: {
      const { query } = outcome // An authorizer check that has no result.
      const target = query.kind === 'path' ? query.path : query.resource.resource
      const reason = formatter.isSensitive
        ? 'an authorizer check has no result (details hidden because they may come from a Secret)'
        : `cannot determine whether ${query.subject.username} can ${query.verb} ${target}`
      return unknownResult(reason, field, source)
    }
  }
}

function buildExplanation(
  compiled: CompiledExpression,
  trace: ReadonlyMap<number, NodeObservation>,
  formatter: ValueFormatter,
): Pick<ExpressionTrace, 'explanation' | 'comparison'> {
  if (compiled.expr === undefined || trace.size === 0) return {}
  const { expr, source } = compiled
  const { text, parts } = explain(source, expr, trace, formatter.formatValue)
  if (text === source) return {}
  const operator = expr.kind === 'call' ? comparisonOperators.get(expr.name) : undefined
  if (operator === undefined || trace.get(expr.id)?.lastValue !== false) return { explanation: text }
  const [left, right] = childrenOf(expr).map((operand, index) => {
    const part = parts.find(candidate => candidate.expr === operand)
    if (part !== undefined && isFieldPath(operand)) return formatter.formatValue(part.value, operand)
    return index === 1 && operand.kind === 'literal' ? source.slice(operand.start, operand.end) : undefined
  })
  if (left === undefined || right === undefined) return { explanation: text }
  return { explanation: text, comparison: { left, operator, right } }
}

const comparisonOperators = new Map(['<', '<=', '>', '>=', '==', '!='].map(symbol => [`_${symbol}_`, symbol]))

const isFieldPath = (expr: Expr): boolean =>
  expr.kind === 'ident' || (expr.kind === 'select' && !expr.testOnly && isFieldPath(expr.operand))

const identifierCache = new WeakMap<CompiledExpression, ReadonlySet<string>>()

/**
 * Returns every identifier in the source. It also matches words in string literals, which at worst
 * overestimates the variables used.
 */
function findIdentifiers(compiled: CompiledExpression): ReadonlySet<string> {
  return getOrCreate(
    identifierCache,
    compiled,
    () => new Set(compiled.source.match(/[A-Za-z_][A-Za-z0-9_]*/g) ?? []),
  )
}

/** Whether an expression uses any of the names, directly or through policy variables. */
export function usesAnyIdentifier(
  compiled: CompiledExpression,
  targets: readonly string[],
  variables: DeclaredVariables,
): boolean {
  const seen = new Set<string>()
  const visit = (expression: CompiledExpression): boolean => {
    const names = findIdentifiers(expression)
    if (targets.some(name => names.has(name))) return true
    if (!names.has('variables')) return false
    return variables.names.some(name => {
      const variable = variables.find(name)
      if (variable === undefined || seen.has(name) || !names.has(name)) return false
      seen.add(name)
      return visit(variable)
    })
  }
  return visit(compiled)
}

function findUnknownReason(
  compiled: CompiledExpression,
  { unknownVariables, variables }: EvaluationContext,
): string | null {
  for (const [name, reason] of unknownVariables)
    if (usesAnyIdentifier(compiled, [name], variables)) return reason
  return null
}

export type ConditionsOutcome = (
  | { readonly type: 'true' }
  | { readonly type: 'false'; readonly name: string; readonly index: number }
  | { readonly type: 'error'; readonly message: string; readonly index: number }
  | { readonly type: 'unknown'; readonly reason: string; readonly index: number }
) & { readonly expressions: readonly ExpressionTrace[] }

/**
 * Evaluates all conditions under one cost budget. A false condition takes precedence over errors, unless the
 * budget runs out. Source: apiserver, admission/plugin/webhook/matchconditions.
 */
export function evaluateConditions(
  conditions: readonly MatchCondition[],
  compiled: readonly CompiledExpression[],
  context: EvaluationContext,
  field: string,
): ConditionsOutcome {
  if (compiled.length === 0) return { type: 'true', expressions: [] }
  const evaluator = new TracingEvaluator(context, costBudgets.matchConditions)
  const expressions: ExpressionTrace[] = []
  const errors: { readonly message: string; readonly index: number }[] = []
  let falseIndex: number | null = null
  let firstUnknown: { readonly reason: string; readonly index: number } | null = null
  for (const [index, item] of compiled.entries()) {
    const outcome = evaluator.evaluate(item, `${field}[${index}].expression`)
    expressions.push(outcome.trace)
    if (outcome.type === 'outOfBudget') return { type: 'error', message: outcome.message, index, expressions }
    if (outcome.type === 'error') errors.push({ message: outcome.message, index })
    else if (outcome.type === 'unknown') firstUnknown ??= { reason: outcome.reason, index }
    else if (outcome.value === false) falseIndex ??= index
  }
  if (falseIndex !== null)
    return { type: 'false', name: conditions[falseIndex]?.name ?? '', index: falseIndex, expressions }
  if (firstUnknown !== null) return { type: 'unknown', ...firstUnknown, expressions }
  const [first] = errors
  if (first === undefined) return { type: 'true', expressions }
  return {
    type: 'error',
    message: joinErrors(errors.map(item => item.message)),
    index: first.index,
    expressions,
  }
}
