import { describe, expect, test } from 'vitest'
import { formatShare, formatUsage, formatUsageWithUnit } from './format.ts'
import { buildSparklinePath, toUsageDisplay } from './usageDisplay.ts'

test.each([
  ['cpu', 0, '0'],
  ['cpu', 0.4, '1m'],
  ['cpu', 250, '250m'],
  ['cpu', 12.001, '13m'],
  ['cpu', 7.0000000001, '7m'],
  ['cpu', 1250, '1.25'],
  ['cpu', 16_000, '16'],
  ['memory', 512, '512'],
  ['memory', 300 * 1024, '300Ki'],
  ['memory', 345.4 * 2 ** 20, '345Mi'],
  ['memory', 1.25 * 2 ** 30, '1.25Gi'],
  ['memory', 3 * 2 ** 50, '3Pi'],
] as const)('formats %s value %d as %s', (unit, value, text) => {
  expect(formatUsage(unit, value)).toBe(text)
})

test('adds a unit to values in cores and shows small percentages as <1%', () => {
  expect([
    formatUsageWithUnit('cpu', 1000),
    formatUsageWithUnit('cpu', 1500),
    formatUsageWithUnit('cpu', 20),
  ]).toEqual(['1 core', '1.5 cores', '20m'])
  expect([formatShare(1, 1000), formatShare(500, 1000), formatShare(1, 0)]).toEqual(['<1%', '50%', ''])
})

describe('toUsageDisplay', () => {
  test('compares usage with the limit and marks the request', () => {
    expect(toUsageDisplay('cpu', { used: 90, requests: 50, limits: 100 })).toEqual({
      text: '90m',
      fraction: 0.9,
      requestMarker: 0.5,
      level: 'warning',
      description: '90m used, 50m requested (180%), limit 100m (90%)',
    })
  })

  test('compares usage with the request and never warns if there is no limit', () => {
    const display = toUsageDisplay('memory', { used: 4096, requests: 1024, limits: null })
    expect([display.fraction, display.requestMarker, display.level]).toEqual([1, null, 'plain'])
  })

  test('reports missing metrics', () => {
    expect(toUsageDisplay('cpu', { used: null, requests: null, limits: null })).toMatchObject({
      text: '',
      fraction: null,
      description: 'no metrics, resource request and limit are not set or unknown',
    })
  })
})

test('draws a sparkline from at least two points, with gaps for missing values', () => {
  expect(buildSparklinePath([])).toBe('')
  expect(buildSparklinePath([null, 3, null])).toBe('')
  expect(buildSparklinePath([0, 10, null, 10])).toBe('M0 13L14.7 1M44 1')
  expect(buildSparklinePath([0, 0])).toBe('M0 13L44 13')
})
