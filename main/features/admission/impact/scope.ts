import type { Sources } from '#main/cluster/live/index.ts'
import { getEngineResources } from '#shared/admission/engines/engine.ts'
import { mayReadConfigMap } from '#shared/admission/engines/kyverno/context.ts'
import { withoutConnectionSettings } from '#shared/admission/model/webhooks.ts'
import { selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  getListError,
  isEqual,
  itemsOf,
  type KubeObject,
  listAt,
  listOf,
  type ObjectListState,
  parseApiVersion,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { admissionKindQuery } from '#shared/policy/audit/clusterState.ts'
import { getAffectedPolicyNames, isEngineObject } from '#shared/policy/audit/engines.ts'
import { beforeAndAfter, hasParamKind, usesParameter } from '#shared/policy/audit/parameters.ts'
import { describeSkippedRequests } from '#shared/policy/audit/scope.ts'
import { bindingKinds, policyKinds, webhookKinds } from '../policies.ts'

/** The part of the admission configuration that a set of changes affects. */
export interface ImpactScope {
  /** Only the changes that affect admission. */
  readonly changes: readonly ObjectChange[]
  /** Null for all policies. */
  readonly policies: readonly string[] | null
  readonly webhooks: readonly string[]
  /** Empty for all namespaces. */
  readonly namespaces: readonly string[]
  readonly gaps: readonly string[]
}

const { group } = admissionKindQuery('')
/** The kinds whose rules can read ConfigMaps. */
const kyvernoKinds = ['ClusterPolicy', 'Policy']

const hasKind =
  (kinds: readonly string[]) =>
  (change: ObjectChange): boolean =>
    beforeAndAfter(change).some(
      ({ apiVersion, kind }) => kinds.includes(kind) && parseApiVersion(apiVersion).group === group,
    )

const differsAt =
  (...path: readonly string[]) =>
  ({ before, after }: ObjectChange): boolean =>
    !isEqual(at(before, ...path), at(after, ...path))

const isNamespaceLabelChange = (change: ObjectChange): boolean =>
  change.before?.kind === 'Namespace' &&
  change.after?.apiVersion === 'v1' &&
  differsAt('metadata', 'labels')(change)

const namesOf = (objects: readonly KubeObject[]): readonly string[] => [
  ...new Set(objects.map(({ metadata }) => metadata.name)),
]

const isEngineChange = (change: ObjectChange): boolean =>
  beforeAndAfter(change).some(isEngineObject) &&
  (differsAt('spec')(change) ||
    change.before === null ||
    change.after === null ||
    differsAt('metadata', 'annotations', 'pod-policies.kyverno.io/autogen-controllers')(change))

/** The served kinds of the policy engines, and the constraint kinds that the changes define. */
export function getEngineKinds(
  changes: readonly ObjectChange[],
  resources: readonly ResourceInfo[],
): ReadonlySet<string> {
  const templates = changes.flatMap(beforeAndAfter).filter(({ kind }) => kind === 'ConstraintTemplate')
  return new Set([
    ...getEngineResources({ resources, failedGroups: new Set() }).map(({ kind }) => kind),
    ...templates.map(template => textAt(template, 'spec', 'crd', 'spec', 'names', 'kind')),
  ])
}

/**
 * Null while the configuration is loading.
 * @param sources the cluster after the changes
 */
export function computeImpactScope(changes: readonly ObjectChange[], sources: Sources): ImpactScope | null {
  const read = (kind: string): ObjectListState => sources.readKind(group, kind)
  const policies = policyKinds.map(read)
  const namespaceChanges = changes.filter(isNamespaceLabelChange)
  const webhooks = namespaceChanges.length > 0 ? webhookKinds.map(read) : []
  const changed = {
    policies: changes.filter(hasKind(policyKinds)).filter(differsAt('spec')),
    bindings: changes.filter(hasKind(bindingKinds)).filter(differsAt('spec')),
    webhooks: changes.filter(hasKind(webhookKinds)).filter(differsAt('webhooks')),
    engines: changes.filter(isEngineChange),
  }
  const engineObjects = changed.engines.flatMap(beforeAndAfter)
  const allPolicies = policies.flatMap(itemsOf)
  const parameterized = allPolicies.filter(policy => at(policy, 'spec', 'paramKind') != null)
  const parameterCandidates = changes.filter(change =>
    parameterized.some(policy => hasParamKind(policy, change)),
  )
  const bindings = parameterCandidates.length > 0 ? bindingKinds.map(read) : []
  const configMaps = changes.filter(change => (change.after ?? change.before)?.kind === 'ConfigMap')
  const kyverno = (configMaps.length > 0 ? kyvernoKinds : []).map(kind =>
    sources.readKind('kyverno.io', kind),
  )
  if ([...policies, ...bindings, ...webhooks, ...kyverno].some(({ state }) => state === 'loading'))
    return null
  const parameterChanges = [
    ...parameterCandidates.map(change => ({
      change,
      usedBy: parameterized.filter(policy => usesParameter(policy, change, bindings)),
    })),
    ...configMaps.map(change => ({
      change,
      usedBy: kyverno
        .flatMap(itemsOf)
        .filter(policy => beforeAndAfter(change).some(item => mayReadConfigMap(policy, item))),
    })),
  ].filter(({ usedBy }) => usedBy.length > 0)
  const directChanges = [...Object.values(changed).flat(), ...parameterChanges.map(({ change }) => change)]
  const policyNames = [
    ...namesOf([
      ...changed.policies.flatMap(beforeAndAfter),
      ...parameterChanges.flatMap(({ usedBy }) => usedBy),
    ]),
    ...changed.bindings.flatMap(beforeAndAfter).map(binding => textAt(binding, 'spec', 'policyName')),
    ...engineObjects.flatMap(getAffectedPolicyNames),
  ]
  const selectingWebhooks = webhooks
    .flatMap(itemsOf)
    .filter(item => selectsByChangedLabel(item, namespaceChanges))
  const rules = [
    ...[...allPolicies, ...changed.policies.flatMap(beforeAndAfter), ...engineObjects]
      .filter(({ metadata }) => namespaceChanges.length > 0 || policyNames.includes(metadata.name))
      .flatMap(policy => listAt(policy, 'spec', 'matchConstraints', 'resourceRules')),
    ...[...selectingWebhooks, ...changed.webhooks.flatMap(beforeAndAfter)]
      .flatMap(configuration => listOf(configuration.webhooks))
      .flatMap(webhook => listAt(webhook, 'rules')),
  ]
  const [listError] = [...policies, ...kyverno].flatMap(list => getListError(list) ?? [])
  return {
    changes: [...new Set([...directChanges, ...namespaceChanges])],
    policies: namespaceChanges.length > 0 ? null : policyNames,
    webhooks: namesOf([
      ...selectingWebhooks,
      ...changed.webhooks.filter(mayMatchDifferently).flatMap(beforeAndAfter),
    ]),
    namespaces: directChanges.length > 0 ? [] : namesOf(namespaceChanges.flatMap(beforeAndAfter)),
    gaps: [
      ...(listError !== undefined && changes.some(isLikelyParameter)
        ? [
            `Cannot check whether a policy uses the changed objects as parameters. ${listError.reason === 'Forbidden' ? 'You cannot list policies.' : listError.message}`,
          ]
        : []),
      ...webhooks.flatMap(list => getListError(list)?.message ?? []),
      ...describeSkippedRequests(rules),
      ...(engineObjects.some(({ kind }) => kind === 'ExpansionTemplate')
        ? ['The effect of an ExpansionTemplate is not evaluated.']
        : []),
    ],
  }
}

function mayMatchDifferently({ before, after }: ObjectChange): boolean {
  return !isEqual(
    listAt(before, 'webhooks').map(withoutConnectionSettings),
    listAt(after, 'webhooks').map(withoutConnectionSettings),
  )
}

function selectsByChangedLabel({ webhooks }: KubeObject, changes: readonly ObjectChange[]): boolean {
  return listOf(webhooks)
    .flatMap(webhook => selectorAt(webhook, 'namespaceSelector') ?? [])
    .some(({ key }) => changes.some(differsAt('metadata', 'labels', key)))
}

/** Parameters are almost always ConfigMaps or custom resources. */
function isLikelyParameter(change: ObjectChange): boolean {
  return beforeAndAfter(change).some(({ apiVersion, kind }) => {
    const { group: apiGroup } = parseApiVersion(apiVersion)
    return kind === 'ConfigMap' || (apiGroup.includes('.') && !apiGroup.endsWith('.k8s.io'))
  })
}
