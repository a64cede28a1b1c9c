import { formatOriginTitle } from '#shared/admission/trace/children.ts'
import { explainPodOutcome, findUnmodeledKind } from '#shared/admission/trace/headline.ts'
import { findPossibleDenial } from '#shared/admission/trace/possibleDenial.ts'
import { getTemplateField } from '#shared/admission/trace/workloadPod.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, formatPath } from '#shared/kube/index.ts'
import type { CheckReport, CheckResult, FilePosition } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import type { InputObject } from '../input.ts'
import { formatVerdict, type TracedRequest } from '../traceOutput.ts'
import { locateInput } from './positions.ts'

type Issue = Omit<CheckResult, 'object'> & Pick<CheckResult['object'], 'field'>

/** The API server names an unknown field, or one of the wrong type, only in its message. */
const decodeErrorField = /(?:unknown field "|Go struct field \w*\.)([^"\s]+)/

const stepStatuses: Partial<Record<TraceStep['outcome'] | 'mayDeny', Pick<Issue, 'level' | 'label'>>> = {
  mayDeny: { level: 'warning', label: 'May be denied' },
  denied: { level: 'error', label: 'Denied' },
  warned: { level: 'warning', label: 'Warning' },
  error: { level: 'warning', label: 'Error ignored' },
  audited: { level: 'note', label: 'Audited' },
}

/** @param inputs the object of each request, or null if the request has no manifest */
export function toTraceReport(
  requests: readonly TracedRequest[],
  inputs: readonly (InputObject | null)[],
  failOnPods: boolean,
): CheckReport {
  const results = requests.flatMap(({ request: { kind, name, ...request }, trace }, index) => {
    const input = inputs[index]
    const namespace = kind.kind === 'Namespace' ? '' : request.namespace
    return [...listIssues(trace), ...listPodIssues(trace, failOnPods)].map(({ field, ...issue }) => ({
      ...issue,
      object: { apiVersion: apiVersionOf(kind), kind: kind.kind, namespace, name, field },
      position: input ? locateInput(input, field) : undefined,
    }))
  })
  const traces = requests.flatMap(({ trace }) => (trace.pods ? [trace, trace.pods] : [trace]))
  const allowedCount = requests.filter(({ trace }) => trace.verdict === 'allowed').length
  const unchecked = new Set(traces.flatMap(trace => findUnmodeledKind(trace) ?? []))
  return {
    summary: `Trace: ${allowedCount} of ${pluralize(requests.length, 'request')} allowed`,
    results,
    gaps: [...new Set(traces.flatMap(({ gaps }) => gaps.map(({ message }) => message)))],
    skipped: [...unchecked].map(kind => `Validation rules for ${kind} were not checked. Use a dry run.`),
    assumptions: [...new Set(traces.flatMap(({ assumptions }) => assumptions))],
  }
}

/** The line of the field for which an object or its Pods are denied. */
export function locateDenial(trace: Trace, input: InputObject): FilePosition | undefined {
  if (trace.verdict !== 'denied' && trace.pods?.verdict !== 'denied') return undefined
  return locateInput(
    input,
    [...listIssues(trace), ...listPodIssues(trace, true)].find(({ level }) => level === 'error')?.field,
  )
}

function listIssues(trace: Trace): readonly Issue[] {
  const { verdict, status, steps, warnings } = trace
  const issues = steps
    .filter(({ isNotReached }) => !isNotReached)
    .flatMap(step => (step.children?.some(child => child.outcome === step.outcome) ? step.children : step))
    .flatMap(step => toStepIssues(step, verdict === 'denied'))
  if (verdict === 'denied' && !issues.some(({ level }) => level === 'error')) {
    const message = status?.message || formatVerdict(trace, null)
    issues.push({ rule: 'denied', level: 'error', label: 'Denied', message })
  }
  if (verdict === 'unknown' || verdict === 'incomplete') {
    const detail = findPossibleDenial(trace) === null ? explainPodOutcome(trace) : ''
    const message = `${formatVerdict(trace, null)} ${detail}`.trim()
    issues.push({ rule: verdict, level: 'warning', label: 'Unknown', message })
  }
  // A step that warns also produces a warning header, in other words. Deprecations have no step.
  const stepTexts = issues.map(({ message }) => message).join('\n')
  for (const message of warnings)
    if (!stepTexts.includes(message.split(/: |\] /).at(-1) ?? message))
      issues.push({ rule: 'warning', level: 'warning', label: 'Warning', message })
  return issues
}

function toStepIssues(step: TraceStep, isRequestDenied: boolean): readonly Issue[] {
  const { outcome, certainty, origin, status, evidence } = step
  const isPossibleDenial = outcome === 'denied' && (certainty === 'unknown' || !isRequestDenied)
  const stepStatus = stepStatuses[isPossibleDenial ? 'mayDeny' : outcome]
  if (stepStatus === undefined) return []
  const builtInId = step.phase === 'schema' ? 'Schema' : step.kind
  const name = origin ? formatOriginTitle(origin) : step.name
  const id = ['builtIn', 'schema', 'authorization'].includes(step.phase) ? builtInId : `${step.kind}/${name}`
  const issue = { rule: id, ...stepStatus }
  const causes = status?.causes?.filter(({ field }) => field) ?? []
  if (causes.length > 0)
    return causes.map(({ field, message }) => ({ ...issue, field, message: `${field}: ${message}` }))
  const path = evidence?.[0]?.paths[0]
  const message = status?.message || step.reason
  const field = path ? formatPath(path) : decodeErrorField.exec(message)?.[1]
  return [{ ...issue, field, message }]
}

/** The issues of the Pod that a workload would create, located in its Pod template. */
function listPodIssues({ pods, objects }: Trace, failOnPods: boolean): readonly Issue[] {
  return (pods ? listIssues(pods) : []).map(issue => ({
    ...issue,
    level: issue.level === 'error' && !failOnPods ? 'warning' : issue.level,
    label: `${issue.label} (Pods)`,
    message: `Pods of this workload: ${issue.message}`,
    field: [getTemplateField(objects.at(-1)), issue.field].filter(Boolean).join('.'),
  }))
}
