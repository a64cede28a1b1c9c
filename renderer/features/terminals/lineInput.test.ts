import { expect, it } from 'vitest'
import { LineInput } from './lineInput.ts'

it.each([
  ['Enter sends the line', ['ab', 'c\r'], 'abc\n', 'abc\r\n'],
  ['Backspace stops at the start of the line', ['ab\u007f\u007f\u007f', 'c\r'], 'c\n', 'ab\b \b\b \bc\r\n'],
  ['Ctrl+U clears the line', ['ab\u0015c\r'], 'c\n', 'ab\b \b\b \bc\r\n'],
  ['arrow keys are ignored', ['a', '\u001b[D', 'b\r'], 'ab\n', 'ab\r\n'],
  ['Ctrl+D flushes the line', ['ab\u0004'], 'ab', 'ab'],
])('%s', (_rule, keys, input, echo) => {
  const line = new LineInput()
  const steps = keys.map(key => line.type(key))
  expect(steps.map(step => step.input).join('')).toBe(input)
  expect(steps.map(step => step.echo).join('')).toBe(echo)
  expect(steps.some(step => step.isEof)).toBe(false)
})

it('Ctrl+D on an empty line signals EOF', () => {
  const line = new LineInput()
  expect(line.type('a\r\u0004')).toEqual({ echo: 'a\r\n', input: 'a\n', isEof: true })
})
