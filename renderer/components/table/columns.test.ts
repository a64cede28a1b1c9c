import { describe, expect, it } from 'vitest'
import type { Column, Row } from '#shared/ipc/index.ts'
import { cellText, fitWidths, getColumnKeys, getDisplayColumns } from './columns.ts'

const column = (name: string, priority = 0, type: Column['type'] = 'string'): Column => ({
  name,
  priority,
  type,
  description: '',
})
const columns = [
  column('Namespace'),
  column('Name'),
  column('Ready'),
  column('Restarts', 0, 'string'),
  column('Node', 1),
]
const options = { isWide: false, hidden: [], isMultiContext: false }
const row = (name: string, cells: Row['cells']): Row => ({
  key: name,
  context: 'c',
  namespace: 'shop',
  name,
  uid: '',
  cells,
  created: 0,
  deleting: false,
  changedAt: 0,
})

describe('getDisplayColumns', () => {
  it("returns the server's columns without the wide ones", () => {
    expect(getDisplayColumns(columns, options).map(({ name }) => name)).toEqual([
      'Namespace',
      'Name',
      'Ready',
      'Restarts',
    ])
  })

  it('includes wide columns on request and omits hidden ones', () => {
    const allColumns = [column('Context'), ...columns]
    const displayColumns = getDisplayColumns(allColumns, {
      ...options,
      isWide: true,
      hidden: ['Ready'],
      isMultiContext: true,
    })
    expect(displayColumns[0]?.type).toBe('context')
    expect(displayColumns.map(({ name }) => name)).toEqual([
      'Context',
      'Namespace',
      'Name',
      'Restarts',
      'Node',
    ])
  })

  it('omits a low-priority Name column', () => {
    const events = [column('Reason'), column('Name', 1)]
    expect(getDisplayColumns(events, options).map(({ name }) => name)).toEqual(['Reason'])
  })

  it('adds a Name column if the server has none', () => {
    expect(getDisplayColumns([], options).map(({ name }) => name)).toEqual(['Name'])
  })
})

describe('fitWidths', () => {
  // Each character is 7.2 px wide, and a cell has 18 px of padding.
  const widthOfChars = (count: number) => Math.ceil(count * 7.2 + 18)
  const displayColumns = getDisplayColumns(columns, options)
  const getContextName = () => 'c'

  it('never shrinks a column', () => {
    const first = fitWidths(
      displayColumns,
      [row('a-rather-long-name', ['shop', '', '1/1', 0])],
      new Map(),
      getContextName,
    )
    const second = fitWidths(displayColumns, [row('b', ['shop', '', '1/1', 0])], first, getContextName)
    expect(second).toBe(first)
    expect(first.get('Name')).toBe(widthOfChars(18))
  })

  it('caps the width', () => {
    expect(fitWidths(displayColumns, [row('x'.repeat(253), [])], new Map(), getContextName).get('Name')).toBe(
      widthOfChars(46),
    )
  })
})

it('gives duplicate columns unique keys that are stable when columns are added', () => {
  // The last name imitates a generated key, and must not collide with one.
  const duplicates = getDisplayColumns(
    [column('Name'), column('State'), column('State'), column('0 cell State')],
    options,
  )
  const keys = getColumnKeys(duplicates)
  expect(new Set(keys).size).toBe(duplicates.length)
  const extended = getDisplayColumns(
    [column('Name'), column('Age'), column('State'), column('State')],
    options,
  )
  expect(getColumnKeys(extended).filter(key => keys.includes(key))).toHaveLength(3)
})

it('formats timestamps as ages and other cells as plain text', () => {
  expect(cellText({ prefix: '3 (', since: 1000, suffix: ' ago)' }, 61_000)).toBe('3 (60s ago)')
  expect(cellText(1000, 61_000, true)).toBe('60s')
  expect(cellText(1000, 61_000)).toBe('1000')
  expect(cellText(null, 0)).toBe('')
  expect(cellText(false, 0)).toBe('false')
})
