import { expect, it } from 'vitest'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { emptyReason } from './emptyReason.ts'

const plain: ListQuery = {
  namespaces: [],
  filter: '',
  labelSelector: '',
  fieldSelector: '',
  sort: null,
  isWide: false,
  hidden: [],
  merged: [],
  row: 0,
}
const snapshot = (status: SourcePhase, total = 0, isKnown = true): TableSnapshot => ({
  columns: [],
  start: 0,
  rows: [],
  matching: 0,
  total,
  sources: [{ context: 'c', namespace: '', status }],
  changesPerSecond: 0,
  error: null,
  isKnown,
})
const live: SourcePhase = { phase: 'live' }

it.each([
  ['no response has arrived', snapshot(live, 0, false), plain, 'Loading Pods…', true],
  ['the session is not ready', snapshot({ phase: 'waiting' }), plain, 'Waiting for connection', true],
  [
    'the initial list is loading',
    snapshot({ phase: 'loading', received: 0, total: 9 }),
    plain,
    'Loading Pods',
    true,
  ],
  [
    'no row matches the filter',
    snapshot(live, 5),
    { ...plain, filter: 'x' },
    'No Pods match the filter',
    false,
  ],
  [
    'no object matches the selectors',
    snapshot(live),
    { ...plain, labelSelector: 'a=b' },
    'No Pods match the selectors',
    false,
  ],
  [
    'a namespace is empty',
    snapshot(live),
    { ...plain, namespaces: ['shop'] },
    'No Pods in namespace shop',
    false,
  ],
  ['the cluster has no objects', snapshot(live), plain, 'No Pods', false],
  [
    'all merged contexts failed',
    snapshot({ phase: 'failed', error: { kind: 'unreachable', message: 'x' } }),
    { ...plain, merged: ['d'] },
    'Could not load Pods from any context',
    false,
  ],
] as const)('a list is empty because %s', (_, given, query, title, isPassing) => {
  expect(emptyReason(given, query, 'Pods', false)).toMatchObject({ title, isPassing })
})

it('does not mention the API server or future updates for a snapshot', () => {
  for (const query of [plain, { ...plain, namespaces: ['shop'] }, { ...plain, labelSelector: 'a=b' }])
    expect(emptyReason(snapshot(live), query, 'Pods', true).detail).toMatch(/snapshot|saved list/)
  expect(emptyReason(snapshot(live), plain, 'Pods', true).title).toBe('The snapshot contains no Pods')
})
