/** Helpers that describe the match fields of admission policies, bindings and webhooks. */

import type { MatchCondition } from '#shared/admission/model/conditions.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { exactOrWildcard, type Rule } from '#shared/admission/model/rules.ts'
import { isEmptySelector, type LabelSelector } from '#shared/admission/model/selectors.ts'
import type { Setting } from '#shared/admission/model/setting.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { FieldManager } from '#shared/kube/index.ts'
import { describeSelector } from './coverage.ts'
import type { CatalogField } from './types.ts'

/**
 * Namespaces do not count, because namespace selectors apply to them too. A group whose discovery failed may
 * have cluster-scoped kinds.
 */
export function matchesClusterKinds(
  rules: readonly Rule[],
  { resources, failedGroups }: ServedResources,
): boolean {
  const kinds = resources.filter(({ namespaced, resource }) => !namespaced && resource !== 'namespaces')
  const matches = (rule: Rule): boolean =>
    rule.apiGroups.some(group => failedGroups.has(group)) ||
    kinds.some(
      ({ group, resource }) =>
        exactOrWildcard(rule.apiGroups, group) &&
        rule.resources.some(pattern => ['*', resource].includes(pattern.split('/')[0] ?? '')),
    )
  return rules.some(rule => rule.scope !== 'Namespaced' && matches(rule))
}

export function describeRestrictions(
  objectSelectors: readonly (LabelSelector | undefined)[],
  conditions: readonly MatchCondition[],
  failurePolicy: Setting<string>,
): string[] {
  const restrictions = objectSelectors.flatMap(selector =>
    selector === undefined || isEmptySelector(selector)
      ? []
      : `Only objects with ${describeSelector(selector)}.`,
  )
  if (conditions.length > 0)
    restrictions.push(
      `Only requests that meet matchConditions ${formatNameList(conditions.map(({ name }) => name))}.`,
    )
  if (failurePolicy.value === 'Ignore') restrictions.push('Errors are ignored (failurePolicy: Ignore).')
  return restrictions
}

/** Creates a labeled value to display. Returns an empty list if the text is empty. */
export function createField(label: string, text: string | undefined): CatalogField[] {
  return text ? [{ label, text }] : []
}

export function createSettingField(
  label: string,
  setting: Setting<string> | null | undefined,
): CatalogField[] {
  return createField(label, setting ? `${setting.value}${setting.isExplicit ? '' : ' (default)'}` : '')
}

export function createManagersField(managers: readonly FieldManager[]): CatalogField[] {
  return createField('Field managers', formatNameList(managers.map(({ manager }) => manager)))
}
