import type { CompiledPolicy } from '#shared/admission/evaluation/compiled.ts'
import { matchBinding, matchPolicy } from '#shared/admission/matching/policy.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import type { Binding, Policy, PolicyFlavor } from '#shared/admission/model/policies.ts'
import type { Phase, TraceStep } from '#shared/apiserver/request/types.ts'
import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import { type GroupVersionKind, getListError, itemsOf, type ObjectListState } from '#shared/kube/index.ts'
import { collectParams, type Param, paramAssumption, resolveParamKind } from './params.ts'
import { qualifyMismatch, type Run } from './run.ts'

/** A policy to be evaluated for one binding and parameter. */
export interface Invocation {
  readonly policy: CompiledPolicy
  readonly binding: Binding
  readonly param: Param
  /** The resource and kind that the policy receives. */
  readonly resource: GroupVersionResource
  readonly kind: GroupVersionKind
  readonly isEquivalent: boolean
  /** True if the request could stop matching with different object content. */
  readonly dependsOnContent: boolean
}

/** A configuration error, which is subject to the policy's `failurePolicy`. */
export interface ConfigurationError {
  readonly policy: Policy
  /** Null for an error of the policy itself. */
  readonly binding: Binding | null
  readonly message: string
  readonly dependsOnContent: boolean
}

export type PolicyMatchItem =
  | { readonly type: 'step'; readonly step: TraceStep }
  | { readonly type: 'invocation'; readonly invocation: Invocation }
  | { readonly type: 'error'; readonly error: ConfigurationError }

interface StepLabels {
  readonly phase: Phase
  readonly kind: string
}

export const policyStepLabels: Readonly<Record<PolicyFlavor, StepLabels>> = {
  mutating: { phase: 'mutatingPolicy', kind: 'MutatingAdmissionPolicy' },
  validating: { phase: 'validatingPolicy', kind: 'ValidatingAdmissionPolicy' },
}

export function policyStep(
  policy: Policy,
  binding: Binding | null,
  details: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>,
): TraceStep {
  const certainty = details.outcome === 'unknown' ? 'unknown' : 'predicted'
  return {
    ...policyStepLabels[policy.flavor],
    name: policy.name,
    ...(binding === null ? {} : { binding: binding.name }),
    round: 0,
    certainty,
    failurePolicy: policy.failurePolicy.value,
    ...(binding === null || policy.flavor === 'mutating' ? {} : { actions: binding.validationActions }),
    ...details,
  }
}

/**
 * Matches all policies before evaluating any, so one policy's mutation cannot make another match. The API
 * server's order is unspecified, so this sorts by name.
 */
export function matchPolicies(flavor: PolicyFlavor, run: Run): readonly PolicyMatchItem[] {
  const { kind } = policyStepLabels[flavor]
  const read = (name: string): ObjectListState =>
    run.cluster.objects({
      group: 'admissionregistration.k8s.io',
      version: '',
      kind: name,
      namespace: '',
      name: '',
    })
  const knownBindings = read(`${kind}Binding`)
  const incompleteReason = explainMissingBindings(knownBindings)
  const bindings = run.compiled.bindings(itemsOf(knownBindings))
  return run.compiled
    .policies(itemsOf(read(kind)), run.cluster.minor)
    .flatMap(policy =>
      matchOnePolicy(policy, { bindings: bindings.get(policy.policy.name) ?? [], incompleteReason }, run),
    )
}

/** Returns why the list of bindings may be incomplete, or null. */
function explainMissingBindings(list: ObjectListState): string | null {
  if (list.state === 'loading') return 'the bindings are still loading'
  const gap = getListError(list)
  return gap === null ? null : `some bindings could not be loaded (${gap.message})`
}

interface Bindings {
  readonly bindings: readonly Binding[]
  readonly incompleteReason: string | null
}

