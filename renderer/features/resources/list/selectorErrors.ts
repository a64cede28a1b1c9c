import type { ListQuery } from '#renderer/routing/index.ts'
import { parseFieldSelector, parseLabelSelector } from '#shared/kube/index.ts'

export interface SelectorErrors {
  readonly label: string | undefined
  readonly field: string | undefined
}

/**
 * Assigns errors to the selector fields. If both selectors parse but the server rejects the request, the
 * field selector is the likely cause: servers accept any label but only a few fields.
 */
export function getSelectorErrors(
  { labelSelector, fieldSelector }: Pick<ListQuery, 'labelSelector' | 'fieldSelector'>,
  serverError: string | undefined,
): SelectorErrors {
  const label = parseLabelSelector(labelSelector)
  const field = parseFieldSelector(fieldSelector)
  const parseErrors = {
    label: label.ok ? undefined : label.problem.message,
    field: field.ok ? undefined : field.problem.message,
  }
  if (!label.ok || !field.ok || serverError === undefined) return parseErrors
  if (fieldSelector !== '') return { label: undefined, field: serverError }
  return { label: labelSelector === '' ? undefined : serverError, field: undefined }
}
