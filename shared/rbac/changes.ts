/** Compares the permissions of subjects in two states of a cluster. */

import { type AccessModel, type Binding, type BoundRule, mastersGroup } from './model.ts'
import { maxPermissions, permissionCount } from './permissions.ts'
import type { Subject } from './request.ts'
import { identityOfSubject, type RbacSubject, subjectKey } from './subjects.ts'
import { breakDownRule, ruleCovers } from './userRules.ts'

type Rules = readonly BoundRule[]

const noRules: Rules = []

/** Each binding in `gained` and `lost` contains only the individual permissions that changed. */
export interface PermissionChange {
  readonly subject: RbacSubject
  readonly gained: readonly Binding[]
  readonly lost: readonly Binding[]
}

export class TooManyPermissionsError extends Error {}

function memoize<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new Map<Key, Value>()
  return key => {
    if (!results.has(key)) results.set(key, compute(key))
    return results.get(key) as Value
  }
}

/**
 * Returns a memoized function that removes the rules that are already covered by `granted`. It returns the
 * same array if nothing is removed, so that later calls hit the cache.
 */
function createSubtractor(
  createCoverCheck: (granted: Rules) => (rule: BoundRule) => boolean,
): (rules: Rules, granted: Rules) => Rules {
  const getSubtractor = memoize((granted: Rules) => {
    const isCovered = createCoverCheck(granted)
    return memoize((rules: Rules) => {
      const uncovered = rules.filter(rule => !isCovered(rule))
      return uncovered.length === rules.length ? rules : uncovered
    })
  })
  return (rules, granted) => (rules.length === 0 ? rules : getSubtractor(granted)(rules))
}

function splitPermissions(rules: Rules): Rules {
  if (rules.reduce((sum, { rule }) => sum + permissionCount(rule), 0) > maxPermissions)
    throw new TooManyPermissionsError()
  return rules.flatMap(boundRule => breakDownRule(boundRule.rule).map(rule => ({ ...boundRule, rule })))
}

/**
 * Finds the permissions that bindings grant beyond those a user has in `model`. Many bindings share a role,
 * so each pair of roles is compared only once. Throws if a role exceeds `maxPermissions`.
 */
export function createPermissionDiffer(
  model: AccessModel,
): (identity: Subject, bindings: readonly Binding[]) => readonly Binding[] {
  const serialize = memoize(({ rule }: BoundRule) => JSON.stringify(rule))
  const withoutIdentical = createSubtractor(granted => {
    const texts = new Set(granted.map(serialize))
    return rule => texts.has(serialize(rule))
  })
  const withoutCovered = createSubtractor(
    granted => permission => granted.some(({ rule }) => ruleCovers(rule, permission.rule)),
  )
  const splitRules = memoize(splitPermissions)
  const withoutUrls = memoize((permissions: Rules) =>
    permissions.filter(({ rule }) => rule.nonResourceURLs.length === 0),
  )
  return (identity, bindings) => {
    if (identity.groups.includes(mastersGroup.name)) return []
    const getGrantedRules = memoize((namespace: string) => [
      ...new Set(model.bindingsOf(identity, namespace).map(({ rules }) => rules ?? noRules)),
    ])
    return bindings.flatMap(binding => {
      const { namespace } = binding.ref
      const granted = getGrantedRules(namespace)
      const permissions = splitRules(granted.reduce(withoutIdentical, binding.rules ?? noRules))
      // Non-resource URLs can be granted only by a ClusterRoleBinding.
      const rules = granted.reduce(withoutCovered, namespace === '' ? permissions : withoutUrls(permissions))
      return rules.length === 0 ? [] : { ...binding, rules }
    })
  }
}

/**
 * Lists the subjects whose permissions changed. A permission does not count as lost if the subject still has
 * it through a group such as `system:authenticated`.
 */
export function diffPermissions(before: AccessModel, after: AccessModel): readonly PermissionChange[] {
  let nextId = 0
  const idOfText = memoize((_text: string) => nextId++)
  const idOfRules = memoize((rules: Binding['rules']) => idOfText(JSON.stringify(rules)))
  const indexByContent = ({ bindings }: AccessModel): ReadonlyMap<string, Binding> =>
    new Map(
      bindings.map(binding => [
        JSON.stringify([binding.ref, binding.subjects, idOfRules(binding.rules)]),
        binding,
      ]),
    )
  const [previous, current] = [indexByContent(before), indexByContent(after)]
  const changes = new Map<string, { subject: RbacSubject; gained: Binding[]; lost: Binding[] }>()
  for (const [changeType, source, other] of [
    ['lost', previous, current],
    ['gained', current, previous],
  ] as const)
    for (const [content, binding] of source)
      for (const subject of other.has(content) ? [] : binding.subjects) {
        const change = changes.get(subjectKey(subject)) ?? { subject, gained: [], lost: [] }
        changes.set(subjectKey(subject), change)
        change[changeType].push(binding)
      }
  const [findMissingBefore, findMissingAfter] = [
    createPermissionDiffer(before),
    createPermissionDiffer(after),
  ]
  return [...changes.values()].flatMap(({ subject, ...bindings }) => {
    const identity = identityOfSubject(subject)
    const [gained, lost] = [
      findMissingBefore(identity, bindings.gained),
      findMissingAfter(identity, bindings.lost),
    ]
    return gained.length + lost.length === 0 ? [] : { subject, gained, lost }
  })
}
