import { describe, expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { addressWarnings } from './addresses.ts'
import { podWarnings } from './kinds.ts'

const asJsonObject = (value: object): JsonObject => value as unknown as JsonObject
const podSpec = { topologySpreadConstraints: [{ topologyKey: 'zone' }] }
const deployment = (overrides: object = {}): JsonObject =>
  asJsonObject({ metadata: { name: 'd' }, spec: { template: { spec: podSpec }, ...overrides } })
const nullSelectorWarning =
  '.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod'

// test/cases/admission/own/O16.yaml verifies these messages against a real API server.
describe('podWarnings', () => {
  it.each([
    [
      'a pod',
      { kind: '/Pod', object: asJsonObject({ spec: podSpec }), old: null },
      [`spec${nullSelectorWarning}`],
    ],
    [
      'an update of a pod',
      { kind: '/Pod', object: asJsonObject({ spec: podSpec }), old: asJsonObject({}) },
      [],
    ],
    [
      'a deployment',
      { kind: 'apps/Deployment', object: deployment(), old: null },
      [`spec.template.spec${nullSelectorWarning}`],
    ],
    ['an unchanged deployment', { kind: 'apps/Deployment', object: deployment(), old: deployment() }, []],
    [
      'a deployment changed outside its template',
      { kind: 'apps/Deployment', object: deployment({ replicas: 2 }), old: deployment() },
      [`spec.template.spec${nullSelectorWarning}`],
    ],
    ['a kind without pods', { kind: '/ConfigMap', object: deployment(), old: null }, []],
    ['a malformed pod', { kind: '/Pod', object: asJsonObject({ spec: [1], metadata: 'x' }), old: null }, []],
    [
      'a kind named after an Object.prototype member',
      { kind: 'constructor', object: asJsonObject({}), old: null },
      [],
    ],
  ])('returns the API server’s warnings for %s', (_name, input, expected) => {
    const warnings = podWarnings({ ...input, minor: 36 }).filter(
      warning => !warning.startsWith('metadata.name'),
    )
    expect(warnings).toEqual(expected)
  })
})

describe('addressWarnings', () => {
  it.each([
    ['10.0.0.1', []],
    ['010.0.0.1', ['a: non-standard IP address "010.0.0.1" is invalid: use "10.0.0.1"']],
    ['::ffff:1.2.3.4', ['a: non-standard IP address "::ffff:1.2.3.4" is invalid: use "1.2.3.4"']],
    ['FD00::1', ['a: IPv6 address "FD00::1" should be in RFC 5952 canonical format ("fd00::1")']],
    ['fd00::1', []],
    ['not-an-ip', []],
  ])('warns about %s only if it is a non-canonical IP address', (text, expected) => {
    expect(addressWarnings(text, 'a')).toEqual(expected)
  })
})
