import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { describeObjectSelector, type LabelSelector } from '#shared/admission/model/selectors.ts'
import {
  bindingRef,
  type CheckInput,
  type FindingDraft,
  policyRef,
  webhookLabel,
  webhookRef,
} from '../checkInput.ts'
import { readsField } from '../expressions.ts'

/** Checks for ways to bypass validating webhooks and policies. */
export function checkBypasses(input: CheckInput): readonly FindingDraft[] {
  return [
    ...input.webhooks.webhooks.flatMap(entry =>
      entry.webhook.phase === 'validating'
        ? checkObjectSelector(
            entry.webhook.objectSelector,
            webhookRef(entry, 'objectSelector'),
            webhookLabel(entry),
          )
        : [],
    ),
    ...input.policies.policies.flatMap(entry => checkPolicyBypasses(input, entry)),
  ]
}

function checkPolicyBypasses(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const { policy } = entry
  const denyBindings = input.bindingsOf(entry).filter(item => item.binding.validationActions.includes('Deny'))
  if (policy.flavor !== 'validating' || denyBindings.length === 0) return []
  const object = policyRef(entry, 'spec.matchConstraints.objectSelector')
  return [
    ...checkObjectSelector(policy.match.objectSelector, object, `Policy ${policy.name}`),
    ...denyBindings.flatMap(item =>
      item.binding.match === null
        ? []
        : checkObjectSelector(
            item.binding.match.objectSelector,
            bindingRef(item, 'spec.matchResources.objectSelector'),
            `Binding ${item.binding.name}`,
          ),
    ),
    ...checkScale(input, entry),
    ...checkEphemeralContainers(input, entry),
  ]
}

// Labels that the API server sets and users cannot change.
const systemLabels: ReadonlySet<string> = new Set(['kubernetes.io/metadata.name'])

function checkObjectSelector(
  selector: LabelSelector,
  object: FindingObject,
  displayName: string,
): readonly FindingDraft[] {
  const userControlled = selector.requirements.filter(item => !systemLabels.has(item.key))
  const [first] = userControlled
  if (first === undefined) return []
  const optOut = userControlled.find(item => item.operator === 'NotIn' || item.operator === 'DoesNotExist')
  const bypass =
    optOut === undefined
      ? `Objects without the label ${first.key} are not checked.`
      : optOut.operator === 'NotIn'
        ? `Objects with the label ${optOut.key}: ${optOut.values[0] ?? ''} are not checked.`
        : `Objects with the label ${optOut.key} are not checked.`
  return [
    {
      id: 'object-selector-dodgeable',
      severity: optOut === undefined ? 'info' : 'low',
      objects: [object],
      evidence: [`${displayName} matches ${describeObjectSelector(selector)}.`, bypass],
    },
  ]
}

const scalableResources = ['deployments', 'statefulsets', 'replicasets'] as const

function matchesUpdate(
  rules: readonly Rule[],
  group: string,
  resource: string,
  subresource: string,
): boolean {
  return rules.some(rule =>
    ruleMatches(rule, { operation: 'UPDATE', group, version: '', resource, subresource, namespaced: true }),
  )
}

function checkScale(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const { rules } = entry.policy.match
  const uncovered = scalableResources.filter(
    item => matchesUpdate(rules, 'apps', item, '') && !matchesUpdate(rules, 'apps', item, 'scale'),
  )
  if (uncovered.length === 0 || !policyReadsField(input, entry, 'replicas')) return []
  const evidence = [
    `An expression reads replicas, but the rules do not include ${uncovered.map(item => `${item}/scale`).join(', ')}.`,
  ]
  const object = policyRef(entry, 'spec.matchConstraints.resourceRules')
  return [{ id: 'scale-not-covered', objects: [object], evidence }]
}

function checkEphemeralContainers(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const { rules } = entry.policy.match
  const isUncovered = matchesPodCreation(rules) && !matchesUpdate(rules, '', 'pods', 'ephemeralcontainers')
  if (!isUncovered || !policyReadsField(input, entry, 'containers')) return []
  const evidence = [
    'An expression reads Pod containers, but the rules do not include pods/ephemeralcontainers.',
  ]
  const object = policyRef(entry, 'spec.matchConstraints.resourceRules')
  return [{ id: 'ephemeral-containers-not-covered', objects: [object], evidence }]
}

// Ephemeral containers bypass checks that run on Pod creation.
function matchesPodCreation(rules: readonly Rule[]): boolean {
  const pods = { group: '', version: '', resource: 'pods', subresource: '', namespaced: true }
  return rules.some(rule => ruleMatches(rule, { ...pods, operation: 'CREATE' }))
}

function policyReadsField(input: CheckInput, entry: PolicyEntry, field: string): boolean {
  const { expressions, minor } = input.sources
  return expressions
    .compilePolicy(entry.policy, minor)
    .expressions.some(
      ({ role, compiled }) =>
        (role === 'validation' || role === 'variable') && readsField(compiled.expr, field),
    )
}
