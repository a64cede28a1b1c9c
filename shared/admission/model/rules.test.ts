import { describe, expect, it } from 'vitest'
import { buildRuleMatrix, describeResources, describeRules } from './format.ts'
import { describePattern, expandRule, type Rule, readRules, resourceMatches, ruleMatches } from './rules.ts'

const rule = (resources: string[], overrides: Partial<Rule> = {}): Rule => ({
  operations: ['CREATE'],
  apiGroups: [''],
  apiVersions: ['v1'],
  resources,
  resourceNames: [],
  scope: '*',
  ...overrides,
})

describe('resource patterns', () => {
  it.each([
    ['pods', 'pods', '', true],
    ['pods', 'pods', 'exec', false],
    ['pods/*', 'pods', '', true],
    ['pods/*', 'pods', 'exec', true],
    ['pods/*', 'services', '', false],
    ['*', 'pods', '', true],
    ['*', 'pods', 'ephemeralcontainers', false],
    ['*/scale', 'deployments', 'scale', true],
    ['*/scale', 'deployments', '', false],
    ['*/*', 'pods', '', true],
    ['*/*', 'pods', 'exec', true],
    ['pods/exec', 'pods', 'exec', true],
    ['pods/exec', 'pods', '', false],
  ])('resourceMatches(%j, %j, %j) returns %s', (pattern, resource, subresource, matches) => {
    expect(resourceMatches(pattern, resource, subresource)).toBe(matches)
  })

  it('describes wildcard patterns', () => {
    expect(['pods', 'pods/*', '*', '*/*', '*/scale', 'pods/exec'].map(describePattern)).toEqual([
      '',
      'pods and all its subresources',
      'all resources, no subresources',
      'all resources and subresources',
      'scale subresource of all resources',
      '',
    ])
  })
})

describe('rule matching', () => {
  const request = {
    operation: 'CREATE',
    group: '',
    version: 'v1',
    resource: 'pods',
    subresource: '',
    namespaced: true,
  }
  it.each([
    ['does not match another operation', rule(['pods'], { operations: ['UPDATE'] }), {}, false],
    ['matches any operation with *', rule(['pods'], { operations: ['*'] }), { operation: 'CONNECT' }, true],
    ['does not match another group', rule(['pods'], { apiGroups: ['apps'] }), {}, false],
    ['does not match another version', rule(['pods'], { apiVersions: ['v2'] }), {}, false],
    [
      'matches any version if the request has none',
      rule(['pods'], { apiVersions: ['v2'] }),
      { version: '' },
      true,
    ],
    ['does not expand globs in groups', rule(['pods'], { apiGroups: ['*.io'] }), { group: 'x.io' }, false],
    ['matches a Pod with scope Namespaced', rule(['*'], { scope: 'Namespaced' }), {}, true],
    ['does not match a Pod with scope Cluster', rule(['*'], { scope: 'Cluster' }), {}, false],
    [
      'does not match a Namespace with scope Namespaced',
      rule(['*'], { scope: 'Namespaced' }),
      { resource: 'namespaces' },
      false,
    ],
    [
      'matches a Namespace with scope Cluster',
      rule(['*'], { scope: 'Cluster' }),
      { resource: 'namespaces' },
      true,
    ],
    ['does not match with an unknown scope', rule(['*'], { scope: 'scopeValue' }), {}, false],
  ])('%s', (_name, testRule, overrides, matches) => {
    expect(ruleMatches(testRule, { ...request, ...overrides })).toBe(matches)
  })
})

describe('describeRules', () => {
  const wildcards = { operations: ['*'], apiGroups: ['*'] }
  it.each([
    [[rule(['pods'], { operations: ['UPDATE', 'CREATE'] })], 'create, update pods'],
    [[rule(['*/*'], wildcards)], 'everything'],
    [[rule(['*/*'], { apiGroups: ['*'] })], 'create everything'],
    [[rule(['*'], wildcards)], 'any operation on all resources (no subresources)'],
    [
      [rule(['*/*'], { apiGroups: ['cert-manager.io', 'acme.cert-manager.io'] })],
      'create everything in cert-manager.io +1',
    ],
    [[rule(['*'], { apiGroups: ['apps'] })], 'create all resources in apps'],
    [[rule(['*/scale'], { apiGroups: ['*'] })], 'create scale of everything'],
    [[rule(['pods/*'])], 'create pods with subresources'],
    [[rule(['pods']), rule(['services', 'configmaps'])], 'create pods, services, configmaps'],
    [[rule(['a', 'b', 'c', 'd', 'e'])], 'create a, b, c +2'],
    [[rule(['pods']), rule(['nodes'], { operations: ['DELETE'] })], 'create pods; delete nodes'],
    [[rule(['configmaps'], { resourceNames: ['a', 'b'] })], 'create configmaps named a, b'],
    [[rule(['pods'], { operations: ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] })], 'any operation on pods'],
    [[], ''],
    [[rule(['pods'], { operations: ['operationsValue'] })], 'operationsValue pods'],
  ])('summarizes rules (case %#)', (rules, expected) => {
    expect(describeRules(rules)).toBe(expected)
  })

  it('lists each resource once', () => {
    expect(describeResources([rule(['pods']), rule(['pods'])])).toBe('pods')
  })
})

it('merges duplicate resources in the rule matrix', () => {
  const matrix = buildRuleMatrix([rule(['pods', 'pods/exec']), rule(['pods'], { operations: ['DELETE'] })])
  // The columns are CREATE, UPDATE, DELETE and CONNECT.
  expect(matrix.map(({ resource, matches }) => [resource, matches])).toEqual([
    ['pods', [true, false, true, false]],
    ['pods/exec', [true, false, false, false]],
  ])
})

it('omits excluded operations from the rule matrix', () => {
  const [row] = buildRuleMatrix([rule(['pods'], { operations: ['*'] })], ['DELETE'])
  expect(row?.matches).toEqual([true, true, false, true])
})

it('expands patterns to served resources', () => {
  const servedResource = (resource: string, ...subresources: string[]) => ({
    group: '',
    version: 'v1',
    resource,
    kind: resource,
    singular: resource,
    shortNames: [],
    categories: [],
    namespaced: true,
    verbs: [],
    preferred: true,
    subresources: subresources.map(name => ({ name, kind: '', verbs: [] })),
  })
  const resources = [servedResource('pods', 'exec', 'status'), servedResource('services', 'status')]
  expect(expandRule(rule(['pods/*']), resources)).toEqual(['pods', 'pods/exec', 'pods/status'])
  expect(expandRule(rule(['*']), resources)).toEqual(['pods', 'services'])
  expect(expandRule(rule(['*/status']), resources)).toEqual(['pods/status', 'services/status'])
})

it.each([null, 'x', 7, [null], [7], [{ operations: 'CREATE', resources: [1, 'pods'] }]])(
  'readRules tolerates the malformed value %j',
  value => {
    expect(() => readRules(value)).not.toThrow()
  },
)
