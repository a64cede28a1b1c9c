/** Helpers that describe the match fields of admission policies, bindings and webhooks. */

import type { MatchCondition } from '#shared/admission/model/conditions.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import {
  isEmptySelector,
  type LabelSelector,
  type NamespaceCondition,
} from '#shared/admission/model/selectors.ts'
import type { Setting } from '#shared/admission/model/setting.ts'
import type { Writer } from '#shared/kube/index.ts'
import { describeSelector } from './coverage.ts'
import type { Field } from './types.ts'

export function toSelectorConditions(
  field: string,
  selector: LabelSelector | undefined,
): NamespaceCondition[] {
  return selector === undefined || isEmptySelector(selector) ? [] : [{ type: 'selector', field, selector }]
}

export function describeMatchLimits(
  objectSelectors: readonly (LabelSelector | undefined)[],
  conditions: readonly MatchCondition[],
  failurePolicy: Setting<string>,
): string[] {
  const limits = objectSelectors.flatMap(selector =>
    selector === undefined || isEmptySelector(selector)
      ? []
      : `Only objects with ${describeSelector(selector)}.`,
  )
  if (conditions.length > 0)
    limits.push(
      `Only requests that meet matchConditions ${formatNameList(conditions.map(({ name }) => name))}.`,
    )
  if (failurePolicy.value === 'Ignore') limits.push('Errors are ignored (failurePolicy: Ignore).')
  return limits
}

/** Creates a labeled value to display. Returns an empty list if the text is empty. */
export function createField(term: string, text: string | undefined): Field[] {
  return text ? [{ term, text }] : []
}

export function createSettingField(term: string, setting: Setting<string> | null | undefined): Field[] {
  return createField(term, setting ? `${setting.value}${setting.isExplicit ? '' : ' (default)'}` : '')
}

export function createManagersField(writers: readonly Writer[]): Field[] {
  return createField('Field managers', formatNameList(writers.map(({ manager }) => manager)))
}
