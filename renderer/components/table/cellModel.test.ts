import { expect, it } from 'vitest'
import type { Cell, Row } from '#shared/ipc/index.ts'
import { getCellModel, type RowRenderOptions } from './cellModel.ts'
import type { DisplayColumn } from './columns.ts'

const createRow = (cell: Cell): Row => ({
  key: 'k',
  context: 'c',
  namespace: 'shop',
  name: 'web\u202E',
  uid: '',
  cells: [cell],
  created: 0,
  deleting: true,
  changedAt: 0,
})
const createColumn = (name: string, isDate = false): DisplayColumn => ({
  type: 'cell',
  name,
  description: '',
  index: 0,
  isNumber: false,
  isDate,
})
const options: RowRenderOptions = { columns: [], contextName: () => 'prod', contextColor: () => 3 }

it.each<[string, DisplayColumn, Cell, object]>([
  [
    'shows a failure status as a chip',
    createColumn('Status'),
    'Failed',
    { type: 'chip', text: 'Failed', tone: 'bad' },
  ],
  ['shows Running as text without health data', createColumn('Status'), 'Running', { type: 'text' }],
  [
    'shows an unknown status as text',
    createColumn('Status'),
    'Unrecognized',
    { type: 'text', text: 'Unrecognized', isDimmed: false },
  ],
  [
    'shows a status in another column as text',
    createColumn('Reason'),
    'Running',
    { type: 'text', text: 'Running' },
  ],
  ['shows <none> as faint text', createColumn('Node'), '<none>', { type: 'text', isDimmed: true }],
  ['leaves a missing cell empty', createColumn('Node'), null, { type: 'text', text: '' }],
  ['shows zero as 0', createColumn('Restarts'), 0, { type: 'text', text: '0' }],
  [
    'shows a timestamp as an age',
    createColumn('Age', true),
    1000,
    { type: 'age', label: '', agePrefix: '', since: 1000 },
  ],
  [
    // `head` is the normal text, and `tail` starts the dimmed part: `3 (5m ago)`.
    'splits a parenthesized age from its prefix',
    createColumn('Restarts'),
    { prefix: '3 (', since: 1000, suffix: ' ago)' },
    { type: 'age', label: '3 ', agePrefix: '(', since: 1000, suffix: ' ago)' },
  ],
  ['reveals invisible characters', createColumn('Node'), 'a\u202Eb', { type: 'text', text: 'a⟨U+202E⟩b' }],
  [
    'marks the name of a terminating object',
    { type: 'name', name: 'Name', description: '' },
    null,
    { type: 'name', text: 'web⟨U+202E⟩', isDeleting: true },
  ],
  [
    'shows a context with its color',
    { type: 'context', name: 'Context', description: '' },
    null,
    { type: 'context', text: 'prod', color: 3 },
  ],
])('%s', (_title, column, cell, expected) => {
  expect(getCellModel(createRow(cell), column, options)).toMatchObject(expected)
})

it('returns an empty cell for a row that has not loaded', () => {
  expect(getCellModel(undefined, createColumn('Status'), options)).toEqual({
    type: 'text',
    text: '',
    isDimmed: false,
  })
})

it('uses renderCell and falls back to the default if it returns undefined', () => {
  const customOptions: RowRenderOptions = {
    ...options,
    renderCell: (_row, { name }) => (name === 'Custom' ? 'custom content' : undefined),
  }
  expect(getCellModel(createRow('x'), createColumn('Custom'), customOptions)).toEqual({
    type: 'custom',
    node: 'custom content',
  })
  expect(getCellModel(createRow('x'), createColumn('Other'), customOptions)).toMatchObject({
    type: 'text',
    text: 'x',
  })
})

it.each([
  ['2/2', 'healthy', '', { text: '2/2', tone: 'good' }],
  ['0/2', 'degraded', '', { text: '0/2', tone: 'bad' }],
  ['2/2', 'degraded', 'FailedCreate', { text: '2/2, FailedCreate', tone: 'bad' }],
] as const)('shows Ready %s as a chip if the health is %s with reason %j', (ready, state, reason, chip) => {
  const row = { ...createRow(ready), health: { state, reason, ready } }
  const column = { ...createColumn('Ready'), isHealthColumn: true }
  expect(getCellModel(row, column, options)).toEqual({ type: 'chip', ...chip })
})
