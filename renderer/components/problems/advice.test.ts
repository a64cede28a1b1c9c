import { expect, it } from 'vitest'
import type { Fix } from '#shared/ipc/index.ts'
import { chooseLeadingFix, getChangeLabel } from './advice.ts'

it('leads with a weakening fix only for a webhook that cannot recover', () => {
  const weakening = { weakens: true } as Fix
  const safe = { weakens: false } as Fix
  expect(chooseLeadingFix([weakening], 'policy')).toBeUndefined()
  expect(chooseLeadingFix([safe, weakening], 'policy')).toBe(safe)
  expect(chooseLeadingFix([weakening], 'webhookRecovery')).toBe(weakening)
})

it.each([
  [6, 'Preceding change'],
  [5, 'Preceding change'],
  [4, 'Latest change'],
  [0, 'Latest change'],
])('labels a change at 5 for a problem since %i as %s', (since, label) => {
  expect(getChangeLabel(5, since)).toBe(label)
})
