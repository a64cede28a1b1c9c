import { type EntryFinding, sortBySeverity } from '#shared/admission/findings/types.ts'
import { describeResources, describeRules } from '#shared/admission/model/format.ts'
import {
  buildParamQuery,
  type ParamLookup,
  type ParamResolution,
  resolveParams,
} from '#shared/admission/model/params.ts'
import {
  type Binding,
  type MatchResources,
  type Policy,
  type PolicyFlavor,
  policyKind,
  readBinding,
  readPolicy,
} from '#shared/admission/model/policies.ts'
import { expandRule, type Rule } from '#shared/admission/model/rules.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  isEmptySelector,
} from '#shared/admission/model/selectors.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import {
  getListError,
  itemsOf,
  type ObjectListState,
  type ObjectRef,
  type SourceLoadState,
  toSourceLoadState,
} from '#shared/kube/index.ts'
import { computeScope, createScopeContext, type MatchScope, type ScopeContext } from './matchScope.ts'
import { checkRulesServed } from './notServed.ts'
import {
  checkParams,
  checkPolicy,
  missingPolicyFinding,
  noNamespaceFinding,
  notBoundFinding,
  unreadableBindingsFinding,
  unreadablePolicyFinding,
} from './policyFindings.ts'

export interface PolicyEntry {
  readonly id: string
  readonly ref: ObjectRef
  readonly policy: Policy
  /** A one-line summary of the rules. */
  readonly ruleSummary: string
  /** The served resources that the rules' wildcards expand to. */
  readonly wildcardResources: readonly string[]
  readonly bindings: readonly string[]
  readonly problems: readonly EntryFinding[]
}

export interface BindingEntry {
  readonly id: string
  readonly ref: ObjectRef
  readonly binding: Binding
  /** The policy's ID. Null if the policy is missing or unreadable. */
  readonly policy: string | null
  /** A one-line summary of matchResources. */
  readonly scopeSummary: string
  readonly params: ParamResolution
  /** The namespaces and resources that the binding applies to. Null if the policy is missing. */
  readonly matchScope: MatchScope | null
  readonly problems: readonly EntryFinding[]
}

export interface PolicyInventory {
  readonly sources: readonly SourceLoadState[]
  readonly policies: readonly PolicyEntry[]
  readonly bindings: readonly BindingEntry[]
}

export interface PolicySnapshot {
  readonly policies: Readonly<Record<PolicyFlavor, ObjectListState>>
  readonly bindings: Readonly<Record<PolicyFlavor, ObjectListState>>
  readonly namespaces: ObjectListState
  readonly servedApis: ServedResources
  readonly parameters: (lookup: ParamLookup) => ObjectListState
}

const flavors: readonly PolicyFlavor[] = ['validating', 'mutating']
const plurals = {
  policy: { validating: 'validatingadmissionpolicies', mutating: 'mutatingadmissionpolicies' },
  binding: { validating: 'validatingadmissionpolicybindings', mutating: 'mutatingadmissionpolicybindings' },
} as const

/** Joins policies with their bindings, parameters and problems. Never throws. */
export function buildPolicyInventory(snapshot: PolicySnapshot): PolicyInventory {
  return runSteps(buildPolicyInventorySteps(snapshot))
}

export function* buildPolicyInventorySteps(snapshot: PolicySnapshot): Steps<PolicyInventory> {
  const policies = new Map<string, Policy>()
  const bindings = new Map<string, Binding>()
  for (const flavor of flavors) {
    for (const object of itemsOf(snapshot.policies[flavor])) policies.set(...toMapEntry(readPolicy(object)))
    for (const object of itemsOf(snapshot.bindings[flavor])) bindings.set(...toMapEntry(readBinding(object)))
  }
  const cluster = createScopeContext(snapshot.namespaces, snapshot.servedApis)
  const bindingEntries = yield* mapSteps(bindings, ([id, binding]) =>
    createBindingEntry(
      id,
      binding,
      policies.get(`${binding.flavor}/${binding.policyName}`) ?? null,
      snapshot,
      cluster,
    ),
  )
  const bindingsByPolicy = Map.groupBy(bindingEntries, entry => entry.policy)
  return {
    sources: flavors
      .flatMap(flavor => [
        toSourceLoadState(policyKind(flavor), snapshot.policies[flavor]),
        toSourceLoadState(`${policyKind(flavor)}Binding`, snapshot.bindings[flavor]),
      ])
      .concat(toSourceLoadState('Namespace', snapshot.namespaces)),
    policies: yield* mapSteps(policies, ([id, policy]) =>
      createPolicyEntry(id, policy, bindingsByPolicy.get(id) ?? [], snapshot),
    ),
    bindings: bindingEntries,
  }
}

