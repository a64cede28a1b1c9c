import { expect, it } from 'vitest'
import { formatClockTime, formatLogTime, timeWidths } from './times.ts'

const time = '2026-03-01T12:34:56.789123456Z'
const timestamp = Date.parse(time)

it.each([
  ['off', ''],
  ['relative', '75s'],
  ['full', '2026-03-01T12:34:56.789Z'],
  ['time', formatClockTime(new Date(timestamp))],
] as const)('formats a timestamp in the %s format', (format, text) => {
  expect(formatLogTime(time, format, timestamp + 75_000)).toBe(text)
  expect(text.length).toBeLessThanOrEqual(timeWidths[format])
})

it('zero-pads the clock time and includes milliseconds', () => {
  expect(formatClockTime(new Date(2026, 0, 1, 3, 4, 5, 6))).toBe('03:04:05.006')
})

it('clamps the age to zero if the local clock is behind', () => {
  expect(formatLogTime(time, 'relative', timestamp - 60_000)).toBe('0s')
})

it.each(['', 'yesterday'])('returns an empty string for %j', text => {
  expect(formatLogTime(text, 'full', timestamp)).toBe('')
})
