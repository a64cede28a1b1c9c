import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { evaluateConditions } from '#shared/admission/evaluation/evaluate.ts'
import { createEvaluationContext, forConditions } from '#shared/admission/evaluation/evaluationContext.ts'
import { matchWebhook } from '#shared/admission/matching/webhook.ts'
import type { Run } from '#shared/admission/trace/run.ts'
import { DeclaredVariables } from '#shared/cel/kubernetes/index.ts'
import type { AuditFinding } from './types.ts'

const noVariables = new DeclaredVariables()

/** Whether the API server would call a webhook for a request. Null if the webhook does not match. */
export function webhookResult(
  { webhook, matchConditions }: CompiledWebhook,
  run: Run,
): Pick<AuditFinding, 'effect' | 'message' | 'field'> | null {
  const match = matchWebhook(webhook, run.request, run.cluster)
  if (match.type === 'notMatched') return null
  const { field } = match
  if (match.type !== 'matched') return { effect: 'unknown', message: match.reason, field }
  const called = { effect: 'called', message: 'The webhook would be called.', field } as const
  if (webhook.matchConditions.length === 0) return called
  const evalContext = { ...forConditions(createEvaluationContext(run, match, noVariables)), isBrief: true }
  const outcome = evaluateConditions(
    webhook.matchConditions,
    matchConditions(),
    evalContext,
    'matchConditions',
  )
  if (outcome.type === 'true') return called
  if (outcome.type === 'false') return null
  const condition = `matchConditions[${outcome.index}].expression`
  if (outcome.type === 'unknown')
    return { effect: 'unknown', message: `Result unknown: ${outcome.reason}.`, field: condition }
  const effect = webhook.failurePolicy.value === 'Ignore' ? 'error' : 'denied'
  return { effect, message: outcome.message, field: condition }
}
