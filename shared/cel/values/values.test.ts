import { describe, expect, it } from 'vitest'
import { ConcatList, insertEntry, MutableList } from './containers.ts'
import { describeValue } from './describe.ts'
import { compareStrings, equal } from './equality.ts'
import { fromJson } from './json.ts'
import { printDouble } from './numbers.ts'
import { formatValue } from './show.ts'
import { formatCelDuration, formatTimestamp, parseDuration, parseTimestamp } from './time.ts'
import { CelError, ListValue, MapValue, TimestampValue, UintValue } from './value.ts'

describe('equality', () => {
  it.each([
    [1n, 1, true],
    [1n, new UintValue(1n), true],
    [1, new UintValue(2n), false],
    [Number.NaN, Number.NaN, false],
    [9223372036854775807n, 2 ** 63, true],
    ['1', 1n, false],
    [null, false, false],
  ])('evaluates %s == %s as %s', (value, other, expected) => {
    expect(equal(value, other)).toBe(expected)
  })

  it('compares lists and maps deeply', () => {
    expect(equal(fromJson({ a: [1, { b: null }] }), fromJson({ a: [1, { b: null }] }))).toBe(true)
    expect(equal(fromJson([1, 2]), fromJson([2, 1]))).toBe(false)
  })

  it('orders strings by code point', () => {
    expect(compareStrings('\uffff', '😀')).toBe(-1)
  })
})

describe('number and time formatting', () => {
  it.each([
    [1, '1'],
    [1e6, '1e+06'],
    [123456.5, '123456.5'],
    [1e-5, '1e-05'],
    [-0, '-0'],
    [Number.POSITIVE_INFINITY, '+Inf'],
  ])('formats %s as %s', (value, text) => {
    expect(printDouble(value)).toBe(text)
  })

  it.each([
    ['1h30m', '5400s'],
    ['-1.5s', '-1.5s'],
    ['1ns', '0.000000001s'],
    ['1d', 'invalid'],
    ['2562047h47m16.854775808s', 'invalid'],
  ])('parses the duration %s as %j', (text, expected) => {
    const parsed = parseDuration(text)
    expect(parsed === null ? 'invalid' : formatCelDuration(parsed)).toBe(expected)
  })

  it.each([
    ['2026-01-02T03:04:05.5Z', '2026-01-02T03:04:05.5Z'],
    ['2026-01-02T03:04:05+02:00', '2026-01-02T03:04:05+02:00'],
    ['2026-02-30T00:00:00Z', 'invalid'],
    ['2026-01-02', 'invalid'],
    ['0000-12-31T23:59:59Z', 'timestamp overflow'],
  ])('parses the timestamp %s as %j', (text, expected) => {
    const parsed = parseTimestamp(text)
    const actual =
      parsed === null ? 'invalid' : parsed instanceof CelError ? parsed.message : formatTimestamp(parsed)
    expect(actual).toBe(expected)
  })

  it('formats values like API server messages', () => {
    const timestamp = new TimestampValue(1_767_323_045_000_000_000n)
    expect(formatValue(timestamp)).toBe('2026-01-02 03:04:05 +0000 UTC')
    expect(formatValue(new Uint8Array([97, 98]))).toBe('[97 98]')
  })
})

describe('lists and maps', () => {
  const list = (values: readonly unknown[]): ListValue => {
    const value = fromJson(values)
    if (value instanceof ListValue) return value
    throw new Error('expected a list')
  }

  it('iterates over nested concatenated lists in order', () => {
    const joined = new ConcatList(new ConcatList(list([1, 2]), list([3])), list([4]))
    expect([...joined]).toEqual([1n, 2n, 3n, 4n])
  })

  it('rejects lists over the size limit', () => {
    let doubled: ListValue | CelError = list([1, 2, 3, 4])
    for (let count = 0; count < 40 && doubled instanceof ListValue; count++) doubled = doubled.concat(doubled)
    expect(doubled).toBeInstanceOf(CelError)
  })

  it('appends to a mutable list in place', () => {
    const mutable = new MutableList()
    expect(mutable.concat(list([1]))).toBe(mutable)
    expect(mutable.size).toBe(1)
  })

  it('looks up numeric keys across types', () => {
    const map = fromJson({})
    if (!(map instanceof MapValue)) throw new Error('expected a map')
    const value = insertEntry(map, 1n, 'int')
    if (value instanceof CelError) throw new Error(value.message)
    expect(value.get(1)).toBe('int')
    expect(value.get(new UintValue(1n))).toBe('int')
    expect(insertEntry(value, 1, 'duplicate')).toMatchObject({
      message: 'insert failed: key 1 already exists',
    })
  })

  it('truncates long value previews', () => {
    expect(describeValue(fromJson({ a: 'x', b: [1, 2, 3, 4, 5, 6] }))).toBe(
      '{"a": "x", "b": [1, 2, 3, 4, 5, … 6 in all]}',
    )
    expect([...describeValue('x'.repeat(500))].length).toBe(60)
  })
})
