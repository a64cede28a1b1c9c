import type { LabelRequirement, LabelSelector } from '#shared/admission/model/selectors.ts'
import { joinErrors } from '#shared/apiserver/go/index.ts'
import { invalid } from '#shared/apiserver/schema/problem.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { requirementErrors } from '#shared/kube/index.ts'

const errorCache = new WeakMap<LabelSelector, string | null>()

/**
 * Why the API server cannot parse a stored selector, or null. Older releases accepted such selectors.
 * Source: apimachinery, LabelSelectorAsSelector.
 */
export function getSelectorError(selector: LabelSelector): string | null {
  const findError = () => selector.requirements.map(getRequirementError).find(error => error !== null) ?? null
  return getOrCreate(errorCache, selector, findError)
}

function getRequirementError({ key, operator, values }: LabelRequirement): string | null {
  if (!['=', 'In', 'NotIn', 'Exists', 'DoesNotExist'].includes(operator))
    return `"${operator}" is not a valid label selector operator`
  const messages = requirementErrors(key, operator, values).map(
    ({ field, value, message }) => invalid(field, value, message).message,
  )
  return messages.length === 0 ? null : joinErrors(messages)
}
