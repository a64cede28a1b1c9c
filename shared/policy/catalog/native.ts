/** Converts ValidatingAdmissionPolicies, MutatingAdmissionPolicies and their bindings to catalog entries. */

import {
  type BindingEntry,
  buildPolicyInventory,
  type PolicyEntry,
  type PolicySnapshot,
} from '#shared/admission/inventory/policyInventory.ts'
import { describeResources, formatNameList } from '#shared/admission/model/format.ts'
import { type Policy, policyKind } from '#shared/admission/model/policies.ts'
import { toSelectorConditions } from '#shared/admission/model/selectors.ts'
import { getListError, itemsOf } from '#shared/kube/index.ts'
import { hashText } from '#shared/text/index.ts'
import { describeSelector } from './coverage.ts'
import {
  createField,
  createManagersField,
  createSettingField,
  describeRestrictions,
  matchesClusterKinds,
} from './match.ts'
import { getTypeCheckStatus, toCatalogRules } from './nativeRules.ts'
import { readDescription } from './summary.ts'
import type {
  CatalogBinding,
  CatalogParameter,
  CatalogPolicy,
  CatalogSource,
  CoverageOutcome,
} from './types.ts'

const engine = 'Kubernetes'
const validationActions = ['Deny', 'Warn', 'Audit'] as const

export function buildNativeCatalog(snapshot: PolicySnapshot): CatalogSource {
  const { sources, policies, bindings } = buildPolicyInventory(snapshot)
  const bindingsByPolicy = Map.groupBy(bindings, ({ binding }) => `${binding.flavor}/${binding.policyName}`)
  const descriptions = new Map<string, string>(
    Object.entries(snapshot.policies).flatMap(([flavor, list]) =>
      itemsOf(list).map(object => [`${flavor}/${object.metadata.name}`, readDescription(object)] as const),
    ),
  )
  const catalogPolicies = policies.map(entry => {
    const bindingList = snapshot.bindings[entry.policy.flavor]
    const hasAllBindings = bindingList.state !== 'loading' && getListError(bindingList) === null
    const ownBindings = bindingsByPolicy.get(entry.id) ?? []
    const parameters = ownBindings.flatMap(({ params }) =>
      'lookup' in params ? itemsOf(snapshot.parameters(params.lookup)) : [],
    )
    return {
      ...toCatalogPolicy(
        entry,
        ownBindings,
        hasAllBindings,
        matchesClusterKinds(entry.policy.match.rules, snapshot.servedApis),
      ),
      description: descriptions.get(entry.id) ?? '',
      parameterRevision: hashText(parameters.map(({ metadata }) => metadata.resourceVersion).join()),
    }
  })
  for (const { id } of policies) bindingsByPolicy.delete(id)
  const isLoading = bindings.some(({ params }) => params.type === 'loading')
  return {
    sources: isLoading ? [...sources, { kind: 'Parameter', state: 'loading' }] : sources,
    policies: [
      ...catalogPolicies,
      ...[...bindingsByPolicy].flatMap(([id, orphanedBindings]) =>
        createPlaceholderPolicy(id, orphanedBindings),
      ),
    ],
  }
}

function toCatalogPolicy(
  entry: PolicyEntry,
  bindings: readonly BindingEntry[],
  hasAllBindings: boolean,
  hasClusterKinds: boolean,
): CatalogPolicy {
  const { id, ref, policy, problems, wildcardResources } = entry
  const { match, paramKind } = policy
  const managers = [...policy.managers, ...bindings.flatMap(({ binding }) => binding.managers)]
  const fallbackOutcome: CoverageOutcome | null = hasAllBindings
    ? bindings.length === 0
      ? { state: 'inactive', reason: 'The policy has no binding.' }
      : null
    : { state: 'unknown', reason: 'Some bindings could not be listed.' }
  return {
    id,
    engine,
    kind: policyKind(policy.flavor),
    name: policy.name,
    ref,
    resourceRules: match.rules,
    excludedRules: match.excludeRules,
    matchPolicy: match.matchPolicy.value,
    paramKind,
    rules: toCatalogRules(policy),
    bindings: bindings.map(binding => toCatalogBinding(binding, entry, hasClusterKinds)),
    ...(fallbackOutcome && { fallbackOutcome }),
    ...(policy.flavor === 'validating' && { check: getTypeCheckStatus(policy) }),
    fields: [
      ...createSettingField('Failure policy', policy.failurePolicy),
      ...createSettingField('Match policy', match.matchPolicy),
      ...createField('Namespace selector', describeSelector(match.namespaceSelector)),
      ...createField('Object selector', describeSelector(match.objectSelector)),
      ...createField('Matching resources', formatNameList(wildcardResources, 12)),
      ...createField('Parameter', paramKind ? `${paramKind.kind} (${paramKind.apiVersion})` : ''),
      ...createSettingField('Reinvocation', policy.reinvocationPolicy),
      ...createField('API version', policy.apiVersion),
      ...createManagersField(policy.managers),
    ],
    problems,
    changedAt: Math.max(0, ...managers.map(({ writtenAt }) => writtenAt)),
    supportedTools: ['audit', 'playground'],
  }
}

function createPlaceholderPolicy(id: string, bindings: readonly BindingEntry[]): CatalogPolicy[] {
  return bindings.slice(0, 1).map(({ binding }) => ({
    id,
    engine,
    kind: policyKind(binding.flavor),
    name: binding.policyName || '(no policyName)',
    ref: null,
    resourceRules: [],
    excludedRules: [],
    rules: [],
    bindings: bindings.map(entry => toCatalogBinding(entry, null)),
    fields: [],
    problems: [],
    supportedTools: [],
  }))
}

