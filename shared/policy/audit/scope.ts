import { type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { World } from '#shared/apiserver/request/types.ts'
import { itemsOf, type ResourceInfo, resourceOfKind } from '#shared/kube/index.ts'
import { allOf, policyOf } from './auditor.ts'

/** High-churn, machine-written resources that audits skip. */
const passing = new Set(['/events', 'events.k8s.io/events', 'coordination.k8s.io/leases'])

/** Returns the resources that the policies and selected webhooks match, one version each. */
export function resourcesOf(world: World, webhooks: ReadonlySet<string>): readonly ResourceInfo[] {
  return matchedResources(world, rulesOf(world, webhooks), isNamed)
}

/** The resources that engine rules match. Engines name kinds, so a rule may have only a guess of the plural. */
export function engineRuleResources(world: World, rules: readonly Rule[]): readonly ResourceInfo[] {
  return matchedResources(
    world,
    rules,
    (rule, info) => isNamed(rule, info) || isNamed(rule, { ...info, resource: resourceOfKind(info.kind) }),
  )
}

function matchedResources(
  world: World,
  rules: readonly Rule[],
  matches: typeof isNamed,
): readonly ResourceInfo[] {
  const chosen = new Map<string, ResourceInfo>()
  for (const info of world.served.resources) {
    const key = `${info.group}/${info.resource}`
    if (!info.verbs.includes('list') || passing.has(key)) continue
    const fitting = rules.filter(rule => matches(rule, info))
    if (fitting.length === 0) continue
    const before = chosen.get(key)
    if (
      before === undefined ||
      rankOf(info, fitting) <
        rankOf(
          before,
          rules.filter(rule => matches(rule, before)),
        )
    )
      chosen.set(key, info)
  }
  return [...chosen.values()]
}

function rulesOf(world: World, webhooks: ReadonlySet<string>): readonly Rule[] {
  const policies = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
    .flatMap(kind => itemsOf(world.objects(allOf(kind))))
    .flatMap(object => policyOf(object).match.rules)
  const called = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']
    .flatMap(kind => (webhooks.size === 0 ? [] : itemsOf(world.objects(allOf(kind)))))
    .filter(({ metadata }) => webhooks.has(metadata.name))
    .flatMap(object => readWebhooks(object).flatMap(({ rules }) => rules))
  return [...policies, ...called]
}

/** Ignores the version, because equivalent versions also match. */
function isNamed({ apiGroups, resources, operations }: Rule, info: ResourceInfo): boolean {
  return (
    operations.some(operation => operation === '*' || operation === 'CREATE' || operation === 'UPDATE') &&
    (apiGroups.includes('*') || apiGroups.includes(info.group)) &&
    resources.some(resource => resourceMatches(resource, info.resource, ''))
  )
}

/** Ranks versions listed in a rule first, then the server's preferred version. */
function rankOf(info: ResourceInfo, rules: readonly Rule[]): number {
  const isVersion = rules.some(
    ({ apiVersions }) => apiVersions.includes('*') || apiVersions.includes(info.version),
  )
  return (isVersion ? 0 : 2) + (info.preferred ? 0 : 1)
}
