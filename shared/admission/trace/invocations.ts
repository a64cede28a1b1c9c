import type { CompiledPolicy } from '#shared/admission/evaluation/compiled.ts'
import { type ConditionsOutcome, usesAnyIdentifier } from '#shared/admission/evaluation/evaluate.ts'
import { matchBinding, matchPolicy } from '#shared/admission/matching/policy.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import type { Binding, Policy, PolicyFlavor } from '#shared/admission/model/policies.ts'
import type { Phase, TraceStep } from '#shared/apiserver/request/types.ts'
import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import { type GroupVersionKind, getListError, itemsOf, type ObjectListState } from '#shared/kube/index.ts'
import { collectParams, getParamAssumption, type Param, resolveParamKind } from './params.ts'
import { describeMismatch, type StepDetails, type TraceRun } from './traceRun.ts'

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

export function createPolicyStep(policy: Policy, binding: Binding | null, details: StepDetails): TraceStep {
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
export function matchPolicies(flavor: PolicyFlavor, run: TraceRun): readonly PolicyMatchItem[] {
  const { kind } = policyStepLabels[flavor]
  const listObjects = (listedKind: string): ObjectListState =>
    run.cluster.objects({
      group: 'admissionregistration.k8s.io',
      version: '',
      kind: listedKind,
      namespace: '',
      name: '',
    })
  const bindingList = listObjects(`${kind}Binding`)
  const incompleteReason = explainMissingBindings(bindingList)
  const bindings = run.policyCache.bindings(itemsOf(bindingList))
  return run.policyCache
    .policies(itemsOf(listObjects(kind)), run.cluster.minor)
    .filter(({ policy }) => !run.omitsRules(policy.match.rules))
    .flatMap(policy => matchOnePolicy(policy, bindings.get(policy.policy.name) ?? [], incompleteReason, run))
}

/** Returns why the list of bindings may be incomplete, or null. */
function explainMissingBindings(list: ObjectListState): string | null {
  if (list.state === 'loading') return 'the bindings are still loading'
  const listError = getListError(list)
  return listError === null ? null : `some bindings could not be loaded (${listError.message})`
}

function matchOnePolicy(
  compiled: CompiledPolicy,
  bindings: readonly Binding[],
  incompleteReason: string | null,
  run: TraceRun,
): readonly PolicyMatchItem[] {
  const { policy } = compiled
  const { cluster, request } = run
  const stepItems = (binding: Binding | null, details: StepDetails): PolicyMatchItem[] => [
    { type: 'step', step: createPolicyStep(policy, binding, details) },
  ]
  const errorItems = (
    binding: Binding | null,
    message: string,
    dependsOnContent: boolean,
  ): PolicyMatchItem[] => [{ type: 'error', error: { policy, binding, message, dependsOnContent } }]
  const handleMismatch = (binding: Binding | null, result: Exclude<Match, { type: 'matched' }>) => {
    if (result.type === 'error') return errorItems(binding, result.status.message, true)
    const field = `spec.${binding === null ? 'matchConstraints' : 'matchResources'}.${result.field}`
    return stepItems(binding, { ...describeMismatch(result, run), ...(result.field && { field }) })
  }
  if (bindings.length === 0 && incompleteReason === null)
    return stepItems(null, {
      outcome: 'notMatched',
      reason: 'The policy has no binding, so it has no effect.',
    })
  const match = matchPolicy(policy, request, cluster)
  if (match.type !== 'matched') return handleMismatch(null, match)
  if (bindings.length === 0) {
    const reason = `Cannot determine whether the policy has a binding: ${incompleteReason}.`
    return stepItems(null, { outcome: 'unknown', reason })
  }
  const paramKind = resolveParamKind(policy, cluster)
  if (paramKind.type === 'error') return errorItems(null, paramKind.message, match.dependsOnContent)
  return bindings.flatMap(binding => {
    const bindingMatch = matchBinding(binding, request, cluster)
    if (bindingMatch.type !== 'matched') return handleMismatch(binding, bindingMatch)
    const unknownField = policy.unknownField ?? binding.unknownField
    if (unknownField !== undefined)
      return stepItems(binding, {
        outcome: 'unknown',
        reason: `Gatehouse does not know the field ${unknownField}.`,
      })
    const dependsOnContent = match.dependsOnContent || bindingMatch.dependsOnContent
    const lookup = collectParams(paramKind, binding, request, cluster)
    const assumption = binding.paramRef && getParamAssumption(paramKind)
    if (assumption !== null) run.addAssumption(assumption)
    if (lookup.type === 'error') return errorItems(binding, lookup.message, dependsOnContent)
    const field = 'spec.paramRef'
    if (lookup.type === 'unknown')
      return stepItems(binding, { outcome: 'unknown', reason: `Result unknown: ${lookup.reason}.`, field })
    if (lookup.params.length === 0)
      return stepItems(binding, { outcome: 'passed', reason: noParamsReason, field })
    const { resource, kind, isEquivalent } = match
    return lookup.params.map(param => ({
      type: 'invocation',
      invocation: { policy: compiled, binding, param, resource, kind, isEquivalent, dependsOnContent },
    }))
  })
}

/** Formats the error as the API server does. */
export function formatConfigurationError({ binding, message }: ConfigurationError): string {
  return `failed to configure ${binding === null ? 'policy' : 'binding'}: ${message}`
}

const noParamsReason =
  'No parameter object was found. The request is allowed because parameterNotFoundAction is not Deny.'

export const policyLabel = ({ flavor, name }: Policy): string => `${policyStepLabels[flavor].kind} ${name}`

export const getMatchedAsField = ({ isEquivalent, resource }: Invocation): Partial<TraceStep> =>
  isEquivalent ? { matchedAs: `${resource.group}/${resource.version} ${resource.resource}` } : {}

/** Returns the step details for a policy whose match conditions are false or unknown. */
export function describeUnmetCondition(
  condition: ConditionsOutcome & { type: 'false' | 'unknown' },
): StepDetails {
  const field = `spec.matchConditions[${condition.index}].expression`
  if (condition.type === 'false')
    return { outcome: 'skipped', reason: `Match condition ${condition.name} is false.`, field }
  return {
    outcome: 'unknown',
    reason: `Cannot determine whether the policy applies: ${condition.reason}.`,
    field,
  }
}

/** Whether the result depends on content that an earlier step may have changed. */
export function isResultUncertain({ policy, dependsOnContent }: Invocation, run: TraceRun): boolean {
  if (run.unknownMutationReason === null) return false
  const { variables, matchConditions, validations, mutations } = policy.expressions()
  const expressions = [...matchConditions, ...validations, ...mutations]
  return (
    dependsOnContent || expressions.some(expression => usesAnyIdentifier(expression, ['object'], variables))
  )
}