function toCatalogBinding(
  entry: BindingEntry,
  policyEntry: PolicyEntry | null,
  hasClusterKinds = false,
): CatalogBinding {
  const { id, ref, binding, matchScope, params, problems } = entry
  const { match, paramRef } = binding
  const outcomeOverride = getOutcomeOverride(entry, policyEntry)
  const namespaces = [
    ...toSelectorConditions('The policy’s namespaceSelector', policyEntry?.policy.match.namespaceSelector),
    // The API server reports an unknown paramKind before it matches the binding.
    ...(params.type === 'kindNotServed'
      ? []
      : toSelectorConditions('The binding’s namespaceSelector', match?.namespaceSelector)),
  ]
  return {
    id,
    name: binding.name,
    caption: 'Binding',
    ref,
    actions:
      binding.flavor === 'mutating'
        ? ['Mutate']
        : validationActions.filter(action => binding.validationActions.includes(action)),
    namespaces: matchScope?.hasNamespacedKinds === false ? null : namespaces,
    hasClusterKinds: hasClusterKinds && matchScope?.hasClusterKinds === true,
    restrictions: policyEntry === null ? [] : describeLimits(entry, policyEntry.policy),
    ...(outcomeOverride && { outcomeOverride }),
    parameter: toParameter(entry),
    matchPolicy: match?.matchPolicy.value,
    resourceRules: match?.rules ?? [],
    excludedRules: match?.excludeRules ?? [],
    fields: [
      ...createSettingField('Match policy', match?.matchPolicy),
      ...createField('Parameter namespace', paramRef?.namespace),
      ...createField('If parameter not found', paramRef?.notFoundAction),
      ...createManagersField(binding.managers),
    ],
    problems,
  }
}

function describeLimits({ binding: { match } }: BindingEntry, policy: Policy): readonly string[] {
  const excluded = [...policy.match.excludeRules, ...(match?.excludeRules ?? [])]
  const selectors = [policy.match.objectSelector, match?.objectSelector]
  return [
    ...(match?.rules.length ? [`Only ${describeResources(match.rules)}.`] : []),
    ...(excluded.length > 0 ? [`Except ${describeResources(excluded)}.`] : []),
    ...describeRestrictions(selectors, policy.matchConditions, policy.failurePolicy),
  ]
}

function toParameter({ binding: { paramRef }, params }: BindingEntry): CatalogParameter | null {
  if (paramRef === null || params.type === 'ignored') return null
  const name = paramRef.selector === null ? paramRef.name : describeSelector(paramRef.selector) || 'all'
  const kind =
    'lookup' in params ? params.lookup.resource.kind : 'kind' in params ? params.kind.kind : 'Parameter'
  const isPerNamespace = 'lookup' in params && params.lookup.perNamespace
  if (params.type !== 'resolved') return { kind, name, state: 'unknown', refs: [], isPerNamespace }
  const isMissing = params.missingIn === null ? params.found.length === 0 : params.missingIn.length > 0
  return { kind, name, state: isMissing ? 'missing' : 'found', refs: params.found, isPerNamespace }
}

/** Returns the outcome to show if the binding's actions do not apply, e.g. for a missing policy. */
function getOutcomeOverride(
  entry: BindingEntry,
  policyEntry: PolicyEntry | null,
): CatalogBinding['outcomeOverride'] {
  if (policyEntry === null)
    return entry.problems.some(({ id }) => id === 'binding-without-policy')
      ? { state: 'inactive', reason: 'The binding references a policy that does not exist.' }
      : { state: 'unknown', reason: 'The policy could not be read.' }
  const { policy } = policyEntry
  const noMatchProblem = [...policyEntry.problems, ...entry.problems].find(
    ({ id, matchesNothing }) => id === 'no-rules' || matchesNothing,
  )
  if (noMatchProblem !== undefined) return { state: 'inactive', reason: noMatchProblem.detail }
  if (policy.failurePolicy.value === 'Ignore') {
    if (policy.typeChecking.state === 'warnings')
      return {
        state: 'unknown',
        reason: 'The policy has type errors and failurePolicy Ignore, so it may allow every request.',
      }
    if (entry.params.type === 'null')
      return {
        state: 'unknown',
        reason:
          'The binding has no paramRef and failurePolicy is Ignore, so the policy may allow every request.',
      }
  }
  return getParameterOutcome(entry, policy)
}

function getParameterOutcome(
  { params, problems }: BindingEntry,
  policy: Policy,
): CatalogBinding['outcomeOverride'] {
  const problem = problems.find(({ id }) =>
    ['parameter-missing', 'parameter-invalid', 'parameter-kind-not-served'].includes(id),
  )
  if (problem !== undefined) {
    const namespaces = params.type === 'resolved' ? params.missingIn : null
    const state = problem.severity === 'high' ? 'failing' : 'exempt'
    return { state, reason: problem.detail, ...(namespaces && { namespaces }) }
  }
  const isChecked =
    params.type === 'resolved'
      ? !params.lookup.perNamespace || params.missingIn !== null
      : params.type === 'null' || policy.paramKind === null
  return isChecked ? undefined : { state: 'unknown', reason: 'The parameter could not be checked.' }
}
