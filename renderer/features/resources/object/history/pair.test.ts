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
  ['compares the two newest revisions by default', [observed('3'), observed('2'), observed('1')], noSelection, '2→3'],
  [
    'skips status-only revisions to include the last spec change',
    [observed('4', true), observed('3', true), observed('2'), observed('1')],
    noSelection,
    '1→4',
  ],
  [
    'compares status-only revisions if there are no others',
    [observed('2', true), observed('1', true)],
    noSelection,
    '1→2',
  ],
  ['compares an unchanged object with the previous rollout revision', [observed('1'), rollout('r2'), rollout('r1')], noSelection, 'r1→1'],
  ['compares an unchanged object with its only rollout revision', [observed('1'), rollout('r1')], noSelection, 'r1→1'],
  [
    'compares the selected revisions',
    [observed('3'), observed('2'), observed('1')],
    { before: '3', after: '1' },
    '3→1',
  ],
  [
    'compares a selected rollout revision with its predecessor',
    [observed('1'), rollout('r2'), rollout('r1')],
    { before: null, after: 'r2' },
    'r1→r2',
  ],
  ['returns null if there is only one revision', [observed('1')], noSelection, 'none'],
] as const)('%s', (_name, revisions, selection, expected) => {
  const pair = resolveRevisionPair(revisions, selection)
  expect(pair === null ? 'none' : `${pair.before.id}→${pair.after.id}`).toBe(expected)
})
