import { expect, it } from 'vitest'
import type { Revision } from '#shared/ipc/index.ts'
import { pairOf } from './pair.ts'

const seen = (id: string, isStatusOnly = false): Revision => ({
  id,
  origin: 'seen',
  part: 'object',
  label: id,
  at: 0,
  managers: [],
  isStatusOnly,
})
const kept = (id: string): Revision => ({ ...seen(id), origin: 'kept', part: 'template' })
const none = { before: null, after: null }

it.each([
  ['the newest two', [seen('3'), seen('2'), seen('1')], none, '2→3'],
  [
    'against the last spec change, skipping status-only revisions',
    [seen('4', true), seen('3', true), seen('2'), seen('1')],
    none,
    '1→4',
  ],
  ['status changes when there is nothing else', [seen('2', true), seen('1', true)], none, '1→2'],
  ['against the previous template', [seen('1'), kept('r2'), kept('r1')], none, 'r1→1'],
  ['against the current template if there is no other', [seen('1'), kept('r1')], none, 'r1→1'],
  ['the selected revisions', [seen('3'), seen('2'), seen('1')], { before: '3', after: '1' }, '3→1'],
  [
    'a rollout revision with its predecessor',
    [seen('1'), kept('r2'), kept('r1')],
    { before: null, after: 'r2' },
    'r1→r2',
  ],
  ['nothing if there is only one revision', [seen('1')], none, 'none'],
] as const)('compares %s', (_name, revisions, chosen, expected) => {
  const pair = pairOf(revisions, chosen)
  expect(pair === null ? 'none' : `${pair.before.id}→${pair.after.id}`).toBe(expected)
})
