import { expect, it } from 'vitest'
import { canStop, formatRemotePort, getBrowserUrl, getConnectAddress, isListening } from './format.ts'

it.each([
  ['127.0.0.1', '127.0.0.1:8080'],
  ['::1', '[::1]:8080'],
  ['0.0.0.0', '127.0.0.1:8080'],
])('maps the listen address %s to %s', (address, expected) => {
  expect(getConnectAddress(address, { local: 8080 })).toBe(expected)
})

it('returns a browser URL only for web ports', () => {
  expect(getBrowserUrl('::1', { local: 8443, scheme: 'https' })).toBe('https://[::1]:8443/')
  expect(getBrowserUrl('127.0.0.1', { local: 5432, scheme: '' })).toBeNull()
})

it.each([
  ['80', 8080, '80 (8080)'],
  ['http', 8080, 'http (8080)'],
  ['8080', 8080, '8080'],
  ['http', 0, 'http'],
])('formats port %s with target %s as %s', (requested, remote, expected) => {
  expect(formatRemotePort({ requested, remote })).toBe(expected)
})

it.each([
  ['starting', 0, true, false],
  ['starting', 1, true, true],
  ['open', 1, true, true],
  ['waiting', 1, true, true],
  ['failed', 0, false, false],
  ['failed', 1, true, false],
  ['stopped', 1, false, false],
] as const)(
  'phase %s with startedAt %d: canStop is %s, isListening is %s',
  (phase, startedAt, expectedCanStop, expectedListening) => {
    expect([canStop({ phase, startedAt }), isListening({ phase, startedAt })]).toEqual([
      expectedCanStop,
      expectedListening,
    ])
  },
)
