import { expect, it } from 'vitest'
import type { Revision } from '#shared/ipc/index.ts'
import { resolveRevisionPair } from './revisionPair.ts'

const observedRevision = (id: string, isStatusOnly = false): Revision => ({
  id,
  origin: 'observed',
  part: 'object',
  label: id,
  timestamp: 0,
  managers: [],
  isStatusOnly,
})
const rolloutRevision = (id: string): Revision => ({
  ...observedRevision(id),
  origin: 'stored',
  part: 'template',
})
const noSelection = { before: null, after: null }

it.each([
  [
    'compares the two newest revisions by default',
    [observedRevision('3'), observedRevision('2'), observedRevision('1')],
    noSelection,
    '2→3',
  ],
  [
    'skips status-only revisions to include the last spec change',
    [observedRevision('4', true), observedRevision('3', true), observedRevision('2'), observedRevision('1')],
    noSelection,
    '1→4',
  ],
  [
    'compares status-only revisions if there are no others',
    [observedRevision('2', true), observedRevision('1', true)],
    noSelection,
    '1→2',
  ],
  [
    'compares an unchanged object with the previous rollout revision',
    [observedRevision('1'), rolloutRevision('r2'), rolloutRevision('r1')],
    noSelection,
    'r1→1',
  ],
  [
    'compares an unchanged object with its only rollout revision',
    [observedRevision('1'), rolloutRevision('r1')],
    noSelection,
    'r1→1',
  ],
  [
    'compares the selected revisions',
    [observedRevision('3'), observedRevision('2'), observedRevision('1')],
    { before: '3', after: '1' },
    '3→1',
  ],
  [
    'compares a selected rollout revision with its predecessor',
    [observedRevision('1'), rolloutRevision('r2'), rolloutRevision('r1')],
    { before: null, after: 'r2' },
    'r1→r2',
  ],
  ['returns null if there is only one revision', [observedRevision('1')], noSelection, 'none'],
] as const)('%s', (_name, revisions, selection, expected) => {
  const pair = resolveRevisionPair(revisions, selection)
  expect(pair === null ? 'none' : `${pair.before.id}→${pair.after.id}`).toBe(expected)
})
