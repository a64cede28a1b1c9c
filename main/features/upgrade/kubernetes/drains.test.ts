import { expect, it } from 'vitest'
import type { RuleSet } from '../admissionRules.ts'
import type { Check } from '../check.ts'
import { checkDrainAdmission } from './drains.ts'

const ruleSet = {
  subject: 'The webhook',
  rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], scope: '*' }],
  webhook: {
    id: 'a',
    webhook: { failurePolicy: { value: 'Fail' } },
    path: { service: { ready: 2 } },
    matchScope: { namespaces: ['shop'] },
    problems: [],
  },
} as unknown as RuleSet

it.each([
  { status: 'notVerified', isSnapshot: false, gapCount: 1 },
  { status: 'working', isSnapshot: false, gapCount: 0 },
  { status: 'notVerified', isSnapshot: true, gapCount: 0 },
])(
  'reports unreadable metrics only if they could hide a blocker: %j',
  async ({ status, isSnapshot, gapCount }) => {
    const metrics = { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden.' } }
    const view = { pendingCount: 0, webhooks: [{ id: 'a', status }], metrics }
    const check = {
      api: { context: 'c' },
      views: { 'admission.findings': () => ({ nextValue: () => view, close: () => undefined }) },
      signal: new AbortController().signal,
      incomplete: new Set(),
      isSnapshot,
    } as unknown as Check
    expect((await checkDrainAdmission(check, [ruleSet]).next()).done).toBe(true)
    expect(check.incomplete.size).toBe(gapCount)
  },
)
