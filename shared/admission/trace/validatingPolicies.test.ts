import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  createClusterState,
  createRequest,
  outcomes,
  policy,
  rule,
  toJsonObject,
} from '#test/support/admission/traceCluster.ts'
import { denialMessage, trace, tracePolicy, validationSpec } from '#test/support/admission/tracePolicy.ts'
import { traceRequest } from './traceRequest.ts'

describe('validation results', () => {
  it('denies with the API server’s code, reason and message', () => {
    const result = trace([policy('p', validationSpec('size(object.data) > 1')), binding('p')])
    expect(result.verdict).toBe('denied')
    expect(result.status).toMatchObject({
      code: 422,
      reason: 'Invalid',
      message: denialMessage('failed expression: size(object.data) > 1'),
    })
    const [step] = result.steps.filter(item => item.phase === 'validatingPolicy')
    expect(step).toMatchObject({
      outcome: 'denied',
      certainty: 'predicted',
      field: 'spec.validations[0].expression',
      actions: ['Deny'],
    })
    expect(step?.expressions?.[0]).toMatchObject({
      explanation: 'size(object.data) (1) > 1',
      result: { type: 'value', text: 'false' },
    })
    expect(step?.expressions?.[0]?.comparison).toBeUndefined()
    expect(step?.expressions?.[0]?.cost).toBeGreaterThan(0)
  })

  it.each([
    ['Forbidden', 403],
    ['Unauthorized', 401],
    ['RequestEntityTooLarge', 413],
    ['Invalid', 422],
  ])('reason %s has code %i', (reason, code) => {
    expect(tracePolicy(validationSpec({ expression: 'false', reason }))).toEqual([
      'denied',
      code,
      denialMessage('failed expression: false'),
    ])
  })

  it.each([
    ["'ok'", 'ok'],
    ["'  ok '", 'ok'],
    ["'a\\nb'", 'fallback'],
    ["'  '", 'fallback'],
    ['string(object.data.missing)', 'fallback'],
    [`'${'x'.repeat(5121)}'`, 'fallback'],
    ["string(authorizer.path('/x').check('get').allowed())", 'fallback'],
  ])('uses messageExpression only if it yields a valid message (case %#)', (messageExpression, message) => {
    expect(
      tracePolicy(validationSpec({ expression: 'false', message: ' fallback ', messageExpression }))[2],
    ).toBe(denialMessage(message))
  })

  it('falls back to the static message if a message variable uses the authorizer', () => {
    const spec = {
      variables: [{ name: 'isAllowed', expression: "authorizer.path('/x').check('get').allowed()" }],
      ...validationSpec({
        expression: 'false',
        message: 'fallback',
        messageExpression: 'string(variables.isAllowed)',
      }),
    }
    expect(tracePolicy(spec)[2]).toBe(denialMessage('fallback'))
  })
})

const missingKeyMessage = 'expression \'object.data.missing == "x"\' resulted in error: no such key: missing'
const failingExpression = 'object.data.missing == "x"'

describe('failurePolicy and actions', () => {
  it.each([
    ['Fail', ['Deny'], ['denied', 422, denialMessage(missingKeyMessage)]],
    [
      'Fail',
      ['Warn'],
      [
        'allowed',
        0,
        `Validation failed for ValidatingAdmissionPolicy 'p' with binding 'p-b': ${missingKeyMessage}`,
      ],
    ],
    ['Ignore', ['Deny'], ['allowed', 0, '']],
  ])(
    'handles an expression error with failurePolicy %s and actions %j',
    (failurePolicy, validationActions, expected) => {
      expect(
        tracePolicy(validationSpec(failingExpression, { failurePolicy }), { validationActions }),
      ).toEqual(expected)
    },
  )

  it('records the failure in an audit annotation', () => {
    const objects = [
      policy('p', validationSpec('false')),
      binding('p', { validationActions: ['Warn', 'Audit'] }),
    ]
    const result = trace(objects)
    expect(result.auditAnnotations).toEqual({
      'validation.policy.admission.k8s.io/validation_failure':
        '[{"message":"failed expression: false","policy":"p","binding":"p-b","expressionIndex":0,"validationActions":["Warn","Audit"]}]',
    })
    expect(outcomes(result.steps, 'validatingPolicy')).toEqual(['p warned'])
  })

  it('distinguishes passed, audited and ignored results', () => {
    const getOutcomes = (spec: object, actions: readonly string[]) =>
      outcomes(
        trace([policy('p', spec), binding('p', { validationActions: actions })]).steps,
        'validatingPolicy',
      )
    expect(getOutcomes(validationSpec('true'), ['Deny'])).toEqual(['p passed'])
    expect(getOutcomes(validationSpec('false'), ['Audit'])).toEqual(['p audited'])
    expect(getOutcomes(validationSpec(failingExpression, { failurePolicy: 'Ignore' }), ['Deny'])).toEqual([
      'p error',
    ])
  })

  it('reports the first denial by name and notes that the order is unspecified', () => {
    const result = trace([
      policy('b', validationSpec('false')),
      binding('b'),
      policy('a', validationSpec('false')),
      binding('a'),
    ])
    expect(result.status?.message).toContain("Policy 'a'")
    expect(outcomes(result.steps, 'validatingPolicy')).toEqual(['a denied', 'b denied'])
    expect(result.assumptions.join()).toContain('may report any of the denials')
  })
})

