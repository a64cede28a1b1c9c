/** Converts Gatekeeper constraints and Kyverno rules to catalog bindings. */

import { getNamespaceConditions, policyEngines } from '#shared/admission/engines/engine.ts'
import { engineObjectId, engineRuleId } from '#shared/admission/engines/engineIds.ts'
import type { EngineCheck, EnginePolicy } from '#shared/admission/engines/model.ts'
import { toNameConditions } from '#shared/admission/engines/outcomes.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { matchesNamespaceKind } from '#shared/admission/model/rules.ts'
import {
  type NamespaceCondition,
  readSelector,
  toSelectorConditions,
} from '#shared/admission/model/selectors.ts'
import { toGoJson } from '#shared/apiserver/go/index.ts'
import { at, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { hideSecretData } from '#shared/secrets/index.ts'
import { describeSelector } from '../coverage.ts'
import { createField, matchesClusterKinds } from '../match.ts'
import { toParameterValues } from '../parameterValues.ts'
import type { CatalogBinding, CoverageOutcome } from '../types.ts'
import { type EngineCluster, findWebhookProblem } from './problems.ts'

const objectFields = ['name', 'names', 'selector', 'annotations']
const userFields = ['subjects', 'roles', 'clusterRoles']

/** Returns the raw rule object of a legacy Kyverno policy. */
export const getRawRule = ({ object }: EnginePolicy, field: string): unknown =>
  listAt(object, 'spec', 'rules')[Number(/^spec\.rules\[(\d+)\]$/.exec(field)?.[1])]

export function toCatalogBindings(
  policy: EnginePolicy,
  check: EngineCheck,
  cluster: EngineCluster,
): readonly CatalogBinding[] {
  const { binding: constraint, rule, actions, resources } = check
  const isNative = policy.generated?.replacesWebhook === true && rule.language === 'cel'
  const { conditions, isComplete } =
    isNative || check.webhook === null
      ? { conditions: check.namespaces, isComplete: true }
      : getNamespaceConditions(cluster.state, policy, check)
  const outcomeOverride = getOutcomeOverride(policy, check, cluster, isComplete)
  const parameters = hideSecretData(at(constraint?.object, 'spec', 'parameters'))
  const isClusterScoped =
    resources.length > 0 &&
    resources.every(item => !matchesNamespaceKind(item) && !canBeNamespaced(item, cluster))
  const binding: CatalogBinding = {
    id:
      constraint === null
        ? `${engineObjectId(policy)}/${engineRuleId(rule.field)}`
        : engineObjectId(constraint),
    name: constraint?.ref.name ?? (rule.name || policy.ref.name),
    caption: constraint === null ? 'Rule' : 'Constraint',
    ref: constraint?.ref ?? null,
    actions,
    namespaces: isClusterScoped
      ? null
      : [...conditions, ...(isNative ? [] : getWebhookConditions(policy, check, cluster))],
    hasClusterKinds: policy.ref.namespace === '' && matchesClusterKinds(resources, cluster.servedApis),
    isBackgroundOnly: check.webhook === null && rule.type !== 'validate',
    selectsUsers: hasMatchField(getRawRule(policy, rule.field), userFields),
    restrictions: describeMatchFilters(policy, check),
    ...(outcomeOverride && { outcomeOverride }),
    parameter: null,
    ...(parameters !== undefined && { inlineValues: toParameterValues(parameters) }),
    resourceRules: policy.checks.length > 1 ? resources : [],
    excludedRules: [],
    fields: [
      ...createField('Parameters', parameters === undefined ? '' : toGoJson(parameters).slice(0, 2000)),
      ...createField('Autogen', formatNameList(rule.autogen, 8)),
    ],
    problems: [],
  }
  return rule.type === 'validate' ? withActionOverrides(binding, policy, check) : [binding]
}

function canBeNamespaced(
  { scope, resources, apiGroups }: EngineCheck['resources'][number],
  { servedApis }: EngineCluster,
): boolean {
  const isClusterScoped = (name: string): boolean => {
    const matching = servedApis.resources.filter(
      ({ group, resource }) => resource === name && (apiGroups.includes('*') || apiGroups.includes(group)),
    )
    return matching.length > 0 && matching.every(({ namespaced }) => !namespaced)
  }
  return scope !== 'Cluster' && !resources.every(isClusterScoped)
}

/** The engine sees only the namespaces that its webhooks select. */
function getWebhookConditions(
  policy: EnginePolicy,
  check: EngineCheck,
  cluster: EngineCluster,
): readonly NamespaceCondition[] {
  const alternatives = (cluster.findWebhooks(policy, check) ?? []).map(({ webhook }) =>
    toSelectorConditions(`The namespaceSelector of webhook ${webhook.name}`, webhook.namespaceSelector),
  )
  // Background scans do not use the webhook.
  if (check.actions.every(action => action === 'Audit') || alternatives.some(item => item.length === 0))
    return []
  return alternatives.length > 1
    ? [{ type: 'any', field: 'the webhooks’ namespaceSelectors', alternatives }]
    : alternatives.flat()
}

function getOutcomeOverride(
  policy: EnginePolicy,
  check: EngineCheck,
  cluster: EngineCluster,
  hasConfig: boolean,
): CoverageOutcome | null {
  const { name } = policyEngines[policy.engine]
  const unknownOutcome = (reason: string): CoverageOutcome => ({ state: 'unknown', reason })
  if ([policy, check.binding].some(item => item?.readiness.state === 'notReady'))
    return unknownOutcome(`The policy is not ready, so ${name} may not enforce it.`)
  if (check.webhook === null)
    return check.rule.type === 'validate'
      ? {
          state: 'audited',
          reason: 'The rule does not run during admission. Only background scans check it.',
        }
      : { state: 'inactive', reason: 'The rule does not run during admission.' }
  const webhookProblem = findWebhookProblem(policy, check, cluster)
  if (webhookProblem !== null) return { state: 'failing', reason: webhookProblem.finding.detail }
  const isConfigAvailable =
    policy.engine === 'kyverno' ||
    !cluster.isPartial ||
    cluster.servedApis.resources.some(({ group }) => group === 'config.gatekeeper.sh')
  if (!hasConfig || !isConfigAvailable)
    return unknownOutcome(
      policy.engine === 'kyverno'
        ? 'Kyverno’s ConfigMap could not be read, so its resource filters are unknown.'
        : 'Gatekeeper’s Config could not be read, so its excluded namespaces are unknown.',
    )
  return cluster.findWebhooks(policy, check) === null && !cluster.hasGeneratedPolicy(policy)
    ? unknownOutcome(`The webhook configuration of ${name} could not be read.`)
    : null
}

function hasMatchField(rawRule: unknown, fields: readonly string[]): boolean {
  const json = JSON.stringify([at(rawRule, 'match'), at(rawRule, 'exclude')])
  return fields.some(field => json.includes(`"${field}":`))
}

function describeMatchFilters(policy: EnginePolicy, { binding, rule }: EngineCheck): readonly string[] {
  const match = at((binding ?? policy).object, 'spec', 'match')
  const selector = describeSelector(
    readSelector(
      at(match, 'labelSelector') ?? at(policy.object, 'spec', 'matchConstraints', 'objectSelector'),
    ),
  )
  const conditions = rule.expressions.filter(({ role }) => role === 'condition').map(({ label }) => label)
  const rawRule = getRawRule(policy, rule.field)
  const hasRuleFilters =
    at(rawRule, 'preconditions') !== undefined || hasMatchField(rawRule, [...objectFields, ...userFields])
  const exceptions = policy.exceptions.map(({ ref }) => `${ref.namespace}/${ref.name}`)
  return [
    selector && `Only objects with ${selector}.`,
    textAt(match, 'name') && `Only objects named ${textAt(match, 'name')}.`,
    conditions.length > 0 ? `Only requests that meet matchConditions ${formatNameList(conditions)}.` : '',
    hasRuleFilters ? 'Only the objects and users that the rule selects.' : '',
    exceptions.length > 0 ? `PolicyException ${formatNameList(exceptions)} can exempt requests.` : '',
  ].filter(Boolean)
}

/** One binding for each entry of Kyverno's `failureActionOverrides`. The first matching entry applies. */
function withActionOverrides(
  binding: CatalogBinding,
  policy: EnginePolicy,
  { rule }: EngineCheck,
): readonly CatalogBinding[] {
  const ruleOverrides = listAt(getRawRule(policy, rule.field), 'validate', 'failureActionOverrides')
  const entries =
    ruleOverrides.length > 0
      ? ruleOverrides
      : listAt(policy.object, 'spec', 'validationFailureActionOverrides')
  if (binding.namespaces === null) return [binding]
  const defaultConditions = [...binding.namespaces]
  const overrides = entries.flatMap((entry, index): CatalogBinding[] => {
    const field = `failureActionOverrides[${index}]`
    const conditions = [
      ...toNameConditions(field, stringsOf(at(entry, 'namespaces'))),
      ...toSelectorConditions(field, readSelector(at(entry, 'namespaceSelector'))),
    ]
    if (conditions.length === 0) return []
    const namespaces = [...defaultConditions, ...conditions]
    defaultConditions.push({ type: 'any', field, alternatives: [conditions], excludes: true })
    const action = textAt(entry, 'action').toLowerCase() === 'enforce' ? 'Deny' : 'Audit'
    return [{ ...binding, id: `${binding.id}/${index}`, caption: 'Override', actions: [action], namespaces }]
  })
  return [{ ...binding, namespaces: defaultConditions }, ...overrides]
}
