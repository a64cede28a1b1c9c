import { expect, it } from 'vitest'
import { readCustomKind } from './crd.ts'

const createCrd = (...versions: readonly object[]) => ({
  spec: { group: 'g.example.com', names: { kind: 'Thing' }, versions },
})
const version = (name: string, overrides: object = {}) => ({ name, served: true, ...overrides })
const deprecatedVersion = (overrides: object = {}) => version('v1beta1', { deprecated: true, ...overrides })
const getWarning = (...versions: readonly object[]) =>
  readCustomKind(createCrd(...versions), 'v1beta1')?.deprecationWarning

it.each([
  ['returns no warning for a version that is not deprecated', [version('v1beta1')], null],
  [
    'uses a custom deprecationWarning',
    [deprecatedVersion({ deprecationWarning: 'migrate to v1' })],
    'migrate to v1',
  ],
  [
    'suggests no replacement if there is no other version',
    [deprecatedVersion()],
    'g.example.com/v1beta1 Thing is deprecated',
  ],
  [
    'suggests the served version with the highest priority',
    [
      version('v1beta2'),
      deprecatedVersion(),
      version('v2alpha1'),
      version('v1'),
      version('v2', { served: false }),
    ],
    'g.example.com/v1beta1 Thing is deprecated; use g.example.com/v1 Thing',
  ],
  [
    'does not suggest an older or deprecated version',
    [version('v1alpha7'), deprecatedVersion(), version('v2beta1', { deprecated: true }), version('other')],
    'g.example.com/v1beta1 Thing is deprecated',
  ],
])('%s', (_, versions, expected) => {
  expect(getWarning(...versions)).toBe(expected)
})
