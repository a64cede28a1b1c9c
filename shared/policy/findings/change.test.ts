import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getFindings } from '#test/support/findings/builders.ts'
import { createFixDiff, jsonPointer, setFieldOperation } from './change.ts'
import { addNamespaceExclusions } from './fixes.ts'

const target = {
  kind: 'ValidatingWebhookConfiguration',
  ref: { resource: { group: 'g', version: 'v1', resource: 'r' }, namespace: '', name: 'c' },
}

const configuration = {
  apiVersion: 'g/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'c', uid: '1', managedFields: [] },
  webhooks: [
    { name: 'a', sideEffects: 'Some', clientConfig: { caBundle: 'A'.repeat(2000) } },
    { name: 'b', sideEffects: 'None' },
  ],
} as unknown as KubeObject

it('shows the changed entry and omits server fields, other entries and long values', () => {
  const operation = setFieldOperation(configuration, ['webhooks', 0, 'sideEffects'], 'None')
  const { before, after } = createFixDiff(target, configuration, [operation])
  expect(operation.op).toBe('replace')
  expect(after).toBe(before.replace('Some', 'None'))
  expect(before).not.toContain('name: b')
  expect(before).not.toContain('uid')
  expect(before).toContain('… (2,000 characters)')
})

it.each([
  ['add', ['webhooks', 1, 'timeoutSeconds'], 5],
  ['replace', ['webhooks', 1, 'name'], 'x'],
  ['add', ['webhooks', 7, 'name'], 'x'],
  ['add', ['missing', 'a~b/c'], 1],
] as const)('uses the %s operation to set %j', (op, path, value) => {
  const operation = setFieldOperation(configuration, path, value)
  expect(operation.op).toBe(op)
  expect(() => createFixDiff(target, configuration, [operation])).not.toThrow()
})

it('escapes ~ and / in JSON pointers', () => {
  expect(jsonPointer('a~b/c', 0)).toBe('/a~0b~1c/0')
})

it('shows a removed entry only in `before`', () => {
  const { before, after } = createFixDiff(target, configuration, [{ op: 'remove', path: '/webhooks/1' }])
  expect(before).toContain('name: b')
  expect(after).not.toContain('name: b')
  expect(after).toContain('name: a')
})

it.each([
  [{}, [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['acme'] }]],
  [
    {
      matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['kube-system'] }],
    },
    ['kube-system', 'acme'],
  ],
])('adds a namespace exclusion to the selector %j', (namespaceSelector, expected) => {
  const [operation] = addNamespaceExclusions(
    { webhooks: [{ namespaceSelector }] },
    ['webhooks', 0, 'namespaceSelector'],
    ['acme'],
  )
  const value = operation?.value as { matchExpressions?: unknown }
  expect(value.matchExpressions ?? value).toEqual(expected)
})

it('suggests creating a missing binding', () => {
  const [finding] = getFindings('policy: {}').filter(({ id }) => id === 'policy-not-bound')
  expect(finding?.fix.diff).toMatchObject({
    before: '',
    object: { kind: 'ValidatingAdmissionPolicyBinding', ref: { name: 'p-binding' } },
    after: expect.stringContaining('policyName: p'),
  })
})

it('gives findings unique, stable keys', () => {
  const yaml =
    'hook: {sideEffects: Some, timeoutSeconds: 99, name: x}\n---\nhook: {objectName: d, sideEffects: Some}\n---\npolicy: {}'
  const keys = getFindings(yaml).map(({ key }) => key)
  expect(new Set(keys).size).toBe(keys.length)
  expect(getFindings(yaml).map(({ key }) => key)).toEqual(keys)
})

it('sorts the most severe findings first', () => {
  const order = ['high', 'medium', 'low', 'info']
  const ranks = getFindings(
    'hook: {rules: []}\n---\nbinding: {policyName: x}\n---\nhook: {objectName: d}',
  ).map(({ severity }) => order.indexOf(severity))
  expect(ranks).toEqual(ranks.toSorted((a, b) => a - b))
})

it.each([
  'hook: {rules: 7, clientConfig: [], matchConditions: {a: b}, namespaceSelector: x, name: 5}',
  '{apiVersion: 3, kind: ValidatingWebhookConfiguration, metadata: null, webhooks: [null, 1, {}]}',
  'policy: {matchConstraints: [], validations: [null, {expression: 7}], variables: {}, paramKind: x}',
  '{apiVersion: v1, kind: CustomResourceDefinition, metadata: {}, spec: {conversion: {strategy: Webhook, webhook: 3}, versions: [1, 2]}}',
  '{apiVersion: v1, kind: APIService, metadata: {name: a}, spec: {service: {name: x}}, status: {conditions: [null]}}',
  'mutatingPolicy: {mutations: [null, {patchType: JSONPatch, jsonPatch: 3}]}',
  'binding: {paramRef: [], matchResources: {resourceRules: [null]}, validationActions: {}}',
])('does not throw on a malformed object (%s)', yaml => {
  expect(() => getFindings(yaml)).not.toThrow()
})
