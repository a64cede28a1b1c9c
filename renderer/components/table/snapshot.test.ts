import { describe, expect, it } from 'vitest'
import type { Row, TableFrame } from '#shared/ipc/index.ts'
import { emptySnapshot, FrameMerger, rowAt } from './snapshot.ts'

const row = (key: string, text = key): Row => ({
  key,
  context: 'c',
  namespace: '',
  name: key,
  uid: key,
  cells: [text],
  created: 0,
  deleting: false,
  changedAt: 0,
})
const frame = (start: number, keys: string[], rows: Row[]): TableFrame => ({
  columns: [{ name: 'Name', description: '', type: 'string', priority: 0 }],
  start,
  keys,
  rows,
  matchCount: 100,
  total: 200,
  sources: [],
  changesPerSecond: 0,
})

describe('FrameMerger', () => {
  it('preserves the identity of an unchanged row', () => {
    const merger = new FrameMerger()
    const first = merger.merge(frame(0, ['a', 'b'], [row('a'), row('b')]), emptySnapshot)
    const second = merger.merge(frame(0, ['b', 'a'], [row('b', 'new')]), first)
    expect(rowAt(second, 1)).toBe(rowAt(first, 0))
    expect(rowAt(second, 0)?.cells).toEqual(['new'])
    expect(second.columns).toBe(first.columns)
  })

  it('preserves the identity of a row that is resent unchanged', () => {
    const merger = new FrameMerger()
    const first = merger.merge(frame(0, ['a'], [row('a')]), emptySnapshot)
    expect(rowAt(merger.merge(frame(0, ['a'], [row('a')]), first), 0)).toBe(rowAt(first, 0))
  })

  it('caches rows from outdated frames', () => {
    const merger = new FrameMerger()
    merger.cacheRows(frame(50, ['x'], [row('x')]))
    const snapshot = merger.merge(frame(51, ['x'], []), emptySnapshot)
    expect(rowAt(snapshot, 51)?.name).toBe('x')
  })

  it('returns undefined for a row that has not arrived', () => {
    const snapshot = new FrameMerger().merge(frame(0, ['a'], []), emptySnapshot)
    expect(rowAt(snapshot, 0)).toBeUndefined()
  })
})
