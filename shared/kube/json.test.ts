import { expect, test } from 'vitest'
import { parseExact } from './json.ts'

test.each([
  ['9007199254740991', 9007199254740991],
  ['9007199254740993', 9007199254740993n],
  ['-9223372036854775808', -9223372036854775808n],
  ['100000000000000000000', 1e20],
  ['0.30000000000000004', 0.30000000000000004],
  ['": 9007199254740993"', ': 9007199254740993'],
])('%s is read and written digit for digit', (text, value) => {
  expect(parseExact(text)).toBe(value)
  const whole = `{"__proto__":${text},"list":[${text},9223372036854775807]}`
  expect(JSON.stringify(parseExact(whole))).toBe(whole)
})

test('what is nested as deep as a server allows is read, whatever numbers stand beside it', () => {
  expect(parseExact(`[9007199254740993,${'['.repeat(9000)}${']'.repeat(9000)}]`)).toHaveLength(2)
})
