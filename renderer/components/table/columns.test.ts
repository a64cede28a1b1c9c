import { describe, expect, it } from 'vitest'
import type { Column, Row } from '#shared/ipc/index.ts'
import { cellText, fitWidths, keysOf, shownColumns } from './columns.ts'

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
const choice = { isWide: false, hidden: [], isMerged: false }
const row = (name: string, cells: Row['cells']): Row => ({
  key: name,
  context: 'c',
  namespace: 'shop',
  name,
  uid: '',
  cells,
  created: 0,
  deleting: false,
  changed: 0,
})

describe('getDisplayColumns', () => {
  it("returns the server's columns without the wide ones", () => {
    expect(shownColumns(columns, choice).map(({ name }) => name)).toEqual([
      'Namespace',
      'Name',
      'Ready',
      'Restarts',
    ])
  })

  it('includes wide columns on request and omits hidden ones', () => {
    const all = [column('Context'), ...columns]
    const shown = shownColumns(all, { ...choice, isWide: true, hidden: ['Ready'], isMerged: true })
    expect(shown[0]?.type).toBe('context')
    expect(shown.map(({ name }) => name)).toEqual(['Context', 'Namespace', 'Name', 'Restarts', 'Node'])
  })

  it('omits a low-priority Name column', () => {
    const events = [column('Reason'), column('Name', 1)]
    expect(shownColumns(events, choice).map(({ name }) => name)).toEqual(['Reason'])
  })

  it('adds a Name column if the server has none', () => {
    expect(shownColumns([], choice).map(({ name }) => name)).toEqual(['Name'])
  })
})

describe('fitWidths', () => {
  const shown = shownColumns(columns, choice)
  const name = () => 'c'

  it('never shrinks a column', () => {
    const first = fitWidths(shown, [row('a-rather-long-name', ['shop', '', '1/1', 0])], new Map(), name)
    const second = fitWidths(shown, [row('b', ['shop', '', '1/1', 0])], first, name)
    expect(second).toBe(first)
    expect(first.get('Name')).toBe(Math.ceil(18 * 7.2 + 18))
  })

  it('caps the width', () => {
    expect(fitWidths(shown, [row('x'.repeat(253), [])], new Map(), name).get('Name')).toBe(
      Math.ceil(46 * 7.2 + 18),
    )
  })
})

it('gives duplicate columns unique keys that are stable when columns are added', () => {
  const twice = shownColumns(
    [column('Name'), column('State'), column('State'), column('0 cell State')],
    choice,
  )
  const keys = keysOf(twice)
  expect(new Set(keys).size).toBe(twice.length)
  const more = shownColumns([column('Name'), column('Age'), column('State'), column('State')], choice)
  expect(keysOf(more).filter(key => keys.includes(key))).toHaveLength(3)
})

it('formats a timestamp cell as its current age', () => {
  expect(cellText({ prefix: '3 (', since: 1000, suffix: ' ago)' }, 61_000)).toBe('3 (60s ago)')
  expect(cellText(1000, 61_000, true)).toBe('60s')
  expect(cellText(1000, 61_000)).toBe('1000')
  expect(cellText(null, 0)).toBe('')
  expect(cellText(false, 0)).toBe('false')
})
