import {
  type Attribution,
  attributionOf,
  inWords,
  isBy,
  whoRefused,
} from '#shared/admission/trace/attribution.ts'
import { unknownMutators } from '#shared/admission/trace/refusal.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Observation } from './dryRun.ts'

/** Updates the steps after an allowed dry run, in which every step passed. */
export function stepsOfAllowed(
  trace: Trace,
  observation: Observation,
  differences: string[],
): readonly TraceStep[] {
  if (trace.verdict === 'denied')
    differences.push(
      `The API server allowed the request (${observation.code}), but Gatehouse predicted a denial${ofStatus(trace)}.`,
    )
  return trace.steps.map(step => passedBy(step, 'The API server allowed the request.'))
}

/**
 * The steps after a dry run that was denied. Earlier steps passed and later steps were not reached.
 * Steps that run concurrently with the denying step keep their prediction.
 */
export function stepsOfDenied(
  trace: Trace,
  observation: Observation,
  differences: string[],
): readonly TraceStep[] {
  const { code, message, reason } = observation
  const status = { code, reason, message }
  const who = whoRefused(message, code)
  if (trace.verdict === 'allowed')
    differences.push(
      `Gatehouse predicted that the request would be allowed, but the API server denied it (${code}): ${message}`,
    )
  if (who === null) {
    const isOther = trace.verdict === 'denied' && trace.status !== null && trace.status.message !== message
    if (isOther)
      differences.push(
        `A denial was predicted${ofStatus(trace)}, but the API server gave a different reason: ${message}`,
      )
    return [...trace.steps, unattributed(observation)]
  }
  const at = refusing(trace.steps, who, observation)
  recordDifference(trace, { who, refused: trace.steps[at] ?? null, message }, differences)
  // If the denying step is ambiguous, the steps before the candidates still passed.
  const near = at >= 0 ? at : trace.steps.findIndex(step => isBy(step, who) && mayRefuse(step))
  const from = trace.steps[near]
  if (from === undefined) return [...trace.steps, addedStep(who, status)]
  const wasValid = code === 422 && from.phase === 'schema' && from.outcome === 'passed'
  const suspects = wasValid ? unknownMutators(trace.steps.slice(0, near)) : []
  const hint =
    suspects.length === 0
      ? ''
      : `The manifest passes the validation that Gatehouse checks, so a change by ${suspects.join(' or ')} may have made the object invalid.`
  if (hint !== '') differences.push(hint)
  const steps = trace.steps.map((step, index) => {
    if (index === at) return { ...observed(step, 'denied', `${hint} ${deniedReason(step, message)}`), status }
    if (isConcurrent(step, from)) return beside(step)
    if (index < near) return passedBy(step, 'A later step denied the request.')
    return step.outcome === 'notMatched'
      ? step
      : { ...step, reason: step.matchReason ?? step.reason, isNotReached: true }
  })
  return at >= 0 ? steps : [...steps, addedStep(who, status)]
}

/** A timeout does not show which steps ran. It is attributed to admission only if a webhook was called. */
export function timedOut({ pods: _pods, ...trace }: Trace, { code, reason, message }: Observation): Trace {
  const called = trace.steps
    .filter(step => step.webhook && !step.isNotReached && mayRefuse(step) && step.round === 0)
    .map(step => `${step.webhook} (timeout ${step.timeoutSeconds} s)`)
  const status = { code, reason, message }
  if (called.length === 0) return { ...trace, verdict: 'unknown', status }
  const step = addedStep({ phase: 'builtIn', kind: 'Timeout', name: '' }, status)
  const cause = `The request timed out. These webhooks can delay it, even with failurePolicy Ignore: ${called.join(', ')}.`
  return { ...trace, verdict: 'denied', status, steps: [...trace.steps, { ...step, reason: cause }] }
}

function deniedReason({ outcome, isNotReached, reason }: TraceStep, message: string): string {
  return outcome === 'denied' && isNotReached !== true ? reason : `API server response: ${message}`
}

/**
 * The index of the denying step. Prefers a predicted denial (with the same message, if any), then a step
 * with an unknown result, then the only candidate. Messages do not name the parameter, so the result is -1
 * if several steps remain.
 */
function refusing(steps: readonly TraceStep[], who: Attribution, { message, code }: Observation): number {
  const own = steps.flatMap((step, at) => (isBy(step, who) && mayRefuse(step) ? [{ step, at }] : []))
  const reached = own.filter(({ step }) => step.isNotReached !== true)
  const denied = reached.filter(({ step }) => step.outcome === 'denied')
  const said = denied.find(({ step }) => step.status?.message === message) ?? denied[0]
  if (said !== undefined) return said.at
  // Decoding (400) comes before mutation, and validation (422) after it.
  const validation = reached.findLast(({ step }) => step.outcome === 'passed' || step.outcome === 'unknown')
  if (who.phase === 'schema' && code === 422 && validation !== undefined) return validation.at
  const open = reached.filter(({ step }) => step.outcome === 'called' || step.outcome === 'unknown')
  const candidates = open.length > 0 ? open : own
  const places = new Set(candidates.map(({ step }) => placeOf(step)))
  return places.size === 1 ? (candidates[0]?.at ?? -1) : -1
}

