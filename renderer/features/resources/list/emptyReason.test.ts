import { expect, it } from 'vitest'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { getEmptyReason } from './emptyReason.ts'

const defaultQuery: ListQuery = {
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
const tableState = (status: SourcePhase, total = 0, isLoaded = true): TableSnapshot => ({
  columns: [],
  start: 0,
  rows: [],
  matchCount: 0,
  total,
  sources: [{ context: 'c', namespace: '', status }],
  changesPerSecond: 0,
  error: null,
  isLoaded,
})
const live: SourcePhase = { phase: 'live' }

it.each([
  ['no response has arrived', tableState(live, 0, false), defaultQuery, 'Loading Pods…', true],
  [
    'the session is not ready',
    tableState({ phase: 'waiting' }),
    defaultQuery,
    'Waiting for connection',
    true,
  ],
  [
    'the initial list is loading',
    tableState({ phase: 'loading', received: 0, total: 9 }),
    defaultQuery,
    'Loading Pods',
    true,
  ],
  [
    'no row matches the filter',
    tableState(live, 5),
    { ...defaultQuery, filter: 'x' },
    'No Pods match the filter',
    false,
  ],
  [
    'no object matches the selectors',
    tableState(live),
    { ...defaultQuery, labelSelector: 'a=b' },
    'No Pods match the selectors',
    false,
  ],
  [
    'a namespace is empty',
    tableState(live),
    { ...defaultQuery, namespaces: ['shop'] },
    'No Pods in namespace shop',
    false,
  ],
  ['the cluster has no objects', tableState(live), defaultQuery, 'No Pods', false],
  [
    'all merged contexts failed',
    tableState({ phase: 'failed', error: { kind: 'unreachable', message: 'x' } }),
    { ...defaultQuery, merged: ['d'] },
    'Could not load Pods from any context',
    false,
  ],
] as const)('explains an empty list when %s', (_, table, query, title, isTransient) => {
  expect(getEmptyReason(table, query, 'Pods', false)).toMatchObject({ title, isTransient })
})

it('mentions the snapshot when the context is an offline snapshot', () => {
  for (const query of [
    defaultQuery,
    { ...defaultQuery, namespaces: ['shop'] },
    { ...defaultQuery, labelSelector: 'a=b' },
  ])
    expect(getEmptyReason(tableState(live), query, 'Pods', true).detail).toMatch(/snapshot/)
  expect(getEmptyReason(tableState(live), defaultQuery, 'Pods', true).title).toBe(
    'The snapshot contains no Pods',
  )
})
