import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { evaluateConditions, noVariables, usesAnyIdentifier } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  toConditionContext,
} from '#shared/admission/evaluation/evaluationContext.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { matchWebhook } from '#shared/admission/matching/webhook.ts'
import { forbiddenWithName } from '#shared/admission/model/statuses.ts'
import { type WebhookPhase, webhookKind } from '#shared/admission/model/webhooks.ts'
import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import type { ExpressionTrace, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, itemsOf } from '#shared/kube/index.ts'
import { getAssumedWebhooks } from './engineSteps.ts'
import { describeMismatch, qualifyMismatch, type StepDetails, type TraceRun } from './traceRun.ts'

/** All webhooks of a phase in calling order: by name of the configuration, then by position. */
export function listWebhooks(phase: WebhookPhase, run: TraceRun): readonly CompiledWebhook[] {
  const list = run.cluster.objects({
    group: 'admissionregistration.k8s.io',
    version: '',
    kind: webhookKind(phase),
    namespace: '',
    name: '',
  })
  return [...itemsOf(list), ...getAssumedWebhooks(run).filter(({ kind }) => kind === webhookKind(phase))]
    .map(object => run.policyCache.webhooks(object, run.cluster.minor))
    .sort((a, b) => compareUtf8(configNameOf(a), configNameOf(b)))
    .flat()
    .filter(({ webhook }) => !run.omitsRules(webhook.rules))
}

const configNameOf = ([first]: readonly CompiledWebhook[]): string => first?.webhook.configuration ?? ''

export function createWebhookStep({ webhook }: CompiledWebhook, details: StepDetails): TraceStep {
  const { phase, configuration, name, failurePolicy, timeoutSeconds } = webhook
  const isUnknown = details.outcome === 'unknown' || details.outcome === 'called'
  return {
    phase: phase === 'mutating' ? 'mutatingWebhook' : 'validatingWebhook',
    kind: webhookKind(phase),
    name: configuration,
    webhook: name,
    round: 0,
    certainty: isUnknown ? 'unknown' : 'predicted',
    failurePolicy: failurePolicy.value,
    timeoutSeconds: timeoutSeconds.value,
    ...details,
  }
}

export const webhookLabel = ({ webhook }: CompiledWebhook): string =>
  `webhook ${webhook.name} in ${webhook.configuration}`

type Matched = Extract<Match, { type: 'matched' }>

/** Whether to call a webhook. */
export type CallDecision =
  | {
      readonly type: 'call'
      readonly match: Matched
      readonly expressions: readonly ExpressionTrace[]
      /** False if an unknown earlier mutation could change whether the webhook matches. */
      readonly isCertain: boolean
    }
  | { readonly type: 'notCalled'; readonly step: TraceStep }
  /** Matching failed in a way that denies the request. */
  | {
      readonly type: 'denied'
      readonly step: TraceStep
      readonly status: TraceStatus
      readonly isCertain: boolean
    }

/** Evaluates a webhook's rules, selectors and match conditions against the current request. */
export function decideWebhookCall(compiled: CompiledWebhook, run: TraceRun): CallDecision {
  const { webhook } = compiled
  const notCalled = (details: StepDetails): CallDecision => {
    const step = createWebhookStep(compiled, details)
    const { status, certainty } = step
    return status
      ? { type: 'denied', step, status, isCertain: certainty !== 'unknown' }
      : { type: 'notCalled', step }
  }
  const match = matchWebhook(webhook, run.request, run.cluster)
  const path = `webhooks[${webhook.index}]`
  if (match.type !== 'matched')
    return notCalled({
      ...describeMismatch(match, run),
      ...(match.field && { field: `${path}.${match.field}` }),
    })
  const isCertain = run.unknownMutationReason === null || !(match.dependsOnContent || usesObject(compiled))
  if (webhook.matchConditions.length === 0) return { type: 'call', match, expressions: [], isCertain }
  const conditions = evaluateConditions(
    webhook.matchConditions,
    compiled.matchConditions(),
    toConditionContext(createEvaluationContext(run, match, noVariables)),
    `${path}.matchConditions`,
  )
  const { expressions } = conditions
  if (conditions.type === 'true') return { type: 'call', match, expressions, isCertain }
  const details: Partial<TraceStep> = {
    field: `${path}.matchConditions[${conditions.index}].expression`,
    expressions,
    ...toMatchedAsField(match),
    ...(!isCertain && { certainty: 'unknown' }),
  }
  if (conditions.type === 'false') {
    const { reason } = qualifyMismatch(`Match condition ${conditions.name} is false.`, !isCertain, run)
    return notCalled({ outcome: 'skipped', ...details, reason })
  }
  if (conditions.type === 'unknown') {
    const reason = `Cannot determine whether the webhook is called: ${conditions.reason}.`
    return notCalled({ outcome: 'unknown', reason, ...details })
  }
  if (webhook.failurePolicy.value === 'Ignore') {
    const reason = `Skipped because a match condition failed to evaluate and failurePolicy is Ignore: ${conditions.message}`
    return notCalled({ outcome: 'skipped', reason, ...details })
  }
  const status = forbiddenWithName(run.request, conditions.message)
  const reason = `Failed to evaluate a match condition: ${conditions.message}`
  return notCalled({ outcome: 'denied', reason, status, ...details })
}

const usesObject = (compiled: CompiledWebhook): boolean =>
  compiled.matchConditions().some(condition => usesAnyIdentifier(condition, ['object'], noVariables))

/** Sets `matchedAs` if the webhook matched an equivalent version. */
export function toMatchedAsField({ isEquivalent, resource }: Matched): { readonly matchedAs?: string } {
  return isEquivalent ? { matchedAs: `${apiVersionOf(resource)} ${resource.resource}` } : {}
}
