import type { FindingObject, FixOperation } from '#shared/admission/findings/types.ts'
import { type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import {
  apiVersionOf,
  guessResourceName,
  identityOf,
  itemsOf,
  type KubeObject,
  parseApiVersion,
  type ResourceInfo,
  stringOf,
} from '#shared/kube/index.ts'
import { createBuiltInPredicate } from '../builtIn.ts'
import { setFieldOperation } from '../change.ts'
import {
  type CheckInput,
  type FindingDraft,
  getWebhookConfiguration,
  policyRef,
  webhookRef,
} from '../checkInput.ts'

/** Checks the API versions that rules list, and the version of the configuration itself. */
export function checkApiVersions(input: CheckInput): readonly FindingDraft[] {
  const { servedApis } = input.sources
  return [
    ...input.webhooks.webhooks.flatMap(entry => {
      const { rules, matchPolicy, index } = entry.webhook
      const target = getWebhookConfiguration(input, entry)
      const operations = [setFieldOperation(target, ['webhooks', index, 'matchPolicy'], 'Equivalent')]
      const object = webhookRef(entry, 'matchPolicy')
      return matchPolicy.value === 'Exact'
        ? checkExactMatch(rules, servedApis, object, target, operations)
        : checkPreferredVersion(rules, servedApis, webhookRef(entry, 'rules'))
    }),
    ...input.policies.policies.flatMap(entry => {
      const { rules, matchPolicy } = entry.policy.match
      const object = policyRef(entry, 'spec.matchConstraints.matchPolicy')
      const target = input.getObject(object.kind, entry.policy.name)
      const operations = [
        setFieldOperation(target, ['spec', 'matchConstraints', 'matchPolicy'], 'Equivalent'),
      ]
      const rulesRef = policyRef(entry, 'spec.matchConstraints.resourceRules')
      if (matchPolicy.value === 'Exact') return checkExactMatch(rules, servedApis, object, target, operations)
      if (entry.policy.flavor === 'validating') return checkPreferredVersion(rules, servedApis, rulesRef)
      return checkMutationVersions(input, entry, rulesRef, target)
    }),
    ...checkDeprecatedVersions(input),
  ]
}

interface VersionCoverage {
  readonly group: string
  readonly resource: string
  readonly listed: readonly string[]
  readonly unlisted: readonly string[]
  readonly preferred: string
}

// Returns the resources for which rules list only some served versions. Wildcards are skipped.
function findPartialCoverage(
  rules: readonly Rule[],
  servedApis: ServedResources,
): readonly VersionCoverage[] {
  const byResource = new Map<string, { listed: Set<string>; resourceInfos: readonly ResourceInfo[] }>()
  for (const rule of rules) {
    for (const group of rule.apiGroups) {
      for (const pattern of rule.resources) {
        if (group === '*' || pattern.startsWith('*')) continue
        const [resource = ''] = pattern.split('/')
        const resourceInfos = servedApis.resources.filter(
          info => info.group === group && resourceMatches(resource, info.resource, ''),
        )
        const entry = byResource.get(`${group}/${resource}`) ?? { listed: new Set<string>(), resourceInfos }
        for (const version of rule.apiVersions) entry.listed.add(version)
        byResource.set(`${group}/${resource}`, entry)
      }
    }
  }
  return [...byResource].flatMap(([, { listed, resourceInfos }]) => {
    const [first] = resourceInfos
    if (first === undefined || listed.has('*')) return []
    const servedVersions = resourceInfos.map(info => info.version)
    const listedAndServed = [...listed].filter(version => servedVersions.includes(version))
    const unlisted = servedVersions.filter(version => !listed.has(version))
    if (listedAndServed.length === 0 || unlisted.length === 0) return []
    const preferred = resourceInfos.find(info => info.preferred)?.version ?? ''
    return [{ group: first.group, resource: first.resource, listed: listedAndServed, unlisted, preferred }]
  })
}

function formatVersions(group: string, versions: readonly string[], resource: string): string {
  return `${versions.map(version => (group === '' ? version : `${group}/${version}`)).join(', ')} ${resource}`
}

function checkExactMatch(
  rules: readonly Rule[],
  servedApis: ServedResources,
  object: FindingObject,
  target: KubeObject | null,
  operations: readonly FixOperation[],
): readonly FindingDraft[] {
  const partialCoverage = findPartialCoverage(rules, servedApis)
  if (partialCoverage.length === 0) return []
  const evidence = partialCoverage.map(
    ({ group, resource, listed, unlisted }) =>
      `The rules list ${formatVersions(group, listed, resource)}. Requests for ${formatVersions(group, unlisted, resource)} do not match.`,
  )
  return [{ id: 'exact-misses-versions', objects: [object], evidence, change: { target, operations } }]
}

function checkPreferredVersion(
  rules: readonly Rule[],
  servedApis: ServedResources,
  object: FindingObject,
): readonly FindingDraft[] {
  const missingPreferred = findPartialCoverage(rules, servedApis).filter(item =>
    item.unlisted.includes(item.preferred),
  )
  if (missingPreferred.length === 0) return []
  const evidence = missingPreferred.map(
    ({ group, resource, listed, preferred }) =>
      `The rules list ${formatVersions(group, listed, resource)}, but the preferred API version is ${preferred}.`,
  )
  return [{ id: 'equivalent-converts', objects: [object], evidence }]
}

// Resources that are served under two API groups. Maps `group|resource` to the other group.
const equivalentGroups: ReadonlyMap<string, string> = new Map([
  ['|events', 'events.k8s.io'],
  ['events.k8s.io|events', ''],
])

function checkMutationVersions(
  input: CheckInput,
  entry: Parameters<typeof policyRef>[0],
  object: FindingObject,
  target: KubeObject | null,
): readonly FindingDraft[] {
  const { policy } = entry
  const { servedApis } = input.sources
  const isBuiltIn = createBuiltInPredicate(input.sources)
  const evidence = [
    ...findPartialCoverage(policy.match.rules, servedApis)
      .filter(({ group, resource }) => isBuiltIn(group, resource))
      .map(
        ({ group, resource, listed, unlisted }) =>
          `The rules list ${formatVersions(group, listed, resource)}. The policy fails on requests for ${formatVersions(group, unlisted, resource)}.`,
      ),
    ...describeUnlistedGroups(policy.match.rules, servedApis),
  ]
  if (evidence.length === 0) return []
  const operations = [setFieldOperation(target, ['spec', 'matchConstraints', 'matchPolicy'], 'Exact')]
  const severity = policy.failurePolicy.value === 'Ignore' ? 'medium' : 'high'
  return [
    {
      id: 'mutation-equivalent-version',
      severity,
      objects: [object],
      evidence,
      change: { target, operations },
    },
  ]
}

function describeUnlistedGroups(rules: readonly Rule[], servedApis: ServedResources): readonly string[] {
  const listed = new Set(
    rules.flatMap(rule => rule.apiGroups.flatMap(group => rule.resources.map(item => `${group}|${item}`))),
  )
  return [...listed].flatMap(item => {
    const otherGroup = equivalentGroups.get(item)
    const [group = '', resource = ''] = item.split('|')
    if (otherGroup === undefined || listed.has(`${otherGroup}|${resource}`)) return []
    if (!servedApis.resources.some(info => info.group === otherGroup && info.resource === resource)) return []
    return [
      `The rules list ${resource} in ${group || 'the core group'}. The policy fails on requests for ${resource} in ${otherGroup || 'the core group'}.`,
    ]
  })
}

function checkDeprecatedVersions(input: CheckInput): readonly FindingDraft[] {
  const { sources } = input
  const lists = [sources.configurations, sources.policies, sources.bindings].flatMap(item =>
    Object.values(item),
  )
  return lists.flatMap(list =>
    itemsOf(list).flatMap(manifest => {
      const { group, version } = parseApiVersion(stringOf(manifest.apiVersion))
      if (
        version === 'v1' ||
        version === '' ||
        !hasStableVersion(manifest.kind, sources.servedApis, sources.minor)
      )
        return []
      const resource = { group, version, resource: guessResourceName(manifest.kind) }
      const { name } = identityOf(manifest)
      const object = { kind: manifest.kind, ref: { resource, namespace: '', name } }
      const evidence = [`${manifest.kind} ${name} uses ${manifest.apiVersion}.`]
      return [{ id: 'deprecated-version', objects: [object], evidence } as const]
    }),
  )
}

// Without discovery, as for manifests, falls back to the release that introduced v1.
function hasStableVersion(kind: string, servedApis: ServedResources, minor: number): boolean {
  const resourceInfos = servedApis.resources.filter(
    item => item.group === 'admissionregistration.k8s.io' && item.kind === kind,
  )
  if (resourceInfos.length > 0) return resourceInfos.some(item => apiVersionOf(item).endsWith('/v1'))
  return kind.startsWith('MutatingAdmission') ? minor >= 36 : true
}
