import { expect, test } from 'vitest'
import type { Cell, Row } from '#shared/ipc/index.ts'
import { csvHeader, csvRow } from './copy.ts'

const row = (...cells: Cell[]): Row => ({
  key: 'k',
  context: 'c',
  namespace: '',
  name: 'n',
  uid: '',
  cells,
  created: 0,
  deleting: false,
  changedAt: 0,
})
const columns = [
  { name: 'Name', description: '', type: 'string', priority: 0 },
  { name: 'Age', description: '', type: 'date', priority: 0 },
] as const

test('uses RFC 4180 quoting, CRLF and ISO timestamps', () => {
  expect(formatCsv(columns, [row('a,"b"\nc', Date.parse('2026-01-02T03:04:05Z'))])).toBe(
    'Name,Age\r\n"a,""b""\nc",2026-01-02T03:04:05.000Z\r\n',
  )
})

test.each(['=1+1', '+1', '-1', '@x', '\tx', '\rx', '\nx', '＝1+1'])(
  'escapes the spreadsheet formula %j',
  text => {
    expect(formatCsv(columns, [row(text, null)])).toBe(`Name,Age\r\n"'${text}",\r\n`)
  },
)

test('quotes values that contain a semicolon', () => {
  expect(formatCsv(columns, [row('a;=1+1', null)])).toBe('Name,Age\r\n"a;=1+1",\r\n')
})

test('does not escape negative numbers', () => {
  const numbers = [{ name: 'Size', description: '', type: 'integer', priority: 0 }] as const
  expect(formatCsv(numbers, [row(-3)])).toBe('Size\r\n-3\r\n')
})

function formatCsv(columns: Parameters<typeof csvHeader>[0], rows: readonly Row[]): string {
  return csvHeader(columns) + rows.map(row => csvRow(columns, row)).join('')
}
