import { formatOriginTitle, formatOriginType, getStepCause } from '#shared/admission/trace/children.ts'
import {
  describePodDryRun,
  explainPodOutcome,
  findUnmodeledKind,
  formatPodHeadline,
} from '#shared/admission/trace/headline.ts'
import { findPossibleDenial } from '#shared/admission/trace/possibleDenial.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { PolicyOrigin, Trace, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import type { DryRunCheckResult } from '#shared/ipc/index.ts'
import { apiVersionOf, formatPath, omitUndefined } from '#shared/kube/index.ts'
import type { FilePosition } from '#shared/printing/results.ts'
import { alignColumns } from './columns.ts'
import { foldForbidden } from './incomplete.ts'
import { indentLines, oneLine } from './terminal.ts'

/** Version of the JSON output format. See docs/reference/output.md. */
export const traceJsonVersion = 1

export interface TracedRequest {
  readonly request: TraceRequest
  readonly trace: Trace
  /** The dry run result, or null if no dry run was sent. `check` is also its key in the JSON output. */
  readonly check: DryRunCheckResult | null
  /** The requested dry run was skipped, because the result depends on earlier documents in the manifest. */
  readonly isDryRunSkipped?: true
  /** The verdict predicted before the dry run. */
  readonly predicted?: Trace['verdict']
  /** The line to edit, for a denied object of a repository. */
  readonly position?: FilePosition | undefined
}

/**
 * Returns one trace for a single request, or a list for several. See docs/reference/output.md.
 * @param hasGaps a part of the input was not checked, so no top-level verdict may say `allowed`
 */
export function tracesToJson(results: readonly TracedRequest[], hasGaps = false): object {
  const [first, ...others] = results
  if (first !== undefined && others.length === 0)
    return {
      ...requestToJson(first),
      ...(hasGaps && first.trace.verdict === 'allowed' && { verdict: 'incomplete' }),
    }
  return { version: traceJsonVersion, traces: results.map(requestToJson) }
}

/** Returns the trace of the Pod that a workload would create, or null. */
function getPodTrace({ request, trace }: TracedRequest): TracedRequest | null {
  if (trace.pods === undefined) return null
  const pod = createPodRequest(trace.objects.at(-1) ?? null, request.namespace)
  return pod === null ? null : { request: pod, trace: trace.pods, check: null }
}

function requestToJson(result: TracedRequest): object {
  const { request, trace, check } = result
  const pod = getPodTrace(result)
  const { operation, resource, kind, subresource, namespace, name } = request
  const user = { username: request.user.username, groups: request.user.groups }
  return {
    version: traceJsonVersion,
    request: { operation, resource, kind, subresource, namespace, name, user },
    verdict: trace.verdict,
    ...(result.position && { file: result.position.file, line: result.position.line }),
    status: trace.status,
    steps: trace.steps.map(stepToJson),
    warnings: trace.warnings,
    auditAnnotations: trace.auditAnnotations,
    object: trace.objects.at(-1) ?? null,
    assumptions: trace.assumptions,
    gaps: trace.gaps.map(({ message }) => message),
    ...(trace.podDryRun && { podDryRun: trace.podDryRun }),
    ...(result.isDryRunSkipped ? { isDryRunSkipped: true } : {}),
    ...(pod === null ? {} : { pods: requestToJson(pod) }),
    ...(check && {
      check: {
        allowed: check.allowed,
        code: check.code,
        reason: check.reason,
        message: check.message,
        warnings: check.warnings,
        differences: check.differences,
      },
    }),
  }
}

function stepToJson(step: TraceStep): object {
  const { phase, kind, name, webhook, binding, param, round, outcome, certainty, field } = step
  return {
    phase,
    kind,
    name,
    ...omitUndefined({ webhook, binding, param }),
    round,
    outcome,
    certainty,
    reason: step.reason,
    ...(field === undefined ? {} : { field }),
    ...(step.isNotReached === true ? { isNotReached: true } : {}),
    ...(step.isUnmodeled === true ? { isUnmodeled: true } : {}),
    ...(step.status === undefined ? {} : { status: step.status }),
    ...(step.expressions?.length ? { expressions: step.expressions } : {}),
    ...omitUndefined({ branches: step.branches, origin: step.origin }),
    ...(step.children === undefined ? {} : { children: step.children.map(stepToJson) }),
  }
}

const phaseLabels: Readonly<Record<TraceStep['phase'], string>> = {
  authorization: 'Authorization',
  mutatingPolicy: 'Mutating policies',
  mutatingWebhook: 'Mutating webhooks',
  schema: 'Schema',
  validatingPolicy: 'Validating policies',
  validatingWebhook: 'Validating webhooks',
  builtIn: 'Built-in plugins',
}

