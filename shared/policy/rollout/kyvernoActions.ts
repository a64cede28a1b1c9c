/** Reads and sets the actions of the `validate` and `verifyImages` rules of a ClusterPolicy or Policy. */
import { testWildcardSelector } from '#shared/admission/engines/kyverno/match.ts'
import { valueAt } from '#shared/diff/index.ts'
import { appError } from '#shared/errors/index.ts'
import {
  at,
  type FieldPath,
  type Fields,
  fieldsOf,
  type KubeObject,
  listAt,
  listOf,
  matchesName,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { nameLabel, selectsNamespace, setField } from './objects.ts'
import type { Action } from './types.ts'

const policyAction = ['spec', 'validationFailureAction']
const policyOverrides = ['spec', 'validationFailureActionOverrides']

export interface ActionRule {
  readonly name: string
  readonly path: FieldPath
  readonly spec: Fields
  /** The entries of `verifyImages`. Empty for a `validate` rule. */
  readonly images: readonly Fields[]
}

export function readActionRules(policy: KubeObject): readonly ActionRule[] {
  return listAt(policy, 'spec', 'rules')
    .map(fieldsOf)
    .flatMap((spec, index) => {
      const images = listOf(spec.verifyImages).map(fieldsOf)
      const rule = { name: textAt(spec, 'name'), path: ['spec', 'rules', index], spec, images }
      return spec.validate || images.length > 0 ? rule : []
    })
}

const isEnforce = (action: unknown): boolean => String(action).toLowerCase() === 'enforce'
const ownOverridesOf = ({ spec }: ActionRule): readonly unknown[] =>
  listAt(spec, 'validate', 'failureActionOverrides')

function overridesOf(policy: KubeObject, rule: ActionRule): readonly Fields[] {
  const own = ownOverridesOf(rule)
  return (own.length > 0 ? own : listAt(policy, ...policyOverrides)).map(fieldsOf)
}

function ownActionOf({ spec, images }: ActionRule): unknown {
  const actions = images.map(({ failureAction }) => failureAction).filter(Boolean)
  return actions.find(isEnforce) ?? actions[0] ?? at(spec, 'validate', 'failureAction')
}

/**
 * Kyverno resolves the action twice, in different ways, and denies only if both give Enforce. Source: kyverno,
 * `failureActionForRule` in pkg/engine/api, and `checkValidationFailureActionOverrides` in pkg/policycache.
 */
export function isRuleDenying(policy: KubeObject, rule: ActionRule, namespace: CatalogNamespace): boolean {
  const isListed = (names: unknown): boolean =>
    stringsOf(names).some(name => matchesName(name, namespace.name))
  const findAction = (overrides: readonly unknown[]): unknown =>
    overrides
      .map(fieldsOf)
      .find(
        ({ namespaces, namespaceSelector }) =>
          (!namespaces || isListed(namespaces)) &&
          (!namespaceSelector ||
            testWildcardSelector('', namespaceSelector, namespace.labels ?? {}, '') === null),
      )?.action
  const defaultAction = at(policy, ...policyAction)
  const action =
    findAction(ownOverridesOf(rule)) ??
    ownActionOf(rule) ??
    findAction(listAt(policy, ...policyOverrides)) ??
    defaultAction
  if (!isEnforce(action) || rule.images.length > 0) return isEnforce(action)
  const cached = overridesOf(policy, rule).find(
    ({ namespaces, namespaceSelector }) =>
      isListed(namespaces) ||
      (namespaceSelector ? selectsNamespace(namespaceSelector, namespace) : listOf(namespaces).length === 0),
  )
  return isEnforce(cached?.action ?? ownActionOf(rule) ?? defaultAction)
}

/** Kyverno allows updates to existing violations only if the rule's default action is Enforce, not an override. */
export function deniesUpdatesByOverride(policy: KubeObject, rule: ActionRule): boolean {
  const { cel, allowExistingViolations } = fieldsOf(rule.spec.validate)
  if (rule.images.length > 0 || cel || allowExistingViolations === false) return false
  const isDefault = isEnforce(ownActionOf(rule) ?? at(policy, ...policyAction))
  return !isDefault && overridesOf(policy, rule).some(({ action }) => isEnforce(action))
}

export function setActionEverywhere(policy: KubeObject, action: Action): KubeObject {
  let result = setField(policy, policyOverrides, undefined)
  for (const rule of readActionRules(policy)) {
    if (action === 'Warn' && rule.images.some(({ mutateDigest }) => mutateDigest !== false))
      throw appError(
        'invalid',
        `Kyverno cannot audit rule ${rule.name} while it adds digests. Set mutateDigest to false first.`,
      )
    const validate = [...rule.path, 'validate']
    const owners =
      rule.images.length > 0
        ? rule.images.map((_, index) => [...rule.path, 'verifyImages', index])
        : [validate]
    for (const path of owners.map(owner => [...owner, 'failureAction']))
      result = setField(
        result,
        valueAt(policy, path) ? path : policyAction,
        action === 'Deny' ? 'Enforce' : 'Audit',
      )
    if (ownOverridesOf(rule).length > 0)
      result = setField(result, [...validate, 'failureActionOverrides'], undefined)
    // Without `emitWarning`, Audit only writes reports.
    if (action === 'Warn') result = setField(result, ['spec', 'emitWarning'], true)
    else if (deniesUpdatesByOverride(policy, rule))
      result = setField(result, [...validate, 'allowExistingViolations'], false)
  }
  return result
}

export function addEnforceOverrides(policy: KubeObject, namespaces: readonly CatalogNamespace[]): KubeObject {
  return readActionRules(policy).reduce((result, rule) => {
    const names = namespaces.filter(item => !isRuleDenying(result, rule, item)).map(({ name }) => name)
    if (names.length === 0) return result
    // The policy's overrides cannot enforce a rule whose own action is Audit.
    const needsOwn = ownOverridesOf(rule).length > 0 || !isEnforce(ownActionOf(rule) ?? 'Enforce')
    const path =
      needsOwn && rule.images.length === 0
        ? [...rule.path, 'validate', 'failureActionOverrides']
        : policyOverrides
    return setField(result, path, prependOverride(listOf(valueAt(result, path)).map(fieldsOf), names))
  }, policy)
}

/** The first matching override applies, and Kyverno rejects a namespace that names or patterns list under both actions. */
function prependOverride(entries: readonly Fields[], names: readonly string[]): readonly Fields[] {
  // A name cannot be taken out of a pattern, or out of an entry that also has a selector.
  const hasConflict = entries.some(({ action, namespaces, namespaceSelector }) =>
    stringsOf(namespaces).some(item =>
      names.some(name =>
        item === name ? Boolean(namespaceSelector) : !isEnforce(action) && matchesName(item, name),
      ),
    ),
  )
  const matchExpressions = [{ key: nameLabel, operator: 'In', values: names }]
  if (hasConflict) return [{ action: 'Enforce', namespaceSelector: { matchExpressions } }, ...entries]
  const [first] = entries
  const merged = isEnforce(first?.action) && !first?.namespaceSelector ? stringsOf(first?.namespaces) : []
  const others = entries.slice(merged.length > 0 ? 1 : 0).flatMap((entry): readonly Fields[] => {
    if (listOf(entry.namespaces).length === 0) return [entry]
    const namespaces = stringsOf(entry.namespaces).filter(name => !names.includes(name))
    return namespaces.length === 0 ? [] : [{ ...entry, namespaces }]
  })
  return [{ action: 'Enforce', namespaces: [...new Set([...merged, ...names])] }, ...others]
}
