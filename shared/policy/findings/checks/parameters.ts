import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { ParamLookup } from '#shared/admission/model/params.ts'
import { ruleMatches } from '#shared/admission/model/rules.ts'
import { selectorMatches } from '#shared/admission/model/selectors.ts'
import { builtInKinds } from '../builtIn.ts'
import { setting } from '../change.ts'
import { labelsOfNamespace } from '../probe.ts'
import { type Draft, objectOfBinding, objectOfPolicy, type Scene } from '../scene.ts'

/** Checks bindings whose parameters were resolved. */
export function parameters(scene: Scene): readonly Draft[] {
  return [
    ...scene.policies.bindings.flatMap(entry => {
      const policy = scene.policyOf(entry)
      const lookup = lookupOf(entry)
      if (policy === null || lookup === null || !denies(policy, entry)) return []
      return [...deadlock(scene, policy, entry, lookup), ...newNamespaces(scene, policy, entry, lookup)]
    }),
    ...onlyUse(scene),
  ]
}

function lookupOf({ params }: BindingEntry): ParamLookup | null {
  return params.type === 'resolved' ? params.lookup : null
}

function denies({ policy }: PolicyEntry, { binding }: BindingEntry): boolean {
  return policy.failurePolicy.value !== 'Ignore' && binding.paramRef?.notFoundAction === 'Deny'
}

function deadlock(
  scene: Scene,
  policy: PolicyEntry,
  entry: BindingEntry,
  lookup: ParamLookup,
): readonly Draft[] {
  const { resource, namespace } = lookup
  const shape = {
    operation: 'CREATE',
    group: resource.group,
    version: '',
    resource: resource.resource,
    subresource: '',
    namespaced: resource.namespaced,
  }
  const { match } = policy.policy
  const narrowing = entry.binding.match
  const matches =
    match.rules.some(rule => ruleMatches(rule, shape)) &&
    !match.excludeRules.some(rule => ruleMatches(rule, shape)) &&
    (narrowing === null ||
      ((narrowing.rules.length === 0 || narrowing.rules.some(rule => ruleMatches(rule, shape))) &&
        !narrowing.excludeRules.some(rule => ruleMatches(rule, shape))))
  if (!matches || policy.policy.matchConditions.length > 0) return []
  if (namespace !== '') {
    const labels = labelsOfNamespace(scene.sources, namespace)
    const selectors = [match, ...(narrowing === null ? [] : [narrowing])].map(each => each.namespaceSelector)
    if (selectors.some(selector => selectorMatches(selector, labels) !== true)) return []
  }
  const what = lookup.name === '' ? resource.kind : `${resource.kind} ${lookup.name}`
  return [
    {
      id: 'parameter-deadlock',
      objects: [objectOfPolicy(policy, 'spec.matchConstraints.resourceRules'), objectOfBinding(entry)],
      evidence: [
        `Policy ${policy.policy.name} matches CREATE requests for ${resource.resource}. Its binding ${entry.binding.name} uses ${what} as the parameter and sets parameterNotFoundAction to Deny.`,
      ],
    },
  ]
}

function newNamespaces(
  scene: Scene,
  policy: PolicyEntry,
  entry: BindingEntry,
  lookup: ParamLookup,
): readonly Draft[] {
  if (!lookup.perNamespace || !takesNewNamespaces(policy, entry)) return []
  const object = objectOfBinding(entry, 'spec.paramRef')
  const of = scene.content(object.kind, entry.binding.name)
  const what = lookup.name === '' ? 'one that matches the selector' : lookup.name
  return [
    {
      id: 'parameter-locks-new-namespaces',
      objects: [object, objectOfPolicy(policy)],
      evidence: [
        `Every matching namespace must contain a parameter of kind ${lookup.resource.kind} (${what}). The binding applies to: ${entry.reach?.scopeSummary ?? ''}.`,
      ],
      change: { of, operations: [setting(of, ['spec', 'paramRef', 'parameterNotFoundAction'], 'Allow')] },
    },
  ]
}

// A selector that requires a label makes the policy opt-in, so new namespaces do not match.
function takesNewNamespaces(policy: PolicyEntry, { binding }: BindingEntry): boolean {
  const matches = [policy.policy.match, ...(binding.match === null ? [] : [binding.match])]
  return matches.every(each =>
    each.namespaceSelector.requirements.every(
      ({ operator }) => operator === 'NotIn' || operator === 'DoesNotExist',
    ),
  )
}

// Custom resources are unaffected, because the API server keeps their informers running.
function onlyUse(scene: Scene): readonly Draft[] {
  const isBuiltIn = builtInKinds(scene.sources)
  const users = new Map<string, BindingEntry[]>()
  for (const entry of scene.policies.bindings) {
    const lookup = lookupOf(entry)
    if (lookup === null) continue
    const { group, resource } = lookup.resource
    if (!isBuiltIn(group, resource)) continue
    const key = `${lookup.resource.kind} (${group === '' ? 'core' : group})`
    users.set(key, [...(users.get(key) ?? []), entry])
  }
  return [...users].flatMap(([kind, entries]) => {
    const [only] = entries
    if (only === undefined || entries.length > 1) return []
    const evidence = [`${only.binding.name} is the only binding with parameters of kind ${kind}.`]
    return [
      { id: 'parameter-builtin-kind', objects: [objectOfBinding(only, 'spec.paramRef')], evidence } as const,
    ]
  })
}
