import { describe, expect, it } from 'vitest'
import { getUnclampedRow } from '#renderer/platform/keys/rowKeys.ts'
import type { Row } from '#shared/ipc/index.ts'
import { TableCursor } from './cursor.ts'
import { emptySnapshot, type TableSnapshot } from './snapshot.ts'

it.each([
  ['nextRow', 11],
  ['ArrowDown', 11],
  ['previousRow', 9],
  ['ArrowUp', 9],
  ['firstRow', 0],
  ['Home', 0],
  ['lastRow', 99],
  ['End', 99],
  ['PageDown', 30],
  ['PageUp', -10],
  ['x', null],
])('maps %s to the unclamped index %s, from row 10 of 100 with 20 rows per page', (key, target) => {
  expect(getUnclampedRow(key, 10, 20, 100)).toBe(target)
})

const createRow = (key: string): Row => ({
  key,
  context: 'c',
  namespace: '',
  name: key,
  uid: key,
  cells: [],
  created: 0,
  deleting: false,
  changedAt: 0,
})
const createSnapshot = (...keys: string[]): TableSnapshot => ({
  ...emptySnapshot,
  rows: keys.map(createRow),
  matchCount: keys.length,
  total: keys.length,
})
const noModifiers = { altKey: false, ctrlKey: false, metaKey: false, shiftKey: false }
const pageSize = 10
const keyEvent = (name: string, modifiers: Partial<typeof noModifiers> = {}) => ({
  ...noModifiers,
  ...modifiers,
  key: name,
})
const clickEvent = (modifiers: Partial<typeof noModifiers> = {}) => ({
  ...noModifiers,
  ...modifiers,
  button: 0,
})

describe('TableCursor', () => {
  const snapshot = createSnapshot('a', 'b', 'c', 'd')

  it('has no active row until focused', () => {
    const cursor = new TableCursor()
    expect(cursor.getActiveIndex(snapshot)).toBe(-1)
    cursor.focus(snapshot)
    expect(cursor.getActiveRow(snapshot)?.key).toBe('a')
  })

  it.each(['nextRow', 'k', 'g', 'ArrowDown', 'ArrowUp'])(
    'activates the first row if the first key is %s, and keeps it active on focus',
    firstKey => {
      const cursor = new TableCursor()
      expect(cursor.handleKey(keyEvent(firstKey), snapshot, pageSize)).toEqual({ type: 'moved', to: 0 })
      cursor.focus(snapshot)
      expect(cursor.getActiveIndex(snapshot)).toBe(0)
    },
  )

  it('tracks its row when rows are inserted above it', () => {
    const cursor = new TableCursor()
    cursor.handleClick(1, clickEvent(), snapshot)
    expect(cursor.getActiveIndex(createSnapshot('x', 'a', 'b', 'c'))).toBe(2)
  })

  it('falls back to the nearest index when its row is removed', () => {
    const cursor = new TableCursor()
    cursor.handleClick(3, clickEvent(), snapshot)
    expect(cursor.getActiveIndex(createSnapshot('a', 'b'))).toBe(1)
  })

  it('extends the selection from the anchor with Shift', () => {
    const cursor = new TableCursor()
    cursor.handleClick(2, clickEvent(), snapshot)
    cursor.handleKey(keyEvent('ArrowUp', { shiftKey: true }), snapshot, pageSize)
    cursor.handleKey(keyEvent('ArrowUp', { shiftKey: true }), snapshot, pageSize)
    expect([...cursor.selected]).toEqual(['a', 'b', 'c'])
  })

  it('selects with Space, Ctrl+click and Ctrl+A, and clears with Escape', () => {
    const cursor = new TableCursor()
    cursor.focus(snapshot)
    cursor.handleKey(keyEvent(' '), snapshot, pageSize)
    cursor.handleClick(2, clickEvent({ ctrlKey: true }), snapshot)
    expect([...cursor.selected]).toEqual(['a', 'c'])
    cursor.handleKey(keyEvent('a', { ctrlKey: true }), snapshot, pageSize)
    expect(cursor.selected.size).toBe(4)
    cursor.handleKey(keyEvent('Escape'), snapshot, pageSize)
    expect(cursor.selected.size).toBe(0)
  })

  it('leaves other keys unhandled', () => {
    const cursor = new TableCursor()
    for (const event of [
      keyEvent('y'),
      keyEvent('Escape'),
      keyEvent('j', { altKey: true }),
      keyEvent('k', { ctrlKey: true }),
    ])
      expect(cursor.handleKey(event, snapshot, pageSize).type).toBe('unhandled')
  })

  it('opens the active row on Enter', () => {
    const cursor = new TableCursor()
    cursor.focus(snapshot)
    expect(cursor.handleKey(keyEvent('Enter'), snapshot, pageSize)).toMatchObject({
      type: 'opened',
      row: { key: 'a' },
    })
  })
})
