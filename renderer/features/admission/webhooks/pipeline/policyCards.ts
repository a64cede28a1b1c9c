import { urlFor } from '#renderer/routing/index.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import { type PolicyFlavor, policyKind } from '#shared/admission/model/policies.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import type { CatalogBinding, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeEnforcement } from '../../detail/EnforcementBar.tsx'
import { buildPolicyListings, getReach, type PolicyListing } from '../../policies/policyListings.ts'
import { hasRequest, matchesRequest, type RequestFilter } from '../webhookFilter.ts'
import { describeIncomplete, unknownFooter } from './incomplete.ts'
import type { Card, Stage } from './types.ts'

/** With more policies than this, only those with problems keep a card of their own. */
const maxActiveCards = 12

export interface PolicyStageInputs {
  readonly context: ContextId
  /** Null while it loads, or if it failed to. */
  readonly catalog: PolicyCatalog | null
  readonly hasError: boolean
  readonly request: RequestFilter
  /** Undefined unless the request names a served resource. */
  readonly isClusterScoped: boolean | undefined
}

/** The policies that the API server evaluates itself. Those of Kyverno and Gatekeeper run in their webhooks. */
export function buildPolicyStage(flavor: PolicyFlavor, inputs: PolicyStageInputs): Stage {
  const { context, catalog, request, hasError } = inputs
  const title = flavor === 'mutating' ? 'Mutating policies' : 'Validating policies'
  if (catalog === null) return { title, cards: [], footer: hasError ? unknownFooter : 'Loading…' }
  const native = catalog.policies.filter(
    ({ webhooks, aliases }) => webhooks === undefined || aliases !== undefined,
  )
  const members = mergePodSecurity(native.filter(policy => isMutating(policy) === (flavor === 'mutating')))
  const policies = hasRequest(request) ? members.flatMap(policy => narrowToRequest(policy, inputs)) : members
  const shown = buildPolicyListings(
    { ...catalog, policies },
    request.namespace ? [request.namespace] : [],
  ).filter(({ isUnused }) => !isUnused)
  const hiddenCount = members.length - shown.length
  const hidden = hasRequest(request)
    ? `${hiddenCount} not matched`
    : `${pluralize(hiddenCount, 'policy applies', 'policies apply')} nowhere`
  // Pod Security is configured by the labels of namespaces.
  const sources = catalog.sources.filter(
    ({ kind }) => kind.startsWith(policyKind(flavor)) || (flavor === 'validating' && kind === 'Namespace'),
  )
  return {
    title,
    cards: shown
      .sort(compareListings)
      .map(listing => toCard(context, listing, shown.length > maxActiveCards)),
    footer: describeIncomplete(sources) ?? (hiddenCount > 0 ? hidden : ''),
  }
}

/** What Pod Security enforces, and the workloads whose Pod templates it also warns about and audits. */
const podResources = ['pods', 'pods/ephemeralcontainers']
const workloadResources = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'jobs',
  'cronjobs',
  'replicationcontrollers',
  'podtemplates',
]

/** One card for all levels. It links to the first. */
function mergePodSecurity(policies: readonly CatalogPolicy[]): readonly CatalogPolicy[] {
  const levels = policies.filter(({ kind }) => kind === podSecurityKind)
  const merged = levels.slice(0, 1).map((first): CatalogPolicy => {
    const toRules = (resources: readonly string[]): readonly Rule[] =>
      first.resourceRules.map(rule => ({ ...rule, apiGroups: ['', 'apps', 'batch'], resources }))
    const bindings = levels
      .flatMap(level => level.bindings)
      .map(binding =>
        binding.actions.includes('Deny') ? { ...binding, resourceRules: toRules(podResources) } : binding,
      )
    return { ...first, name: '', bindings, resourceRules: toRules([...podResources, ...workloadResources]) }
  })
  return [...merged, ...policies.filter(policy => !levels.includes(policy))]
}

/** The policy with only the bindings that match the request, or nothing if none does. */
function narrowToRequest(
  policy: CatalogPolicy,
  { request, isClusterScoped }: PolicyStageInputs,
): readonly CatalogPolicy[] {
  // The API server never calls a mutating policy for DELETE.
  if (request.operation === 'DELETE' && isMutating(policy)) return []
  const matches = ({ resourceRules, excludedRules }: CatalogPolicy | CatalogBinding): boolean => {
    const exclusions = excludedRules.filter(
      ({ resourceNames, apiVersions, scope }) =>
        resourceNames.length === 0 && apiVersions.includes('*') && scope === '*',
    )
    const isExcluded =
      request.operation !== '' && request.resource !== '' && matchesRequest(exclusions, request)
    return !isExcluded && (resourceRules.length === 0 || matchesRequest(resourceRules, request))
  }
  if (policy.resourceRules.length === 0 || !matches(policy)) return []
  const isNamespaced = isClusterScoped === false || request.namespace !== ''
  const bindings = policy.bindings.filter(matches).flatMap(binding => {
    if (isClusterScoped) return binding.hasClusterKinds ? [{ ...binding, namespaces: null }] : []
    if (!isNamespaced) return [binding]
    return binding.namespaces === null ? [] : [{ ...binding, hasClusterKinds: false }]
  })
  return bindings.length > 0 || policy.fallbackOutcome?.state === 'unknown' ? [{ ...policy, bindings }] : []
}

const isMutating = ({ kind }: CatalogPolicy): boolean => kind.includes('Mutating')

/** Broken policies, then Pod Security, which the API server checks first, then the widest. */
function compareListings(a: PolicyListing, b: PolicyListing): number {
  const rank = ({ problem, policy }: PolicyListing): number =>
    problem?.tone === 'bad' ? 0 : problem?.tone === 'warning' ? 1 : policy.kind === podSecurityKind ? 2 : 3
  return rank(a) - rank(b) || getReach(b) - getReach(a)
}

function toCard(context: ContextId, listing: PolicyListing, isCrowded: boolean): Card {
  const healthyWeight = isCrowded && listing.policy.kind !== podSecurityKind ? 'quiet' : 'active'
  const { key, shortName, policy, constraint, enforcement, problem } = listing
  const resources = policy.kind === podSecurityKind ? 'pods' : describeResources(policy.resourceRules)
  const count = enforcement.segments.reduce((sum, { namespaces }) => sum + namespaces.length, 0)
  const status = problem?.label ?? describeEnforcement(enforcement)
  return {
    id: key,
    title: shortName,
    scope: count === 0 ? resources : `${resources} · ${pluralize(count, 'namespace')}`,
    tone: problem?.tone,
    status,
    shortStatus:
      problem?.label ?? describeEnforcement({ ...enforcement, segments: enforcement.segments.slice(0, 1) }),
    weight: problem?.tone === 'bad' ? 'important' : problem ? 'risk' : healthyWeight,
    enforcement: problem ? undefined : enforcement,
    target: {
      type: 'link',
      href: urlFor.policies(context, { policy: policy.id, binding: constraint?.id ?? '', rules: [] }),
    },
  }
}
