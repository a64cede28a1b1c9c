import { describe, expect, it } from 'vitest'
import type { DisplayColumn } from './columns.ts'
import { getPageSize, getScrollTopForRow, getVisibleRange, layOutColumns } from './layout.ts'

const rowHeight = 26
const viewportHeight = 676
const columns: readonly DisplayColumn[] = [
  { type: 'namespace', name: 'Namespace', description: '' },
  { type: 'name', name: 'Name', description: '' },
  { type: 'cell', name: 'Ready', description: '', index: 2, isNumber: false },
]
const contentWidths = new Map([
  ['Namespace', 100],
  ['Name', 200],
  ['Ready', 100],
])
const computeWidths = (availableWidth: number, userWidths: Readonly<Record<string, number>> = {}) =>
  layOutColumns(columns, contentWidths, new Map(Object.entries(userWidths)), availableWidth).positions.map(
    ({ width }) => width,
  )

describe('layOutColumns', () => {
  it.each([
    ['shrinks the name column by up to a quarter to fit', 350, {}, [100, 150, 100]],
    ['keeps content widths if shrinking is not enough', 300, {}, [100, 200, 100]],
    ['does not shrink a user-set width', 350, { Name: 200 }, [100, 200, 100]],
    ['gives spare space to the name column first', 450, {}, [100, 250, 100]],
    ['distributes the remaining space proportionally', 1000, {}, [200, 600, 200]],
    ['does not grow a user-set width', 1000, { Ready: 60 }, [235, 705, 60]],
    [
      'leaves spare space if all widths are user-set',
      1000,
      { Namespace: 90, Name: 300, Ready: 60 },
      [90, 300, 60],
    ],
  ])('%s', (_title, availableWidth, userWidths, widths) => {
    expect(computeWidths(availableWidth, userWidths)).toEqual(widths)
  })

  it('shrinks text columns proportionally, but not numbers or statuses', () => {
    const eventColumns: readonly DisplayColumn[] = [
      { type: 'cell', name: 'Last Seen', description: '', index: 0, isNumber: true },
      { type: 'cell', name: 'Status', description: '', index: 1, isNumber: false },
      { type: 'cell', name: 'Object', description: '', index: 2, isNumber: false },
      { type: 'cell', name: 'Message', description: '', index: 3, isNumber: false },
    ]
    const widths = new Map([
      ['Last Seen', 200],
      ['Status', 200],
      ['Object', 230],
      ['Message', 630],
    ])
    const { positions } = layOutColumns(eventColumns, widths, new Map(), 960)
    expect(positions.map(({ width }) => width)).toEqual([200, 200, 180, 380])
  })

  it('does not shrink short names to make room for a message', () => {
    const message: DisplayColumn = {
      type: 'cell',
      name: 'Message',
      description: '',
      index: 0,
      isNumber: false,
    }
    const widths = new Map(Object.entries({ Name: 90, Message: 600 }))
    const { positions } = layOutColumns([columns[1]!, message], widths, new Map(), 500)
    expect(positions.map(({ width }) => width)).toEqual([90, 410])
  })

  it('positions columns contiguously on whole pixels', () => {
    const { positions, width } = layOutColumns(columns, contentWidths, new Map(), 777)
    let left = 0
    for (const position of positions) {
      expect(position.left).toBe(left)
      expect(Number.isInteger(position.width)).toBe(true)
      left += position.width
    }
    expect(left).toBe(width)
    expect(width).toBe(777)
  })
})

it.each([
  [0, 1000, { first: 0, last: 30 }],
  [2600, 1000, { first: 96, last: 130 }],
  [2600, 100, { first: 96, last: 100 }],
  [2600, 0, { first: 0, last: 0 }],
  [2600, 50, { first: 50, last: 50 }],
])('renders the visible rows plus overscan at offset %d with %d rows', (top, rowCount, range) => {
  expect(getVisibleRange(top, viewportHeight, rowHeight, rowCount)).toEqual(range)
})

it('pages by the number of rows below the header, minus one', () => {
  expect(getPageSize(viewportHeight, rowHeight)).toBe(24)
  expect(getPageSize(10, rowHeight)).toBe(1)
})

it.each([
  ['aligns a row above the viewport with the header', 10, 520, 260],
  ['aligns a row below the viewport with the bottom edge', 50, 520, 52 * rowHeight - viewportHeight],
  ['does not scroll for a visible row', 30, 520, 520],
])('%s', (_title, index, top, expected) => {
  expect(getScrollTopForRow(index, top, viewportHeight, rowHeight)).toBe(expected)
})
