import type { Policy } from '#shared/admission/model/policies.ts'
import type { Evidence, ExpressionTrace } from '#shared/apiserver/request/types.ts'
import { costBudgets } from '#shared/cel/kubernetes/index.ts'
import type { CompiledPolicy, PolicyExpressions } from './compiled.ts'
import {
  type ConditionsOutcome,
  type EvaluationContext,
  type ExpressionResult,
  evaluateConditions,
  TracingEvaluator,
} from './evaluate.ts'
import { toConditionContext } from './evaluationContext.ts'
import { hiddenText } from './redaction.ts'

export interface ValidationFailure {
  /** The validation's index, or 0 if the whole policy failed. */
  readonly index: number
  readonly message: string
  /** `Invalid`, `Forbidden`, … */
  readonly reason: string
  /** A path such as `spec.validations[0].expression`. */
  readonly field: string
  /** True for an evaluation error, as opposed to a false result. */
  readonly isError: boolean
}

export type AnnotationOutcome =
  | { readonly type: 'published'; readonly key: string; readonly value: string }
  | { readonly type: 'failed'; readonly message: string; readonly field: string }

/** The result of a policy for one binding and parameter. */
export interface PolicyDecision {
  readonly conditions: ConditionsOutcome
  readonly failures: readonly ValidationFailure[]
  /** Errors suppressed by `failurePolicy: Ignore`. */
  readonly ignoredErrors: readonly ValidationFailure[]
  readonly annotations: readonly AnnotationOutcome[]
  /** Why a validation's result is unknown, or null if all results are known. */
  readonly unknownReason: string | null
  readonly expressions: readonly ExpressionTrace[]
  readonly evidence?: readonly Evidence[]
}

/** Longer `messageExpression` results are discarded. Source: apis/cel/config.go. */
const maxMessageBytes = 5120
/** Longer audit annotation values are truncated. */
const maxAnnotationBytes = 10 * 1024

const encoder = new TextEncoder()

/**
 * Evaluates match conditions, validations, message expressions and audit annotations, in that order. Messages
 * use the validations' remaining cost budget, and annotations have their own. Source: apiserver,
 * policy/validating/validator.go.
 */
export function evaluateValidatingPolicy(
  compiled: CompiledPolicy,
  context: EvaluationContext,
): PolicyDecision {
  const { policy } = compiled
  const expressions = compiled.expressions()
  const conditions = evaluateConditions(
    policy.matchConditions,
    expressions.matchConditions,
    policy.matchConditions.length === 0 ? context : toConditionContext(context),
    'spec.matchConditions',
  )
  const base = { conditions, annotations: [], unknownReason: null, expressions: conditions.expressions }
  if (conditions.type === 'error') {
    const field = `spec.matchConditions[${conditions.index}].expression`
    return { ...base, ...applyFailurePolicy(policy, [evaluationError(0, conditions.message, field)]) }
  }
  if (conditions.type !== 'true') return { ...base, failures: [], ignoredErrors: [] }
  const validationResult = evaluateValidations(policy, expressions, context)
  const annotationResult = evaluateAnnotations(policy, expressions, context)
  if (annotationResult.budgetError !== null) {
    const traces = [...conditions.expressions, ...validationResult.traces, ...annotationResult.traces]
    return {
      ...base,
      ...applyFailurePolicy(policy, [
        evaluationError(0, annotationResult.budgetError, 'spec.auditAnnotations'),
      ]),
      expressions: traces,
    }
  }
  return {
    conditions,
    ...applyFailurePolicy(policy, validationResult.failures),
    annotations: annotationResult.annotations,
    evidence: validationResult.evidence ?? [],
    unknownReason: validationResult.unknownReason ?? annotationResult.unknownReason,
    expressions: [...conditions.expressions, ...validationResult.traces, ...annotationResult.traces],
  }
}

const evaluationError = (index: number, message: string, field: string): ValidationFailure => ({
  index,
  message,
  reason: 'Invalid',
  field,
  isError: true,
})

/** Evaluation errors deny the request only under `failurePolicy: Fail`. */
function applyFailurePolicy(
  policy: Policy,
  failures: readonly ValidationFailure[],
): Pick<PolicyDecision, 'failures' | 'ignoredErrors'> {
  if (policy.failurePolicy.value !== 'Ignore') return { failures, ignoredErrors: [] }
  return {
    failures: failures.filter(failure => !failure.isError),
    ignoredErrors: failures.filter(failure => failure.isError),
  }
}

interface ValidationResults {
  readonly evidence?: readonly Evidence[]
  readonly failures: readonly ValidationFailure[]
  readonly unknownReason: string | null
  readonly traces: readonly ExpressionTrace[]
}

