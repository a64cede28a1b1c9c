import type { Tone } from '#renderer/components/ui/index.ts'
import { withChildren } from '#shared/admission/trace/children.ts'
import { podHeadline, unmodeledKind } from '#shared/admission/trace/headline.ts'
import { findPossibleDenial, templateStepKind } from '#shared/admission/trace/possibleDenial.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { DryRunCheckResult } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { denyingStep, isPolicyOrWebhook, severityOf, statusText, stepState, stepTitle } from './steps.ts'

export interface Verdict {
  readonly tone: Tone
  readonly headline: string
  /** The trace that the cause belongs to: the request's, or its Pod's. */
  readonly source: Trace
  /** The step that denies the request, may deny it, or warns. */
  readonly cause: TraceStep | undefined
  /** The step that denies the Pods, if `cause` belongs to the workload. */
  readonly podCause?: TraceStep | undefined
  /** Steps whose unknown result could change the verdict. */
  readonly dependencies: readonly TraceStep[]
}

/**
 * Returns the verdict for a request. A workload's verdict includes that of its Pods.
 * @param subject the subject of the headline, such as `Deployment` or `request`
 */
export function getVerdict(trace: Trace, subject: string): Verdict {
  const base = getRequestVerdict(trace, subject)
  const { pods } = trace
  if (pods === undefined) return base
  if (denyingStep(trace.steps) !== undefined) {
    if (pods.verdict !== 'denied') return base
    const headline = `The ${subject} may be denied, and its Pods are denied`
    return { ...base, tone: 'bad', headline, podCause: denyingStep(pods.steps) }
  }
  const headline = podHeadline(subject, trace.verdict, pods)
  const pod = getRequestVerdict(pods, 'Pod')
  if (pods.verdict === 'allowed')
    return { ...(base.tone === 'good' && pod.tone !== 'good' ? pod : base), headline }
  // The Pod's template step stands for any mutation of the workload, so list the workload's mutating steps
  // instead.
  const dependencies = pod.dependencies.flatMap(step =>
    step.kind === templateStepKind ? base.dependencies.filter(isMutating) : [step],
  )
  if (pod.cause !== undefined && stepState(pod.cause) !== 'warned')
    return { ...pod, headline, dependencies: distinct(dependencies) }
  return { ...pod, headline, dependencies: distinct([...base.dependencies, ...dependencies]) }
}

/** The verdict of one request, without the Pods of a workload. */
export function getRequestVerdict(trace: Trace, subject: string): Verdict {
  const { steps, verdict } = trace
  const denial = denyingStep(steps)
  const unknown = distinct(steps.filter(step => stepState(step) === 'unknown'))
  const result = (tone: Tone, headline: string, cause = denial, dependencies = unknown): Verdict => ({
    tone,
    headline,
    source: trace,
    cause,
    dependencies,
  })
  if (verdict === 'denied') return result('bad', deniedHeadline(denial, subject), denial, [])
  if (verdict === 'allowed') {
    const warning = steps.find(step => stepState(step) === 'warned')
    const { length } = trace.warnings
    const headline = `The ${subject} is allowed${length === 0 ? '' : ` with ${pluralize(length, 'warning')}`}`
    if (unmodeledKind(trace) !== null)
      return result('unknown', `${headline}, but its validation was not checked`, warning, [])
    return result(length === 0 && warning === undefined ? 'good' : 'warning', headline, warning, [])
  }
  if (denial !== undefined) {
    const earlier = unknown.filter(step => isMutating(step) && steps.indexOf(step) < steps.indexOf(denial))
    return result(
      'unknown',
      `The ${subject} may be denied`,
      denial,
      findPossibleDenial(trace) === null ? [] : earlier,
    )
  }
  if (verdict === 'incomplete') return result('unknown', incompleteHeadline(trace))
  if (unknown.length === 0) return result('unknown', 'The result cannot be predicted')
  const noun = unknown.every(step => step.webhook !== undefined) ? 'webhook' : 'step'
  return result('unknown', `Unknown: depends on ${pluralize(unknown.length, noun)}`)
}

/**
 * Returns the verdict for a kind without an object: either an unconditional denial or a count of possible
 * matches.
 */
export function getKindVerdict(trace: Trace, kind: string): Verdict {
  const base = getRequestVerdict(trace, 'request')
  if (trace.verdict === 'denied') return { ...base, headline: `This request is denied for any ${kind}` }
  if (trace.gaps.length > 0)
    return { ...base, tone: 'unknown', headline: incompleteHeadline(trace), dependencies: [] }
  const { policies, rules, webhooks } = matchingSteps(trace.steps)
  const counts = [
    ...(policies.length > 0 || rules.length === 0 ? [pluralize(policies.length, 'policy', 'policies')] : []),
    ...(rules.length > 0 ? [pluralize(rules.length, 'policy engine rule')] : []),
  ]
  const headline = `${counts.join(', ')} and ${pluralize(webhooks.length, 'webhook')} can match this ${kind} request`
  const cause = denyingStep(trace.steps)
  return { tone: 'unknown', headline, source: trace, cause, dependencies: cause ? base.dependencies : [] }
}

/** The worst step of each native policy, engine rule and webhook that matches or may match. */
export function matchingSteps(
  steps: readonly TraceStep[],
): Record<'policies' | 'rules' | 'webhooks', readonly TraceStep[]> {
  const matching = withChildren(steps)
    .filter(step => isPolicyOrWebhook(step) && stepState(step) !== 'notMatched')
    .sort((a, b) => severityOf(b) - severityOf(a))
  const groups = Object.groupBy(distinct(matching), ({ origin, webhook }) =>
    origin ? 'rules' : webhook === undefined ? 'policies' : 'webhooks',
  )
  return { policies: [], rules: [], webhooks: [], ...groups }
}

function deniedHeadline(denial: TraceStep | undefined, subject: string): string {
  if (denial?.phase === 'authorization') return 'The request is forbidden'
  return denial?.phase === 'schema' ? `The ${subject} is invalid` : `The ${subject} is denied`
}

function incompleteHeadline({ gaps }: Trace): string {
  return `Incomplete: ${pluralize(gaps.length, 'resource')} not loaded`
}

function isMutating({ phase, kind }: TraceStep): boolean {
  return phase.startsWith('mutating') || kind === templateStepKind
}

/**
 * Returns a key for deduplication. A Kyverno or Gatekeeper rule has the same key as the admission policy
 * generated from it.
 */
export function stepIdentity(step: TraceStep): string {
  return JSON.stringify([step.origin?.kind ?? step.phase, (step.origin ?? step).name, stepTitle(step)])
}

/** Deduplicates steps by policy, webhook or plugin. */
function distinct(steps: readonly TraceStep[]): readonly TraceStep[] {
  const groups = Map.groupBy(steps, stepIdentity)
  return [...groups.values()].flatMap(group => group.slice(0, 1))
}

/** The response to a dry run, compared with the predicted verdict. */
export function formatDryRunResult(
  response: Pick<DryRunCheckResult, 'allowed' | 'code' | 'reason' | 'differences'>,
  predicted: Trace['verdict'] | undefined,
): string {
  const { allowed, differences } = response
  const result = allowed ? 'allowed' : `denied (${statusText(response)})`
  if (differences.length > 0)
    return `Dry run: ${result}, with ${pluralize(differences.length, 'difference')} from the prediction.`
  return predicted === (allowed ? 'allowed' : 'denied')
    ? `Dry run: ${result}, as predicted.`
    : `Dry run: ${result}.`
}
