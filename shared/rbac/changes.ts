/** Compares the permissions of subjects in two states of a cluster. */

import { brokenDown, ruleCovers } from './heldRules.ts'
import { type AccessModel, type Binding, type BoundRule, masters } from './model.ts'
import { maxPermissions, permissionCount } from './permissions.ts'
import type { Subject } from './request.ts'
import { identityOfSubject, type RbacSubject, subjectKey } from './subjects.ts'

type Rules = readonly BoundRule[]

const noRules: Rules = []

/** The rules of each binding are reduced to the single permissions that differ. */
export interface PermissionChange {
  readonly subject: RbacSubject
  readonly gained: readonly Binding[]
  readonly lost: readonly Binding[]
}

export class TooManyPermissions extends Error {}

function memoized<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new Map<Key, Value>()
  return key => {
    if (!results.has(key)) results.set(key, compute(key))
    return results.get(key) as Value
  }
}

/** Removes the rules that an owned role covers. Unchanged lists keep their identity for memoization. */
function subtraction(
  covers: (held: Rules) => (rule: BoundRule) => boolean,
): (rules: Rules, held: Rules) => Rules {
  const byHeld = memoized((held: Rules) => {
    const isCovered = covers(held)
    return memoized((rules: Rules) => {
      const rest = rules.filter(rule => !isCovered(rule))
      return rest.length === rules.length ? rules : rest
    })
  })
  return (rules, held) => (rules.length === 0 ? rules : byHeld(held)(rules))
}

function singlePermissions(rules: Rules): Rules {
  if (rules.reduce((sum, { rule }) => sum + permissionCount(rule), 0) > maxPermissions)
    throw new TooManyPermissions()
  return rules.flatMap(bound => brokenDown(bound.rule).map(rule => ({ ...bound, rule })))
}

/**
 * Finds the permissions that bindings grant beyond those a user has in `model`. Many bindings share a role,
 * so each pair of roles is compared only once. Throws `TooManyPermissions` past the limit.
 */
export function missingFrom(
  model: AccessModel,
): (identity: Subject, bindings: readonly Binding[]) => readonly Binding[] {
  const textOf = memoized(({ rule }: BoundRule) => JSON.stringify(rule))
  const withoutIdentical = subtraction(held => {
    const texts = new Set(held.map(textOf))
    return rule => texts.has(textOf(rule))
  })
  const withoutCovered = subtraction(held => part => held.some(({ rule }) => ruleCovers(rule, part.rule)))
  const partsOf = memoized(singlePermissions)
  const withoutUrls = memoized((parts: Rules) =>
    parts.filter(({ rule }) => rule.nonResourceURLs.length === 0),
  )
  return (identity, bindings) => {
    if (identity.groups.includes(masters.name)) return []
    const heldIn = memoized((namespace: string) => [
      ...new Set(model.bindingsOf(identity, namespace).map(({ rules }) => rules ?? noRules)),
    ])
    return bindings.flatMap(binding => {
      const { namespace } = binding.ref
      const held = heldIn(namespace)
      const parts = partsOf(held.reduce(withoutIdentical, binding.rules ?? noRules))
      // Only a ClusterRoleBinding grants URLs.
      const rules = held.reduce(withoutCovered, namespace === '' ? parts : withoutUrls(parts))
      return rules.length === 0 ? [] : { ...binding, rules }
    })
  }
}

/** Lists subjects whose permissions changed. Access retained through an implicit group is not lost. */
export function changedPermissions(before: AccessModel, after: AccessModel): readonly PermissionChange[] {
  let nextId = 0
  const idOfText = memoized((_text: string) => nextId++)
  const idOfRules = memoized((rules: Binding['rules']) => idOfText(JSON.stringify(rules)))
  const byContent = ({ bindings }: AccessModel): ReadonlyMap<string, Binding> =>
    new Map(bindings.map(each => [JSON.stringify([each.ref, each.subjects, idOfRules(each.rules)]), each]))
  const [old, current] = [byContent(before), byContent(after)]
  const changes = new Map<string, { subject: RbacSubject; gained: Binding[]; lost: Binding[] }>()
  for (const [side, own, other] of [
    ['lost', old, current],
    ['gained', current, old],
  ] as const)
    for (const [content, binding] of own)
      for (const subject of other.has(content) ? [] : binding.subjects) {
        const change = changes.get(subjectKey(subject)) ?? { subject, gained: [], lost: [] }
        changes.set(subjectKey(subject), change)
        change[side].push(binding)
      }
  const [notHeldBefore, notHeldAfter] = [missingFrom(before), missingFrom(after)]
  return [...changes.values()].flatMap(({ subject, ...bindings }) => {
    const identity = identityOfSubject(subject)
    const [gained, lost] = [notHeldBefore(identity, bindings.gained), notHeldAfter(identity, bindings.lost)]
    return gained.length + lost.length === 0 ? [] : { subject, gained, lost }
  })
}