function evaluateValidations(
  policy: Policy,
  expressions: PolicyExpressions,
  context: EvaluationContext,
): ValidationResults {
  const evaluator = new TracingEvaluator(context, costBudgets.validations)
  const traces: ExpressionTrace[] = []
  const results: ExpressionResult[] = []
  for (const [index, compiled] of expressions.validations.entries()) {
    const field = `spec.validations[${index}].expression`
    const result = evaluator.evaluate(compiled, field)
    traces.push(result.trace)
    if (result.type === 'outOfBudget')
      return { failures: [evaluationError(0, result.message, field)], unknownReason: null, traces }
    results.push(result)
  }
  const messages = evaluateMessages(expressions, context, evaluator.remainingBudget)
  traces.push(...messages.traces)
  const failures = results
    .map((result, index) => toFailure(policy, { result, index, messages }))
    .filter(failure => failure !== null)
  const firstUnknown = results.find(result => result.type === 'unknown')
  const evidence = results.flatMap(result => result.evidence ?? [])
  return {
    failures,
    unknownReason: firstUnknown?.type === 'unknown' ? firstUnknown.reason : null,
    traces,
    evidence,
  }
}

interface MessageResults {
  readonly results: readonly (ExpressionResult | null)[]
  /** Empty unless the cost budget ran out, which invalidates all messages. */
  readonly budgetError: string
  readonly traces: readonly ExpressionTrace[]
}

/** Message expressions have no authorizer, so variables that use it fail here. */
export function evaluateMessages(
  expressions: PolicyExpressions,
  context: EvaluationContext,
  budget: number,
): MessageResults {
  if (expressions.messageExpressions.every(message => message === null))
    return { results: [], budgetError: '', traces: [] }
  const input = { ...context.input, authorize: null }
  const evaluator = new TracingEvaluator({ ...context, input }, budget)
  const results: (ExpressionResult | null)[] = []
  const traces: ExpressionTrace[] = []
  for (const [index, compiled] of expressions.messageExpressions.entries()) {
    const field = `spec.validations[${index}].messageExpression`
    const result = compiled === null ? null : evaluator.evaluate(compiled, field)
    results.push(result)
    if (result === null) continue
    traces.push(result.trace)
    if (result.type === 'outOfBudget') return { results: [], budgetError: result.message, traces }
  }
  return { results, budgetError: '', traces }
}

interface FailureInput {
  readonly result: ExpressionResult
  readonly index: number
  readonly messages: MessageResults
}

function toFailure(policy: Policy, { result, index, messages }: FailureInput): ValidationFailure | null {
  const field = `spec.validations[${index}].expression`
  if (result.type === 'error') return evaluationError(index, result.message, field)
  if (messages.budgetError !== '')
    return evaluationError(index, `failed messageExpression: ${messages.budgetError}`, field)
  if (result.type !== 'value' || result.value === true) return null
  const validation = policy.validations[index]
  const message =
    toMessage(messages.results[index] ?? null) ||
    (validation?.message ?? '').trim() ||
    `failed expression: ${(validation?.expression ?? '').trim()}`
  return { index, message, reason: validation?.reason.value ?? 'Invalid', field, isError: false }
}

/** Returns an empty string if the result is not a valid message. */
function toMessage(result: ExpressionResult | null): string {
  if (result?.type !== 'value' || typeof result.value !== 'string') return ''
  const message = result.value.trim()
  if (encoder.encode(message).length > maxMessageBytes || message.includes('\n')) return ''
  return result.isSensitive && message !== '' ? hiddenText : message
}

interface AnnotationResults {
  readonly annotations: readonly AnnotationOutcome[]
  /** Set if the cost budget ran out, which fails the whole policy. */
  readonly budgetError: string | null
  readonly unknownReason: string | null
  readonly traces: readonly ExpressionTrace[]
}

function evaluateAnnotations(
  policy: Policy,
  expressions: PolicyExpressions,
  context: EvaluationContext,
): AnnotationResults {
  if (expressions.auditAnnotations.length === 0)
    return { annotations: [], budgetError: null, unknownReason: null, traces: [] }
  const input = { ...context.input, authorize: null }
  const evaluator = new TracingEvaluator({ ...context, input }, costBudgets.auditAnnotations)
  const annotations: AnnotationOutcome[] = []
  const traces: ExpressionTrace[] = []
  let unknownReason: string | null = null
  for (const [index, compiled] of expressions.auditAnnotations.entries()) {
    const field = `spec.auditAnnotations[${index}].valueExpression`
    const result = evaluator.evaluate(compiled, field)
    traces.push(result.trace)
    if (result.type === 'outOfBudget')
      return { annotations: [], budgetError: result.message, unknownReason, traces }
    if (result.type === 'unknown') unknownReason ??= result.reason
    else if (result.type === 'error') annotations.push({ type: 'failed', message: result.message, field })
    else if (typeof result.value === 'string' && result.value.trim() !== '') {
      const key = policy.auditAnnotations[index]?.key ?? ''
      const value = result.isSensitive ? hiddenText : truncateAnnotation(result.value.trim())
      annotations.push({ type: 'published', key, value })
    }
  }
  return { annotations, budgetError: null, unknownReason, traces }
}

function truncateAnnotation(value: string): string {
  const bytes = encoder.encode(value)
  return bytes.length <= maxAnnotationBytes
    ? value
    : new TextDecoder().decode(bytes.slice(0, maxAnnotationBytes))
}
