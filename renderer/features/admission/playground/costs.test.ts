import { expect, it } from 'vitest'
import { expressionCostLimit } from '#shared/cel/index.ts'
import { fieldTitle, formatCost, getCostPercent, maxCost } from './costs.ts'

it.each([
  ['expression', 'Expression'],
  ['spec.validations[0].expression', 'Validation 1'],
  ['spec.validations[2].messageExpression', 'Validation 3 · message'],
  ['spec.variables[0].expression', 'Variable 1'],
  ['spec.mutations[1].jsonPatch.expression', 'Mutation 2'],
  ['spec.other[1].x', 'spec.other[1].x'],
])('formats %s as %s', (field, title) => expect(fieldTitle(field)).toBe(title))

it('uses the same cost limit as the evaluator', () => expect(maxCost).toBe(expressionCostLimit))

it.each([
  [0, 0],
  [5, 1],
  [500_000, 50],
  [9_000_000, 100],
])('converts a cost of %i to %i%% of the limit', (cost, percent) =>
  expect(getCostPercent(cost)).toBe(percent),
)

it('formats a cost with its limit', () => expect(formatCost(1234)).toBe('CEL cost 1,234 (limit 1,000,000)'))
