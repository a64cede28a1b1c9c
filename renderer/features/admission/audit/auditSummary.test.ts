import { expect, it } from 'vitest'
import type { AuditTotals, AuditView } from '#shared/ipc/index.ts'
import { describeDraftEffect, formatAuditProgress, isAuditRunning } from './auditSummary.ts'

const totals = (overrides: Partial<AuditTotals>): AuditTotals => ({
  objects: 1,
  evaluations: 1,
  findings: 0,
  omitted: 0,
  ungrouped: 0,
  byEffect: {},
  byChange: {},
  newByEffect: {},
  ...overrides,
})

it.each([
  [{ findings: 3, byChange: { same: 3 } }, 'The draft has no effect on existing objects.'],
  [{ findings: 3, byChange: { new: 2, gone: 1 } }, 'With the draft: 2 new violations, 1 violation resolved.'],
  [
    { findings: 3, byChange: { new: 2 }, newByEffect: { denied: 1 } },
    'With the draft: 2 new violations (1 denied or failed).',
  ],
] as const)('summarizes the draft totals %j', (overrides, text) => {
  expect(describeDraftEffect(totals(overrides))).toBe(text)
})

it.each([
  [{ state: 'running', done: 4500, total: 10_231 }, '4,500 of 10,231 objects · 9 policies · 3.2 s'],
  [{ state: 'done', done: 1, total: 1, durationMs: 12, policies: 1 }, '1 object · 1 policy · 12 ms'],
  [{ state: 'running', done: 7, total: 0 }, '7 objects · 9 policies · 3.2 s'],
] as const)('formats the progress %j as %s', (overrides, text) => {
  const view = { policies: 9, durationMs: 3210, ...overrides } as unknown as AuditView
  expect(formatAuditProgress(view)).toBe(text)
})

it.each([
  [undefined, true],
  ['loading', true],
  ['running', true],
  ['done', false],
  ['cancelled', false],
] as const)('isAuditRunning(%s) returns %s', (state, expected) =>
  expect(isAuditRunning(state)).toBe(expected),
)
