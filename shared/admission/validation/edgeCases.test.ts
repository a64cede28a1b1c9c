import { describe, expect, it } from 'vitest'
import { validateAdmissionConfig } from './validateAdmissionConfig.ts'

const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }
const webhook = {
  name: 'a.example.com',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  clientConfig: { url: 'https://hooks.example.com/a' },
  rules: [rule],
}
const createConfiguration = (overrides: object) => ({ webhooks: [{ ...webhook, ...overrides }] })
const validate = (kind: string, object: object, old: object | null = null) =>
  validateAdmissionConfig(kind, { object: object as never, old: old as never, minor: 36 }).map(
    error => error.message,
  )
const validateWebhook = (overrides: object, old: object | null = null) =>
  validate(
    'ValidatingWebhookConfiguration',
    createConfiguration(overrides),
    old === null ? null : createConfiguration(old),
  )

describe('webhook validation', () => {
  it.each([
    [{ service: { namespace: 'b' } }, 'service.namespace: Required value'],
    [{ service: { name: 'a' } }, 'service.name: Required value'],
    [
      { service: { name: 'a', namespace: 'b', path: '/a//b' } },
      'service.path: Invalid value: "/a//b": segment[1] may not be empty',
    ],
    [{ url: 'https://me@x/y' }, 'url: Invalid value: "me": user information is not permitted in the URL'],
    [
      { url: 'https:///y' },
      'url: Invalid value: "": host must be specified; desired format: https://host[/path]',
    ],
  ])('rejects clientConfig %j with the API server’s message', (clientConfig, message) => {
    expect(validateWebhook({ clientConfig })).toEqual([`webhooks[0].clientConfig.${message}`])
  })

  it.each([
    [
      { matchExpressions: [{ key: 'a', operator: 'In' }] },
      "matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
    ],
    [
      { matchExpressions: [{ key: 'a', operator: 'Exists', values: ['x'] }] },
      "matchExpressions[0].values: Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
    ],
    [
      { matchExpressions: [{ key: 'a', operator: 'Near' }] },
      'matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
    ],
  ])('rejects the selector %j', (objectSelector, message) => {
    expect(validateWebhook({ objectSelector })).toEqual([`webhooks[0].objectSelector.${message}`])
  })

  it('allows invalid side effects, review versions and names that are already stored', () => {
    const sideEffects = { sideEffects: 'Some' }
    expect(validateWebhook(sideEffects)).toHaveLength(1)
    expect(validateWebhook(sideEffects, sideEffects)).toEqual([])
    const reviewVersions = { admissionReviewVersions: ['v9'] }
    expect(validateWebhook(reviewVersions)).toHaveLength(1)
    expect(validateWebhook(reviewVersions, reviewVersions)).toEqual([])
    const duplicates = { webhooks: [webhook, webhook] }
    expect(validate('MutatingWebhookConfiguration', duplicates)).toEqual([
      'webhooks[1].name: Duplicate value: "a.example.com"',
    ])
    expect(validate('MutatingWebhookConfiguration', duplicates, duplicates)).toEqual([])
  })

  it('skips unchanged match conditions', () => {
    const conditions = { matchConditions: [{ name: 'a', expression: 'nope' }] }
    expect(validateWebhook(conditions)).toHaveLength(1)
    expect(validateWebhook(conditions, conditions)).toEqual([])
  })
})

describe('policy validation', () => {
  const constraints = { matchConstraints: { resourceRules: [rule] } }
  const validations = [{ expression: 'true' }]
  it.each([
    [
      { paramKind: { apiVersion: 'a/b/c', kind: 'X' }, validations },
      'spec.paramKind.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c',
    ],
    [
      { paramKind: { apiVersion: 'x.example.com/', kind: 'X' }, validations },
      'spec.paramKind.apiVersion: Invalid value: "x.example.com/": version must be specified',
    ],
    [
      { variables: [{ name: 'in', expression: 'true' }], validations },
      'spec.variables[0].name: Invalid value: "in": must be a valid CEL identifier',
    ],
    [
      { validations: [{ expression: 'true', messageExpression: ' ' }] },
      'spec.validations[0].messageExpression: Invalid value: " ": must be non-empty if specified',
    ],
    [
      { validations: [{ expression: ' ' }] },
      'spec.validations[0].expression: Required value: expression is not specified',
    ],
  ])('rejects the policy spec %j', (spec, message) => {
    expect(
      validate('ValidatingAdmissionPolicy', { metadata: { name: 'p' }, spec: { ...constraints, ...spec } }),
    ).toEqual([message])
  })

  it('rejects duplicate resourceNames', () => {
    const matchConstraints = { resourceRules: [{ ...rule, resourceNames: ['a', 'a'] }] }
    expect(validate('ValidatingAdmissionPolicy', { spec: { matchConstraints, validations } })).toEqual([
      'spec.matchConstraints.resourceRules[0].resourceNames[1]: Duplicate value: "a"',
    ])
  })
})

it.each(['ValidatingWebhookConfiguration', 'MutatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'])(
  'does not throw on a malformed %s',
  kind => {
    for (const object of [{}, { spec: 1, webhooks: [null] }, { spec: { mutations: [[]], variables: [1] } }])
      expect(() => validate(kind, object, object)).not.toThrow()
  },
)

it('reports a program instantiation failure as an internal error', () => {
  const matchConditions = [{ name: 'a', expression: "'abc'.find('\\\\1') == ''" }]
  expect(validateWebhook({ matchConditions })).toEqual([
    'webhooks[0].matchConditions[0].expression: Internal error: program instantiation failed: error parsing regexp: invalid escape sequence: `\\1`',
  ])
})
