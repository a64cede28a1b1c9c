import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import {
  type ConditionsOutcome,
  evaluateConditions,
  noVariables,
  usesAny,
} from '#shared/admission/evaluation/evaluate.ts'
import { forConditions, surroundingsOf } from '#shared/admission/evaluation/surroundings.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { matchWebhook } from '#shared/admission/matching/webhook.ts'
import { forbiddenNamed } from '#shared/admission/model/statuses.ts'
import { byteOrder, type WebhookPhase } from '#shared/admission/model/webhooks.ts'
import type { ExpressionTrace, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { itemsOf } from '#shared/kube/index.ts'
import { type Run, unlessChanged } from './run.ts'

const kinds: Readonly<Record<WebhookPhase, string>> = {
  mutating: 'MutatingWebhookConfiguration',
  validating: 'ValidatingWebhookConfiguration',
}

/** All webhooks of a phase in calling order: by name of the configuration, then by position. */
export function webhooksOf(phase: WebhookPhase, run: Run): readonly CompiledWebhook[] {
  const known = run.world.objects({
    group: 'admissionregistration.k8s.io',
    version: '',
    kind: kinds[phase],
    namespace: '',
    name: '',
  })
  return [...itemsOf(known)]
    .map(object => run.compiled.webhooks(object, run.world.minor))
    .sort((one, other) => byteOrder(nameOf(one), nameOf(other)))
    .flat()
}

const nameOf = ([first]: readonly CompiledWebhook[]): string => first?.webhook.configuration ?? ''

export function webhookStep(
  { webhook }: CompiledWebhook,
  rest: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>,
): TraceStep {
  const { phase, configuration, name, failurePolicy, timeoutSeconds } = webhook
  const isUnknown = rest.outcome === 'unknown' || rest.outcome === 'called'
  return {
    phase: phase === 'mutating' ? 'mutatingWebhook' : 'validatingWebhook',
    kind: kinds[phase],
    name: configuration,
    webhook: name,
    round: 0,
    certainty: isUnknown ? 'unknown' : 'predicted',
    failurePolicy: failurePolicy.value,
    timeoutSeconds: timeoutSeconds.value,
    ...rest,
  }
}

export const wordsOf = ({ webhook }: CompiledWebhook): string =>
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
export function select(hook: CompiledWebhook, run: Run): Selection {
  const { webhook } = hook
  const match = matchWebhook(webhook, run.request, run.world)
  const at = `webhooks[${webhook.index}]`
  const field = 'field' in match && match.field !== '' ? { field: `${at}.${match.field}` } : {}
  if (match.type === 'notMatched') {
    const rest = unlessChanged(match.reason, match.dependsOnContent === true, run)
    return { type: 'step', step: webhookStep(hook, { outcome: 'notMatched', ...rest, ...field }) }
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
  const matchedAs = asOf(match)
  if (webhook.matchConditions.length === 0)
    return {
      type: 'call',
      match,
      expressions: [],
      isCertain: run.contentDoubt === null || !match.dependsOnContent,
    }
  const conditions = evaluateConditions(
    webhook.matchConditions,
    hook.matchConditions(),
    forConditions(surroundingsOf(run, match, noVariables)),
    `${at}.matchConditions`,
  )
  const isCertain = run.contentDoubt === null || !(match.dependsOnContent || readsContent(hook))
  return byConditions(hook, { match, conditions, isCertain, matchedAs }, run)
}

const readsContent = (hook: CompiledWebhook): boolean =>
  hook.matchConditions().some(each => usesAny(each, ['object'], noVariables))

interface Conditioned {
  readonly match: Matched
  readonly conditions: ConditionsOutcome
  readonly isCertain: boolean
  readonly matchedAs: { readonly matchedAs?: string }
}

function byConditions(
  hook: CompiledWebhook,
  { match, conditions, isCertain, matchedAs }: Conditioned,
  run: Run,
): Selection {
  const { webhook } = hook
  const { expressions } = conditions
  const sure = isCertain ? {} : ({ certainty: 'unknown' } as const)
  const told = (reason: string) => unlessChanged(reason, !isCertain, run)
  const at = (index: number): string => `webhooks[${webhook.index}].matchConditions[${index}].expression`
  switch (conditions.type) {
    case 'true':
      return { type: 'call', match, expressions, isCertain }
    case 'false': {
      const rest = { field: at(conditions.index), expressions, ...matchedAs }
      const reason = told(`Match condition ${conditions.name} is false.`)
      return { type: 'step', step: webhookStep(hook, { outcome: 'skipped', ...rest, ...reason }) }
    }
    case 'unknown': {
      const reason = `Cannot determine whether the webhook is called: ${conditions.why}.`
      const field = at(conditions.index)
      return {
        type: 'step',
        step: webhookStep(hook, { outcome: 'unknown', reason, field, expressions, ...matchedAs }),
      }
    }
    default: {
      const field = at(conditions.index)
      const rest = { field, expressions, ...matchedAs, ...sure }
      if (webhook.failurePolicy.value === 'Ignore') {
        const reason = `Skipped because a match condition failed to evaluate and failurePolicy is Ignore: ${conditions.message}`
        return { type: 'step', step: webhookStep(hook, { outcome: 'skipped', reason, ...rest }) }
      }
      const status = forbiddenNamed(run.request, conditions.message)
      const reason = `Failed to evaluate a match condition: ${conditions.message}`
      return {
        type: 'ended',
        status,
        isCertain,
        step: webhookStep(hook, { outcome: 'denied', reason, status, ...rest }),
      }
    }
  }
}

/** Sets `matchedAs` if the webhook matched an equivalent version. */
export function asOf({ isEquivalent, resource }: Matched): { readonly matchedAs?: string } {
  const version = resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
  return isEquivalent ? { matchedAs: `${version} ${resource.resource}` } : {}
}
