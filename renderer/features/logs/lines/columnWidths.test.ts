import { expect, it } from 'vitest'
import type { LogEntry } from '#shared/ipc/index.ts'
import { computeColumnWidths } from './columnWidths.ts'

const line = (fields: Record<string, string> | null): LogEntry => ({
  type: 'line',
  seq: 1,
  source: 0,
  time: '',
  text: '',
  spans: [],
  level: null,
  fields,
  truncatedLength: 0,
  isMatch: false,
  isContext: false,
})

it.each([
  ['fit the widest text', ['msg'], [line({ msg: 'a'.repeat(20) }), line({ msg: 'b' })], [], [22]],
  ['fit their header', ['request.method'], [line({})], [], [16]],
  ['have a minimum and a maximum width', ['a', 'b'], [line({ b: 'x'.repeat(1000) })], [], [6, 60]],
  ['never shrink', ['msg'], [line({ msg: 'short' })], [33], [33]],
  ['ignore lines without fields', ['msg'], [line(null)], [], [6]],
])('columns %s', (_rule, columns, entries, previous, widths) => {
  expect(computeColumnWidths(columns, entries, previous)).toEqual(widths)
})
