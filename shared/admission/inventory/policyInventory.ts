import { bySeverity, type EntryFinding } from '#shared/admission/findings/types.ts'
import {
  type ParamLookup,
  type ParamResolution,
  paramQuery,
  resolveParams,
} from '#shared/admission/model/params.ts'
import {
  type Binding,
  type MatchResources,
  type Policy,
  type PolicyFlavour,
  readBinding,
  readPolicy,
} from '#shared/admission/model/policies.ts'
import { expandRule, type Rule } from '#shared/admission/model/rules.ts'
import { isEmptySelector, namespacesInWords, objectsInWords } from '#shared/admission/model/selectors.ts'
import { resourcesInWords, rulesInWords } from '#shared/admission/model/words.ts'
import type { Served } from '#shared/apiserver/request/served.ts'
import { mapSteps, runSteps, type Steps } from '#shared/async/index.ts'
import { gapOf, itemsOf, type Known, noteOf, type ObjectRef, type SourceNote } from '#shared/kube/index.ts'
import { notServedProblem } from './notServed.ts'
import {
  bindingsUnreadable,
  bindsNothing,
  notBound,
  policyUnreadable,
  problemsOfParams,
  problemsOfPolicy,
  reachesNothing,
} from './policyFindings.ts'
import { type Reach, reachOf, type Surroundings, surroundingsOf } from './reach.ts'

export interface PolicyEntry {
  readonly id: string
  readonly ref: ObjectRef
  readonly policy: Policy
  /** A one-line summary of the rules. */
  readonly matches: string
  /** The served resources that the rules' wildcards expand to. */
  readonly covers: readonly string[]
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
  readonly where: string
  readonly params: ParamResolution
  /** `null` without a policy. */
  readonly reach: Reach | null
  readonly problems: readonly EntryFinding[]
}

export interface PolicyInventory {
  readonly sources: readonly SourceNote[]
  readonly policies: readonly PolicyEntry[]
  readonly bindings: readonly BindingEntry[]
  /** Existing namespaces, sorted. Null if they cannot be read. */
  readonly namespaces: readonly string[] | null
}

export interface PolicySnapshot {
  readonly policies: Readonly<Record<PolicyFlavour, Known>>
  readonly bindings: Readonly<Record<PolicyFlavour, Known>>
  readonly namespaces: Known
  readonly served: Served
  readonly parameters: (lookup: ParamLookup) => Known
}

const flavours: readonly PolicyFlavour[] = ['validating', 'mutating']
const plurals = {
  policy: { validating: 'validatingadmissionpolicies', mutating: 'mutatingadmissionpolicies' },
  binding: { validating: 'validatingadmissionpolicybindings', mutating: 'mutatingadmissionpolicybindings' },
} as const

/** Joins policies with their bindings, parameters and problems. Never throws. */
export function policyInventory(snapshot: PolicySnapshot): PolicyInventory {
  return runSteps(policySteps(snapshot))
}

export function* policySteps(snapshot: PolicySnapshot): Steps<PolicyInventory> {
  const policies = new Map<string, Policy>()
  const bindings = new Map<string, Binding>()
  for (const flavour of flavours) {
    for (const object of itemsOf(snapshot.policies[flavour])) policies.set(...identified(readPolicy(object)))
    for (const object of itemsOf(snapshot.bindings[flavour])) bindings.set(...identified(readBinding(object)))
  }
  const cluster = surroundingsOf(snapshot.namespaces, snapshot.served)
  const bindingEntries = yield* mapSteps(bindings, ([id, binding]) =>
    bindingEntry(
      id,
      binding,
      policies.get(`${binding.flavour}/${binding.policyName}`) ?? null,
      snapshot,
      cluster,
    ),
  )
  const boundBy = Map.groupBy(bindingEntries, entry => entry.policy)
  return {
    sources: flavours
      .flatMap(flavour => [
        noteOf(kindOf(flavour, ''), snapshot.policies[flavour]),
        noteOf(kindOf(flavour, 'Binding'), snapshot.bindings[flavour]),
      ])
      .concat(noteOf('Namespace', snapshot.namespaces)),
    policies: yield* mapSteps(policies, ([id, policy]) =>
      policyEntry(id, policy, boundBy.get(id) ?? [], snapshot),
    ),
    bindings: bindingEntries,
    namespaces: cluster.namespaces?.map(each => each.name).sort() ?? null,
  }
}

