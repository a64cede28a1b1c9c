import { describe, expect, test } from 'vitest'
import { formatAge, parseAge, parseAgo, quantityToNumber } from './index.ts'

const second = 1000
const minute = 60 * second
const hour = 60 * minute
const day = 24 * hour

// Pairs from k8s.io/apimachinery/pkg/util/duration/duration_test.go.
describe('kubectl age format', () => {
  test.each([
    [-5 * second, '<invalid>'],
    [-1 * second, '0s'],
    [0, '0s'],
    [119 * second, '119s'],
    [120 * second, '2m'],
    [9 * minute + 59 * second, '9m59s'],
    [10 * minute, '10m'],
    [179 * minute, '179m'],
    [3 * hour, '3h'],
    [7 * hour + 59 * minute, '7h59m'],
    [8 * hour, '8h'],
    [47 * hour, '47h'],
    [2 * day, '2d'],
    [2 * day + 4 * hour, '2d4h'],
    [7 * day + 23 * hour, '7d23h'],
    [8 * day, '8d'],
    [729 * day, '729d'],
    [730 * day, '2y'],
    [765 * day, '2y35d'],
    [8 * 365 * day + 364 * day, '8y'],
  ])('formats %i ms as %s', (milliseconds, text) => {
    expect(formatAge(milliseconds)).toBe(text)
  })

  test.each([
    ['5d3h', 5 * day + 3 * hour],
    ['0s', 0],
    ['2y35d', 765 * day],
    ['119s', 119 * second],
    ['<unknown>', null],
    ['<invalid>', null],
    ['', null],
    ['5', null],
    ['5m3', null],
    ['3d5y', null],
  ])('parseAge(%j) returns %s', (text, milliseconds) => {
    expect(parseAge(text)).toBe(milliseconds)
  })

  test('round-trips formatted ages', () => {
    for (let age = 0; age < 3000 * day; age = age * 1.07 + 997) {
      const text = formatAge(age)
      expect(formatAge(parseAge(text) ?? Number.NaN)).toBe(text)
    }
  })

  test.each([
    ['3 (5m ago)', { prefix: '3 (', ageMs: 5 * minute, suffix: ' ago)' }],
    ['12 (2d4h ago)', { prefix: '12 (', ageMs: 52 * hour, suffix: ' ago)' }],
    ['5m ago', { prefix: '', ageMs: 5 * minute, suffix: ' ago' }],
    ['0', null],
    ['long ago', null],
    ['x (ago)', null],
  ])('parseAgo(%j) returns %j', (text, parts) => {
    expect(parseAgo(text)).toEqual(parts)
  })
})

test.each([
  ['500m', 0.5],
  ['1Gi', 2 ** 30],
  ['1.5k', 1500],
  ['1e3', 1000],
  ['7', 7],
  ['10E', 1e19],
  ['1mi', null],
  ['x', null],
  ['', null],
])('parses the quantity %j as %s', (text, value) => {
  expect(quantityToNumber(text)).toBe(value)
})
