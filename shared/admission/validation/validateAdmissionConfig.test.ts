import { describe, expect, it } from 'vitest'
import { mutatingPolicy, policy, rule, toJsonObject } from '#test/support/admission/traceCluster.ts'
import { validateAdmissionConfig } from './validateAdmissionConfig.ts'

const webhook = (overrides: object = {}): object => ({
  name: 'h.example.com',
  rules: [rule()],
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
  clientConfig: { url: 'https://x.example.com/' },
  ...overrides,
})

const validate = (kind: string, object: unknown, old: unknown = null): readonly string[] =>
  validateAdmissionConfig(kind, {
    object: toJsonObject(object),
    old: old === null ? null : toJsonObject(old),
    minor: 36,
  }).map(error => error.message)

const validateWebhooks = (...webhooks: readonly object[]): readonly string[] =>
  validate('ValidatingWebhookConfiguration', { webhooks })

const withResources = (...names: readonly string[]): object => ({ rules: [rule({ resources: names })] })

describe('webhooks', () => {
  it('accepts a valid webhook', () => {
    expect(validateWebhooks(webhook())).toEqual([])
    expect(validateWebhooks(webhook(withResources('*', 'pods/status')))).toEqual([])
  })

  it.each([
    [
      { name: 'foo' },
      'webhooks[0].name: Invalid value: "foo": should be a domain with at least three segments separated by dots',
    ],
    [
      { timeoutSeconds: 31 },
      'webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds',
    ],
    [
      { timeoutSeconds: 0 },
      'webhooks[0].timeoutSeconds: Invalid value: 0: the timeout value must be between 1 and 30 seconds',
    ],
    [
      { clientConfig: { url: 'http://x/' } },
      `webhooks[0].clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; desired format: https://host[/path]`,
    ],
    [
      { clientConfig: { url: 'https://x/?a=b' } },
      'webhooks[0].clientConfig.url: Invalid value: "a=b": query parameters are not permitted in the URL',
    ],
    [
      { clientConfig: { url: 'https://u@x/' } },
      'webhooks[0].clientConfig.url: Invalid value: "u": user information is not permitted in the URL',
    ],
    [
      { clientConfig: { url: 'https://x/#f' } },
      'webhooks[0].clientConfig.url: Invalid value: "f": fragments are not permitted in the URL',
    ],
    [
      { clientConfig: { url: 'https://x/', service: {} } },
      'webhooks[0].clientConfig: Required value: exactly one of url or service is required',
    ],
    [
      { sideEffects: 'Some' },
      'webhooks[0].sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"',
    ],
    [
      withResources('pods/*', 'pods/status'),
      `webhooks[0].rules[0].resources[1]: Invalid value: "pods/status": if 'pods/*' is present, must not specify pods/status`,
    ],
    [
      withResources('*/scale', 'pods/scale'),
      `webhooks[0].rules[0].resources[1]: Invalid value: "pods/scale": if '*/scale' is present, must not specify pods/scale`,
    ],
    [
      withResources('*', 'pods'),
      `webhooks[0].rules[0].resources: Invalid value: ["*","pods"]: if '*' is present, must not specify other resources without subresources`,
    ],
    [
      withResources('*/*', 'pods'),
      `webhooks[0].rules[0].resources: Invalid value: ["*/*","pods"]: if '*/*' is present, must not specify other resources`,
    ],
    [
      { rules: [rule({ operations: ['CREATE', '*'] })] },
      `webhooks[0].rules[0].operations: Invalid value: ["CREATE","*"]: if '*' is present, must not specify other operations`,
    ],
    [
      { matchConditions: [{ name: 'c', expression: 'variables.x' }] },
      `webhooks[0].matchConditions[0].expression: Invalid value: "variables.x": compilation failed: ERROR: <input>:1:1: undeclared reference to 'variables' (in container '')\n | variables.x\n | ^`,
    ],
  ])('rejects %j', (overrides, message) => {
    expect(validateWebhooks(webhook(overrides))).toEqual([message])
  })

  it('rejects duplicate names and more than 64 conditions', () => {
    expect(validateWebhooks(webhook(), webhook())).toEqual([
      'webhooks[1].name: Duplicate value: "h.example.com"',
    ])
    const matchConditions = Array.from({ length: 65 }, (_, index) => ({
      name: `c${index}`,
      expression: 'true',
    }))
    expect(validateWebhooks(webhook({ matchConditions }))).toEqual([
      'webhooks[0].matchConditions: Too many: 65: must have at most 64 items',
    ])
  })
})

describe('policies', () => {
  const validateSpec = (spec: object): readonly string[] =>
    validate('ValidatingAdmissionPolicy', policy('p', spec))

  it.each([
    [
      { validations: [{ expression: 'object.immutable' }] },
      'spec.validations[0].expression: Invalid value: "object.immutable": must evaluate to bool but got dyn',
    ],
    [
      { validations: [{ expression: 'true', messageExpression: 'object.x' }] },
      'spec.validations[0].messageExpression: Invalid value: "object.x": must evaluate to string but got dyn',
    ],
    [
      { validations: [{ expression: 'true', message: 'a\nb' }] },
      'spec.validations[0].message: Invalid value: "a\\nb": must not contain line breaks',
    ],
    [
      { validations: [{ expression: 'true', reason: 'Unauthorized' }] },
      'spec.validations[0].reason: Unsupported value: "Unauthorized": supported values: "Forbidden", "Invalid", "RequestEntityTooLarge"',
    ],
  ])('rejects %j', (spec, message) => {
    expect(validateSpec(spec)).toEqual([message])
  })

  it('rejects variables in a new match condition', () => {
    const spec = {
      validations: [{ expression: 'true' }],
      variables: [{ name: 'v', expression: 'true' }],
      matchConditions: [{ name: 'c', expression: 'variables.v' }],
    }
    expect(validateSpec(spec)[0]).toContain("undeclared reference to 'variables'")
  })

  it('checks the result type of mutations', () => {
    expect(validate('MutatingAdmissionPolicy', mutatingPolicy('p', '[1]'))).toEqual([
      'spec.mutations[0].jsonPatch.expression: Invalid value: "[1]": must evaluate to list(JSONPatch) but got list(int)',
    ])
    expect(
      validate('MutatingAdmissionPolicy', mutatingPolicy('p', "[JSONPatch{op: 'remove', path: '/x'}]")),
    ).toEqual([])
  })
})

describe('bindings', () => {
  it('rejects Deny combined with Warn', () => {
    const spec = { policyName: 'p', validationActions: ['Deny', 'Warn'] }
    expect(validate('ValidatingAdmissionPolicyBinding', { spec })[0]).toContain(
      'must not contain both Deny and Warn',
    )
    expect(
      validate('ValidatingAdmissionPolicyBinding', { spec: { ...spec, validationActions: ['Deny'] } }),
    ).toEqual([])
  })
})

it('ignores other kinds', () => {
  expect(validate('Secret', { spec: 5 })).toEqual([])
})
