import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { evaluateConditions, noVariables } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  toConditionContext,
} from '#shared/admission/evaluation/evaluationContext.ts'
import { matchWebhook } from '#shared/admission/matching/webhook.ts'
import type { TraceRun } from '#shared/admission/trace/traceRun.ts'
import type { AuditFinding } from './types.ts'

/** Predicts a webhook's effect on a request without calling it. Null if the webhook does not match. */
export function auditWebhook(
  { webhook, matchConditions }: CompiledWebhook,
  run: TraceRun,
): Pick<AuditFinding, 'effect' | 'message' | 'field'> | null {
  const match = matchWebhook(webhook, run.request, run.cluster)
  if (match.type === 'notMatched') return null
  const { field } = match
  if (match.type !== 'matched') return { effect: 'unknown', message: match.reason, field }
  const calledResult = { effect: 'called', message: 'The webhook would be called.', field } as const
  if (webhook.matchConditions.length === 0) return calledResult
  const evalContext = {
    ...toConditionContext(createEvaluationContext(run, match, noVariables)),
    omitValues: true,
  }
  const outcome = evaluateConditions(
    webhook.matchConditions,
    matchConditions(),
    evalContext,
    'matchConditions',
  )
  if (outcome.type === 'true') return calledResult
  if (outcome.type === 'false') return null
  const conditionField = `matchConditions[${outcome.index}].expression`
  if (outcome.type === 'unknown')
    return { effect: 'unknown', message: `Result unknown: ${outcome.reason}.`, field: conditionField }
  const effect = webhook.failurePolicy.value === 'Ignore' ? 'error' : 'denied'
  return { effect, message: outcome.message, field: conditionField }
}
