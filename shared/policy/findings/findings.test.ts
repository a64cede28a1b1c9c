import { describe, expect, it } from 'vitest'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { findingIds } from '#shared/admission/findings/ids.ts'
import { createSources, getFindings, mutatingPolicyYaml } from '#test/support/findings/builders.ts'
import { cases } from '#test/support/findings/examples.ts'
import {
  apiService,
  boundPolicy,
  crd,
  excludeNamespaces,
  podRules,
  serviceRef,
} from '#test/support/findings/snippets.ts'
import { runChecks } from './runChecks.ts'

const examples = Object.entries(cases).flatMap(([id, value]) =>
  [value].flat().map(item => [id, item] as const),
)

describe('checks', () => {
  it.each(examples)('%s reports its failing example', (id, { failing, failingState }) => {
    const matches = getFindings(failing, failingState).filter(item => item.id === id)
    expect(matches).not.toEqual([])
    for (const item of matches) {
      expect(item.evidence.join('')).not.toBe('')
      expect(item.docs).toBe(`docs/findings.md#${id}`)
    }
  })

  it.each(examples)('%s ignores its passing example', (id, { passing, passingState }) => {
    expect(getFindings(passing, passingState).map(item => item.id)).not.toContain(id)
  })

  it('includes the kind in a type-check warning and describes the failure as only possible', () => {
    const findings = [cases['type-warnings']].flat().flatMap(({ failing }) => getFindings(failing))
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
    ['a Pod webhook', `hook: {${podRules}, ${excludeNamespaces('acme', 'kube-system')}}`],
    [
      'an opt-in injector',
      `mutatingHook: {${podRules}, objectSelector: {matchLabels: {inject: "yes"}}, ${excludeNamespaces('acme', 'kube-system')}}`,
    ],
    ['a bound policy', boundPolicy('{}')],
    [
      'a policy with a parameter',
      `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}\n---\n{apiVersion: example.com/v1, kind: Limit, metadata: {name: l}}`,
    ],
    ['a mutating policy', mutatingPolicyYaml('p', 'b', 'metadata: Object.metadata{labels: {"tier": "a"}}')],
    ['a conversion webhook', crd(`{${serviceRef}, caBundle: good}`)],
    ['an aggregated API', apiService('{service: {namespace: acme, name: hook, port: 443}, caBundle: good}')],
    ['a local API', apiService('{}')],
    ['a cluster without webhooks or policies', '{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}'],
  ])('reports no findings for %s', (_name, yaml) => {
    expect(getFindings(yaml).map(({ id, evidence }) => [id, evidence])).toEqual([])
  })
})

it('does not mention webhooks in the fix for an APIService', () => {
  const apiService =
    '{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.acme.io}, spec: {service: {namespace: acme, name: hook}}}'
  const finding = getFindings(apiService, { endpoints: [false] }).find(({ id }) => id === 'service-not-ready')
  expect(finding?.fix.description).toContain('APIService')
  expect(`${finding?.impact} ${finding?.fix.description}`).not.toMatch(/webhook|failurePolicy/)
})

it('deduplicates notes for same-named kinds in two API groups', () => {
  const gap = { engine: 'kyverno', kind: 'PolicyException', reason: 'Loading.' } as const
  const sources = createSources('')
  const engines = {
    ...readEngines({ servedApis: sources.servedApis, objects: () => ({ state: 'notServed' }) }),
    gaps: [gap, gap],
  }
  expect(runChecks({ ...sources, engines }).notes).toEqual([
    'PolicyException objects were not fully checked. Loading.',
  ])
})