describe('match conditions', () => {
  it.each([
    [['true', 'false'], 'Fail', 'allowed'],
    [[failingExpression], 'Fail', 'denied'],
    [[failingExpression], 'Ignore', 'allowed'],
    [[failingExpression, 'false'], 'Fail', 'allowed'],
    [['namespaceObject == null'], 'Fail', 'denied'],
  ])('with conditions %j and failurePolicy %s, the request is %s', (expressions, failurePolicy, verdict) => {
    const matchConditions = expressions.map((expression, index) => ({ name: `c${index}`, expression }))
    expect(tracePolicy(validationSpec('false', { matchConditions, failurePolicy }))[0]).toBe(verdict)
  })

  it('applies validationActions to a condition error', () => {
    const spec = validationSpec('true', { matchConditions: [{ name: 'c', expression: failingExpression }] })
    expect(tracePolicy(spec, { validationActions: ['Warn'] })).toEqual([
      'allowed',
      0,
      `Validation failed for ValidatingAdmissionPolicy 'p' with binding 'p-b': ${missingKeyMessage}`,
    ])
  })

  it('reports which condition is false', () => {
    const matchConditions = [{ name: 'only-web', expression: 'object.metadata.labels.app == "web"' }]
    const [step] = trace([
      policy('p', validationSpec('false', { matchConditions })),
      binding('p'),
    ]).steps.filter(item => item.phase === 'validatingPolicy')
    expect(step).toMatchObject({
      outcome: 'skipped',
      reason: 'Match condition only-web is false.',
      field: 'spec.matchConditions[0].expression',
    })
    expect(step?.expressions?.[0]?.explanation).toBe('object.metadata.labels.app ("x") == "web"')
    expect(step?.expressions?.[0]?.comparison).toEqual({ left: '"x"', operator: '==', right: '"web"' })
  })
})

const configMap = (name: string, namespace: string, labels: object = {}, data: object = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace, labels: labels as Record<string, string> },
  data,
})
const configMapParamKind = { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }
const paramRef = (ref: object): object => ({ paramRef: { parameterNotFoundAction: 'Deny', ...ref } })
const paramsNotFoundMessage = denialMessage(
  'failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction',
)
const clusterRoleRequest = {
  resource: { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' },
  kind: { group: 'rbac.authorization.k8s.io', version: 'v1', kind: 'ClusterRole' },
  namespace: '',
}
const matchAllResources = {
  matchConstraints: { resourceRules: [rule({ apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] })] },
}