function matchOnePolicy(
  compiled: CompiledPolicy,
  { bindings, incompleteReason }: Bindings,
  run: Run,
): readonly PolicyMatchItem[] {
  const { policy } = compiled
  const { cluster, request } = run
  if (bindings.length === 0 && incompleteReason === null) {
    const reason = 'The policy has no binding, so it has no effect.'
    return [{ type: 'step', step: policyStep(policy, null, { outcome: 'notMatched', reason }) }]
  }
  const match = matchPolicy(policy, request, cluster)
  if (match.type !== 'matched') return [toUnmatchedItem(policy, null, match, run)]
  if (bindings.length === 0) {
    const reason = `Cannot determine whether the policy has a binding: ${incompleteReason ?? 'none was found'}.`
    return [{ type: 'step', step: policyStep(policy, null, { outcome: 'unknown', reason }) }]
  }
  const kind = resolveParamKind(policy, cluster)
  if (kind.type === 'error') return [toErrorItem(policy, null, kind.message, match.dependsOnContent)]
  return bindings.flatMap(binding => matchOneBinding({ compiled, binding, match, kind }, run))
}

interface BindingMatchInput {
  readonly compiled: CompiledPolicy
  readonly binding: Binding
  readonly match: Extract<Match, { type: 'matched' }>
  readonly kind: Exclude<ReturnType<typeof resolveParamKind>, { type: 'error' }>
}

function matchOneBinding(
  { compiled, binding, match, kind }: BindingMatchInput,
  run: Run,
): readonly PolicyMatchItem[] {
  const { policy } = compiled
  const { request, cluster } = run
  const bindingMatch = matchBinding(binding, request, cluster)
  if (bindingMatch.type !== 'matched') return [toUnmatchedItem(policy, binding, bindingMatch, run)]
  const dependsOnContent = match.dependsOnContent || bindingMatch.dependsOnContent
  const lookup = collectParams(kind, binding, request, cluster)
  if (binding.paramRef !== null) addParamAssumption(kind, run)
  switch (lookup.type) {
    case 'error':
      return [toErrorItem(policy, binding, lookup.message, dependsOnContent)]
    case 'unknown': {
      const reason = `Result unknown: ${lookup.reason}.`
      return [
        {
          type: 'step',
          step: policyStep(policy, binding, { outcome: 'unknown', reason, field: 'spec.paramRef' }),
        },
      ]
    }
    default: {
      if (lookup.params.length === 0) {
        const reason =
          'No parameter object was found. The request is allowed because parameterNotFoundAction is not Deny.'
        return [
          {
            type: 'step',
            step: policyStep(policy, binding, { outcome: 'passed', reason, field: 'spec.paramRef' }),
          },
        ]
      }
      const { resource, kind: matchedKind, isEquivalent } = match
      return lookup.params.map(param => ({
        type: 'invocation',
        invocation: {
          policy: compiled,
          binding,
          param,
          resource,
          kind: matchedKind,
          isEquivalent,
          dependsOnContent,
        },
      }))
    }
  }
}

function addParamAssumption(kind: BindingMatchInput['kind'], run: Run): void {
  const assumption = paramAssumption(kind)
  if (assumption !== null) run.assume(assumption)
}

function toUnmatchedItem(
  policy: Policy,
  binding: Binding | null,
  match: Exclude<Match, { type: 'matched' }>,
  run: Run,
): PolicyMatchItem {
  if (match.type === 'error') return toErrorItem(policy, binding, match.status.message, true)
  const list = binding === null ? 'spec.matchConstraints' : 'spec.matchResources'
  const field = match.field === '' ? {} : { field: `${list}.${match.field}` }
  if (match.type === 'unknown')
    return {
      type: 'step',
      step: policyStep(policy, binding, { outcome: 'unknown', reason: match.reason, ...field }),
    }
  const details = qualifyMismatch(match.reason, match.dependsOnContent === true, run)
  return { type: 'step', step: policyStep(policy, binding, { outcome: 'notMatched', ...details, ...field }) }
}

function toErrorItem(
  policy: Policy,
  binding: Binding | null,
  message: string,
  dependsOnContent: boolean,
): PolicyMatchItem {
  return { type: 'error', error: { policy, binding, message, dependsOnContent } }
}

/** Formats the error as the API server does. */
export function formatConfigurationError({ binding, message }: ConfigurationError): string {
  return `failed to configure ${binding === null ? 'policy' : 'binding'}: ${message}`
}
