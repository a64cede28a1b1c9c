import { urlFor } from '#renderer/routing/index.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import type { PolicyFlavor } from '#shared/admission/model/policies.ts'
import { type ContextId, isLoading } from '#shared/kube/index.ts'
import { type CatalogPolicy, type PolicyCatalog, podSecurityKind } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeEnforcement } from '../../detail/EnforcementBar.tsx'
import { buildPolicyListings, getReach, type PolicyListing } from '../../policies/policyListings.ts'
import { hasRequest, matchesRequest, type RequestFilter } from '../webhookFilter.ts'
import type { Card, Stage } from './types.ts'

/** With more policies than this, only those with problems keep a card of their own. */
const maxActiveCards = 12

/** The policies that the API server evaluates itself. Those of Kyverno and Gatekeeper run in their webhooks. */
export function buildPolicyStages(
  context: ContextId,
  catalog: PolicyCatalog | null,
  request: RequestFilter,
): Readonly<Record<PolicyFlavor, Stage>> {
  const selected = request.namespace === '' ? [] : [request.namespace]
  const listings =
    catalog === null
      ? []
      : buildPolicyListings({ ...catalog, policies: getNativePolicies(catalog) }, selected)
  const isPending = catalog === null || isLoading(catalog.sources)
  const isIncomplete = catalog?.sources.some(
    ({ kind, state }) => state === 'unreadable' && kind.includes('AdmissionPolicy'),
  )
  const toStage = (flavor: PolicyFlavor, title: string): Stage => {
    const members = listings.filter(({ policy }) => isMutating(policy) === (flavor === 'mutating'))
    const shown = members.filter(listing => !listing.isUnused && isOnPath(listing, request))
    const hiddenCount = members.length - shown.length
    const hidden = hasRequest(request)
      ? `${hiddenCount} not matched`
      : `${pluralize(hiddenCount, 'policy applies', 'policies apply')} nowhere`
    return {
      title,
      cards: shown
        .sort(compareListings)
        .map(listing => toCard(context, listing, shown.length > maxActiveCards)),
      footer: isPending
        ? 'Loading…'
        : isIncomplete
          ? 'Unknown: some could not be listed'
          : hiddenCount > 0
            ? hidden
            : '',
    }
  }
  return {
    mutating: toStage('mutating', 'Mutating policies'),
    validating: toStage('validating', 'Validating policies'),
  }
}

function getNativePolicies({ policies }: PolicyCatalog): readonly CatalogPolicy[] {
  return mergePodSecurity(
    policies.filter(({ webhooks, aliases }) => webhooks === undefined || aliases !== undefined),
  )
}

/** One card for all levels. It links to the first. */
function mergePodSecurity(policies: readonly CatalogPolicy[]): readonly CatalogPolicy[] {
  const levels = policies.filter(({ kind }) => kind === podSecurityKind)
  const bindings = levels.flatMap(level => level.bindings)
  return [
    ...levels.slice(0, 1).map(first => ({ ...first, name: '', bindings })),
    ...policies.filter(policy => !levels.includes(policy)),
  ]
}

function isOnPath({ policy, enforcement }: PolicyListing, request: RequestFilter): boolean {
  if (!hasRequest(request)) return true
  if (request.namespace !== '' && enforcement.segments.length === 0) return false
  // The API server never calls a mutating policy for DELETE.
  if (request.operation === 'DELETE' && isMutating(policy)) return false
  const matches = ({
    resourceRules,
    excludedRules,
  }: Pick<CatalogPolicy, 'resourceRules' | 'excludedRules'>): boolean => {
    const exclusions = excludedRules.filter(
      ({ resourceNames, apiVersions, scope }) =>
        resourceNames.length === 0 && apiVersions.includes('*') && scope === '*',
    )
    const isExcluded =
      request.operation !== '' && request.resource !== '' && matchesRequest(exclusions, request)
    return !isExcluded && (resourceRules.length === 0 || matchesRequest(resourceRules, request))
  }
  return policy.resourceRules.length > 0 && matches(policy) && policy.bindings.some(matches)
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
  const status = problem?.label ?? describeEnforcement(enforcement)
  return {
    id: key,
    title: shortName,
    scope: describeResources(policy.resourceRules),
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