/** Identifies a step across reinvocations. */
const placeOf = ({ name, webhook, binding, param }: TraceStep): string =>
  JSON.stringify([name, webhook, binding, param])

function mayRefuse({ outcome, isNotReached }: TraceStep): boolean {
  return outcome !== 'notMatched' && (outcome !== 'skipped' || isNotReached === true)
}

interface Refused {
  readonly who: Attribution
  /** The predicted step, if there is one. */
  readonly refused: TraceStep | null
  readonly message: string
}

function recordDifference(trace: Trace, { who, refused, message }: Refused, differences: string[]): void {
  if (refused?.outcome === 'denied' && refused.isNotReached !== true) {
    const text = refused.status?.message ?? message
    // Only some validation errors are predicted, so the API server's message may list more.
    // An engine lists its rules in any order, so they are compared one by one.
    if (who.phase !== 'schema' && refused.children === undefined && !isSame(text, message))
      differences.push(`The denial message differs. API server: ${message} Predicted: ${text}`)
    return
  }
  const predicted = trace.steps.find(
    ({ outcome, isNotReached, certainty }) =>
      outcome === 'denied' && isNotReached !== true && certainty !== 'unknown',
  )
  if (predicted !== undefined && !isBy(predicted, who))
    differences.push(
      `The request was denied by ${inWords(who)}, but Gatehouse predicted a denial by ${inWords(attributionOf(predicted))}.`,
    )
}

/** Ignores the network error at the end of a failed call, which cannot be predicted. */
function isSame(predicted: string, message: string): boolean {
  const call = /failed calling webhook "[^"]*": failed to call webhook: Post "[^"]*": /
  const [begin] = call.exec(predicted) ?? []
  return predicted === message || (begin !== undefined && call.exec(message)?.[0] === begin)
}

/**
 * Phases whose steps run in parallel or in no fixed order, so one denial implies nothing about the others.
 */
const unorderedPhases: ReadonlySet<TraceStep['phase']> = new Set([
  'mutatingPolicy',
  'validatingPolicy',
  'validatingWebhook',
])

function isConcurrent(step: TraceStep, from: TraceStep): boolean {
  return unorderedPhases.has(from.phase) && step.phase === from.phase && step.round === from.round
}

/** A step that is concurrent with the denying step was reached, and keeps its prediction. */
function beside(step: TraceStep): TraceStep {
  if (step.isNotReached !== true) return step
  const { isNotReached: _, ...rest } = step
  const reason =
    'This step ran, although Gatehouse predicted that it would not be reached. Its result is unknown.'
  return rest.outcome === 'skipped' ? { ...rest, outcome: 'unknown', certainty: 'unknown', reason } : rest
}

/** Marks a step as passed. `evidence` explains how the dry run shows this. */
function passedBy(step: TraceStep, evidence: string): TraceStep {
  if (step.isNotReached === true) {
    const { isNotReached: _, ...rest } = step
    if (rest.outcome === 'notMatched') return rest
    return observed(
      rest,
      'passed',
      `This step passed, although Gatehouse predicted that it would not be reached. ${evidence}`,
    )
  }
  switch (step.outcome) {
    case 'called': {
      const result =
        step.failurePolicy === 'Ignore'
          ? 'Either the webhook allowed the request, or the call failed and was ignored (failurePolicy Ignore).'
          : 'Passed.'
      return observed(step, 'passed', `${result} ${evidence} ${step.matchReason ?? step.reason}`)
    }
    case 'unknown':
      return observed(step, 'passed', `This step either passed or did not match the request. ${evidence}`)
    case 'denied': {
      const result =
        step.certainty === 'unknown' ? 'Passed.' : 'This step passed, although Gatehouse predicted a denial.'
      return observed(step, 'passed', `${result} ${evidence}`)
    }
    case 'error':
      return observed(step, 'error', `${step.reason} ${evidence}`)
    case 'passed':
    case 'warned':
      return { ...step, certainty: 'observed' }
    default:
      return step
  }
}

/** Marks a step as observed and removes its predicted alternatives. */
export function observed(step: TraceStep, outcome: TraceStep['outcome'], reason: string): TraceStep {
  const { branches: _branches, status: _status, isNotReached: _reached, ...rest } = step
  return { ...rest, outcome, certainty: 'observed', reason: reason.trim() }
}

function addedStep(who: Attribution, status: NonNullable<Trace['status']>): TraceStep {
  return {
    ...who,
    round: 0,
    outcome: 'denied',
    certainty: 'observed',
    reason: `Denied by ${inWords(who)}, according to the API server. The admission configuration that Gatehouse loaded does not explain the denial.`,
    status,
  }
}

function unattributed({ code, reason, message }: Observation): TraceStep {
  const why =
    code === 409
      ? 'Admission allowed the request, but it conflicts with a stored object: '
      : code === 404
        ? 'Not found: '
        : 'Denied by an unidentified step: '
  return {
    phase: 'builtIn',
    kind: '',
    name: '',
    round: 0,
    outcome: 'denied',
    certainty: 'observed',
    reason: `${why}${message}`,
    status: { code, reason, message },
  }
}

function ofStatus({ status }: Trace): string {
  return status === null ? '' : ` (${status.code}: ${status.message})`
}