function identified<T extends Policy | Binding>(entry: T): [string, T] {
  return [`${entry.flavour}/${entry.name}`, entry]
}

function kindOf(flavour: PolicyFlavour, suffix: string): string {
  return `${flavour === 'mutating' ? 'Mutating' : 'Validating'}AdmissionPolicy${suffix}`
}

function refOf(entry: Policy | Binding, plural: 'policy' | 'binding'): ObjectRef {
  const version = entry.apiVersion.split('/')[1] ?? 'v1'
  const resource = plurals[plural][entry.flavour]
  return {
    resource: { group: 'admissionregistration.k8s.io', version, resource },
    namespace: '',
    name: entry.name,
  }
}

function policyEntry(
  id: string,
  policy: Policy,
  bindings: readonly BindingEntry[],
  snapshot: PolicySnapshot,
): PolicyEntry {
  const known = snapshot.bindings[policy.flavour]
  const unbound =
    bindings.length > 0 || known.state === 'loading'
      ? null
      : known.state === 'known' && known.partial === undefined
        ? notBound()
        : bindingsUnreadable(gapOf(known))
  const unserved = notServedProblem(policy.match.rules, policy.match.matchPolicy.value, snapshot.served)
  const problems = [unbound, unserved].filter(each => each !== null)
  return {
    id,
    ref: refOf(policy, 'policy'),
    policy,
    matches: rulesInWords(policy.match.rules),
    covers: coversOf(policy.match.rules, snapshot.served),
    bindings: bindings.map(each => each.id),
    problems: bySeverity([...problems, ...problemsOfPolicy(policy)]),
  }
}

/** Expands the rules' wildcards to served resources. */
export function coversOf(rules: readonly Rule[], served: Served): readonly string[] {
  const wild = rules.filter(rule => rule.resources.some(each => each.includes('*') && each !== '*/*'))
  return [...new Set(wild.flatMap(rule => expandRule(rule, served.resources)))]
}

function bindingEntry(
  id: string,
  binding: Binding,
  policy: Policy | null,
  snapshot: PolicySnapshot,
  cluster: Surroundings,
): BindingEntry {
  const entry = { id, ref: refOf(binding, 'binding'), binding, where: narrowingInWords(binding.match) }
  if (policy === null) {
    const known = snapshot.policies[binding.flavour]
    const gap = gapOf(known)
    const problem = gap === null ? bindsNothing(binding) : policyUnreadable(gap)
    const problems = known.state === 'loading' ? [] : [problem]
    return { ...entry, policy: null, params: { type: 'none' }, reach: null, problems }
  }
  const reach = reachOf(binding.match === null ? [policy.match] : [policy.match, binding.match], cluster)
  const query = paramQuery(policy, binding, snapshot.served.resources)
  // Do not report an unserved kind if discovery is pending or failed, or the snapshot is partial.
  const { resources, isPartial, failedGroups } = snapshot.served
  const params: ParamResolution =
    resources.length === 0 ||
    (query.type === 'kindNotServed' &&
      (isPartial || failedGroups.has(query.kind.apiVersion.split('/')[0] ?? '')))
      ? { type: 'none' }
      : resolveParams(query, snapshot.parameters, reach.namespaces)
  const paramProblems = problemsOfParams(policy, binding, params)
  const unserved =
    binding.match === null
      ? null
      : notServedProblem(binding.match.rules, binding.match.matchPolicy.value, snapshot.served)
  const empty = reach.namespaces?.length === 0 && !reach.clusterScopedKinds ? [reachesNothing()] : []
  return {
    ...entry,
    policy: `${policy.flavour}/${policy.name}`,
    params,
    // The API server resolves paramKind before it matches any binding.
    reach: params.type === 'kindNotServed' ? reachOf([policy.match], cluster) : reach,
    problems: bySeverity([...paramProblems, ...(unserved === null ? [] : [unserved]), ...empty]),
  }
}

function narrowingInWords(match: MatchResources | null): string {
  if (match === null) return 'everything the policy matches'
  const parts: string[] = []
  if (match.rules.length > 0) parts.push(resourcesInWords(match.rules))
  if (match.excludeRules.length > 0) parts.push(`except ${resourcesInWords(match.excludeRules)}`)
  if (!isEmptySelector(match.namespaceSelector)) parts.push(namespacesInWords(match.namespaceSelector))
  if (!isEmptySelector(match.objectSelector)) parts.push(objectsInWords(match.objectSelector))
  return parts.length === 0 ? 'everything the policy matches' : parts.join('; ')
}
