import { expect, it } from 'vitest'
import { watchesFindings, worstOf } from './findingBadge.ts'

it.each([
  [[], null],
  [['info'], null],
  [['low', 'info', 'low'], '2 low-severity findings'],
  [['medium', 'low'], '1 medium-severity finding'],
  [['low', 'high', 'medium', 'high'], '2 high-severity findings'],
] as const)('of findings %j the badge tells %s', (severities, text) => {
  expect(
    worstOf(
      severities.map(severity => ({ severity })),
      'whole',
    )?.text ?? null,
  ).toBe(text)
})

it('the badge says that it is of the configuration where no more was looked at', () => {
  expect(worstOf([{ severity: 'high' }], 'configuration')?.text).toBe('1 high-severity configuration finding')
})

it('stops watching findings when the context is closed', () => {
  const phases = ['ready', 'unreachable', 'closed', undefined] as const
  expect(phases.map(phase => watchesFindings(phase, true))).toEqual([true, true, false, false])
})
