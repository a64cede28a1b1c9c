import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import {
  type ConditionsOutcome,
  evaluateConditions,
  noVariables,
  usesAny,
} from '#shared/admission/evaluation/evaluate.ts'
import { createEvaluationContext, forConditions } from '#shared/admission/evaluation/evaluationContext.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { matchWebhook } from '#shared/admission/matching/webhook.ts'
import { forbiddenNamed } from '#shared/admission/model/statuses.ts'
import type { WebhookPhase } from '#shared/admission/model/webhooks.ts'
import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import type { ExpressionTrace, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { itemsOf } from '#shared/kube/index.ts'
import { qualifyMismatch, type Run } from './run.ts'

const kinds: Readonly<Record<WebhookPhase, string>> = {
  mutating: 'MutatingWebhookConfiguration',
  validating: 'ValidatingWebhookConfiguration',
}

/** All webhooks of a phase in calling order: by name of the configuration, then by position. */
export function listWebhooks(phase: WebhookPhase, run: Run): readonly CompiledWebhook[] {
  const list = run.cluster.objects({
    group: 'admissionregistration.k8s.io',
    version: '',
    kind: kinds[phase],
    namespace: '',
    name: '',
  })
  return [...itemsOf(list)]
    .map(object => run.compiled.webhooks(object, run.cluster.minor))
    .sort((a, b) => compareUtf8(nameOf(a), nameOf(b)))
    .flat()
}

const nameOf = ([first]: readonly CompiledWebhook[]): string => first?.webhook.configuration ?? ''

export function webhookStep(
  { webhook }: CompiledWebhook,
  details: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>,
): TraceStep {
  const { phase, configuration, name, failurePolicy, timeoutSeconds } = webhook
  const isUnknown = details.outcome === 'unknown' || details.outcome === 'called'
  return {
    phase: phase === 'mutating' ? 'mutatingWebhook' : 'validatingWebhook',
    kind: kinds[phase],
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

/** Whether a webhook is to be called. */
export type Selection =
  | {
      readonly type: 'call'
      readonly match: Matched
      readonly expressions: readonly ExpressionTrace[]
      /** False if an unknown earlier mutation could change whether the webhook matches. */
      readonly isCertain: boolean
    }
  | { readonly type: 'step'; readonly step: TraceStep }
  /** Matching failed in a way that denies the request. */
  | {
      readonly type: 'ended'
      readonly step: TraceStep
      readonly status: TraceStatus
      readonly isCertain: boolean
    }

/** Evaluates a webhook's rules, selectors and match conditions against the current request. */
export function selectWebhook(hook: CompiledWebhook, run: Run): Selection {
  const { webhook } = hook
  const match = matchWebhook(webhook, run.request, run.cluster)
  const path = `webhooks[${webhook.index}]`
  const field = 'field' in match && match.field !== '' ? { field: `${path}.${match.field}` } : {}
  if (match.type === 'notMatched') {
    const details = qualifyMismatch(match.reason, match.dependsOnContent === true, run)
    return { type: 'step', step: webhookStep(hook, { outcome: 'notMatched', ...details, ...field }) }
  }
  if (match.type === 'unknown')
    return { type: 'step', step: webhookStep(hook, { outcome: 'unknown', reason: match.reason, ...field }) }
  if (match.type === 'error') {
    const { status } = match
    const reason = `${match.reason} The request fails regardless of failurePolicy.`
    return {
      type: 'ended',
      status,
      isCertain: true,
      step: webhookStep(hook, { outcome: 'denied', reason, status, ...field }),
    }
  }
  const matchedAs = matchedAsField(match)
  if (webhook.matchConditions.length === 0)
    return {
      type: 'call',
      match,
      expressions: [],
      isCertain: run.contentUncertainty === null || !match.dependsOnContent,
    }
  const conditions = evaluateConditions(
    webhook.matchConditions,
    hook.matchConditions(),
    forConditions(createEvaluationContext(run, match, noVariables)),
    `${path}.matchConditions`,
  )
  const isCertain = run.contentUncertainty === null || !(match.dependsOnContent || readsContent(hook))
  return selectByConditions(hook, { match, conditions, isCertain, matchedAs }, run)
}

const readsContent = (hook: CompiledWebhook): boolean =>
  hook.matchConditions().some(condition => usesAny(condition, ['object'], noVariables))

interface ConditionsInput {
  readonly match: Matched
  readonly conditions: ConditionsOutcome
  readonly isCertain: boolean
  readonly matchedAs: { readonly matchedAs?: string }
}

function selectByConditions(
  hook: CompiledWebhook,
  { match, conditions, isCertain, matchedAs }: ConditionsInput,
  run: Run,
): Selection {
  const { webhook } = hook
  const { expressions } = conditions
  const certaintyOverride = isCertain ? {} : ({ certainty: 'unknown' } as const)
  const qualify = (reason: string) => qualifyMismatch(reason, !isCertain, run)
  const conditionPath = (index: number): string =>
    `webhooks[${webhook.index}].matchConditions[${index}].expression`
  switch (conditions.type) {
    case 'true':
      return { type: 'call', match, expressions, isCertain }
    case 'false': {
      const details = { field: conditionPath(conditions.index), expressions, ...matchedAs }
      const reason = qualify(`Match condition ${conditions.name} is false.`)
      return { type: 'step', step: webhookStep(hook, { outcome: 'skipped', ...details, ...reason }) }
    }
    case 'unknown': {
      const reason = `Cannot determine whether the webhook is called: ${conditions.reason}.`
      const field = conditionPath(conditions.index)
      return {
        type: 'step',
        step: webhookStep(hook, { outcome: 'unknown', reason, field, expressions, ...matchedAs }),
      }
    }
    default: {
      const field = conditionPath(conditions.index)
      const details = { field, expressions, ...matchedAs, ...certaintyOverride }
      if (webhook.failurePolicy.value === 'Ignore') {
        const reason = `Skipped because a match condition failed to evaluate and failurePolicy is Ignore: ${conditions.message}`
        return { type: 'step', step: webhookStep(hook, { outcome: 'skipped', reason, ...details }) }
      }
      const status = forbiddenNamed(run.request, conditions.message)
      const reason = `Failed to evaluate a match condition: ${conditions.message}`
      return {
        type: 'ended',
        status,
        isCertain,
        step: webhookStep(hook, { outcome: 'denied', reason, status, ...details }),
      }
    }
  }
}

/** Sets `matchedAs` if the webhook matched an equivalent version. */
export function matchedAsField({ isEquivalent, resource }: Matched): { readonly matchedAs?: string } {
  const version = resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
  return isEquivalent ? { matchedAs: `${version} ${resource.resource}` } : {}
}
