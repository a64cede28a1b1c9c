import { labelValueFaults, qualifiedNameFaults } from '../../kube/index.ts'
import { invalid } from '../schema/index.ts'
import type { LabelRequirement, LabelSelector } from '../selectors.ts'
import { joined } from '../trace/statuses.ts'

const errors = new WeakMap<LabelSelector, string | null>()

/**
 * Why the API server cannot parse a stored selector, or null. Older releases accepted such selectors.
 * Source: apimachinery, LabelSelectorAsSelector.
 */
export function selectorError(selector: LabelSelector): string | null {
  if (!errors.has(selector))
    errors.set(selector, selector.requirements.map(requirementError).find(error => error !== null) ?? null)
  return errors.get(selector) ?? null
}

function requirementError({ key, operator, values }: LabelRequirement): string | null {
  if (!['=', 'In', 'NotIn', 'Exists', 'DoesNotExist'].includes(operator))
    return `"${operator}" is not a valid label selector operator`
  const messages: string[] = []
  const add = (field: string, value: unknown, faults: readonly string[]): void => {
    if (faults.length > 0) messages.push(invalid(field, value, faults.join('; ')).message)
  }
  add('key', key, qualifiedNameFaults(key))
  const takesValues = operator !== 'Exists' && operator !== 'DoesNotExist'
  if (takesValues && values.length === 0)
    add('values', null, ["for 'in', 'notin' operators, values set can't be empty"])
  if (!takesValues && values.length > 0)
    add('values', values, ['values set must be empty for exists and does not exist'])
  for (const [index, value] of values.entries())
    add(`values[${index}][${key}]`, value, labelValueFaults(value))
  return messages.length === 0 ? null : joined(messages)
}
