import { expect, it } from 'vitest'
import { LineInput } from './lineInput.ts'

it.each([
  ['Enter sends the line', ['ab', 'c\r'], 'abc\n', 'abc\r\n'],
  ['Backspace stops at the start of the line', ['ab\u007f\u007f\u007f', 'c\r'], 'c\n', 'ab\b \b\b \bc\r\n'],
  ['Ctrl+U clears the line', ['ab\u0015c\r'], 'c\n', 'ab\b \b\b \bc\r\n'],
  ['arrow keys are ignored', ['a', '\u001b[D', 'b\r'], 'ab\n', 'ab\r\n'],
  ['Ctrl+D flushes the line', ['ab\u0004'], 'ab', 'ab'],
])('%s', (_title, keys, input, echo) => {
  const lineInput = new LineInput()
  const results = keys.map(key => lineInput.handleKeys(key))
  expect(results.map(result => result.input).join('')).toBe(input)
  expect(results.map(result => result.echo).join('')).toBe(echo)
  expect(results.some(result => result.isEof)).toBe(false)
})

it('Ctrl+D on an empty line signals EOF', () => {
  const lineInput = new LineInput()
  expect(lineInput.handleKeys('a\r\u0004')).toEqual({ echo: 'a\r\n', input: 'a\n', isEof: true })
})
