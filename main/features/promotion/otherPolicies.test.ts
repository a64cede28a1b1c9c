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
  expect(isolateParameter(parameter, null, others).object).toBeNull()
  expect(isolateParameter(parameter, null, null).object).toBeNull()
  expect(isolateParameter(parameter, parameter, others).object).toBe(parameter)
})
