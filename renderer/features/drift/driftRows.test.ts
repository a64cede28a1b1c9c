import { expect, it } from 'vitest'
import type { DriftCategory, DriftCell, DriftItem } from '#shared/drift/types.ts'
import { filterItems, getCellMark, getChosenContexts, toggleExpected } from './driftRows.ts'

const cell: DriftCell = {
  state: 'different',
  differences: [{ summary: 'Warn here', object: null, reference: null }],
  fingerprint: 'f',
  isExpected: false,
}

it.each([
  [{}, ['a', 'b']],
  [{ reference: 'b' }, ['b', 'a']],
  [{ group: 'prod' }, ['x', 'b']],
  [{ group: 'deleted' }, []],
  [{ reference: 'closed', contexts: ['a', 'closed', 'a'] }, ['closed', 'a']],
])('chooses the contexts for %j', (params, expected) => {
  const groups = [{ name: 'prod', contexts: ['x', 'b'] }]
  expect(
    getChosenContexts({ reference: '', contexts: [], group: '', ...params }, groups, ['a', 'b']),
  ).toEqual(expected)
})

it.each([
  ['', 'WARN shop/', ['cart']],
  ['crd', '', ['widgets']],
  ['crd', 'cart', []],
])('filters by category "%s" and text "%s"', (category, filter, expected) => {
  const createItem = (itemCategory: DriftCategory, namespace: string, name: string): DriftItem => ({
    id: name,
    category: itemCategory,
    object: { kind: 'Kind', namespace, name, ref: null },
    cells: [cell],
  })
  const items = [createItem('helm', 'shop', 'cart'), createItem('crd', '', 'widgets')]
  expect(filterItems(items, { category, filter }).map(({ id }) => id)).toEqual(expected)
})

it('gives each state, and an expected difference, its own mark', () => {
  const states = ['same', 'different', 'missing', 'extra', 'unknown'] as const
  const cells = [...states.map(state => ({ ...cell, state })), { ...cell, isExpected: true }]
  expect(new Set(cells.map(getCellMark)).size).toBe(cells.length)
})

it('marks and unmarks a cell without changing other marks', () => {
  const marked = toggleExpected({ a: ['f'] }, 'constructor', cell)
  expect(marked).toEqual({ a: ['f'], constructor: ['f'] })
  expect(toggleExpected(marked, 'constructor', { ...cell, isExpected: true })).toEqual({ a: ['f'] })
})
