import { expect, it } from 'vitest'
import type { Revision } from '#shared/ipc/index.ts'
import { resolveRevisionPair } from './pair.ts'

const observed = (id: string, isStatusOnly = false): Revision => ({
  id,
  origin: 'observed',
  part: 'object',
  label: id,
  timestamp: 0,
  managers: [],
  isStatusOnly,
})
const rollout = (id: string): Revision => ({ ...observed(id), origin: 'stored', part: 'template' })
const noSelection = { before: null, after: null }

it.each([
  ['the newest two', [observed('3'), observed('2'), observed('1')], noSelection, '2→3'],
  [
    'against the last spec change, skipping status-only revisions',
    [observed('4', true), observed('3', true), observed('2'), observed('1')],
    noSelection,
    '1→4',
  ],
  [
    'status changes when there is nothing else',
    [observed('2', true), observed('1', true)],
    noSelection,
    '1→2',
  ],
  ['against the previous template', [observed('1'), rollout('r2'), rollout('r1')], noSelection, 'r1→1'],
  ['against the current template if there is no other', [observed('1'), rollout('r1')], noSelection, 'r1→1'],
  [
    'the selected revisions',
    [observed('3'), observed('2'), observed('1')],
    { before: '3', after: '1' },
    '3→1',
  ],
  [
    'a rollout revision with its predecessor',
    [observed('1'), rollout('r2'), rollout('r1')],
    { before: null, after: 'r2' },
    'r1→r2',
  ],
  ['nothing if there is only one revision', [observed('1')], noSelection, 'none'],
] as const)('compares %s', (_name, revisions, selection, expected) => {
  const pair = resolveRevisionPair(revisions, selection)
  expect(pair === null ? 'none' : `${pair.before.id}→${pair.after.id}`).toBe(expected)
})
