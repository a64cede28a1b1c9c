import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  forbiddenList,
  loadedList,
  namespace,
  policy,
  servedApis,
} from '#test/support/admission/cluster.ts'
import { buildPolicyInventory, type PolicySnapshot } from './policyInventory.ts'

const configMap = (ns: string, name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: ns },
})

function buildInventory(
  overrides: Partial<PolicySnapshot> & { policyObjects?: KubeObject[]; bindingObjects?: KubeObject[] },
) {
  const { policyObjects = [], bindingObjects = [], ...rest } = overrides
  return buildPolicyInventory({
    policies: { validating: loadedList(...policyObjects), mutating: loadedList() },
    bindings: { validating: loadedList(...bindingObjects), mutating: loadedList() },
    namespaces: loadedList(
      namespace('shop', { team: 'shop' }),
      namespace('pay', { team: 'pay' }),
      namespace('kube-system'),
    ),
    servedApis,
    parameters: () => loadedList(),
    ...rest,
  })
}
const problemIds = (problems: readonly { id: string }[] | undefined) => problems?.map(item => item.id)
const teamSelector = (...values: string[]) => ({
  matchExpressions: [{ key: 'team', operator: 'In', values }],
})
const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }

describe('policy bindings', () => {
  it('links bindings to policies by exact name', () => {
    const { policies, bindings } = buildInventory({
      policyObjects: [policy('p'), policy('p2')],
      bindingObjects: [binding('a', 'p'), binding('b', 'p')],
    })
    expect(policies[0]?.bindings).toEqual(['validating/a', 'validating/b'])
    expect(bindings[0]?.policy).toBe('validating/p')
    expect(problemIds(policies[1]?.problems)).toEqual(['policy-not-bound'])
  })

  it("ignores the binding's selector if the parameter kind is not served", () => {
    const { bindings } = buildInventory({
      policyObjects: [policy('p', { paramKind: { apiVersion: 'missing.example.com/v1', kind: 'Missing' } })],
      bindingObjects: [
        binding('a', 'p', {
          paramRef: { name: 'a' },
          matchResources: { namespaceSelector: teamSelector('shop') },
        }),
      ],
    })
    expect(bindings[0]?.matchScope?.isAllNamespaces).toBe(true)
  })

  it('does not report a policy as unbound if bindings are unreadable', () => {
    const { policies, sources } = buildInventory({
      policyObjects: [policy('p')],
      bindings: { validating: forbiddenList, mutating: loadedList() },
    })
    expect(problemIds(policies[0]?.problems)).toEqual(['unchecked'])
    expect(sources.find(item => item.kind === 'ValidatingAdmissionPolicyBinding')).toMatchObject({
      state: 'unreadable',
    })
  })

  it('reports no problems while bindings are loading', () => {
    const { policies } = buildInventory({
      policyObjects: [policy('p')],
      bindings: { validating: { state: 'loading' }, mutating: loadedList() },
    })
    expect(policies[0]?.problems).toEqual([])
  })

  it('reports a missing policy, unless policies are unreadable', () => {
    expect(
      problemIds(buildInventory({ bindingObjects: [binding('a', 'missing')] }).bindings[0]?.problems),
    ).toEqual(['binding-without-policy'])
    const unreadable = buildInventory({
      bindingObjects: [binding('a', 'missing')],
      policies: { validating: forbiddenList, mutating: loadedList() },
    })
    expect(problemIds(unreadable.bindings[0]?.problems)).toEqual(['unchecked'])
  })

  it('does not link a validating binding to a mutating policy', () => {
    const mutating = { ...policy('p'), kind: 'MutatingAdmissionPolicy' }
    const { bindings } = buildInventory({
      bindingObjects: [binding('a', 'p')],
      policies: { validating: loadedList(), mutating: loadedList(mutating) },
    })
    expect(bindings[0]?.policy).toBeNull()
  })
})

