import { describe, expect, it } from 'vitest'
import { readsObjectUnguarded, tokenizeCel } from './celTokens.ts'
import { readBinding, readPolicy } from './policies.ts'
import { parseTypeWarning } from './typeChecking.ts'

const policy = (overrides: object, kind = 'ValidatingAdmissionPolicy') => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind,
  metadata: { name: 'p', generation: 2 },
  ...overrides,
})
const rule = (overrides: object = {}) => ({
  operations: ['CREATE'],
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  resources: ['deployments'],
  ...overrides,
})
const withRules = (...resourceRules: object[]) => ({ spec: { matchConstraints: { resourceRules } } })
const warnings = [
  { fieldRef: 'spec.validations[0].expression', warning: 'apps/v1, Kind=Deployment: undefined field' },
]

describe('type checking', () => {
  it.each([
    [
      'passes if the current generation has no warnings',
      { ...withRules(rule()), status: { observedGeneration: 2, typeChecking: {} } },
      { state: 'checked', gaps: '' },
    ],
    [
      'passes if the status has no typeChecking field',
      { ...withRules(rule()), status: { observedGeneration: 2 } },
      { state: 'checked', gaps: '' },
    ],
    [
      'reports the warnings of the current generation',
      {
        ...withRules(rule()),
        status: { observedGeneration: 2, typeChecking: { expressionWarnings: warnings } },
      },
      {
        state: 'warnings',
        warnings: [
          { fieldRef: 'spec.validations[0].expression', text: 'apps/v1, Kind=Deployment: undefined field' },
        ],
      },
    ],
    [
      'is stale for an earlier generation',
      {
        ...withRules(rule()),
        status: { observedGeneration: 1, typeChecking: { expressionWarnings: warnings } },
      },
      { state: 'stale', observedGeneration: 1, generation: 2 },
    ],
    ['has no result without a status', withRules(rule()), { state: 'notChecked' }],
    ['has no result with an empty status', { ...withRules(rule()), status: {} }, { state: 'notChecked' }],
    [
      'skips a wildcard group',
      { ...withRules(rule({ apiGroups: ['*'] })), status: { observedGeneration: 2 } },
      { state: 'notChecked' },
    ],
    [
      'skips a wildcard version',
      { ...withRules(rule({ apiVersions: ['*'] })), status: { observedGeneration: 2 } },
      { state: 'notChecked' },
    ],
    [
      'skips a wildcard resource',
      { ...withRules(rule({ resources: ['*'] })), status: { observedGeneration: 2 } },
      { state: 'notChecked' },
    ],
    [
      'skips subresources',
      { ...withRules(rule({ resources: ['pods/exec'] })), status: { observedGeneration: 2 } },
      { state: 'notChecked' },
    ],
    [
      'checks an explicit kind and reports the skipped wildcard',
      { ...withRules(rule(), rule({ resources: ['*'] })), status: { observedGeneration: 2 } },
      { state: 'checked', gaps: 'not checked: *' },
    ],
    [
      'checks only the first ten kinds',
      { ...withRules(rule({ resources: [...'abcdefghijk'] })), status: { observedGeneration: 2 } },
      { state: 'checked', gaps: 'only the first 10 kinds of a rule are type-checked' },
    ],
  ])('%s', (_name, overrides, expected) => {
    expect(readPolicy(policy(overrides)).typeChecking).toMatchObject(expected)
  })

  it('is skipped for mutating policies', () => {
    const parsed = readPolicy(policy({ status: { observedGeneration: 2 } }, 'MutatingAdmissionPolicy'))
    expect(parsed.typeChecking.state).toBe('notChecked')
  })
})

describe('parseTypeWarning', () => {
  const text = [
    "apps/v1, Kind=Deployment: ERROR: <input>:1:8: undefined field 'replicas'",
    ' | object.replicas > 1',
    ' | .......^',
    "apps/v1, Kind=ReplicaSet: ERROR: <input>:1:8: undefined field 'replicas'",
    ' | object.replicas > 1',
    ' | .......^',
    "ERROR: <input>:2:3: undefined field 'x'",
    'something else',
  ].join('\n')
  it('deduplicates errors and keeps their position and kinds', () => {
    expect(parseTypeWarning({ fieldRef: '', text })).toEqual([
      {
        message: "undefined field 'replicas'",
        line: 1,
        column: 8,
        kinds: ['apps/v1 Deployment', 'apps/v1 ReplicaSet'],
      },
      { message: "undefined field 'x'", line: 2, column: 3, kinds: ['apps/v1 ReplicaSet'] },
      { message: 'something else', line: 0, column: 0, kinds: ['apps/v1 ReplicaSet'] },
    ])
  })
})