describe('parameters', () => {
  it.each([
    ['ignores paramRef without paramKind', validationSpec('true'), paramRef({ name: 'x' }), 'allowed'],
    [
      'params is null without a paramRef',
      validationSpec('params == null', configMapParamKind),
      {},
      'allowed',
    ],
    [
      'defaults to the request namespace',
      validationSpec("params.data.x == '1'", configMapParamKind),
      paramRef({ name: 'one' }),
      'allowed',
    ],
    [
      'uses an explicit namespace',
      validationSpec("params.data.x == '2'", configMapParamKind),
      paramRef({ name: 'one', namespace: 'other' }),
      'allowed',
    ],
    [
      'requires every selected parameter to pass',
      validationSpec("params.data.x == '1'", configMapParamKind),
      paramRef({ selector: {} }),
      'denied',
    ],
    [
      'filters by selector',
      validationSpec("params.data.x == '1'", configMapParamKind),
      paramRef({ selector: { matchLabels: { only: 'one' } } }),
      'allowed',
    ],
    [
      'allows missing parameters if parameterNotFoundAction is Allow',
      validationSpec('false', configMapParamKind),
      { paramRef: { name: 'none', parameterNotFoundAction: 'Allow' } },
      'allowed',
    ],
  ])('%s', (_title, spec, bindingSpec, verdict) => {
    const params = [
      configMap('one', 'shop', { only: 'one' }, { x: '1' }),
      configMap('two', 'shop', {}, { x: '2' }),
      configMap('one', 'other', {}, { x: '2' }),
    ]
    expect(tracePolicy(spec, bindingSpec, {}, params)[0]).toBe(verdict)
  })

  it.each([
    ['Fail', ['denied', 422, paramsNotFoundMessage]],
    ['Ignore', ['allowed', 0, '']],
  ])(
    'handles missing parameters with failurePolicy %s regardless of validationActions',
    (failurePolicy, expected) => {
      expect(
        tracePolicy(validationSpec('true', { ...configMapParamKind, failurePolicy }), {
          ...paramRef({ name: 'none' }),
          validationActions: ['Warn'],
        }),
      ).toEqual(expected)
    },
  )

  it.each([
    [
      'a kind that is not served',
      { paramKind: { apiVersion: 'nope.example.com/v1', kind: 'Nope' } },
      {},
      "ValidatingAdmissionPolicy 'p' denied request: failed to configure policy: failed to find resource referenced by paramKind: 'nope.example.com/v1, Kind=Nope'",
    ],
    [
      'a namespace for a cluster-scoped kind',
      { paramKind: { apiVersion: 'example.com/v1', kind: 'Limit' } },
      paramRef({ name: 'x', namespace: 'shop' }),
      'failed to configure binding: paramRef.namespace must not be provided for a cluster-scoped `paramKind`',
    ],
    [
      'a name and a selector',
      configMapParamKind,
      paramRef({ name: 'x', selector: {} }),
      'paramRef.name and paramRef.selector are mutually exclusive',
    ],
    ['an empty paramRef', configMapParamKind, paramRef({}), 'one of name or selector must be provided'],
  ])('reports %s as a configuration error', (_title, specOverrides, bindingSpec, message) => {
    const [verdict, code, text] = tracePolicy(validationSpec('true', specOverrides), bindingSpec)
    expect([verdict, code]).toEqual(['denied', 422])
    expect(text).toContain(message)
  })

  it('requires a namespace for a namespaced kind', () => {
    const [, , message] = tracePolicy(
      validationSpec('true', { ...configMapParamKind, ...matchAllResources }),
      paramRef({ name: 'x' }),
      clusterRoleRequest,
    )
    expect(message).toContain(
      'failed to configure binding: cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
    )
  })

  it('is unknown if discovery failed for the kind’s group', () => {
    const spec = validationSpec('true', { paramKind: { apiVersion: 'broken.example.com/v1', kind: 'X' } })
    expect(tracePolicy(spec, paramRef({ name: 'x' }))[0]).toBe('unknown')
  })

  it('lists loading parameters as a dependency', () => {
    const objects = [
      policy('p', validationSpec('true', { paramKind: { apiVersion: 'example.com/v1', kind: 'Limit' } })),
      binding('p', paramRef({ name: 'x' })),
    ]
    const result = trace(objects, {}, { lists: { Limit: { state: 'loading' } } })
    expect(result.verdict).toBe('unknown')
    expect(result.dependencies).toContainEqual({
      type: 'objects',
      query: { group: 'example.com', version: 'v1', kind: 'Limit', namespace: '', name: 'x' },
    })
  })
})

describe('audit annotations', () => {
  const annotationSpec = (valueExpression: string, spec: object = {}): object => ({
    auditAnnotations: [{ key: 'k', valueExpression }],
    ...spec,
  })

  it.each([
    ["' v '", 'v'],
    ["'  '", undefined],
    ['null', undefined],
    [`'${'x'.repeat(10_300)}'`, 'x'.repeat(10_240)],
  ])('trims, truncates or omits the annotation value (case %#)', (expression, value) => {
    expect(trace([policy('p', annotationSpec(expression)), binding('p')]).auditAnnotations['p/k']).toBe(value)
  })

  it('joins the distinct values from several parameters', () => {
    const spec = annotationSpec('string(params.data.x)', configMapParamKind)
    const policyBinding = binding('p', paramRef({ selector: {} }))
    const params = [
      configMap('one', 'shop', {}, { x: '1' }),
      configMap('two', 'shop', {}, { x: '2' }),
      configMap('three', 'shop', {}, { x: '1' }),
    ]
    expect(trace([policy('p', spec), policyBinding, ...params]).auditAnnotations['p/k']).toBe('1, 2')
  })

  it.each([
    ['Fail', 'denied'],
    ['Ignore', 'allowed'],
  ])(
    'after an error with failurePolicy %s, the request is %s regardless of validationActions',
    (failurePolicy, verdict) => {
      expect(
        tracePolicy(annotationSpec('string(object.data.missing)', { failurePolicy }), {
          validationActions: ['Audit'],
        })[0],
      ).toBe(verdict)
    },
  )
})

