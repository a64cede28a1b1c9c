import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { binding, denied, known, namespace, policy, served } from '#test/support/admission/cluster.ts'
import { type PolicySnapshot, policyInventory } from './policyInventory.ts'

const configMap = (ns: string, name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: ns },
})

function inventory(over: Partial<PolicySnapshot> & { list?: KubeObject[]; bound?: KubeObject[] }) {
  const { list = [], bound = [], ...rest } = over
  return policyInventory({
    policies: { validating: known(...list), mutating: known() },
    bindings: { validating: known(...bound), mutating: known() },
    namespaces: known(
      namespace('shop', { team: 'shop' }),
      namespace('pay', { team: 'pay' }),
      namespace('kube-system'),
    ),
    served,
    parameters: () => known(),
    ...rest,
  })
}
const codes = (problems: readonly { id: string }[] | undefined) => problems?.map(each => each.id)
const team = (...values: string[]) => ({ matchExpressions: [{ key: 'team', operator: 'In', values }] })
const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }

describe('bindings of a policy', () => {
  it('are joined by exact name', () => {
    const { policies, bindings } = inventory({
      list: [policy('p'), policy('p2')],
      bound: [binding('a', 'p'), binding('b', 'p')],
    })
    expect(policies[0]?.bindings).toEqual(['validating/a', 'validating/b'])
    expect(bindings[0]?.policy).toBe('validating/p')
    expect(codes(policies[1]?.problems)).toEqual(['policy-not-bound'])
  })

  it('do not narrow a policy whose parameter kind is not served', () => {
    const { bindings } = inventory({
      list: [policy('p', { paramKind: { apiVersion: 'gone.example.com/v1', kind: 'Gone' } })],
      bound: [
        binding('a', 'p', { paramRef: { name: 'a' }, matchResources: { namespaceSelector: team('shop') } }),
      ],
    })
    expect(bindings[0]?.reach?.everyNamespace).toBe(true)
  })

  it('do not mark the policy as unbound if they are unreadable', () => {
    const { policies, sources } = inventory({
      list: [policy('p')],
      bindings: { validating: denied, mutating: known() },
    })
    expect(codes(policies[0]?.problems)).toEqual(['unchecked'])
    expect(sources.find(each => each.kind === 'ValidatingAdmissionPolicyBinding')).toMatchObject({
      state: 'unreadable',
    })
  })

  it('report no problems while loading', () => {
    const { policies } = inventory({
      list: [policy('p')],
      bindings: { validating: { state: 'loading' }, mutating: known() },
    })
    expect(policies[0]?.problems).toEqual([])
  })

  it('report a missing policy, unless policies are unreadable', () => {
    expect(codes(inventory({ bound: [binding('a', 'gone')] }).bindings[0]?.problems)).toEqual([
      'binding-without-policy',
    ])
    const unread = inventory({
      bound: [binding('a', 'gone')],
      policies: { validating: denied, mutating: known() },
    })
    expect(codes(unread.bindings[0]?.problems)).toEqual(['unchecked'])
  })

  it('do not match a mutating policy from a validating binding', () => {
    const mutating = { ...policy('p'), kind: 'MutatingAdmissionPolicy' }
    const { bindings } = inventory({
      bound: [binding('a', 'p')],
      policies: { validating: known(), mutating: known(mutating) },
    })
    expect(bindings[0]?.policy).toBeNull()
  })
})

