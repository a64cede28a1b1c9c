/** Attributes a dry run's denial and warnings to individual Kyverno and Gatekeeper rules. */

import { formatOriginTitle } from '#shared/admission/trace/children.ts'
import { findMentions } from '#shared/admission/trace/mentions.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { DryRunResponse } from './dryRun.ts'
import { markObserved } from './observedSteps.ts'

type Effect = 'denied' | 'warned'

/** Ranks same-named rules by likelihood, since Gatekeeper's messages omit the constraint kind. */
function rankOf({ outcome }: TraceStep, effect: Effect): number {
  return [effect, 'unknown', 'passed', 'skipped'].indexOf(outcome) >>> 0 // -1 wraps around and sorts last.
}

/** Groups the messages in `texts` by the rule that they mention. */
function groupMessagesByRule(
  texts: readonly string[],
  rules: readonly TraceStep[],
  effect: Effect,
): ReadonlyMap<TraceStep, readonly string[]> {
  const messages = new Map<TraceStep, readonly string[]>()
  for (const text of texts)
    for (const candidates of Map.groupBy(findMentions(text, rules), ({ start }) => start).values()) {
      const [best] = candidates.toSorted((a, b) => rankOf(a.rule, effect) - rankOf(b.rule, effect))
      if (best !== undefined) messages.set(best.rule, [...(messages.get(best.rule) ?? []), best.message])
    }
  return messages
}

/** Whether a warning names a rule that one of the trace's webhooks evaluates. */
export function mentionsEngineRule(warning: string, { steps }: Trace): boolean {
  return steps.some(({ children = [] }) => findMentions(warning, children).length > 0)
}

/** Kyverno's pattern rules report the field as `failed at path /spec/containers/0/image/`. */
function withPatternPath(step: TraceStep, message: string): TraceStep {
  const pointer = / failed at path \/(\S+)\//.exec(message)?.[1]
  if (pointer === undefined) return step
  const path = pointer.split('/').map(key => (/^\d+$/.test(key) ? Number(key) : key))
  return { ...step, evidence: [{ field: step.field ?? '', operands: [], paths: [path] }] }
}

function markReported(
  rule: TraceStep,
  effect: Effect,
  messages: readonly string[],
  mispredictions: string[],
): TraceStep {
  if (rule.outcome === effect) return markObserved(rule, effect, rule.reason)
  const message = messages.join('\n')
  if (rule.certainty !== 'unknown' && rule.origin !== undefined)
    mispredictions.push(
      `Gatehouse did not predict that ${formatOriginTitle(rule.origin)} would fail: ${message}`,
    )
  return withPatternPath(markObserved(rule, effect, message), message)
}

/**
 * Updates a rule that the response does not mention. That does not prove that it passed: the rule may be
 * audit-only, or the webhook call may have failed and been ignored.
 */
function markUnreported(rule: TraceStep, webhook: TraceStep): TraceStep {
  if (webhook.isNotReached) return rule.outcome === 'notMatched' ? rule : { ...rule, isNotReached: true }
  if (rule.outcome === 'warned' && webhook.certainty === 'observed')
    return {
      ...rule,
      certainty: 'unknown',
      reason: `The dry run did not return the predicted warning: ${rule.reason}`,
    }
  const hasResponded =
    webhook.certainty === 'observed' &&
    (webhook.outcome === 'denied' ? webhook.status?.code !== 500 : webhook.failurePolicy !== 'Ignore')
  if (rule.outcome === 'denied' && webhook.certainty === 'observed' && !hasResponded)
    return {
      ...rule,
      outcome: 'unknown',
      certainty: 'unknown',
      reason: `The dry run did not return the predicted denial: ${rule.reason}`,
    }
  const couldDeny =
    rule.outcome === 'denied' || (rule.outcome === 'unknown' && rule.actions?.join() === 'Deny')
  return hasResponded && couldDeny ? markObserved(rule, 'passed', 'The rule did not deny the dry run.') : rule
}

export function withObservedRules(
  steps: readonly TraceStep[],
  { warnings }: DryRunResponse,
  mispredictions: string[],
): readonly TraceStep[] {
  const rules = steps.flatMap(({ children = [] }) => children)
  const warningsByRule = groupMessagesByRule(warnings, rules, 'warned')
  return steps.map(step => {
    if (step.children === undefined) return step
    const isDenyingStep = step.outcome === 'denied' && step.certainty === 'observed'
    const denials = isDenyingStep ? [step.status?.message ?? ''] : []
    const denialsByRule = groupMessagesByRule(denials, step.children, 'denied')
    const children = step.children.map(rule => {
      const messages = denialsByRule.get(rule) ?? warningsByRule.get(rule)
      if (messages === undefined) return markUnreported(rule, step)
      return markReported(rule, denialsByRule.has(rule) ? 'denied' : 'warned', messages, mispredictions)
    })
    const names = [...denialsByRule.keys()].flatMap(({ origin }) => (origin ? formatOriginTitle(origin) : []))
    if (names.length > 0)
      return { ...step, children, reason: `The dry run was denied by ${names.join(', ')}.` }
    if (step.certainty !== 'observed' || !['passed', 'warned'].includes(step.outcome))
      return { ...step, children }
    const hasWarnings = step.children.some(rule => warningsByRule.has(rule))
    return { ...step, children, outcome: hasWarnings ? 'warned' : 'passed' }
  })
}
