import { type FieldProblem, forbidden, invalid, required } from '#shared/apiserver/schema/problem.ts'
import {
  fieldsOf,
  labelValueErrors,
  listOf,
  qualifiedNameErrors,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'

/** An absent selector is valid. */
export function validateLabelSelector(selector: unknown, field: string): readonly FieldProblem[] {
  const { matchLabels, matchExpressions } = fieldsOf(selector)
  const labelErrors = Object.entries(fieldsOf(matchLabels)).flatMap(([key, value]) => [
    ...qualifiedNameErrors(key).map(message => invalid(`${field}.matchLabels`, key, message)),
    ...labelValueErrors(stringOf(value)).map(message => invalid(`${field}.matchLabels`, value, message)),
  ])
  const expressionErrors = listOf(matchExpressions).flatMap((requirement, index) =>
    validateRequirement(requirement, `${field}.matchExpressions[${index}]`),
  )
  return [...labelErrors, ...expressionErrors]
}

function validateRequirement(requirement: unknown, field: string): readonly FieldProblem[] {
  const { key, operator, values } = fieldsOf(requirement)
  const valueList = stringsOf(values)
  const errors: FieldProblem[] = []
  if (operator === 'In' || operator === 'NotIn') {
    if (valueList.length === 0)
      errors.push(required(`${field}.values`, "must be specified when `operator` is 'In' or 'NotIn'"))
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (valueList.length > 0)
      errors.push(
        forbidden(`${field}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
      )
  } else errors.push(invalid(`${field}.operator`, stringOf(operator), 'not a valid selector operator'))
  const name = stringOf(key)
  errors.push(...qualifiedNameErrors(name).map(message => invalid(`${field}.key`, name, message)))
  for (const [index, value] of valueList.entries())
    errors.push(
      ...labelValueErrors(value).map(message => invalid(`${field}.values[${index}]`, value, message)),
    )
  return errors
}