const outcomeLabels: Readonly<Record<TraceStep['outcome'], string>> = {
  notMatched: '·  does not match',
  skipped: '·  skipped',
  called: '?  called',
  passed: '✓  passes',
  warned: '!  warns',
  audited: '!  audits',
  denied: '✗  denies',
  mutated: '~  mutates',
  error: '!  error ignored',
  unknown: '?  unknown',
}

/** Formats the verdict, followed by the matching steps. */
export function formatTrace(result: TracedRequest, showAll: boolean): string {
  const requestText = formatRequest(result, showAll)
  const pod = getPodTrace(result)
  if (pod === null || (pod.trace.verdict === 'allowed' && !showAll)) return requestText
  const assumptions = pod.trace.assumptions.filter(
    assumption => !result.trace.assumptions.includes(assumption),
  )
  const podText = formatRequest({ ...pod, trace: { ...pod.trace, assumptions } }, showAll)
  return `${requestText}\n\n${podText.replaceAll(/^(?=.)/gm, '  ')}`
}

function formatPodSummary({ request, trace: { verdict, pods } }: TracedRequest): readonly string[] {
  if (pods === undefined) return []
  const lines = [`${formatPodHeadline(request.kind.kind, verdict, pods)}.`, explainPodOutcome(pods)]
  if (pods.podDryRun !== undefined) lines.push(describePodDryRun(pods.podDryRun))
  return [...new Set(lines)].filter(line => line !== '').flatMap(line => indentLines(line))
}

function formatRequest(result: TracedRequest, showAll: boolean): string {
  const { request, trace, check } = result
  const annotations = Object.entries(trace.auditAnnotations).map(([key, value]) => `${key}: ${value}`)
  const gaps = foldForbidden(trace.gaps.map(({ message }) => message))
  return [
    formatHeadline(request),
    `  ${formatVerdict(trace, check)}`,
    ...(trace.status === null ? [] : indentLines(trace.status.message)),
    ...formatDeniedBy(trace),
    ...(result.position ? [`  File: ${result.position.file}:${result.position.line}`] : []),
    ...formatDryRunNote(result),
    ...formatPodSummary(result),
    ...formatSection('Differences from the prediction', check?.differences ?? []),
    '',
    ...formatSteps(trace.steps, showAll),
    ...formatSection('Warnings', trace.warnings),
    ...formatSection('Audit annotations', annotations),
    ...formatSection('Could not be loaded', gaps),
    ...formatSection('Assumptions', trace.assumptions),
  ]
    .map(oneLine)
    .join('\n')
}

function formatHeadline(request: TraceRequest): string {
  const { operation, resource, kind, subresource, namespace, name, user } = request
  const target = `${kind.kind} (${apiVersionOf(resource)} ${resource.resource}${subresource === '' ? '' : `/${subresource}`})`
  const scope = namespace === '' || kind.kind === 'Namespace' ? '' : ` in namespace ${namespace}`
  return `${operation} ${target}${name === '' ? '' : ` ${name}`}${scope} as ${user.username}`
}

export function formatVerdict(trace: Trace, check: DryRunCheckResult | null): string {
  const { verdict, status } = trace
  const suffix = check === null ? '' : ' (server dry run)'
  switch (verdict) {
    case 'allowed': {
      const kind = check === null ? findUnmodeledKind(trace) : null
      return kind === null
        ? `Allowed${suffix}.`
        : `Allowed. Validation rules for ${kind} were not checked; a dry run checks them.`
    }
    case 'denied':
      return `Denied${status === null ? '' : status.code === 0 ? ' without a response' : ` with ${status.code} ${status.reason}`.trimEnd()}${suffix}.`
    case 'unknown':
      return formatUnknownVerdict(trace)
    case 'incomplete':
      return 'Incomplete: some required data could not be loaded.'
  }
}

function formatUnknownVerdict(trace: Trace): string {
  const denial = findPossibleDenial(trace)
  if (denial === null) return 'Unknown: the result depends on admission steps that cannot be predicted.'
  const { step, failedComparison, mutators } = denial
  const { origin } = getStepCause(step)
  const stepName = step.webhook ?? (step.name === '' || step.phase === 'builtIn' ? step.kind : step.name)
  const source = origin === undefined ? stepName : formatOrigin(origin)
  return `Unknown: ${source} will deny the request${failedComparison === null ? '' : ` (${failedComparison})`} unless ${mutators.join(' or ')} mutates the object first.`
}

/** States whether the dry run was skipped or matched the prediction. */
function formatDryRunNote({ trace, check, predicted, isDryRunSkipped }: TracedRequest): readonly string[] {
  if (isDryRunSkipped) return ['  No dry run was sent, because the result depends on earlier documents.']
  // A workload's Pod has no `predicted` of its own, and may already have been sent as a dry run.
  if (check === null && predicted !== undefined && trace.gaps.some(({ kind }) => kind === 'denied'))
    return ['  Pass --dry-run to ask the API server, which needs no permission to read the policies.']
  if (check === null || predicted === undefined || check.differences.length > 0) return []
  return predicted === trace.verdict
    ? ['  The dry run matches the prediction.']
    : [
        '  The overall result could not be predicted, but the dry run agrees with every step that was predicted.',
      ]
}