describe("a binding's reach (the namespaces and resources it applies to)", () => {
  it('is the intersection of policy and binding', () => {
    const constrained = policy('p', {
      matchConstraints: {
        namespaceSelector: teamSelector('shop', 'pay'),
        resourceRules: [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
      },
    })
    const { bindings } = buildInventory({
      policyObjects: [constrained],
      bindingObjects: [
        binding('a', 'p', { matchResources: { namespaceSelector: teamSelector('pay', 'x') } }),
        binding('b', 'p'),
      ],
    })
    expect(bindings[0]?.matchScope).toMatchObject({
      namespaces: ['pay'],
      isAllNamespaces: false,
      scopeSummary: 'namespaces with team in (shop, pay), limited to namespaces with team in (pay, x)',
      currentSummary: '1 namespace',
    })
    expect(bindings[1]?.matchScope?.namespaces).toEqual(['pay', 'shop'])
    expect(bindings[0]?.scopeSummary).toBe('namespaces with team in (pay, x)')
    expect(bindings[1]?.scopeSummary).toBe('everything the policy matches')
  })

  it('is reported as a problem if no namespace matches', () => {
    const { bindings } = buildInventory({
      policyObjects: [policy('p')],
      bindingObjects: [binding('a', 'p', { matchResources: { namespaceSelector: teamSelector('unused') } })],
    })
    expect(problemIds(bindings[0]?.problems)).toEqual(['reaches-nothing'])
  })

  it('has no namespaces for cluster-scoped kinds', () => {
    const clusterRolePolicy = policy('p', {
      matchConstraints: {
        resourceRules: [
          {
            operations: ['*'],
            apiGroups: ['rbac.authorization.k8s.io'],
            apiVersions: ['v1'],
            resources: ['clusterroles'],
          },
        ],
      },
    })
    const { bindings } = buildInventory({
      policyObjects: [clusterRolePolicy],
      bindingObjects: [binding('a', 'p', { matchResources: { namespaceSelector: teamSelector('shop') } })],
    })
    expect(bindings[0]?.matchScope).toMatchObject({
      namespaces: null,
      currentSummary: 'cluster-scoped objects',
    })
    expect(bindings[0]?.problems).toEqual([])
  })

  it('is unknown if namespaces are unreadable', () => {
    const { bindings } = buildInventory({
      policyObjects: [policy('p')],
      bindingObjects: [binding('a', 'p')],
      namespaces: forbiddenList,
    })
    expect(bindings[0]?.matchScope?.currentSummary).toBe('namespaces unknown')
    expect(bindings[0]?.matchScope?.namespaces).toBeNull()
  })
})

describe('parameters', () => {
  const resolveParams = (
    spec: object,
    paramRef: object,
    parameters: PolicySnapshot['parameters'] = () => loadedList(),
  ) => {
    const result = buildInventory({
      policyObjects: [policy('p', { paramKind, ...spec })],
      bindingObjects: [binding('a', 'p', { paramRef: { parameterNotFoundAction: 'Deny', ...paramRef } })],
      parameters,
    })
    return { entry: result.bindings[0], params: result.bindings[0]?.params }
  }

  it.each([
    [
      'parameterNotFoundAction Deny and failurePolicy Fail',
      {},
      {},
      'high',
      'denied, regardless of validationActions',
    ],
    [
      'parameterNotFoundAction Deny and failurePolicy Ignore',
      { failurePolicy: 'Ignore' },
      {},
      'medium',
      'skipped',
    ],
    [
      'parameterNotFoundAction Allow and failurePolicy Fail',
      {},
      { parameterNotFoundAction: 'Allow' },
      'medium',
      'allowed unchecked',
    ],
  ])('are reported as missing with %s', (_name, spec, paramRef, severity, detail) => {
    const { entry, params } = resolveParams(spec, { name: 'limits', namespace: 'shop', ...paramRef })
    expect(entry?.problems[0]).toMatchObject({ id: 'parameter-missing', severity })
    expect(entry?.problems[0]?.detail).toContain('ConfigMap limits was not found in namespace shop.')
    expect(entry?.problems[0]?.detail).toContain(detail)
    expect(params).toMatchObject({ found: [], lookup: { namespace: 'shop', name: 'limits' } })
  })

  it('do not match an object with the same name in another namespace', () => {
    const { entry } = resolveParams({}, { name: 'limits', namespace: 'shop' }, () =>
      loadedList(configMap('pay', 'limits')),
    )
    expect(problemIds(entry?.problems)).toEqual(['parameter-missing'])
  })

  it('are unknown rather than missing if unreadable', () => {
    const { entry, params } = resolveParams({}, { name: 'limits', namespace: 'shop' }, () => forbiddenList)
    expect(entry?.problems).toMatchObject([{ id: 'unchecked', severity: 'info' }])
    expect(params?.type).toBe('unreadable')
  })

  it('are found by name', () => {
    const { entry, params } = resolveParams({}, { name: 'limits', namespace: 'shop' }, () =>
      loadedList(configMap('shop', 'limits')),
    )
    expect(entry?.problems).toEqual([])
    expect(params).toMatchObject({ found: [{ namespace: 'shop', name: 'limits' }] })
  })

  it('include every object that matches the selector', () => {
    const configMaps = loadedList(configMap('shop', 'x'), configMap('shop', 'y'))
    const { params } = resolveParams({}, { selector: {}, namespace: 'shop' }, () => configMaps)
    expect(params).toMatchObject({ found: [{ name: 'x' }, { name: 'y' }] })
  })

  it('are looked up per request namespace if paramRef has no namespace', () => {
    const { entry } = resolveParams({}, { name: 'limits' }, () => loadedList(configMap('shop', 'limits')))
    expect(entry?.params).toMatchObject({ type: 'resolved', missingIn: ['kube-system', 'pay'] })
    expect(entry?.problems[0]?.detail).toContain('not found in namespaces kube-system and pay')
  })

  it.each([
    ['neither name nor selector', {}, { namespace: 'shop' }, 'parameter-invalid'],
    ['both name and selector', {}, { name: 'a', selector: {} }, 'parameter-invalid'],
    [
      'a namespace for a cluster-scoped kind',
      { paramKind: { apiVersion: 'example.com/v1', kind: 'Limit' } },
      { name: 'a', namespace: 'shop' },
      'parameter-invalid',
    ],
    [
      'a kind that is not served',
      { paramKind: { apiVersion: 'missing.example.com/v1', kind: 'Missing' } },
      { name: 'a' },
      'parameter-kind-not-served',
    ],
    [
      'a version that is not served',
      { paramKind: { apiVersion: 'example.com/v2', kind: 'Limit' } },
      { name: 'a' },
      'parameter-kind-not-served',
    ],
    ['a paramRef but no paramKind', { paramKind: undefined }, { name: 'a' }, 'parameter-ignored'],
  ])('are reported as a problem given %s', (_name, spec, paramRef, findingId) => {
    expect(problemIds(resolveParams(spec, paramRef).entry?.problems)).toEqual([findingId])
  })

  it('are reported as null if the binding has no paramRef', () => {
    const { bindings } = buildInventory({
      policyObjects: [policy('p', { paramKind })],
      bindingObjects: [binding('a', 'p')],
    })
    expect(problemIds(bindings[0]?.problems)).toEqual(['parameter-null'])
  })

  it('are reported as a problem if parameterNotFoundAction is unset', () => {
    const { bindings } = buildInventory({
      policyObjects: [policy('p', { paramKind })],
      bindingObjects: [binding('a', 'p', { paramRef: { name: 'limits', namespace: 'shop' } })],
      parameters: () => loadedList(configMap('shop', 'limits')),
    })
    expect(problemIds(bindings[0]?.problems)).toEqual(['parameter-action-unset'])
  })
})

describe('expressions', () => {
  it.each([
    ['DELETE', ['object-null-on-delete']],
    ['*', ['object-null-on-delete']],
    ['UPDATE', []],
  ])('are checked for null object access when the operation is %s', (operation, expected) => {
    const rules = [{ operations: [operation], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }]
    const testPolicy = policy('p', {
      matchConstraints: { resourceRules: rules },
      validations: [{ expression: 'object.spec.x' }],
    })
    expect(
      problemIds(
        buildInventory({ policyObjects: [testPolicy], bindingObjects: [binding('a', 'p')] }).policies[0]
          ?.problems,
      ),
    ).toEqual(expected)
  })
})

it('reports unserved kinds without failing', () => {
  const { sources } = buildInventory({
    policies: { validating: loadedList(), mutating: { state: 'notServed' } },
  })
  expect(sources.map(item => item.state)).toEqual(['live', 'live', 'notServed', 'live', 'live'])
})
