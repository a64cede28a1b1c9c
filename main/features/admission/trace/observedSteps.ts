import {
  type Attribution,
  attributeDenial,
  attributionOf,
  formatAttribution,
  matchesAttribution,
} from '#shared/admission/trace/attribution.ts'
import { summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import { findUnknownMutators } from '#shared/admission/trace/possibleDenial.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { describeStaleCache, isMissingParameterError } from '../staleParameters.ts'
import type { DryRunResponse } from './dryRun.ts'

/** Updates the steps after an allowed dry run, in which every step passed. */
export function applyAllowedResult(
  trace: Trace,
  response: DryRunResponse,
  differences: string[],
): readonly TraceStep[] {
  if (trace.verdict === 'denied')
    differences.push(
      `The API server allowed the request (${response.code}), but Gatehouse predicted a denial${formatStatusSuffix(trace)}.`,
    )
  return trace.steps.map(step => markPassed(step, 'The API server allowed the request.'))
}

/**
 * Updates the steps after a denied dry run. Earlier steps passed and later steps were not reached.
 * Steps that run concurrently with the denying step keep their prediction.
 */
export function applyDeniedResult(
  trace: Trace,
  response: DryRunResponse,
  differences: string[],
): readonly TraceStep[] {
  const { code, message, reason } = response
  const status = { code, reason, message }
  const source = attributeDenial(message, code)
  if (trace.verdict === 'allowed')
    differences.push(
      `Gatehouse predicted that the request would be allowed, but the API server denied it (${code}): ${message}`,
    )
  if (source === null) {
    if (trace.verdict === 'denied' && trace.status !== null && trace.status.message !== message)
      differences.push(
        `A denial was predicted${formatStatusSuffix(trace)}, but the API server gave a different reason: ${message}`,
      )
    return [...trace.steps, createUnattributedStep(response)]
  }
  const deniedIndex = findDenyingStep(trace.steps, source, response)
  recordDifference(trace, { source, denyingStep: trace.steps[deniedIndex] ?? null, message }, differences)
  // If the denying step is ambiguous, the steps before the candidates still passed.
  const candidateIndex =
    deniedIndex >= 0
      ? deniedIndex
      : trace.steps.findIndex(step => matchesAttribution(step, source) && canDeny(step))
  const candidate = trace.steps[candidateIndex]
  if (candidate === undefined) {
    const step = createDenialStep(source, status)
    // The message is the only explanation of a rule that could not be loaded.
    return [...trace.steps, trace.gaps.length > 0 ? { ...step, reason: getRuleMessage(message) } : step]
  }
  const hint = explainDisagreement(candidate, trace.steps.slice(0, candidateIndex), response)
  // An unknown mutation that fails a later rule does not contradict the prediction.
  if (hint !== '' && (candidate.phase === 'schema' || isMissingParameterError(message)))
    differences.push(hint)
  const steps = trace.steps.map((step, index) => {
    if (index === deniedIndex)
      return { ...markObserved(step, 'denied', `${hint} ${getDenialReason(step, message)}`), status }
    if (isConcurrent(step, candidate)) return markConcurrent(step)
    if (index < candidateIndex) return markPassed(step, 'A later step denied the request.')
    return step.outcome === 'notMatched'
      ? step
      : { ...step, reason: step.matchReason ?? step.reason, isNotReached: true }
  })
  return deniedIndex >= 0 ? steps : [...steps, createDenialStep(source, status)]
}

/** Why the API server may deny what the step was predicted to allow. Empty if nothing is known. */
function explainDisagreement(
  { phase, outcome, param, webhook }: TraceStep,
  earlierSteps: readonly TraceStep[],
  { code, message }: DryRunResponse,
): string {
  if (isMissingParameterError(message)) return param ? describeStaleCache(`parameter ${param}`) : ''
  const mutators = findUnknownMutators(earlierSteps).join(' or ')
  if (outcome !== 'passed' || mutators === '' || webhook !== undefined) return ''
  if (phase !== 'schema')
    return `The manifest passes this check, so ${mutators} may have added what it rejects.`
  return code === 422
    ? `The manifest passes the validation that Gatehouse checks, so a change by ${mutators} may have made the object invalid.`
    : ''
}

/** A timeout does not show which steps ran. It is attributed to admission only if a webhook was called. */
export function applyTimeout(
  { pods: _pods, ...trace }: Trace,
  { code, reason, message }: DryRunResponse,
): Trace {
  const calledWebhooks = trace.steps
    .filter(step => step.webhook && !step.isNotReached && canDeny(step) && step.round === 0)
    .map(step => `${step.webhook} (timeout ${step.timeoutSeconds} s)`)
  const status = { code, reason, message }
  if (calledWebhooks.length === 0) return { ...trace, verdict: 'unknown', status }
  const step = createDenialStep({ phase: 'builtIn', kind: 'Timeout', name: '' }, status)
  const cause = `The request timed out. These webhooks can delay it, even with failurePolicy Ignore: ${calledWebhooks.join(', ')}.`
  return { ...trace, verdict: 'denied', status, steps: [...trace.steps, { ...step, reason: cause }] }
}

function getRuleMessage(text: string): string {
  const [denial] = findDenials(text)
  return (denial && summarizeDenial(denial, text).message) || text
}

function getDenialReason({ outcome, isNotReached, reason }: TraceStep, message: string): string {
  return outcome === 'denied' && isNotReached !== true ? reason : `API server response: ${message}`
}

/**
 * Returns the index of the denying step. Prefers a predicted denial (with the same message, if any), then a
 * step with an unknown result, then the only candidate. Returns -1 if several remain, for example steps that
 * differ only in their policy parameter, which messages do not name.
 */
function findDenyingStep(
  steps: readonly TraceStep[],
  source: Attribution,
  { message, code }: DryRunResponse,
): number {
  const matches = steps.flatMap((step, index) =>
    matchesAttribution(step, source) && canDeny(step) ? [{ step, index }] : [],
  )
  const reached = matches.filter(({ step }) => step.isNotReached !== true)
  const denied = reached.filter(({ step }) => step.outcome === 'denied')
  const bestMatch = denied.find(({ step }) => step.status?.message === message) ?? denied[0]
  if (bestMatch !== undefined) return bestMatch.index
  // Decoding (400) comes before mutation, and validation (422) after it.
  const validation = reached.findLast(({ step }) => step.outcome === 'passed' || step.outcome === 'unknown')
  if (source.phase === 'schema' && code === 422 && validation !== undefined) return validation.index
  const undecided = reached.filter(({ step }) => step.outcome === 'called' || step.outcome === 'unknown')
  const candidates = undecided.length > 0 ? undecided : matches
  const stepKeys = new Set(candidates.map(({ step }) => stepKey(step)))
  return stepKeys.size === 1 ? (candidates[0]?.index ?? -1) : -1
}

/** Identifies a step across reinvocations. */
const stepKey = ({ name, webhook, binding, param }: TraceStep): string =>
  JSON.stringify([name, webhook, binding, param])

function canDeny({ outcome, isNotReached }: TraceStep): boolean {
  return outcome !== 'notMatched' && (outcome !== 'skipped' || isNotReached === true)
}

interface ObservedDenial {
  readonly source: Attribution
  /** The predicted step, if there is one. */
  readonly denyingStep: TraceStep | null
  readonly message: string
}

function recordDifference(
  trace: Trace,
  { source, denyingStep, message }: ObservedDenial,
  differences: string[],
): void {
  if (denyingStep?.outcome === 'denied' && denyingStep.isNotReached !== true) {
    const predictedMessage = denyingStep.status?.message ?? message
    // Skip the comparison for schema errors, which are only partly predicted, and for policy engines, whose
    // rules are compared individually.
    const isComparable = source.phase !== 'schema' && denyingStep.children === undefined
    if (isComparable && !isSameMessage(predictedMessage, message))
      differences.push(`The denial message differs. API server: ${message} Predicted: ${predictedMessage}`)
    return
  }
  const predicted = trace.steps.find(
    ({ outcome, isNotReached, certainty }) =>
      outcome === 'denied' && isNotReached !== true && certainty !== 'unknown',
  )
  if (predicted !== undefined && !matchesAttribution(predicted, source))
    differences.push(
      `The request was denied by ${formatAttribution(source)}, but Gatehouse predicted a denial by ${formatAttribution(attributionOf(predicted))}.`,
    )
}

/** Ignores the network error at the end of a failed call, which cannot be predicted. */
function isSameMessage(predicted: string, message: string): boolean {
  const callPattern = /failed calling webhook "[^"]*": failed to call webhook: Post "[^"]*": /
  const [prefix] = callPattern.exec(predicted) ?? []
  return predicted === message || (prefix !== undefined && callPattern.exec(message)?.[0] === prefix)
}

/** These phases run their steps in no fixed order, so one denial implies nothing about the other steps. */
const unorderedPhases: ReadonlySet<TraceStep['phase']> = new Set([
  'mutatingPolicy',
  'validatingPolicy',
  'validatingWebhook',
])

function isConcurrent(step: TraceStep, { phase, round }: TraceStep): boolean {
  return unorderedPhases.has(phase) && step.phase === phase && step.round === round
}

/** A step that is concurrent with the denying step was reached, and keeps its prediction. */
function markConcurrent(step: TraceStep): TraceStep {
  if (step.isNotReached !== true) return step
  const { isNotReached: _, ...rest } = step
  const reason =
    'This step ran, although Gatehouse predicted that it would not be reached. Its result is unknown.'
  return rest.outcome === 'skipped' ? { ...rest, outcome: 'unknown', certainty: 'unknown', reason } : rest
}

/** Marks a step as passed. `evidence` explains how the dry run shows this. */
function markPassed(step: TraceStep, evidence: string): TraceStep {
  if (step.isNotReached === true) {
    const { isNotReached: _, ...rest } = step
    if (rest.outcome === 'notMatched') return rest
    const result = 'This step passed, although Gatehouse predicted that it would not be reached.'
    return markObserved(rest, 'passed', `${result} ${evidence}`)
  }
  // The dry run shows that the webhook allowed the request, but not that it left the real object unchanged.
  if (step.isDirectCall && step.outcome === 'passed') return step
  switch (step.outcome) {
    case 'called': {
      const result =
        step.failurePolicy === 'Ignore'
          ? 'Either the webhook allowed the request, or the call failed and was ignored (failurePolicy Ignore).'
          : 'Passed.'
      return markObserved(step, 'passed', `${result} ${evidence} ${step.matchReason ?? step.reason}`)
    }
    case 'unknown':
      return markObserved(step, 'passed', `This step either passed or did not match the request. ${evidence}`)
    case 'denied': {
      const result =
        step.certainty === 'unknown' ? 'Passed.' : 'This step passed, although Gatehouse predicted a denial.'
      return markObserved(step, 'passed', `${result} ${evidence}`)
    }
    case 'error':
      return markObserved(step, 'error', `${step.reason} ${evidence}`)
    case 'passed':
    case 'warned':
      return { ...step, certainty: 'observed' }
    default:
      return step
  }
}

/** Marks a step as observed and removes its predicted alternatives. */
export function markObserved(step: TraceStep, outcome: TraceStep['outcome'], reason: string): TraceStep {
  const { branches: _branches, status: _status, isNotReached: _reached, ...rest } = step
  return { ...rest, outcome, certainty: 'observed', reason: reason.trim() }
}

function createDenialStep(source: Attribution, status: NonNullable<Trace['status']>): TraceStep {
  return {
    ...source,
    round: 0,
    outcome: 'denied',
    certainty: 'observed',
    reason: `Denied by ${formatAttribution(source)}, according to the API server. The admission configuration that Gatehouse loaded does not explain the denial.`,
    status,
  }
}

function createUnattributedStep({ code, reason, message }: DryRunResponse): TraceStep {
  let prefix = 'Denied by an unidentified step: '
  if (code === 409) prefix = 'Admission allowed the request, but it conflicts with a stored object: '
  if (code === 404) prefix = 'Not found: '
  const step = createDenialStep({ phase: 'builtIn', kind: '', name: '' }, { code, reason, message })
  return { ...step, reason: `${prefix}${message}` }
}

function formatStatusSuffix({ status }: Trace): string {
  return status === null ? '' : ` (${status.code}: ${status.message})`
}
