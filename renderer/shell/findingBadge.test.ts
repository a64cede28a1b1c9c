import { expect, it } from 'vitest'
import { getFindingBadge } from './findingBadge.ts'

it.each([
  [[], null],
  [['info'], null],
  [['low', 'info', 'low'], '2 low-severity findings'],
  [['medium', 'low'], '1 medium-severity finding'],
  [['low', 'high', 'medium', 'high'], '2 high-severity findings'],
] as const)('summarizes %j as %s', (severities, text) => {
  expect(getFindingBadge(severities.map(severity => ({ severity })))?.text ?? null).toBe(text)
})
