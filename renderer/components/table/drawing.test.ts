import { expect, it } from 'vitest'
import type { Cell, Row } from '#shared/ipc/index.ts'
import type { ShownColumn } from './columns.ts'
import { drawingOf, type RowLooks } from './drawing.ts'

const rowOf = (cell: Cell): Row => ({
  key: 'k',
  context: 'c',
  namespace: 'shop',
  name: 'web\u202E',
  uid: '',
  cells: [cell],
  created: 0,
  deleting: true,
  changed: 0,
})
const cellOf = (name: string, isDate = false): ShownColumn => ({
  type: 'cell',
  name,
  description: '',
  index: 0,
  isNumber: false,
  isDate,
})
const looks: RowLooks = { columns: [], contextName: () => 'prod', contextColour: () => 3 }

it.each<[string, ShownColumn, Cell, object]>([
  ['a known problem is a chip', cellOf('Status'), 'Failed', { type: 'chip', text: 'Failed', meaning: 'bad' }],
  ['a row without checked health is never green', cellOf('Status'), 'Running', { type: 'text' }],
  ['an unknown state is text', cellOf('Status'), 'Odd', { type: 'text', text: 'Odd', isFaint: false }],
  ['a state in another column is text', cellOf('Reason'), 'Running', { type: 'text', text: 'Running' }],
  ['a placeholder is dimmed', cellOf('Node'), '<none>', { type: 'text', isFaint: true }],
  ['a missing cell is empty', cellOf('Node'), null, { type: 'text', text: '' }],
  ['zero is a value', cellOf('Restarts'), 0, { type: 'text', text: '0' }],
  [
    'a timestamp is shown as an age',
    cellOf('Age', true),
    1000,
    { type: 'age', head: '', tail: '', since: 1000 },
  ],
  [
    'a parenthesized age is split from its prefix',
    cellOf('Restarts'),
    { prefix: '3 (', since: 1000, suffix: ' ago)' },
    { type: 'age', head: '3 ', tail: '(', since: 1000, suffix: ' ago)' },
  ],
  ['hidden characters are shown', cellOf('Node'), 'a\u202Eb', { type: 'text', text: 'a⟨U+202E⟩b' }],
  [
    'the name of a deleting object is marked Terminating',
    { type: 'name', name: 'Name', description: '' },
    null,
    { type: 'name', text: 'web⟨U+202E⟩', isDeleting: true },
  ],
  [
    'a context has its color',
    { type: 'context', name: 'Context', description: '' },
    null,
    { type: 'context', text: 'prod', colour: 3 },
  ],
])('%s', (_rule, column, cell, drawing) => {
  expect(drawingOf(rowOf(cell), column, looks)).toMatchObject(drawing)
})

it('returns an empty cell for a row that has not loaded', () => {
  expect(drawingOf(undefined, cellOf('Status'), looks)).toEqual({ type: 'text', text: '', isFaint: false })
})

it('uses renderCell and falls back to the default if it returns undefined', () => {
  const own: RowLooks = { ...looks, renderCell: (_row, { name }) => (name === 'Own' ? 'mine' : undefined) }
  expect(drawingOf(rowOf('x'), cellOf('Own'), own)).toEqual({ type: 'own', node: 'mine' })
  expect(drawingOf(rowOf('x'), cellOf('Other'), own)).toMatchObject({ type: 'text', text: 'x' })
})

it.each([
  ['2/2', 'healthy', '', { text: '2/2', meaning: 'good' }],
  ['0/2', 'degraded', '', { text: '0/2', meaning: 'bad' }],
  ['2/2', 'degraded', 'FailedCreate', { text: '2/2, FailedCreate', meaning: 'bad' }],
] as const)('a Ready cell of %s shows the health %s %s', (ready, state, reason, chip) => {
  const row = { ...rowOf(ready), health: { state, reason, ready } }
  const column = { ...cellOf('Ready'), showsHealth: true }
  expect(drawingOf(row, column, looks)).toEqual({ type: 'chip', ...chip })
})
