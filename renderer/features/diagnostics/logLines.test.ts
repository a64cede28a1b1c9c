import { expect, test } from 'vitest'
import type { LogLine } from '#shared/ipc/index.ts'
import { formatMs } from './format.ts'
import { appendFrame, emptyLog, filterLogLines, formatLogLine } from './logLines.ts'

const line = (id: number, overrides: Partial<LogLine> = {}): LogLine => ({
  id,
  time: 0,
  level: 'info',
  message: `line ${id}`,
  context: '',
  fields: '',
  ...overrides,
})

test('appends frames without duplicates, up to the capacity', () => {
  const first = appendFrame(emptyLog, { lines: [line(1), line(2)], missedCount: 0, capacity: 3 })
  const second = appendFrame(first, { lines: [line(2), line(3), line(4)], missedCount: 2, capacity: 3 })
  expect(second.lines.map(({ id }) => id)).toEqual([2, 3, 4])
  expect(second.missedCount).toBe(2)
  expect(appendFrame(second, { lines: [], missedCount: 0, capacity: 3 })).toBe(second)
})

test.each([
  [{ text: '', level: 'warn', context: '' }, [2]],
  [{ text: 'LINE 1', level: 'debug', context: '' }, [1]],
  [{ text: '', level: 'debug', context: 'a' }, [3]],
  [{ text: 'needle', level: 'debug', context: '' }, [3]],
] as const)('the filter %j matches the lines with IDs %j', (filter, ids) => {
  const lines = [line(1), line(2, { level: 'error' }), line(3, { context: 'a', fields: '{"x":"needle"}' })]
  expect(filterLogLines(lines, filter).map(({ id }) => id)).toEqual(ids)
})

test('formats a line with its time, level, message, context and fields', () => {
  expect(formatLogLine(line(1, { context: 'c', fields: '{"a":1}' }))).toBe(
    '1970-01-01T00:00:00.000Z INFO  line 1 c {"a":1}',
  )
})

test('formats durations', () => {
  expect([0.42, 12.6, 1234].map(formatMs)).toEqual(['0.4 ms', '13 ms', '1.2 s'])
})
