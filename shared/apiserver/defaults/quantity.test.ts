import { expect, it } from 'vitest'
import { parseQuantity, roundToMilli } from '#shared/quantity/parse.ts'
import { addQuantities, compareQuantities, formatQuantity, type Quantity } from '#shared/quantity/quantity.ts'
import { reportBudget } from '#test/support/budget.ts'

const canonicalize = (text: string) => {
  const quantity = parseQuantity(text)
  return quantity === null ? null : formatQuantity(quantity)
}
const parse = (text: string) => parseQuantity(text)!

it.each([
  ['1000m', '1'],
  ['100m', '100m'],
  ['0.5', '500m'],
  ['1.5Gi', '1536Mi'],
  ['1024Ki', '1Mi'],
  ['1025Ki', '1025Ki'],
  ['128974848', '128974848'],
  ['129e6', '129e6'],
  ['2000000', '2M'],
  ['0.5Ki', '512'],
  ['1023', '1023'],
  ['-0.5Gi', '-512Mi'],
  ['0Mi', '0'],
  ['', null],
  ['1 Gi', null],
  // The API server parses a bare suffix as zero.
  ['Gi', '0'],
  ['1ki', null],
  ['abc', null],
  ['1e', null],
])('canonicalizes %j to %j', (text, expected) => {
  expect(canonicalize(text)).toBe(expected)
})

it.each(['1.500', '+5', '05', '100k'])('keeps the original spelling of %s', text => {
  expect(canonicalize(text)).toBe(text)
})

it('rounds up to 1n and caps binary quantities at the int64 maximum', () => {
  expect(canonicalize('0.0000000001')).toBe('1n')
  expect(canonicalize('16Ei')).toBe('9223372036854775807')
})

it('rounds resource list values up to milli units', () => {
  expect(formatQuantity(roundToMilli(parse('1500u')))).toBe('2m')
  expect(formatQuantity(roundToMilli(parse('-100u')))).toBe('-1m')
  expect(formatQuantity(roundToMilli(parse('1.500')))).toBe('1.500')
})

it('adds and compares quantities with different suffixes', () => {
  expect(formatQuantity(addQuantities(parse('1Gi'), parse('512Mi')) as Quantity)).toBe('1536Mi')
  expect(compareQuantities(parse('1'), parse('1000m'))).toBe(0)
  expect(compareQuantities(parse('1Ki'), parse('1k'))).toBe(1)
})

it('rejects a million digits, and keeps a large exponent', () => {
  const longNumbers = [`1${'0'.repeat(1_000_000)}`, '9'.repeat(1_000_000), `0.${'1'.repeat(1_000_000)}`]
  const startTime = performance.now()
  const results = [...longNumbers, '1e999', '1e9999'].map(canonicalize)
  reportBudget('defaults.long-quantity', performance.now() - startTime, 'ms', 100)
  expect(results).toEqual([null, null, null, '1e999', '1e9999'])
})
