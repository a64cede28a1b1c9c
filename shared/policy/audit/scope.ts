import { type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { at, guessResourceName, itemsOf, type ResourceInfo, stringsOf } from '#shared/kube/index.ts'
import { getParsedPolicy } from './auditor.ts'
import { admissionKindQuery } from './clusterState.ts'

/** High-churn, machine-written resources that audits skip. */
const skippedResources = new Set(['/events', 'events.k8s.io/events', 'coordination.k8s.io/leases'])

/** Returns the resources that the policies and selected webhooks match, one version each. */
export function getAuditResources(
  cluster: ClusterState,
  webhooks: ReadonlySet<string>,
): readonly ResourceInfo[] {
  return findMatchingResources(cluster, collectRules(cluster, webhooks), matchesResource)
}

/**
 * Returns the resources that Kyverno and Gatekeeper rules match. These rules specify kinds, so a resource
 * also matches by the plural that is guessed from its kind.
 */
export function getEngineResources(cluster: ClusterState, rules: readonly Rule[]): readonly ResourceInfo[] {
  return findMatchingResources(
    cluster,
    rules,
    (rule, info) =>
      matchesResource(rule, info) ||
      matchesResource(rule, { ...info, resource: guessResourceName(info.kind) }),
  )
}

function findMatchingResources(
  cluster: ClusterState,
  rules: readonly Rule[],
  matches: typeof matchesResource,
): readonly ResourceInfo[] {
  const rulesFor = (info: ResourceInfo): readonly Rule[] => rules.filter(rule => matches(rule, info))
  const rank = (info: ResourceInfo): number => rankVersion(info, rulesFor(info))
  const selected = new Map<string, ResourceInfo>()
  for (const info of cluster.servedApis.resources) {
    const key = `${info.group}/${info.resource}`
    if (!info.verbs.includes('list') || skippedResources.has(key)) continue
    if (rulesFor(info).length === 0) continue
    const current = selected.get(key)
    if (current === undefined || rank(info) < rank(current)) selected.set(key, info)
  }
  return [...selected.values()]
}

function collectRules(cluster: ClusterState, webhooks: ReadonlySet<string>): readonly Rule[] {
  const policyRules = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
    .flatMap(kind => itemsOf(cluster.objects(admissionKindQuery(kind))))
    .flatMap(object => getParsedPolicy(object).match.rules)
  const webhookRules = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']
    .flatMap(kind => (webhooks.size === 0 ? [] : itemsOf(cluster.objects(admissionKindQuery(kind)))))
    .filter(({ metadata }) => webhooks.has(metadata.name))
    .flatMap(object => readWebhooks(object).flatMap(({ rules }) => rules))
  return [...policyRules, ...webhookRules]
}

/** Ignores the version, because equivalent versions also match. */
function matchesResource({ apiGroups, resources, operations }: Rule, info: ResourceInfo): boolean {
  return (
    operations.some(operation => operation === '*' || operation === 'CREATE' || operation === 'UPDATE') &&
    (apiGroups.includes('*') || apiGroups.includes(info.group)) &&
    resources.some(resource => resourceMatches(resource, info.resource, ''))
  )
}

/** Ranks versions listed in a rule first, then the server's preferred version. */
function rankVersion(info: ResourceInfo, rules: readonly Rule[]): number {
  const isListedVersion = rules.some(
    ({ apiVersions }) => apiVersions.includes('*') || apiVersions.includes(info.version),
  )
  return (isListedVersion ? 0 : 2) + (info.preferred ? 0 : 1)
}

/**
 * Returns a note if the rules match requests that are not simulated, such as DELETE, CONNECT and subresource
 * requests.
 */
export function describeSkippedRequests(rules: readonly unknown[]): readonly string[] {
  const values = (field: string) => rules.flatMap(rule => stringsOf(at(rule, field)))
  const resources = values('resources')
  const skipped = [
    ...['DELETE', 'CONNECT'].filter(operation =>
      values('operations').some(value => value === operation || value === '*'),
    ),
    ...new Set(
      resources.filter(resource => resource.includes('/') || resource === 'events' || resource === 'leases'),
    ),
  ]
  return skipped.length === 0
    ? []
    : [`The rules also match requests that were not evaluated: ${skipped.slice(0, 10).join(', ')}.`]
}
