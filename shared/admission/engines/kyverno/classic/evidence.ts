/** Turns the result of a classic rule into an outcome, with the values and fields that a trace shows. */

import { toGoJson } from '#shared/apiserver/go/index.ts'
import type { Evidence, ExpressionTrace, ObjectPath } from '#shared/apiserver/request/types.ts'
import { at, formatPath, maxJsonDepth } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import type { CheckOutcome } from '../../model.ts'
import type { ConditionResult } from './conditions.ts'
import type { Scope } from './scope.ts'
import type { Validation } from './validate.ts'
import { isTemplate } from './variables.ts'

type Explanation = Evidence & Pick<ExpressionTrace, 'source'> & { readonly isTrue: boolean }
type Locations = Map<unknown, ObjectPath>

const maxValueLength = 200

/** Undoes Go's escaping of `<`, `>` and `&`, which are common in patterns. */
const formatValue = (value: unknown): string =>
  truncate(
    toGoJson(value).replace(/\\u00(3[ce]|26)/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16))),
    maxValueLength,
  )

/** Maps each list and mapping in the object to its path. */
function locate(value: unknown, path: ObjectPath = [], locations: Locations = new Map()): Locations {
  if (typeof value !== 'object' || value === null || path.length > maxJsonDepth) return locations
  for (const [key, item] of Array.isArray(value) ? value.entries() : Object.entries(value))
    locate(item, [...path, key], locations)
  return locations.set(value, path)
}

function explainCondition(result: ConditionResult, scope: Scope, locations: Locations): Explanation {
  const { field, condition, isTrue, reads } = result
  const print = (item: unknown): string => (typeof item === 'string' ? item : formatValue(item))
  const source = `${print(condition.key)} ${condition.operator} ${print(condition.value)}`
  const operands = (['key', 'value'] as const)
    .filter(side => isTemplate(condition[side]))
    .map(side => {
      const { length } = print(condition[side])
      const start = side === 'key' ? 0 : source.length - length
      return { start, end: start + length, value: scope.mask(formatValue(result[side]), condition[side]) }
    })
  const read = reads.flatMap(([parent, name]) => {
    const path = locations.get(parent)
    return path === undefined || scope.isSensitive(condition) ? [] : [[...path, name]]
  })
  const leaves = new Map(read.map(path => [formatPath(path), path]))
  for (const path of read) for (const length of path.keys()) leaves.delete(formatPath(path.slice(0, length)))
  return { field, source, isTrue, operands, paths: [...leaves.values()] }
}

function explainMismatches(validation: Validation, scope: Scope, locations: Locations): Explanation[] {
  const base = locations.get(validation.subject)
  return (validation.mismatches ?? []).map(({ field, type, path: relativePath, expected, actual }) => {
    const path = [...(base ?? ['element']), ...relativePath]
    const name = formatPath(path)
    const requirement = type === 'negation' ? 'is not set' : `matches ${formatValue(expected)}`
    const value = actual === undefined ? '(not set)' : scope.mask(formatValue(actual))
    const operands = [{ start: 0, end: name.length, value }]
    return { field, source: `${name} ${requirement}`, isTrue: false, operands, paths: base ? [path] : [] }
  })
}

export function toOutcome(validation: Validation, scope: Scope): CheckOutcome {
  const { outcome, field, message, conditions = [], paths } = validation
  const isFailure = outcome === 'fail' || outcome === 'error'
  const reason = message || 'The rule fails without a message.'
  const result = { outcome, field, reason, ...(isFailure && { messages: [message] }) }
  if (scope.context.omitValues) return result
  if (paths !== undefined) return { ...result, evidence: [{ field, operands: [], paths }] }
  const locations = locate(at(scope.variables, 'request', 'object'))
  const explanations = [
    ...conditions.map(condition => explainCondition(condition, scope, locations)),
    ...explainMismatches(validation, scope, locations),
  ]
  const expressions = explanations.map(({ field, source, isTrue, operands }): ExpressionTrace => {
    const explanation = [
      source,
      ...operands.map(item => `${source.slice(item.start, item.end)} = ${item.value}`),
    ]
    return {
      field,
      source,
      result: { type: 'value', text: String(isTrue) },
      explanation: explanation.join('\n'),
    }
  })
  const evidence = explanations.map(({ field, operands, paths }) => ({ field, operands, paths }))
  return { ...result, expressions, ...(isFailure && { evidence }) }
}