function toMapEntry<T extends Policy | Binding>(entry: T): [string, T] {
  return [`${entry.flavor}/${entry.name}`, entry]
}

function toRef(entry: Policy | Binding, type: 'policy' | 'binding'): ObjectRef {
  const version = entry.apiVersion.split('/')[1] ?? 'v1'
  const resource = plurals[type][entry.flavor]
  return {
    resource: { group: 'admissionregistration.k8s.io', version, resource },
    namespace: '',
    name: entry.name,
  }
}

function createPolicyEntry(
  id: string,
  policy: Policy,
  bindings: readonly BindingEntry[],
  snapshot: PolicySnapshot,
): PolicyEntry {
  const bindingList = snapshot.bindings[policy.flavor]
  const bindingProblem =
    bindings.length > 0 || bindingList.state === 'loading'
      ? null
      : bindingList.state === 'known' && bindingList.partialError === undefined
        ? notBoundFinding()
        : unreadableBindingsFinding(getListError(bindingList))
  const unservedProblem = checkRulesServed(
    policy.match.rules,
    policy.match.matchPolicy.value,
    snapshot.servedApis,
  )
  const problems = [bindingProblem, unservedProblem].filter(item => item !== null)
  return {
    id,
    ref: toRef(policy, 'policy'),
    policy,
    ruleSummary: describeRules(policy.match.rules),
    wildcardResources: expandWildcards(policy.match.rules, snapshot.servedApis),
    bindings: bindings.map(item => item.id),
    problems: sortBySeverity([...problems, ...checkPolicy(policy)]),
  }
}

/** Expands the rules' wildcards to served resources. */
export function expandWildcards(rules: readonly Rule[], servedApis: ServedResources): readonly string[] {
  const wildcardRules = rules.filter(rule =>
    rule.resources.some(item => item.includes('*') && item !== '*/*'),
  )
  return [...new Set(wildcardRules.flatMap(rule => expandRule(rule, servedApis.resources)))]
}

function createBindingEntry(
  id: string,
  binding: Binding,
  policy: Policy | null,
  snapshot: PolicySnapshot,
  cluster: ScopeContext,
): BindingEntry {
  const entry = {
    id,
    ref: toRef(binding, 'binding'),
    binding,
    scopeSummary: describeMatchResources(binding.match),
  }
  if (policy === null) {
    const policyList = snapshot.policies[binding.flavor]
    const readError = getListError(policyList)
    const problem = readError === null ? missingPolicyFinding(binding) : unreadablePolicyFinding(readError)
    const problems = policyList.state === 'loading' ? [] : [problem]
    return { ...entry, policy: null, params: { type: 'none' }, matchScope: null, problems }
  }
  const matchScope = computeScope(
    binding.match === null ? [policy.match] : [policy.match, binding.match],
    cluster,
  )
  const query = buildParamQuery(policy, binding, snapshot.servedApis.resources)
  // Do not report an unserved kind if discovery is pending or failed, or the snapshot is partial.
  const { resources, mayLackCrds, failedGroups } = snapshot.servedApis
  const params: ParamResolution =
    resources.length === 0 ||
    (query.type === 'kindNotServed' &&
      (mayLackCrds || failedGroups.has(query.kind.apiVersion.split('/')[0] ?? '')))
      ? { type: 'none' }
      : resolveParams(query, snapshot.parameters, matchScope.namespaces)
  const paramProblems = checkParams(policy, binding, params)
  const unservedProblem =
    binding.match === null
      ? null
      : checkRulesServed(binding.match.rules, binding.match.matchPolicy.value, snapshot.servedApis)
  const noMatchProblems =
    matchScope.namespaces?.length === 0 && !matchScope.hasClusterKinds ? [noNamespaceFinding()] : []
  return {
    ...entry,
    policy: `${policy.flavor}/${policy.name}`,
    params,
    // The API server resolves paramKind before it matches any binding.
    matchScope: params.type === 'kindNotServed' ? computeScope([policy.match], cluster) : matchScope,
    problems: sortBySeverity([
      ...paramProblems,
      ...(unservedProblem === null ? [] : [unservedProblem]),
      ...noMatchProblems,
    ]),
  }
}

function describeMatchResources(match: MatchResources | null): string {
  if (match === null) return 'everything the policy matches'
  const parts: string[] = []
  if (match.rules.length > 0) parts.push(describeResources(match.rules))
  if (match.excludeRules.length > 0) parts.push(`except ${describeResources(match.excludeRules)}`)
  if (!isEmptySelector(match.namespaceSelector))
    parts.push(describeNamespaceSelector(match.namespaceSelector))
  if (!isEmptySelector(match.objectSelector)) parts.push(describeObjectSelector(match.objectSelector))
  return parts.length === 0 ? 'everything the policy matches' : parts.join('; ')
}
