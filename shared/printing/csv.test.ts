import { expect, test } from 'vitest'
import { csvLine } from './csv.ts'

test.each(['=1', '+1', '-1', '@x', '＝1', '＋1', '－1', '＠x', '\tx', '\rx', '\nx'])(
  'escapes the formula %j',
  text => expect(csvLine([text])).toBe(`"'${text}"\r\n`),
)

test('quotes separators and leaves numbers alone', () => {
  expect(csvLine(['a;=1', 'a\t=1', 'a,"b"', 'a', '', -3])).toBe('"a;=1","a\t=1","a,""b""",a,,-3\r\n')
})

test('replaces escape and bidirectional characters with placeholders', () => {
  expect(csvLine(['\x1b[2J', 'a,\u202e'])).toBe('⟨U+001B⟩[2J,"a,⟨U+202E⟩"\r\n')
})
