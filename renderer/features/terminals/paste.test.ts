import { expect, it } from 'vitest'
import { getPasteWarning, preparePaste } from './paste.ts'

it.each(['kubectl get pods', 'a\tb', 'ü 한글 👩‍👩‍👧'])(
  'does not warn about a single plain line: %j',
  text => {
    expect(getPasteWarning(text)).toBeNull()
  },
)

it.each([
  ['rm -rf /tmp/x\n', 1, 0],
  ['a\r\nb\rc', 3, 0],
  ['a\u001b[201~b', 1, 1],
  ['a\u202eb\u200b', 1, 2],
  ['a\u0003', 1, 1],
])('warns about %j', (text, lineCount, hiddenCount) => {
  expect(getPasteWarning(text)).toEqual({ text, lineCount, hasNewline: /[\r\n]/.test(text), hiddenCount })
})

it('converts newlines to carriage returns and strips control characters', () => {
  const text = 'a\r\nb\u001b[201~;rm\n\u0003'
  expect(preparePaste(text, { isBracketed: true, joinLines: false })).toBe(
    '\u001b[200~a\rb[201~;rm\r\u001b[201~',
  )
  expect(preparePaste(text, { isBracketed: false, joinLines: false })).toBe('a\rb[201~;rm\r')
})

it('removes all newlines when pasting as one line', () => {
  expect(preparePaste('  a \\\n\n   b\r\n', { isBracketed: false, joinLines: true })).toBe('a \\ b')
})