describe('readPolicy', () => {
  it('parses the spec and flags defaulted fields', () => {
    const parsed = readPolicy(
      policy({
        spec: {
          paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
          matchConstraints: { resourceRules: [rule()] },
          matchConditions: [{ name: 'c', expression: 'true' }],
          variables: [{ name: 'v', expression: '1' }],
          validations: [
            { expression: 'a', message: 'm' },
            { expression: 'b', reason: 'Forbidden' },
          ],
          auditAnnotations: [{ key: 'k', valueExpression: "'x'" }],
        },
      }),
    )
    expect(parsed).toMatchObject({
      failurePolicy: { value: 'Fail', isExplicit: false },
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      variables: [{ name: 'v', expression: '1' }],
      reinvocationPolicy: null,
    })
    expect(parsed.validations.map(validation => validation.reason)).toEqual([
      { value: 'Invalid', isExplicit: false },
      { value: 'Forbidden', isExplicit: true },
    ])
  })

  it('parses both patch types and the legacy mutation format', () => {
    const parsed = readPolicy(
      policy(
        {
          spec: {
            mutations: [
              { patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'a' } },
              { patchType: 'JSONPatch', jsonPatch: { expression: 'b' } },
              { patchType: 'JSONPatch', expression: 'c' },
            ],
          },
        },
        'MutatingAdmissionPolicy',
      ),
    )
    expect(parsed.mutations.map(mutation => mutation.expression)).toEqual(['a', 'b', 'c'])
    expect(parsed.reinvocationPolicy).toEqual({ value: 'Never', isExplicit: false })
  })

  it('converts the group and version of a v1alpha1 paramKind to an apiVersion', () => {
    const parsed = readPolicy(
      policy({ spec: { paramKind: { group: 'rules.example.com', version: 'v1', kind: 'Limit' } } }),
    )
    expect(parsed.paramKind).toEqual({ apiVersion: 'rules.example.com/v1', kind: 'Limit' })
  })

  it.each([
    undefined,
    null,
    7,
    'x',
    [],
    { matchConstraints: 3, validations: [null, 4], variables: 'x', paramKind: [] },
  ])('does not throw on spec %j', spec => {
    expect(() => readPolicy(policy({ spec }))).not.toThrow()
    expect(() => readBinding(policy({ spec }, 'ValidatingAdmissionPolicyBinding'))).not.toThrow()
  })
})

describe('CEL tokenizer', () => {
  it.each([
    "object.spec.containers.all(c, has(c.resources) && 'cpu' in c.resources)",
    'object.?metadata[?"a"].orValue("") == r"\\d" // comment',
    '"unclosed',
    "'''many\nlines''' + 1.5e3 + 0xFFu",
    'ünïcode § 💥',
    '',
  ])('tokenizes %j losslessly', expression => {
    expect(
      tokenizeCel(expression)
        .map(token => token.text)
        .join(''),
    ).toBe(expression)
  })

  it('classifies tokens', () => {
    const tokens = tokenizeCel("object.a.all(c, c in ['x'])").map(token => `${token.type}:${token.text}`)
    expect(tokens).toEqual([
      'root:object',
      'operator:.',
      'member:a',
      'operator:.',
      'macro:all',
      'operator:(',
      'name:c',
      'operator:,',
      'space: ',
      'name:c',
      'space: ',
      'keyword:in',
      'space: ',
      'operator:[',
      "string:'x'",
      'operator:]',
      'operator:)',
    ])
  })

  it.each([
    ['object.spec.replicas < 5', true],
    ["object['spec']", true],
    ['oldObject.spec.replicas < 5', false],
    ['object == null || object.spec.x', false],
    ["request.operation == 'DELETE' || object.spec.x", false],
    ["'object.spec'", false],
    ['x.object.spec', false],
  ])('readsObjectUnguarded(%j) returns %s', (expression, expected) => {
    expect(readsObjectUnguarded(expression)).toBe(expected)
  })
})
