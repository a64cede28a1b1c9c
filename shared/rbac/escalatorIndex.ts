/** A subject with a permission that may allow privilege escalation. Only these subjects are searched. */

import { type EscalationContext, type EscalationRule, escalationRules } from './escalationRules.ts'
import type { AccessModel, Binding } from './model.ts'
import type { Subject } from './request.ts'
import type { RoleRule } from './roleRule.ts'
import { identityOfSubject, type RbacSubject, subjectKey, subjectKeysOf } from './subjects.ts'

export interface EscalationCandidate {
  readonly subject: RbacSubject
  readonly identity: Subject
  /** The escalation rules for which the subject has at least one permission. */
  readonly rules: readonly EscalationRule[]
  /** The namespaces of the bindings that grant `impersonate`. An empty string means cluster-wide. */
  readonly impersonationNamespaces: readonly string[]
}

type TargetInfo = Pick<EscalationContext, 'pods' | 'tokens' | 'isAdmin'>

/** An escalation rule for which a binding grants at least one required permission. */
interface RuleMatch {
  readonly namespace: string
  readonly rule: EscalationRule
  readonly names: readonly string[]
}

function grantsAnyPermission({ uses }: EscalationRule, { verbs, resources }: RoleRule): boolean {
  const matches = (granted: string, required: string): boolean =>
    granted === '*' ||
    granted === required ||
    (granted.startsWith('*/') && required.endsWith(granted.slice(1)))
  return (
    verbs.some(verb => verb === '*' || uses.verbs.includes(verb)) &&
    resources.some(granted => uses.resources.some(required => matches(granted, required)))
  )
}

function appendUnlessLast<Value>(lists: Map<string, Value[]>, key: string, value: Value): void {
  const list = lists.get(key)
  if (list === undefined) lists.set(key, [value])
  else if (list.at(-1) !== value) list.push(value)
}

function groupMatchesBySubject(model: AccessModel): ReadonlyMap<string, readonly RuleMatch[]> {
  const byRole = new Map<Binding['rules'], readonly Omit<RuleMatch, 'namespace'>[]>()
  const bySubject = new Map<string, RuleMatch[]>()
  for (const { ref, rules, subjects } of model.bindings) {
    const roleMatches =
      byRole.get(rules) ??
      escalationRules.flatMap(rule => {
        const grantingRules = (rules ?? []).filter(entry => grantsAnyPermission(rule, entry.rule))
        return grantingRules.length === 0
          ? []
          : { rule, names: grantingRules.flatMap(entry => entry.rule.resourceNames) }
      })
    byRole.set(rules, roleMatches)
    for (const entry of roleMatches)
      for (const subject of subjects)
        appendUnlessLast(bySubject, subjectKey(subject), { ...entry, namespace: ref.namespace })
  }
  return bySubject
}

export class EscalatorIndex {
  readonly #byNamespace = new Map<string, EscalationCandidate[]>()
  /** Keyed by `namespace/name`, for each entry in `resourceNames`. */
  readonly #byName = new Map<string, EscalationCandidate[]>()
  readonly #searchedTargetKeys = new Set<string>()

  constructor(model: AccessModel, subjects: readonly RbacSubject[]) {
    const bySubject = groupMatchesBySubject(model)
    for (const subject of subjects) {
      const identity = identityOfSubject(subject)
      const ruleMatches = subjectKeysOf(identity).flatMap(key => bySubject.get(key) ?? [])
      if (ruleMatches.length === 0) continue
      const scopesOf = (id: string): readonly string[] =>
        ruleMatches.filter(({ rule }) => rule.id === id).map(({ namespace }) => namespace)
      const rules = escalationRules.filter(rule => ruleMatches.some(entry => entry.rule === rule))
      const escalator = { subject, identity, rules, impersonationNamespaces: scopesOf('impersonate') }
      for (const { namespace, names } of ruleMatches) {
        appendUnlessLast(this.#byNamespace, namespace, escalator)
        for (const name of names) appendUnlessLast(this.#byName, `${namespace}/${name}`, escalator)
      }
      // With cluster-wide `escalate`, a binding to any role can become sensitive.
      if (scopesOf('escalate').includes(''))
        for (const { ref } of model.bindingsOf(identity))
          appendUnlessLast(this.#byNamespace, ref.namespace, escalator)
    }
  }

  /**
   * Returns the subjects that might escalate to `target`. If a similar target in the same namespace was
   * already searched, only subjects whose `resourceNames` match this target can give a new result.
   */
  getCandidates(
    target: RbacSubject,
    { pods, tokens, isAdmin }: TargetInfo,
  ): ReadonlySet<EscalationCandidate> {
    const targetTraits = [
      target.kind,
      target.name === 'system:masters',
      isAdmin,
      pods.length > 0,
      tokens.length > 0,
    ]
    const names = [target, ...pods, ...tokens].map(({ name }) => name)
    const lists = [...new Set(['', target.namespace])].flatMap(namespace => {
      const key = `${targetTraits} ${namespace}`
      const namespaceCandidates = this.#searchedTargetKeys.has(key)
        ? []
        : (this.#byNamespace.get(namespace) ?? [])
      this.#searchedTargetKeys.add(key)
      return [namespaceCandidates, ...names.map(name => this.#byName.get(`${namespace}/${name}`) ?? [])]
    })
    return new Set(lists.flat())
  }
}