describe('reach', () => {
  it('is the intersection of policy and binding', () => {
    const constrained = policy('p', {
      matchConstraints: {
        namespaceSelector: team('shop', 'pay'),
        resourceRules: [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
      },
    })
    const { bindings } = inventory({
      list: [constrained],
      bound: [
        binding('a', 'p', { matchResources: { namespaceSelector: team('pay', 'x') } }),
        binding('b', 'p'),
      ],
    })
    expect(bindings[0]?.reach).toMatchObject({
      namespaces: ['pay'],
      everyNamespace: false,
      where: 'namespaces with team in (shop, pay), limited to namespaces with team in (pay, x)',
      today: '1 namespace',
    })
    expect(bindings[1]?.reach?.namespaces).toEqual(['pay', 'shop'])
    expect(bindings[0]?.where).toBe('namespaces with team in (pay, x)')
    expect(bindings[1]?.where).toBe('everything the policy matches')
  })

  it('is reported as a problem if no namespace matches', () => {
    const { bindings } = inventory({
      list: [policy('p')],
      bound: [binding('a', 'p', { matchResources: { namespaceSelector: team('nobody') } })],
    })
    expect(codes(bindings[0]?.problems)).toEqual(['reaches-nothing'])
  })

  it('has no namespaces for cluster-scoped kinds', () => {
    const roles = policy('p', {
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
    const { bindings } = inventory({
      list: [roles],
      bound: [binding('a', 'p', { matchResources: { namespaceSelector: team('shop') } })],
    })
    expect(bindings[0]?.reach).toMatchObject({ namespaces: null, today: 'cluster-scoped objects' })
    expect(bindings[0]?.problems).toEqual([])
  })

  it('is unknown if namespaces are unreadable', () => {
    const { bindings, namespaces } = inventory({
      list: [policy('p')],
      bound: [binding('a', 'p')],
      namespaces: denied,
    })
    expect(bindings[0]?.reach?.today).toBe('namespaces unknown')
    expect(namespaces).toBeNull()
  })
})

describe('parameters', () => {
  const one = (spec: object, ref: object, parameters: PolicySnapshot['parameters'] = () => known()) => {
    const all = inventory({
      list: [policy('p', { paramKind, ...spec })],
      bound: [binding('a', 'p', { paramRef: { parameterNotFoundAction: 'Deny', ...ref } })],
      parameters,
    })
    return { entry: all.bindings[0], params: all.bindings[0]?.params }
  }

  it.each([
    ['Deny and Fail', {}, {}, 'high', 'denied, regardless of validationActions'],
    ['Deny and Ignore', { failurePolicy: 'Ignore' }, {}, 'medium', 'skipped'],
    ['Allow and Fail', {}, { parameterNotFoundAction: 'Allow' }, 'medium', 'allowed unchecked'],
  ])('are reported as missing with %s', (_name, spec, ref, severity, words) => {
    const { entry, params } = one(spec, { name: 'limits', namespace: 'shop', ...ref })
    expect(entry?.problems[0]).toMatchObject({ id: 'parameter-missing', severity })
    expect(entry?.problems[0]?.detail).toContain('ConfigMap limits was not found in namespace shop.')
    expect(entry?.problems[0]?.detail).toContain(words)
    expect(params).toMatchObject({ found: [], lookup: { namespace: 'shop', name: 'limits' } })
  })

  it('do not match an object with the same name in another namespace', () => {
    const { entry } = one({}, { name: 'limits', namespace: 'shop' }, () => known(configMap('pay', 'limits')))
    expect(codes(entry?.problems)).toEqual(['parameter-missing'])
  })

  it('are unknown rather than missing if unreadable', () => {
    const { entry, params } = one({}, { name: 'limits', namespace: 'shop' }, () => denied)
    expect(entry?.problems).toMatchObject([{ id: 'unchecked', severity: 'info' }])
    expect(params?.type).toBe('unreadable')
  })

  it('are found by name', () => {
    const { entry, params } = one({}, { name: 'limits', namespace: 'shop' }, () =>
      known(configMap('shop', 'limits')),
    )
    expect(entry?.problems).toEqual([])
    expect(params).toMatchObject({ found: [{ namespace: 'shop', name: 'limits' }] })
  })

  it('include every object that matches the selector', () => {
    const found = known(configMap('shop', 'x'), configMap('shop', 'y'))
    const { params } = one({}, { selector: {}, namespace: 'shop' }, () => found)
    expect(params).toMatchObject({ found: [{ name: 'x' }, { name: 'y' }] })
  })

  it('are looked up per request namespace if paramRef has no namespace', () => {
    const { entry } = one({}, { name: 'limits' }, () => known(configMap('shop', 'limits')))
    expect(entry?.params).toMatchObject({ type: 'resolved', missingIn: ['kube-system', 'pay'] })
    expect(entry?.problems[0]?.detail).toContain('not found in namespaces kube-system and pay')
  })

  it.each([
    ['neither name nor selector', {}, { namespace: 'shop' }, 'parameter-invalid'],
    ['both', {}, { name: 'a', selector: {} }, 'parameter-invalid'],
    [
      'namespace for a cluster-scoped kind',
      { paramKind: { apiVersion: 'example.com/v1', kind: 'Limit' } },
      { name: 'a', namespace: 'shop' },
      'parameter-invalid',
    ],
    [
      'kind not served',
      { paramKind: { apiVersion: 'gone.example.com/v1', kind: 'Gone' } },
      { name: 'a' },
      'parameter-kind-not-served',
    ],
    [
      'version not served',
      { paramKind: { apiVersion: 'example.com/v2', kind: 'Limit' } },
      { name: 'a' },
      'parameter-kind-not-served',
    ],
    ['reference without paramKind', { paramKind: undefined }, { name: 'a' }, 'parameter-ignored'],
  ])('%s', (_name, spec, ref, code) => {
    expect(codes(one(spec, ref).entry?.problems)).toEqual([code])
  })

  it('are null if the binding has no paramRef', () => {
    const { bindings } = inventory({ list: [policy('p', { paramKind })], bound: [binding('a', 'p')] })
    expect(codes(bindings[0]?.problems)).toEqual(['parameter-null'])
  })

  it('report an unset parameterNotFoundAction', () => {
    const { bindings } = inventory({
      list: [policy('p', { paramKind })],
      bound: [binding('a', 'p', { paramRef: { name: 'limits', namespace: 'shop' } })],
      parameters: () => known(configMap('shop', 'limits')),
    })
    expect(codes(bindings[0]?.problems)).toEqual(['parameter-action-unset'])
  })
})

describe('expressions', () => {
  it.each([
    ['DELETE', ['object-null-on-delete']],
    ['*', ['object-null-on-delete']],
    ['UPDATE', []],
  ])('are checked for null object access when the operation is %s', (operation, expected) => {
    const rules = [{ operations: [operation], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }]
    const given = policy('p', {
      matchConstraints: { resourceRules: rules },
      validations: [{ expression: 'object.spec.x' }],
    })
    expect(codes(inventory({ list: [given], bound: [binding('a', 'p')] }).policies[0]?.problems)).toEqual(
      expected,
    )
  })
})

it('reports unserved kinds without failing', () => {
  const { sources } = inventory({ policies: { validating: known(), mutating: { state: 'notServed' } } })
  expect(sources.map(each => each.state)).toEqual(['live', 'live', 'notServed', 'live', 'live'])
})
