/** Classifies findings as active failures or risks, and describes the effect of each failure. */

import type { Finding, FindingObject } from '#shared/admission/findings/types.ts'
import { matchesAnything } from '#shared/admission/inventory/matchScope.ts'
import type { BindingEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import type { FailureReport } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { itemsOf, textAt } from '#shared/kube/index.ts'
import { type CheckInput, policyRef } from '#shared/policy/findings/checkInput.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import {
  createFailure,
  findFailingService,
  formatBlockedTitle,
  getAffectedNamespaces,
  toLinkedObject,
} from './failureDetails.ts'
import { findUnverifiedWebhooks, findWebhookFailures } from './webhookFailures.ts'

/** At high severity, these findings mean that the API server cannot evaluate the policy. */
const policyErrorPattern =
  /^(parameter-(missing|kind-not-served|invalid)|expression-(invalid|fails)|mutation-(atomic|panics-server|equivalent-version))$/
const inactivePolicyPattern = /^(binding-without-policy|template-errors|engine-policy-not-(ready|received))$/
const expiryPattern = /-(expires|expired)$/

export function classifyFindings(
  view: Pick<FindingsView, 'findings' | 'webhooks'>,
  input: CheckInput,
): Pick<FailureReport, 'failures' | 'riskCount'> {
  const webhookReport = findWebhookFailures(view, input)
  const failures = [...webhookReport.failures]
  const keyOf = ({ objects: [first] }: Finding): string => `${first?.kind}|${first?.ref.name}`
  const byObject = Map.groupBy(view.findings, keyOf)
  let riskCount = 0
  for (const finding of view.findings) {
    const [object] = finding.objects
    if (object === undefined || webhookReport.relatedFindings.has(finding)) continue
    const findingFailures = toFailures(finding, object, byObject.get(keyOf(finding)) ?? [], input)
    failures.push(...findingFailures)
    if (findingFailures.length === 0 && finding.severity !== 'info') riskCount++
  }
  return { failures, riskCount }
}

export function getAdmissionFailures(
  view: FindingsView,
  input: CheckInput,
  target: CommandTarget | null,
): FailureReport {
  const { sources, metrics, sampleRuns, engineGaps = [] } = view
  const needsMetrics =
    !input.sources.servedApis.mayLackCrds &&
    view.webhooks.some(({ status }) => status === 'notVerified' || status === 'failedEarlier')
  const policyGaps = view.omitted > 0 ? ['There are too many findings to check them all.'] : engineGaps
  const settledGaps = view.pendingCount > 0 ? [] : policyGaps
  return {
    ...classifyFindings(view, input),
    complete: view.pendingCount === 0 && sampleRuns.done === sampleRuns.total,
    unreadable: [
      ...findUnverifiedWebhooks(input, target),
      ...sources.flatMap(({ kind, error }) => (error ? [{ kind, error }] : [])),
      ...settledGaps.map(message => ({ kind: 'Policies', error: { kind: 'gone', message } as const })),
      ...(needsMetrics && metrics.state === 'unreadable'
        ? [
            {
              kind: 'Webhook calls',
              error: { ...metrics.error, message: `Could not read /metrics: ${metrics.error.message}` },
            },
          ]
        : []),
    ],
    staleSince: sources.find(({ state }) => state === 'stale')?.since ?? null,
  }
}

function toFailures(
  finding: Finding,
  object: FindingObject,
  related: readonly Finding[],
  input: CheckInput,
): readonly Failure[] {
  const { id, severity, evidence } = finding
  const { kind, ref } = object
  const base = createFailure(object, finding)
  const isApiExtension = kind === 'APIService' || kind === 'CustomResourceDefinition'
  if (isApiExtension && severity === 'high' && id !== 'ca-bundle-expires')
    return [toApiExtensionFailure(base, related, input)]
  // The first evidence line identifies the certificate, so configurations that share a CA yield one failure.
  if (expiryPattern.test(id))
    return [{ ...base, id: `${id}|${evidence[0]}`, state: 'progressing', effect: 'stuck' }]
  if (inactivePolicyPattern.test(id))
    return [{ ...base, title: `${kind} ${ref.name} is not enforced`, effect: 'bypassed' }]
  if (!policyErrorPattern.test(id)) return []
  const bindings = input.policies.bindings.filter(entry => {
    const candidate = kind.endsWith('Binding') ? entry.ref : input.policyOf(entry)?.ref
    return candidate?.name === ref.name && candidate.resource.resource === ref.resource.resource
  })
  return bindings.flatMap(entry => toPolicyFailure(base, finding, entry, input) ?? [])
}

function toApiExtensionFailure(
  base: Failure,
  findings: readonly Finding[],
  { sources }: CheckInput,
): Failure {
  const { kind, name } = base.responsibleObject
  const crd = itemsOf(sources.crds).find(({ metadata }) => metadata.name === name)
  const api = name.replace(/^(\w+)\.(.+)/, '$2/$1')
  const customKind = textAt(crd, 'spec', 'names', 'kind')
  return {
    ...base,
    code: kind === 'APIService' ? 'apiService' : 'conversion',
    title:
      kind === 'APIService'
        ? `API ${api} is unavailable`
        : `${customKind} requests that need conversion are blocked`,
    predicted: {
      title:
        kind === 'APIService'
          ? `API ${api} would be unavailable`
          : `${customKind} requests that need conversion would be blocked`,
    },
    errorKey: `${kind}|${name}`,
    dependency: findFailingService(findings),
    namespaces: null,
  }
}

function toPolicyFailure(
  base: Failure,
  { id, severity }: Finding,
  entry: BindingEntry,
  input: CheckInput,
): Failure | null {
  const { binding, params, matchScope } = entry
  const policyEntry = input.policyOf(entry)
  if (policyEntry === null || matchScope === null || !matchesAnything(matchScope)) return null
  const { policy } = policyEntry
  const isEnforcing = binding.flavor === 'mutating' || binding.validationActions.includes('Deny')
  const isParameterFinding = id.startsWith('parameter-')
  const isBlocking =
    severity === 'high' && policy.failurePolicy.value !== 'Ignore' && (isEnforcing || isParameterFinding)
  const missingParam = id === 'parameter-missing' && params.type === 'resolved' ? params : undefined
  const lookup =
    missingParam?.lookup.name && !missingParam.lookup.perNamespace ? missingParam.lookup : undefined
  // A missing optional per-namespace parameter only means that the namespace has not opted in.
  if (!isBlocking && (!isEnforcing || !isParameterFinding || missingParam?.lookup.perNamespace)) return null
  const namespaces = missingParam?.missingIn ?? getAffectedNamespaces(matchScope)
  const rules =
    params.type !== 'kindNotServed' && binding.match?.rules.length ? binding.match.rules : policy.match.rules
  return {
    ...base,
    affected: [toLinkedObject(policyRef(policyEntry))],
    effect: isBlocking ? 'blocked' : 'bypassed',
    title: isBlocking
      ? formatBlockedTitle(rules, matchScope, namespaces, input)
      : `Policy ${policy.name} is bypassed`,
    detail: `Policy ${policy.name} cannot be evaluated: ${base.detail}`,
    predicted: isBlocking
      ? { title: formatBlockedTitle(rules, matchScope, namespaces, input, 'would be') }
      : {},
    errorKey: `policy|${policy.name}`,
    namespaces,
    dependency: lookup && {
      kind: lookup.resource.kind,
      group: lookup.resource.group,
      namespace: lookup.namespace,
      name: lookup.name,
      ref: null,
    },
  }
}
