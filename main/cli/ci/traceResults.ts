import { formatOriginTitle } from '#shared/admission/trace/children.ts'
import { explainPodOutcome, findUnmodeledKind } from '#shared/admission/trace/headline.ts'
import { getTemplateField } from '#shared/admission/trace/workloadPod.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, formatPath } from '#shared/kube/index.ts'
import type { CheckReport, CheckResult } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import type { InputObject } from '../input.ts'
import { formatVerdict, type TracedRequest } from '../traceOutput.ts'
import { locateInput } from './positions.ts'

interface Issue extends Omit<CheckResult, 'locations'> {
  readonly field?: string | undefined
}

const stepStatuses: Partial<Record<TraceStep['outcome'], Pick<Issue, 'level' | 'label'>>> = {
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
  const results = requests.flatMap(({ request: { kind, namespace, name }, trace }, index) => {
    const input = inputs[index]
    const object = {
      apiVersion: apiVersionOf(kind),
      kind: kind.kind,
      namespace: kind.kind === 'Namespace' ? '' : namespace,
      name,
    }
    return [...listIssues(trace), ...listPodIssues(trace, failOnPods)].map(({ field, ...issue }) => ({
      ...issue,
      locations: [{ object: { ...object, field }, position: input ? locateInput(input, field) : undefined }],
    }))
  })
  const collect = (getTexts: (trace: Trace) => readonly string[]): readonly string[] => [
    ...new Set(
      requests.flatMap(({ trace }) => [...getTexts(trace), ...(trace.pods ? getTexts(trace.pods) : [])]),
    ),
  ]
  const allowedCount = requests.filter(({ trace }) => trace.verdict === 'allowed').length
  const uncheckedKinds = collect(trace => [findUnmodeledKind(trace) ?? []].flat())
  return {
    summary: `Trace: ${allowedCount} of ${pluralize(requests.length, 'request')} allowed`,
    results,
    gaps: collect(({ gaps }) => gaps.map(({ message }) => message)),
    skipped: uncheckedKinds.map(
      kind => `Validation rules for ${kind} were not checked. A dry run checks them.`,
    ),
    assumptions: collect(({ assumptions }) => assumptions),
  }
}

function listIssues(trace: Trace): readonly Issue[] {
  const { verdict, status, steps, warnings } = trace
  const issues = steps
    .filter(({ isNotReached }) => !isNotReached)
    .flatMap(step =>
      step.children?.some(({ outcome }) => outcome === step.outcome) ? step.children : [step],
    )
    .flatMap(step => toStepIssues(step, verdict === 'denied'))
  if (verdict === 'denied' && !issues.some(({ level }) => level === 'error')) {
    const message = status?.message || formatVerdict(trace, null)
    issues.push({ rule: { id: 'denied' }, level: 'error', label: 'Denied', message })
  }
  if (verdict === 'unknown' || verdict === 'incomplete') {
    const message = `${formatVerdict(trace, null)} ${explainPodOutcome(trace)}`.trim()
    issues.push({ rule: { id: verdict }, level: 'warning', label: 'Unknown', message })
  }
  // A step that warns also produces a warning header, in other words. Deprecations have no step.
  const stepTexts = issues.map(({ message }) => message).join('\n')
  const otherWarnings = warnings.filter(text => !stepTexts.includes(text.split(/: |\] /).at(-1) ?? text))
  return [
    ...issues,
    ...otherWarnings.map(message => ({
      rule: { id: 'warning' },
      level: 'warning' as const,
      label: 'Warning',
      message,
    })),
  ]
}

function toStepIssues(step: TraceStep, isRequestDenied: boolean): readonly Issue[] {
  const { outcome, certainty, origin, status, evidence } = step
  const isPossibleDenial = outcome === 'denied' && (certainty === 'unknown' || !isRequestDenied)
  const stepStatus = isPossibleDenial
    ? ({ level: 'warning', label: 'May be denied' } as const)
    : stepStatuses[outcome]
  if (stepStatus === undefined) return []
  const builtInId = step.phase === 'schema' ? 'Schema' : step.kind
  const name = origin ? formatOriginTitle(origin) : step.name
  const id = ['builtIn', 'schema', 'authorization'].includes(step.phase) ? builtInId : `${step.kind}/${name}`
  const issue = { rule: { id }, ...stepStatus }
  const causes = status?.causes?.filter(({ field }) => field) ?? []
  if (causes.length > 0)
    return causes.map(({ field, message }) => ({ ...issue, field, message: `${field}: ${message}` }))
  const path = evidence?.[0]?.paths[0]
  return [{ ...issue, field: path && formatPath(path), message: status?.message || step.reason }]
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
