import { describe, expect, it } from 'vitest'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { findingIds } from '#shared/admission/findings/ids.ts'
import { found, sourcesOf, writer } from '#test/support/findings/builders.ts'
import {
  apiService,
  boundPolicy,
  cases,
  definition,
  named,
  outside,
  pods,
} from '#test/support/findings/examples.ts'
import { findings } from './find.ts'

const examples = Object.entries(cases).flatMap(([id, value]) =>
  [value].flat().map(each => [id, each] as const),
)

describe('checks', () => {
  it.each(examples)('%s reports its failing example', (id, { fires, around }) => {
    const hit = found(fires, around).filter(each => each.id === id)
    expect(hit).not.toEqual([])
    for (const each of hit) {
      expect(each.evidence.join('')).not.toBe('')
      expect(each.docs).toBe(`docs/findings.md#${id}`)
    }
  })

  it.each(examples)('%s ignores its passing example', (id, { quiet, quietAround }) => {
    expect(found(quiet, quietAround).map(each => each.id)).not.toContain(id)
  })

  it('names the kind of a type-check warning and does not claim that the expression fails', () => {
    const findings = [cases['type-warnings']].flat().flatMap(({ fires }) => found(fires))
    expect(findings.find(({ id }) => id === 'type-warnings')?.evidence).toEqual([
      expect.stringContaining('may fail at run time unless a guard'),
      "spec.validations[0].expression: undefined field 'x' (v1 ConfigMap)",
    ])
  })

  it('has an example for every check', () => {
    expect(Object.keys(cases).sort()).toEqual([...findingIds].sort())
  })
})

describe('a healthy configuration', () => {
  it.each([
    ['webhooks', `hook: {}\n---\nmutatingHook: {}`],
    ['a Pod webhook', `hook: {${pods}, ${outside('acme', 'kube-system')}}`],
    [
      'an opt-in injector',
      `mutatingHook: {${pods}, objectSelector: {matchLabels: {inject: "yes"}}, ${outside('acme', 'kube-system')}}`,
    ],
    ['policy', boundPolicy('{}')],
    [
      'a policy with a parameter',
      `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}\n---\n{apiVersion: example.com/v1, kind: Limit, metadata: {name: l}}`,
    ],
    ['a mutating policy', writer('p', 'b', 'metadata: Object.metadata{labels: {"tier": "a"}}')],
    ['a conversion', definition(`{${named}, caBundle: good}`)],
    ['an aggregated API', apiService('{service: {namespace: acme, name: hook, port: 443}, caBundle: good}')],
    ['a local API', apiService('{}')],
    ['nothing', '{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}'],
  ])('%s yields no finding', (_what, yaml) => {
    expect(found(yaml).map(({ id, evidence }) => [id, evidence])).toEqual([])
  })
})

it('gives an APIService no advice about webhooks', () => {
  const apiService =
    '{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.acme.io}, spec: {service: {namespace: acme, name: hook}}}'
  const finding = found(apiService, { endpoints: [false] }).find(({ id }) => id === 'service-not-ready')
  expect(finding?.fix.words).toContain('APIService')
  expect(`${finding?.why} ${finding?.fix.words}`).not.toMatch(/webhook|failurePolicy/)
})

it('states a note once when two API groups have a kind of the same name', () => {
  const gap = { engine: 'kyverno', kind: 'PolicyException', reason: 'Loading.' } as const
  const sources = sourcesOf('')
  const engines = {
    ...readEngines({ served: sources.served, objects: () => ({ state: 'notServed' }) }),
    gaps: [gap, gap],
  }
  expect(findings({ ...sources, engines }).notes).toEqual([
    'PolicyException objects were not fully checked. Loading.',
  ])
})
