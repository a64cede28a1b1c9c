import { expect, test } from 'vitest'
import { parseJsonExact } from './json.ts'

test.each([
  ['9007199254740991', 9007199254740991],
  ['9007199254740993', 9007199254740993n],
  ['-9223372036854775808', -9223372036854775808n],
  ['100000000000000000000', 1e20],
  ['0.30000000000000004', 0.30000000000000004],
  ['": 9007199254740993"', ': 9007199254740993'],
])('round-trips %s without losing precision', (text, value) => {
  expect(parseJsonExact(text)).toBe(value)
  const json = `{"__proto__":${text},"list":[${text},9223372036854775807]}`
  expect(JSON.stringify(parseJsonExact(json))).toBe(json)
})

test('parses deeply nested JSON that also contains a large integer', () => {
  expect(parseJsonExact(`[9007199254740993,${'['.repeat(9000)}${']'.repeat(9000)}]`)).toHaveLength(2)
})