describe('evaluation context', () => {
  it('ignores unbound policies and orphaned bindings', () => {
    expect(
      outcomes(trace([policy('p', validationSpec('false')), binding('other')]).steps, 'validatingPolicy'),
    ).toEqual(['p notMatched'])
  })

  it('fails with 404 for a missing namespace regardless of failurePolicy', () => {
    const result = traceRequest(
      createRequest({ namespace: 'gone', user: { username: 'x', groups: [] } }),
      createClusterState({
        objects: [policy('p', validationSpec('true', { failurePolicy: 'Ignore' })), binding('p')],
      }),
    )
    expect(result.status).toMatchObject({ code: 404, message: 'namespaces "gone" not found' })
  })

  it('sets namespaceObject to null for a Namespace', () => {
    const request = {
      resource: { group: '', version: 'v1', resource: 'namespaces' },
      kind: { group: '', version: 'v1', kind: 'Namespace' },
      namespace: 'new',
      name: 'new',
      object: toJsonObject({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'new' } }),
    }
    expect(tracePolicy(validationSpec('namespaceObject == null', matchAllResources), {}, request)[0]).toBe(
      'allowed',
    )
  })

  it('provides namespaceObject to validations', () => {
    expect(tracePolicy(validationSpec("namespaceObject.metadata.name == 'shop'"))[0]).toBe('allowed')
  })

  it('lists a pending authorizer check as a dependency', () => {
    const objects = [
      policy(
        'p',
        validationSpec("authorizer.group('apps').resource('deployments').check('delete').allowed()"),
      ),
      binding('p'),
    ]
    const result = trace(
      objects,
      {},
      {
        authorize: query =>
          query.kind === 'resource' && query.verb === 'delete'
            ? undefined
            : { decision: 'allow', reason: '' },
      },
    )
    expect(result.verdict).toBe('unknown')
    expect(result.dependencies).toContainEqual(expect.objectContaining({ type: 'authorization' }))
  })

  it('exceeds the cost limit with three authorizer checks', () => {
    const check = "authorizer.group('apps').resource('deployments').check('get').allowed()"
    const [, code, message] = tracePolicy(validationSpec(`[${check}, ${check}, ${check}].all(x, x)`))
    expect(code).toBe(422)
    expect(message).toContain('actual cost limit exceeded')
  })

  it('uses the name Unknown for deletecollection', () => {
    const request = {
      operation: 'DELETE' as const,
      verb: 'deletecollection',
      name: '',
      object: null,
      oldObject: createRequest().object,
    }
    expect(tracePolicy(validationSpec('false'), {}, request)[2]).toBe(
      denialMessage('failed expression: false').replace('"a"', '"Unknown"'),
    )
  })

  it('provides the generated name to validating policies', () => {
    const object = toJsonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { generateName: 'gen-', namespace: 'shop' },
    })
    expect(
      tracePolicy(
        validationSpec("request.name.startsWith('gen-') && object.metadata.name == request.name"),
        {},
        { name: '', object },
      )[0],
    ).toBe('allowed')
  })

  it('marks only object-dependent validations unknown without an object', () => {
    const requestWithoutObject = { isObjectKnown: false, object: toJsonObject({}) }
    const getOutcomes = (expression: string) =>
      outcomes(
        trace([policy('p', validationSpec(expression)), binding('p')], requestWithoutObject).steps,
        'validatingPolicy',
      )
    expect(getOutcomes('object.data.x == "1"')).toEqual(['p unknown'])
    expect(getOutcomes("request.operation == 'DELETE'")).toEqual(['p denied'])
  })

  it('is incomplete if policies are unreadable', () => {
    const error = { kind: 'denied', message: 'No permission to list policies.' } as const
    const result = trace([], {}, { lists: { ValidatingAdmissionPolicy: { state: 'unreadable', error } } })
    expect([result.verdict, result.gaps]).toEqual(['incomplete', [error]])
  })

  it('tolerates a malformed policy', () => {
    const malformed = {
      apiVersion: 'x',
      kind: 'ValidatingAdmissionPolicy',
      metadata: null,
      spec: { validations: 5, matchConstraints: [] },
    } as unknown as KubeObject
    expect(trace([malformed, binding('')]).verdict).toBe('allowed')
  })
})
