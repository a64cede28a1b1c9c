import { expect, it } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import { RowFeed } from './liveRows.ts'
import { emptySnapshot, type TableSnapshot } from './snapshot.ts'

function createFakeClock() {
  let now = 0
  let clockOffsetMs = 0
  let pending: { at: number; run: () => void } | null = null
  const clock: Clock = {
    now: () => now + clockOffsetMs,
    elapsed: () => now,
    after: (milliseconds, run) => {
      pending = { at: now + milliseconds, run }
      return { cancel: () => (pending = null) }
    },
  }
  const advance = (milliseconds: number): void => {
    now += milliseconds
    const next = pending
    if (next !== null && next.at <= now) {
      pending = null
      next.run()
    }
  }
  const shiftSystemClock = (offsetMs: number): void => {
    clockOffsetMs += offsetMs
  }
  return { clock, advance, shiftDate: shiftSystemClock }
}

function setup() {
  const emitted: TableSnapshot[] = []
  const { clock, advance, shiftDate: shiftSystemClock } = createFakeClock()
  const feed = new RowFeed(emptySnapshot, clock, snapshot => emitted.push(snapshot))
  let renderCount = 0
  feed.subscribe(() => renderCount++)
  const setRowCount = (matchCount: number): void =>
    feed.set({ ...emptySnapshot, isLoaded: true, matchCount, total: 9 })
  return {
    emitted,
    feed,
    setRowCount,
    advance,
    shiftDate: shiftSystemClock,
    getRenderCount: () => renderCount,
  }
}

it('notifies subscribers of every change but throttles onChange', () => {
  const { emitted, setRowCount, advance, getRenderCount } = setup()
  for (let count = 1; count <= 100; count++) {
    setRowCount(count)
    advance(10)
  }
  expect(getRenderCount()).toBe(100)
  expect(emitted.length).toBeLessThanOrEqual(5)
})

it('keeps the same rate after the system clock is set back', () => {
  const { emitted, setRowCount, advance, shiftDate: shiftSystemClock } = setup()
  setRowCount(1)
  shiftSystemClock(-3_600_000)
  const countBefore = emitted.length
  for (let count = 2; count < 12; count++) {
    setRowCount(count)
    advance(250)
  }
  expect(emitted.length - countBefore).toBe(10)
})

it('emits the final count after the throttle interval', () => {
  const { emitted, setRowCount, advance } = setup()
  setRowCount(1)
  setRowCount(2)
  setRowCount(3)
  advance(250)
  expect(emitted.at(-1)?.matchCount).toBe(3)
})

it('emits immediately when the table becomes empty or non-empty, or its columns or error change', () => {
  const { emitted, setRowCount, feed } = setup()
  setRowCount(1)
  setRowCount(0)
  setRowCount(5)
  feed.set({ ...feed.current, columns: [] })
  feed.set({ ...feed.current, error: { kind: 'invalid', message: 'invalid selector' } })
  expect(emitted.map(({ matchCount, error }) => [matchCount, error === null])).toEqual([
    [1, true],
    [0, true],
    [5, true],
    [5, true],
    [5, false],
  ])
})

it('exposes the latest rows through each emitted snapshot', () => {
  const { emitted, setRowCount, feed } = setup()
  setRowCount(1)
  setRowCount(2)
  expect(emitted[0]?.live?.current).toBe(feed.current)
})
