/** Converts ValidatingAdmissionPolicies, MutatingAdmissionPolicies and their bindings to catalog entries. */

import {
  type BindingEntry,
  buildPolicyInventory,
  type PolicyEntry,
  type PolicySnapshot,
} from '#shared/admission/inventory/policyInventory.ts'
import { describeResources, formatNameList } from '#shared/admission/model/format.ts'
import type { Policy } from '#shared/admission/model/policies.ts'
import { getListError } from '#shared/kube/index.ts'
import { describeSelector } from './coverage.ts'
import {
  createField,
  createManagersField,
  createSettingField,
  describeMatchLimits,
  toSelectorConditions,
} from './match.ts'
import { getTypeCheckStatus, toCatalogRules } from './nativeRules.ts'
import type { CatalogBinding, CatalogParameter, CatalogPolicy, CatalogSource, Outcome } from './types.ts'

const engine = 'Kubernetes'
const kinds = { validating: 'ValidatingAdmissionPolicy', mutating: 'MutatingAdmissionPolicy' }
const validationActions = ['Deny', 'Warn', 'Audit'] as const

export function buildNativeCatalog(snapshot: PolicySnapshot): CatalogSource {
  const { sources, policies, bindings } = buildPolicyInventory(snapshot)
  const byPolicy = Map.groupBy(bindings, ({ binding }) => `${binding.flavor}/${binding.policyName}`)
  const rows = policies.map(entry => {
    const result = snapshot.bindings[entry.policy.flavor]
    return toCatalogPolicy(
      entry,
      byPolicy.get(entry.id) ?? [],
      result.state !== 'loading' && getListError(result) === null,
    )
  })
  for (const { id } of policies) byPolicy.delete(id)
  const isLoading = bindings.some(({ params }) => params.type === 'loading')
  return {
    sources: isLoading ? [...sources, { kind: 'Parameter', state: 'loading' }] : sources,
    policies: [
      ...rows,
      ...[...byPolicy].flatMap(([id, orphanedBindings]) => toMissingPolicy(id, orphanedBindings)),
    ],
  }
}

function toCatalogPolicy(
  entry: PolicyEntry,
  bindings: readonly BindingEntry[],
  hasAllBindings: boolean,
): CatalogPolicy {
  const { id, ref, policy, problems, wildcardResources } = entry
  const { match, paramKind } = policy
  const writers = [...policy.writers, ...bindings.flatMap(({ binding }) => binding.writers)]
  const fallback: Outcome | null = hasAllBindings
    ? bindings.length === 0
      ? { state: 'inactive', reason: 'The policy has no binding.' }
      : null
    : { state: 'unknown', reason: 'Some bindings could not be listed.' }
  return {
    id,
    engine,
    kind: kinds[policy.flavor],
    name: policy.name,
    ref,
    resourceRules: match.rules,
    excludedRules: match.excludeRules,
    rules: toCatalogRules(policy),
    bindings: bindings.map(binding => toCatalogBinding(binding, entry)),
    ...(fallback && { fallback }),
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
      ...createManagersField(policy.writers),
    ],
    problems,
    changedAt: Math.max(0, ...writers.map(({ writtenAt }) => writtenAt)),
    tools: ['audit', 'playground'],
  }
}

function toMissingPolicy(id: string, bindings: readonly BindingEntry[]): CatalogPolicy[] {
  return bindings.slice(0, 1).map(({ binding }) => ({
    id,
    engine,
    kind: kinds[binding.flavor],
    name: binding.policyName || '(no policyName)',
    ref: null,
    resourceRules: [],
    excludedRules: [],
    rules: [],
    bindings: bindings.map(entry => toCatalogBinding(entry, null)),
    fields: [],
    problems: [],
    tools: [],
  }))
}

function toCatalogBinding(entry: BindingEntry, policyEntry: PolicyEntry | null): CatalogBinding {
  const { id, ref, binding, reach, params, problems } = entry
  const { match, paramRef } = binding
  const override = getOverride(entry, policyEntry)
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
    role: 'Binding',
    ref,
    actions:
      binding.flavor === 'mutating'
        ? ['Mutate']
        : validationActions.filter(action => binding.validationActions.includes(action)),
    namespaces: reach?.hasNamespacedKinds === false ? null : namespaces,
    limits: policyEntry === null ? [] : describeLimits(entry, policyEntry.policy),
    ...(override && { override }),
    parameter: toParameter(entry),
    resourceRules: match?.rules ?? [],
    excludedRules: match?.excludeRules ?? [],
    fields: [
      ...createSettingField('Match policy', match?.matchPolicy),
      ...createField('Parameter namespace', paramRef?.namespace),
      ...createField('If parameter not found', paramRef?.notFoundAction),
      ...createManagersField(binding.writers),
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
    ...describeMatchLimits(selectors, policy.matchConditions, policy.failurePolicy),
  ]
}

function toParameter({ binding: { paramRef }, params }: BindingEntry): CatalogParameter | null {
  if (paramRef === null || params.type === 'ignored') return null
  const name = paramRef.selector === null ? paramRef.name : describeSelector(paramRef.selector) || 'all'
  const kind =
    'lookup' in params ? params.lookup.resource.kind : 'kind' in params ? params.kind.kind : 'Parameter'
  if (params.type !== 'resolved') return { kind, name, state: 'unknown', refs: [] }
  const isMissing = params.missingIn === null ? params.found.length === 0 : params.missingIn.length > 0
  return { kind, name, state: isMissing ? 'missing' : 'found', refs: params.found }
}

/** Returns the outcome to show if the binding's actions do not apply, e.g. for a missing policy. */
function getOverride(entry: BindingEntry, policyEntry: PolicyEntry | null): CatalogBinding['override'] {
  if (policyEntry === null)
    return entry.problems.some(({ id }) => id === 'binding-without-policy')
      ? { state: 'inactive', reason: 'The binding references a policy that does not exist.' }
      : { state: 'unknown', reason: 'The policy could not be read.' }
  const { policy } = policyEntry
  const unmatched = [...policyEntry.problems, ...entry.problems].find(
    ({ id, matchesNothing }) => id === 'no-rules' || matchesNothing,
  )
  if (unmatched !== undefined) return { state: 'inactive', reason: unmatched.detail }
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
  return getParameterOverride(entry, policy)
}

function getParameterOverride(
  { params, problems }: BindingEntry,
  policy: Policy,
): CatalogBinding['override'] {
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
