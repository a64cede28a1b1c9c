import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { ParamLookup } from '#shared/admission/model/params.ts'
import { ruleMatches } from '#shared/admission/model/rules.ts'
import { selectorMatches } from '#shared/admission/model/selectors.ts'
import { createBuiltInPredicate } from '../builtIn.ts'
import { setFieldOperation } from '../change.ts'
import { bindingRef, type CheckInput, type FindingDraft, policyRef } from '../checkInput.ts'
import { getNamespaceLabels } from '../probe.ts'

/** Checks bindings whose parameters were resolved. */
export function checkParameters(input: CheckInput): readonly FindingDraft[] {
  return [
    ...input.policies.bindings.flatMap(entry => {
      const policy = input.policyOf(entry)
      const lookup = getParamLookup(entry)
      if (policy === null || lookup === null || !deniesIfMissing(policy, entry)) return []
      return [
        ...checkParameterDeadlock(input, policy, entry, lookup),
        ...checkNewNamespaces(input, policy, entry, lookup),
      ]
    }),
    ...checkSoleBinding(input),
  ]
}

function getParamLookup({ params }: BindingEntry): ParamLookup | null {
  return params.type === 'resolved' ? params.lookup : null
}

function deniesIfMissing({ policy }: PolicyEntry, { binding }: BindingEntry): boolean {
  return policy.failurePolicy.value !== 'Ignore' && binding.paramRef?.notFoundAction === 'Deny'
}

function checkParameterDeadlock(
  input: CheckInput,
  policyEntry: PolicyEntry,
  entry: BindingEntry,
  lookup: ParamLookup,
): readonly FindingDraft[] {
  const { resource, namespace } = lookup
  const request = {
    operation: 'CREATE',
    group: resource.group,
    version: '',
    resource: resource.resource,
    subresource: '',
    namespaced: resource.namespaced,
  }
  const { match } = policyEntry.policy
  const bindingMatch = entry.binding.match
  const isMatch =
    match.rules.some(rule => ruleMatches(rule, request)) &&
    !match.excludeRules.some(rule => ruleMatches(rule, request)) &&
    (bindingMatch === null ||
      ((bindingMatch.rules.length === 0 || bindingMatch.rules.some(rule => ruleMatches(rule, request))) &&
        !bindingMatch.excludeRules.some(rule => ruleMatches(rule, request))))
  if (!isMatch || policyEntry.policy.matchConditions.length > 0) return []
  if (namespace !== '') {
    const labels = getNamespaceLabels(input.sources, namespace)
    const selectors = [match, ...(bindingMatch === null ? [] : [bindingMatch])].map(
      item => item.namespaceSelector,
    )
    if (selectors.some(selector => selectorMatches(selector, labels) !== true)) return []
  }
  const parameterLabel = lookup.name === '' ? resource.kind : `${resource.kind} ${lookup.name}`
  return [
    {
      id: 'parameter-deadlock',
      objects: [policyRef(policyEntry, 'spec.matchConstraints.resourceRules'), bindingRef(entry)],
      evidence: [
        `Policy ${policyEntry.policy.name} matches CREATE requests for ${resource.resource}. Its binding ${entry.binding.name} uses ${parameterLabel} as the parameter and sets parameterNotFoundAction to Deny.`,
      ],
    },
  ]
}

function checkNewNamespaces(
  input: CheckInput,
  policy: PolicyEntry,
  entry: BindingEntry,
  lookup: ParamLookup,
): readonly FindingDraft[] {
  if (!lookup.perNamespace || !matchesNewNamespaces(policy, entry)) return []
  const bindingObject = bindingRef(entry, 'spec.paramRef')
  const target = input.getObject(bindingObject.kind, entry.binding.name)
  const parameterLabel = lookup.name === '' ? 'one that matches the selector' : lookup.name
  return [
    {
      id: 'parameter-locks-new-namespaces',
      objects: [bindingObject, policyRef(policy)],
      evidence: [
        `Every matching namespace must contain a parameter of kind ${lookup.resource.kind} (${parameterLabel}). The binding applies to: ${entry.matchScope?.scopeSummary ?? ''}.`,
      ],
      change: {
        target,
        operations: [setFieldOperation(target, ['spec', 'paramRef', 'parameterNotFoundAction'], 'Allow')],
      },
    },
  ]
}

// A selector that requires a label makes the policy opt-in, so new namespaces do not match.
function matchesNewNamespaces(policyEntry: PolicyEntry, { binding }: BindingEntry): boolean {
  const matches = [policyEntry.policy.match, ...(binding.match === null ? [] : [binding.match])]
  return matches.every(item =>
    item.namespaceSelector.requirements.every(
      ({ operator }) => operator === 'NotIn' || operator === 'DoesNotExist',
    ),
  )
}

// Reports the only binding that uses a built-in parameter kind, because deleting it stops that kind's
// informer. The API server keeps the informers of custom resources running.
function checkSoleBinding(input: CheckInput): readonly FindingDraft[] {
  const isBuiltIn = createBuiltInPredicate(input.sources)
  const bindingsByKind = new Map<string, BindingEntry[]>()
  for (const entry of input.policies.bindings) {
    const lookup = getParamLookup(entry)
    if (lookup === null) continue
    const { group, resource } = lookup.resource
    if (!isBuiltIn(group, resource)) continue
    const key = `${lookup.resource.kind} (${group === '' ? 'core' : group})`
    bindingsByKind.set(key, [...(bindingsByKind.get(key) ?? []), entry])
  }
  return [...bindingsByKind].flatMap(([kind, entries]) => {
    const [first] = entries
    if (first === undefined || entries.length > 1) return []
    const evidence = [`${first.binding.name} is the only binding with parameters of kind ${kind}.`]
    return [
      { id: 'parameter-builtin-kind', objects: [bindingRef(first, 'spec.paramRef')], evidence } as const,
    ]
  })
}
