import { expect, test } from 'vitest'
import { Series, Timeline } from './series.ts'

// A tick is the sequence number of a metrics sample. `write` takes a tick, CPU usage and memory usage.
test('returns null for ticks without a value', () => {
  const series = new Series()
  series.write(5, 100, 2000)
  series.write(8, 300, 4000)
  expect([4, 5, 6, 7, 8, 9].map(tick => series.cpuAt(tick))).toEqual([null, 100, null, null, 300, null])
  expect(series.memoryAt(8)).toBe(4000)
})

test('keeps only the most recent values', () => {
  const series = new Series()
  for (let tick = 0; tick < 2000; tick++) series.write(tick, tick, tick)
  for (let tick = 1850; tick < 2000; tick++) expect(series.cpuAt(tick)).toBe(tick)
  expect(series.cpuAt(1000)).toBeNull()
})

test('drops old values after a long gap', () => {
  const series = new Series()
  for (let tick = 0; tick < 100; tick++) series.write(tick, 1, 1)
  series.write(5000, 7, 7)
  expect(series.cpuAt(5000)).toBe(7)
  expect(series.cpuAt(4999)).toBeNull()
})

test('returns the last hour of ticks without renumbering them', () => {
  const timeline = new Timeline()
  for (let index = 0; index < 600; index++) timeline.add(1_000_000 + index * 30_000)
  const { from, times } = timeline.recent()
  expect(times.length).toBe(121)
  expect(from + times.length - 1).toBe(timeline.lastTick)
  expect(timeline.timeOf(timeline.lastTick)).toBe(1_000_000 + 599 * 30_000)
})
