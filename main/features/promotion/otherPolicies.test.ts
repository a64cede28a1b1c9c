import { expect, test } from 'vitest'
import { at, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { manifest } from '#test/live/rollout/manifests.ts'
import { readUpstreamCases } from '#test/support/upstreamCases.ts'
import { isolateException, isolateParameter } from './otherPolicies.ts'

const [policy, exception] = readUpstreamCases('try-source') as [KubeObject, KubeObject]
const entry = (policyName: string): object => ({ policyName, ruleNames: ['*'] })
const inTarget = (spec: object): KubeObject => ({
  ...exception,
  spec: { ...fieldsOf(exception.spec), exceptions: [entry('local')], ...spec },
})

test.each([
  ['drops the entries for other policies', null, [entry('service-names')]],
  [
    'keeps the entries of the target’s other policies',
    inTarget({}),
    [entry('service-names'), entry('local')],
  ],
  ['does not change what the target’s other policies exempt', inTarget({ match: {} }), undefined],
])('an exception %s', (_, existing, expected) => {
  const { object, notes } = isolateException(exception, existing, policy)
  expect(at(object, 'spec', 'exceptions')).toEqual(expected)
  expect(notes).toEqual([expect.stringContaining('other policies')])
})

test('narrows the references of a CEL exception by kind and name', () => {
  const own = { kind: 'ValidatingPolicy', name: 'p' }
  const spec = { policyRefs: [own, { ...own, name: 'q' }, { ...own, kind: 'MutatingPolicy' }] }
  const apiVersion = 'policies.kyverno.io/v1'
  const { object } = isolateException(
    manifest(apiVersion, 'PolicyException', 'shop/e', { spec }),
    null,
    manifest(apiVersion, own.kind, own.name),
  )
  expect(object?.spec).toEqual({ policyRefs: [own] })
})

test('leaves out a changed ConfigMap that another policy reads or may read', () => {
  const parameter = manifest('v1', 'ConfigMap', 'shop/limits')
  const rules = [{ context: [{ configMap: { namespace: 'shop', name: 'limits' } }] }]
  const others = [{ policy: { ...policy, spec: { rules } }, bindings: [] }]
  expect(isolateParameter(parameter, null, others, 'configmaps').object).toBeNull()
  expect(isolateParameter(parameter, null, null, 'configmaps').object).toBeNull()
  expect(isolateParameter(parameter, parameter, others, 'configmaps').object).toBe(parameter)
})

test.each([
  [{ expression: 'resource.Get("v1", "configmaps",\n"shop", "limits")' }, true],
  [{ expression: "resource.get('v1', 'configmaps', string(variables.ns), 'limits')" }, true],
  [{ expression: 'resource.List("v1", "configmaps", "")' }, true],
  [{ expression: 'resource.List(variables.gvr, "shop")' }, true],
  [{ expression: 'globalContext.Get("settings", "")' }, true],
  [{ expression: 'resource.Get("v1", "configmaps", request.namespace, "other")' }, false],
  [{ expression: 'resource.List("v1", "pods", "shop")' }, false],
  [{ urlPath: '/api/v1/namespaces/{{ request.namespace }}/configmaps/limits' }, true],
  [{ urlPath: '/api/v1/configmaps?limit=5' }, true],
  [{ urlPath: '{{ path }}' }, true],
  [{ urlPath: '/api/v1/namespaces/{{ request.namespace }}/pods' }, false],
  [{ urlPath: '/api/v1/namespaces/{{ request.namespace }}' }, false],
  [{ rego: 'data.inventory.namespace[ns].v1.ConfigMap.limits' }, true],
  [{ rego: 'data.inventory.namespace[ns].v1.Service[_]' }, false],
])('leaves out a ConfigMap if another policy has the lookup %j: %s', (spec, isLeftOut) => {
  const other = { ...policy, ...('rego' in spec && { kind: 'ConstraintTemplate' }), spec }
  const parameter = manifest('v1', 'ConfigMap', 'shop/limits')
  const { object } = isolateParameter(parameter, null, [{ policy: other, bindings: [] }], 'configmaps')
  expect(object).toBe(isLeftOut ? null : parameter)
})