function formatSteps(steps: readonly TraceStep[], showAll: boolean): readonly string[] {
  const lines: string[] = []
  let phase: TraceStep['phase'] | null = null
  let unmatchedCount = 0
  let unreachedCount = 0
  const flushCounts = (): void => {
    if (unmatchedCount > 0)
      lines.push(`    ·  ${unmatchedCount} ${unmatchedCount === 1 ? 'does' : 'do'} not match`)
    if (unreachedCount > 0)
      lines.push(`    ·  ${unreachedCount} ${unreachedCount === 1 ? 'is' : 'are'} not reached`)
    unmatchedCount = 0
    unreachedCount = 0
  }
  for (const step of steps) {
    if (step.phase !== phase) {
      flushCounts()
      phase = step.phase
      lines.push(`  ${phaseLabels[phase]}`)
    }
    if (!showAll && step.outcome === 'notMatched') unmatchedCount++
    else if (!showAll && step.isNotReached === true) unreachedCount++
    else lines.push(...formatStep(step), ...formatRules(step.children ?? [], showAll))
  }
  flushCounts()
  return lines
}

/** Formats the policy engine rules that a webhook evaluates. */
function formatRules(rules: readonly TraceStep[], showAll: boolean): readonly string[] {
  const visible = rules.filter(({ outcome }) => showAll || outcome !== 'notMatched')
  const hiddenCount = rules.length - visible.length
  const summary =
    hiddenCount === 0 ? [] : [`    ·  ${hiddenCount} ${hiddenCount === 1 ? 'does' : 'do'} not match`]
  return [...visible.flatMap(formatStep), ...summary].map(line => `   ${line}`)
}

/** For example `Kyverno ClusterPolicy labels/team`. */
const formatOrigin = (origin: PolicyOrigin): string =>
  `${formatOriginType(origin)} ${formatOriginTitle(origin)}`

/** Names the Kyverno or Gatekeeper rule that denies the request. */
function formatDeniedBy({ verdict, steps }: Trace): readonly string[] {
  const denials = steps.filter(({ outcome, isNotReached }) => outcome === 'denied' && !isNotReached)
  const step = denials.find(({ certainty }) => certainty === 'observed') ?? denials[0]
  const origin = verdict === 'denied' && step !== undefined ? getStepCause(step).origin : undefined
  return origin === undefined ? [] : [`  Denied by ${formatOrigin(origin)}.`]
}

function formatStep(step: TraceStep): readonly string[] {
  const { outcome, kind, name, webhook, binding, param, round, certainty, origin, expressions = [] } = step
  const stepLabels = [
    name === '' || step.phase === 'builtIn' ? [kind, name].join(' ').trim() : name,
    webhook === undefined ? '' : `webhook ${webhook}`,
    binding === undefined ? '' : `binding ${binding}`,
    param === undefined || param === '' ? '' : `parameter ${param}`,
    round === 0 ? '' : 'reinvoked',
    origin === undefined ? '' : `generated from ${formatOrigin(origin)}`,
  ].filter(part => part !== '')
  const labels = origin?.kind === kind ? [formatOrigin(origin)] : stepLabels
  const observedSuffix = certainty === 'observed' ? ' (observed)' : ''
  // An earlier mutation may still change the outcome.
  const outcomeLabel =
    outcome === 'denied' && certainty === 'unknown' ? '?  may deny' : outcomeLabels[outcome]
  const [heading = ''] = alignColumns([outcomeLabel.padEnd(20), labels.join(', ')], [])
  const explainedExpressions = expressions.filter(({ explanation }) => explanation !== undefined)
  const showDetails = ['denied', 'warned', 'audited', 'error'].includes(outcome)
  return [
    `    ${heading}${observedSuffix}`,
    ...indentLines(step.reason, '       '),
    ...(showDetails ? explainedExpressions.map(({ explanation = '' }) => `       ${explanation}`) : []),
    ...(showDetails && origin !== undefined ? formatEvidencePaths(step) : []),
    ...(step.branches ?? []).map(({ when, then }) => `       if ${when}: ${then}`),
  ]
}

function formatEvidencePaths({ evidence = [] }: TraceStep): readonly string[] {
  const fields = new Set(evidence.flatMap(({ paths }) => paths.map(path => formatPath(path))))
  return fields.size === 0 ? [] : [`       at ${[...fields].join(', ')}`]
}

function formatSection(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', `  ${title}`, ...lines.flatMap(line => indentLines(line, '    '))]
}
