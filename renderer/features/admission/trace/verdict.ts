import type { Tone } from '#renderer/components/ui/index.ts'
import { flattenSteps } from '#shared/admission/trace/children.ts'
import { findUnmodeledKind, formatPodHeadline } from '#shared/admission/trace/headline.ts'
import { findPossibleDenial, templateStepKind } from '#shared/admission/trace/possibleDenial.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { DryRunCheckResult } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  findDenyingStep,
  formatHttpStatus,
  getStepState,
  getStepTitle,
  isPolicyOrWebhook,
  severityOf,
} from './steps.ts'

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
  if (findDenyingStep(trace.steps) !== undefined) {
    if (pods.verdict !== 'denied') return base
    const headline = `The ${subject} may be denied, and its Pods are denied`
    return { ...base, tone: 'bad', headline, podCause: findDenyingStep(pods.steps) }
  }
  const headline = formatPodHeadline(subject, trace.verdict, pods)
  const podVerdict = getRequestVerdict(pods, 'Pod')
  if (pods.verdict === 'allowed')
    return { ...(base.tone === 'good' && podVerdict.tone !== 'good' ? podVerdict : base), headline }
  // The template step is a placeholder for the workload's mutating steps, so list those instead.
  const dependencies = podVerdict.dependencies.flatMap(step =>
    step.kind === templateStepKind ? base.dependencies.filter(isMutating) : [step],
  )
  if (podVerdict.cause !== undefined && getStepState(podVerdict.cause) !== 'warned')
    return { ...podVerdict, headline, dependencies: dedupeSteps(dependencies) }
  return { ...podVerdict, headline, dependencies: dedupeSteps([...base.dependencies, ...dependencies]) }
}

/** The verdict of one request, without the Pods of a workload. */
export function getRequestVerdict(trace: Trace, subject: string): Verdict {
  const { steps, verdict } = trace
  const denial = findDenyingStep(steps)
  const unknownSteps = dedupeSteps(steps.filter(step => getStepState(step) === 'unknown'))
  const createVerdict = (
    tone: Tone,
    headline: string,
    cause = denial,
    dependencies = unknownSteps,
  ): Verdict => ({
    tone,
    headline,
    source: trace,
    cause,
    dependencies,
  })
  if (verdict === 'denied') return createVerdict('bad', formatDeniedHeadline(denial, subject), denial, [])
  if (verdict === 'allowed') {
    const warning = steps.find(step => getStepState(step) === 'warned')
    const count = trace.warnings.length
    const headline =
      count > 0
        ? `The ${subject} is allowed with ${pluralize(count, 'warning')}`
        : warning?.outcome === 'audited'
          ? `The ${subject} is allowed with an audit violation`
          : `The ${subject} is allowed`
    if (findUnmodeledKind(trace) !== null)
      return createVerdict('unknown', `${headline}, but its validation was not checked`, warning, [])
    return createVerdict(count === 0 && warning === undefined ? 'good' : 'warning', headline, warning, [])
  }
  if (denial !== undefined) {
    const earlierMutations = unknownSteps.filter(
      step => isMutating(step) && steps.indexOf(step) < steps.indexOf(denial),
    )
    const dependencies = findPossibleDenial(trace) === null ? [] : earlierMutations
    return createVerdict('unknown', `The ${subject} may be denied`, denial, dependencies)
  }
  if (verdict === 'incomplete') return createVerdict('unknown', formatIncompleteHeadline(trace))
  if (unknownSteps.length === 0) return createVerdict('unknown', 'The result cannot be predicted')
  const noun = unknownSteps.every(step => step.webhook !== undefined) ? 'webhook' : 'step'
  return createVerdict('unknown', `Unknown: depends on ${pluralize(unknownSteps.length, noun)}`)
}

/** Returns the verdict if no object is given: an unconditional denial or a count of possible matches. */
export function getKindVerdict(trace: Trace, kind: string): Verdict {
  const base = getRequestVerdict(trace, 'request')
  if (trace.verdict === 'denied') return { ...base, headline: `This request is denied for any ${kind}` }
  if (trace.gaps.length > 0)
    return { ...base, tone: 'unknown', headline: formatIncompleteHeadline(trace), dependencies: [] }
  const { policies, rules, webhooks } = getMatchingSteps(trace.steps)
  const counts = [
    ...(policies.length > 0 || rules.length === 0 ? [pluralize(policies.length, 'policy', 'policies')] : []),
    ...(rules.length > 0 ? [pluralize(rules.length, 'policy engine rule')] : []),
  ]
  const headline = `${counts.join(', ')} and ${pluralize(webhooks.length, 'webhook')} can match this ${kind} request`
  const cause = findDenyingStep(trace.steps)
  return { tone: 'unknown', headline, source: trace, cause, dependencies: cause ? base.dependencies : [] }
}

/** The worst step of each native policy, engine rule and webhook that matches or may match. */
export function getMatchingSteps(
  steps: readonly TraceStep[],
): Record<'policies' | 'rules' | 'webhooks', readonly TraceStep[]> {
  const matching = flattenSteps(steps)
    .filter(step => isPolicyOrWebhook(step) && getStepState(step) !== 'notMatched')
    .sort((a, b) => severityOf(b) - severityOf(a))
  const groups = Object.groupBy(dedupeSteps(matching), ({ origin, webhook }) =>
    origin ? 'rules' : webhook === undefined ? 'policies' : 'webhooks',
  )
  return { policies: [], rules: [], webhooks: [], ...groups }
}

function formatDeniedHeadline(denial: TraceStep | undefined, subject: string): string {
  if (denial?.phase === 'authorization') return 'The request is forbidden'
  return denial?.phase === 'schema' ? `The ${subject} is invalid` : `The ${subject} is denied`
}

function formatIncompleteHeadline({ gaps: loadErrors }: Trace): string {
  return `Incomplete: ${pluralize(loadErrors.length, 'resource')} not loaded`
}

function isMutating({ phase, kind }: TraceStep): boolean {
  return phase.startsWith('mutating') || kind === templateStepKind
}

/** A deduplication key. A Kyverno or Gatekeeper rule shares it with its generated admission policy. */
export function getStepKey(step: TraceStep): string {
  return JSON.stringify([step.origin?.kind ?? step.phase, (step.origin ?? step).name, getStepTitle(step)])
}

/** Deduplicates steps by policy, webhook or plugin. */
function dedupeSteps(steps: readonly TraceStep[]): readonly TraceStep[] {
  const groups = Map.groupBy(steps, getStepKey)
  return [...groups.values()].flatMap(group => group.slice(0, 1))
}

/** The response to a dry run, compared with the predicted verdict. */
export function formatDryRunResult(
  response: Pick<DryRunCheckResult, 'allowed' | 'code' | 'reason' | 'differences'>,
  predicted: Trace['verdict'] | undefined,
  label = 'Dry run',
): string {
  const { allowed, differences } = response
  const result = allowed ? 'allowed' : `denied (${formatHttpStatus(response)})`
  if (differences.length > 0)
    return `${label}: ${result}, with ${pluralize(differences.length, 'difference')} from the prediction.`
  return predicted === (allowed ? 'allowed' : 'denied')
    ? `${label}: ${result}, as predicted.`
    : `${label}: ${result}.`
}
