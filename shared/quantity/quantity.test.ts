import { describe, expect, it } from 'vitest'
import {
  addQuantities,
  asInt64,
  compareQuantities,
  formatQuantity,
  parseExactQuantity,
  type Quantity,
} from './quantity.ts'

function quantity(text: string): Quantity {
  const parsed = parseExactQuantity(text)
  if (typeof parsed === 'string') throw new Error(parsed)
  return parsed
}

describe('quantities', () => {
  it.each([
    ['1.5Gi', '1536Mi'],
    ['1000m', '1'],
    ['0.5', '500m'],
    ['1e3', '1e3'],
    ['0.0000000001', '1n'],
    ['1024Ki', '1Mi'],
    ['99999999999999999999Gi', '9223372036854775807'],
    ['-0', '0'],
  ])('%s is printed as %s', (text, printed) => {
    expect(formatQuantity(quantity(text))).toBe(printed)
  })

  it.each(['', ' 1', '1.2.3', '1 Gi', '1K', '1e', '0x1', '1e99999999999999999999'])('rejects %j', text => {
    expect(parseExactQuantity(text)).toBeTypeOf('string')
  })

  it.each(['.', '+', 'Gi'])('parses %j as zero, like the API server', text => {
    const parsed = parseExactQuantity(text)
    expect((parsed as Quantity).unscaled).toBe(0n)
  })

  it('compares extreme exponents without expanding them', () => {
    expect(compareQuantities(quantity('1e999999999'), quantity('1e999999998'))).toBe(1)
    expect(compareQuantities(quantity('-1e999999999'), quantity('1'))).toBe(-1)
    expect(compareQuantities(quantity('1000m'), quantity('1'))).toBe(0)
  })

  it('rejects adding quantities with very different exponents', () => {
    expect(addQuantities(quantity('1e999999999'), quantity('1'))).toBeTypeOf('string')
  })

  it('does not convert fractional, out-of-range or arbitrary-precision values to int64', () => {
    expect(asInt64(quantity('50k'))).toBe(50_000n)
    expect(asInt64(quantity('1500m'))).toBeNull()
    expect(asInt64(quantity('10E'))).toBeNull()
    expect(asInt64(quantity('1.5Gi'))).toBeNull()
  })
})
