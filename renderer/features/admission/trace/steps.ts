import type { Tone } from '#renderer/components/ui/index.ts'
import { formatOriginTitle, getStepCause } from '#shared/admission/trace/children.ts'
import { templateStepKind } from '#shared/admission/trace/possibleDenial.ts'
import type { TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'

/** The group in which a step is listed. */
export type StepState =
  | 'denied'
  | 'mayDeny'
  | 'warned'
  | 'unknown'
  | 'changed'
  | 'passed'
  | 'notReached'
  | 'notMatched'

export function getStepState({ outcome, certainty, phase, isNotReached }: TraceStep): StepState {
  if (outcome === 'notMatched') return 'notMatched'
  if (isNotReached === true) return 'notReached'
  switch (outcome) {
    case 'skipped':
      return 'notMatched'
    case 'denied':
      return certainty === 'unknown' ? 'mayDeny' : 'denied'
    case 'warned':
    case 'audited':
    case 'error':
      return 'warned'
    case 'called':
    case 'unknown':
      return 'unknown'
    case 'mutated':
      return phase === 'schema' ? 'passed' : 'changed'
    case 'passed':
      return 'passed'
  }
}

/** Higher is worse. Negative for a step that neither denies nor warns. */
export const severityOf = (step: TraceStep): number =>
  ['warned', 'mayDeny', 'denied'].indexOf(getStepState(step))

/** Null for steps that have no effect on the request. */
export const stateTones: Readonly<Record<StepState, Tone | null>> = {
  denied: 'bad',
  mayDeny: 'unknown',
  warned: 'warning',
  unknown: 'unknown',
  changed: 'good',
  passed: 'good',
  notReached: null,
  notMatched: null,
}

const outcomeLabels: Readonly<Record<TraceStep['outcome'], string>> = {
  notMatched: 'no match',
  skipped: 'skipped',
  called: 'response unknown',
  passed: 'passed',
  warned: 'warned',
  audited: 'audited',
  denied: 'denied',
  mutated: 'changed',
  error: 'error ignored',
  unknown: 'unknown',
}

export function getOutcomeLabel(step: TraceStep): string {
  const state = getStepState(step)
  if (state === 'notReached') return 'not reached'
  return state === 'mayDeny' ? 'may deny' : outcomeLabels[step.outcome]
}

export function isPolicyOrWebhook({ phase }: TraceStep): boolean {
  return phase.startsWith('mutating') || phase.startsWith('validating')
}

/** The name of the webhook, policy or plugin. */
export function getStepTitle({ phase, webhook, name, kind, origin }: TraceStep): string {
  if (origin !== undefined) return formatOriginTitle(origin)
  if (phase === 'authorization') return 'Authorization'
  if (phase === 'schema') return kind === templateStepKind && name !== '' ? 'Pod template' : 'Schema'
  return webhook || (phase === 'builtIn' ? kind : name) || kind || 'API server'
}

/** How the result of an authorization step was determined. Undefined for other steps. */
export function describeAccessSource({ access, kind, outcome }: TraceStep): string | undefined {
  if (access === undefined) return undefined
  if (kind.endsWith('SubjectAccessReview')) return 'access review'
  return outcome === 'unknown' ? 'RBAC rules unavailable' : 'RBAC rules'
}

/** Returns the denying step. Prefers a denial observed on the server, then a predicted or possible one. */
export function findDenyingStep(steps: readonly TraceStep[]): TraceStep | undefined {
  const denied = steps.filter(step => getStepState(step) === 'denied')
  const observed = denied.find(({ certainty }) => certainty === 'observed')
  return observed ?? denied[0] ?? steps.find(step => getStepState(step) === 'mayDeny')
}

/** Like `findDenyingStep`, but returns the denying policy rule of a Kyverno or Gatekeeper webhook. */
export function findDenyingRule(steps: readonly TraceStep[]): TraceStep | undefined {
  const step = findDenyingStep(steps)
  return step && getStepCause(step)
}

/** For example `422 Invalid`. Code 0 means that the API server drops the connection. */
export function formatHttpStatus({ code, reason }: Pick<TraceStatus, 'code' | 'reason'>): string {
  return `${code === 0 ? 'No response' : code} ${reason}`.trim()
}

/** Returns the reason on one line. Gatekeeper constraints report one line per violation. */
export function oneLineReason({ reason, origin, outcome }: TraceStep): string {
  if (outcome === 'unknown' && origin === undefined) return explainForbidden(reason)
  return origin === undefined ? reason : reason.replaceAll('\n', ' ')
}
