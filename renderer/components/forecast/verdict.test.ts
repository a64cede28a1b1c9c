import { expect, test } from 'vitest'
import { getOutageVerdict, getPlanVerdict } from './verdict.ts'

const harmless = { state: 'done', breaks: [], effects: [], notes: [], gaps: [] } as const
const effect = { id: 'denied', headline: '', count: 1, causes: [], omittedCauses: 0 }

test.each([
  ['no effects', 'good', {}],
  ['an informational effect', 'good', { effects: [{ ...effect, severity: 'info' }] }],
  ['no applicable check', 'unknown', { state: 'none' }],
  ['a running check', 'unknown', { state: 'running' }],
  ['a gap', 'unknown', { gaps: ['Forbidden'] }],
  ['an unknown effect', 'unknown', { effects: [{ ...effect, severity: 'unknown' }] }],
  ['a dangerous effect', 'warning', { effects: [{ ...effect, severity: 'danger' }] }],
  ['a weakened rule', 'warning', { effects: [{ ...effect, severity: 'info', section: 'weakens' }] }],
] as const)('a plan with %s is %s', (_title, tone, fields) => {
  expect(getPlanVerdict({ ...harmless, ...fields }).tone).toBe(tone)
})

test('a plan that destroys data is not good, even if nothing breaks', () => {
  expect(getPlanVerdict(harmless, 1)).toEqual({ tone: 'warning', text: '1 effect to review' })
})

test.each([
  [{}, 'good'],
  [{ complete: false }, 'unknown'],
  [{ gaps: ['Forbidden'] }, 'unknown'],
  [{ recovery: 'unknown' }, 'unknown'],
  [{ recovery: 'stuck', gaps: ['Forbidden'] }, 'bad'],
] as const)('an outage with %j is %s', (fields, tone) => {
  expect(getOutageVerdict({ complete: true, recovery: 'recovers', gaps: [], ...fields }).tone).toBe(tone)
})
