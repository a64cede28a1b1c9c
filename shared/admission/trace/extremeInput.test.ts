import { describe, expect, it } from 'vitest'
import type { SchemaLookup, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  type ClusterOptions,
  createClusterState,
  createRequest,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  permissiveSchema,
  policy,
  rule,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { reportBudget } from '#test/support/budget.ts'
import { traceRequest } from './traceRequest.ts'

const shopNamespace = namespaceNamed('shop', { team: 'a' })

function timedTrace(
  name: string,
  objects: readonly unknown[],
  overrides: Partial<TraceRequest> = {},
  clusterOptions: ClusterOptions = {},
) {
  const cluster = createClusterState({
    ...clusterOptions,
    objects: [shopNamespace, ...(objects as readonly KubeObject[])],
  })
  const start = performance.now()
  const trace = traceRequest(createRequest(overrides), cluster)
  const elapsedMs = performance.now() - start
  reportBudget(`trace.large.${name}`, elapsedMs, 'ms', 5000)
  return trace
}

const times = <T>(count: number, create: (index: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, index) => create(index))

const nested = (levels: number, wrap: (inner: unknown) => unknown): unknown => {
  let value: unknown = 'x'
  for (let level = 0; level < levels; level++) value = wrap(value)
  return value
}

const withData = (data: unknown, metadata: object = {}): Partial<TraceRequest> => ({
  object: toJsonObject({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', namespace: 'shop', ...metadata },
    data,
  }),
})

const denyPolicy = (expression: string, spec: object = {}): readonly KubeObject[] => [
  policy('p', { validations: [{ expression }], ...spec }),
  binding('p'),
]

const errorsOf = ({ steps }: Trace): readonly string[] =>
  steps.flatMap(({ expressions = [] }) =>
    expressions.flatMap(({ result }) => (result.type === 'error' ? [result.message] : [])),
  )

describe('very large input', () => {
  it('traces 10,000 webhooks', () => {
    const conditions = [{ name: 'c', expression: 'object.metadata.name != "b"' }]
    const objects = times(100, index =>
      webhooks(
        index % 2 === 0 ? 'Mutating' : 'Validating',
        `w${index}`,
        ...times(100, () => ({
          matchConditions: conditions,
          namespaceSelector: { matchLabels: { team: 'a' } },
        })),
      ),
    )
    const { steps } = timedTrace('10,000 webhooks', objects)
    expect(steps.filter(({ webhook }) => webhook !== undefined)).toHaveLength(10_000)
  })

  it('traces 5,000 policies with distinct expressions and bindings', () => {
    const objects = times(5000, index => [
      policy(`p${index}`, { validations: [{ expression: `object.metadata.name != "x${index}"` }] }),
      binding(`p${index}`),
    ]).flat()
    const { steps, verdict } = timedTrace('5,000 policies', objects)
    expect([steps.filter(({ phase }) => phase === 'validatingPolicy').length, verdict]).toEqual([
      5000,
      'allowed',
    ])
  })

  it('iterates over a 3 MB object', () => {
    const data = Object.fromEntries(times(30_000, index => [`k${index}`, 'v'.repeat(90)]))
    const result = timedTrace(
      '3 MB',
      denyPolicy('object.data.all(k, object.data[k].size() < 100 && !object.data[k].matches("(a+)+b"))'),
      withData(data),
    )
    expect(result.verdict).toMatch(/allowed|denied/)
  })

  it('matches selectors with thousands of expressions', () => {
    const matchExpressions = times(20_000, index => ({
      key: `k${index}`,
      operator: 'NotIn',
      values: [`${index}`, 'x'],
    }))
    const labels = Object.fromEntries(times(5000, index => [`k${index}`, 'y']))
    const objects = [
      webhooks('Validating', 'w', {
        objectSelector: { matchExpressions },
        namespaceSelector: { matchExpressions },
      }),
      policy('p', {
        matchConstraints: { resourceRules: [rule()], objectSelector: { matchExpressions } },
        validations: [{ expression: 'true' }],
      }),
      binding('p', { matchResources: { namespaceSelector: { matchExpressions } } }),
    ]
    const { steps } = timedTrace('selectors', objects, withData({}, { labels }))
    expect(steps.find(({ webhook }) => webhook !== undefined)?.outcome).toBe('called')
  })

  it.each([
    [
      'exponentially growing lists',
      times(40, index => ({
        name: `v${index}`,
        expression: index === 0 ? '[1,2,3]' : `variables.v${index - 1} + variables.v${index - 1}`,
      })),
      'variables.v39.size() > 0',
    ],
    [
      'exponentially growing strings',
      times(40, index => ({
        name: `v${index}`,
        expression: index === 0 ? "'abc'" : `variables.v${index - 1} + variables.v${index - 1}`,
      })),
      'variables.v39.size() > 0',
    ],
    [
      'nested loops over a variable',
      [{ name: 'v', expression: '[1, 2, 3, 4, 5, 6, 7, 8, 9]' }],
      `${times(9, index => `variables.v.all(x${index}, `).join('')}true${')'.repeat(9)}`,
    ],
  ])('stops evaluating %s and attributes the error to the policy', (name, variables, expression) => {
    const result = timedTrace(name, denyPolicy(expression, { variables }))
    expect(result.verdict).toBe('denied')
    expect(errorsOf(result).join()).toMatch(/cost|budget|exceeds the Gatehouse limit/)
    expect(result.steps.find(({ outcome }) => outcome === 'denied')).toMatchObject({ name: 'p' })
  })

  it('evaluates a regular expression without catastrophic backtracking', () => {
    const result = timedTrace(
      'pattern',
      denyPolicy('!object.data.a.matches("^(([a-z])+.)+[A-Z]([a-z])+$")'),
      withData({ a: 'a'.repeat(200_000) }),
    )
    expect(result.verdict).toMatch(/allowed|denied/)
  })

  it('rejects a 1 MB expression', () => {
    for (const expression of [
      '1 + '.repeat(260_000),
      times(100_000, () => 'true').join(' && '),
      `"${'x'.repeat(1_000_000)}" == ""`,
    ]) {
      const result = timedTrace('a megabyte', denyPolicy(expression))
      expect(result.verdict).toBe('denied')
      expect(errorsOf(result).join().length + (result.status?.message.length ?? 0)).toBeGreaterThan(10)
    }
  })
})

describe('deeply nested input', () => {
  const depth = 10_000

  it.each([
    ['parentheses', `${'('.repeat(depth)}true${')'.repeat(depth)}`],
    ['lists', `${'['.repeat(depth)}1${']'.repeat(depth)} == []`],
    ['negations', `${'!'.repeat(depth)}true`],
    ['conditionals', `${'true ? '.repeat(depth)}true${' : true'.repeat(depth)}`],
    ['calls', `${'size(['.repeat(depth)}${'])'.repeat(depth)} == 1`],
    ['fields', `object${'.a'.repeat(depth)} == 1`],
  ])('completes a trace with an expression with nested %s', (name, expression) => {
    const result = timedTrace(name, denyPolicy(expression))
    expect(result.verdict).toMatch(/denied|allowed/)
    expect(result.steps.some(step => step.name === 'p' && step.reason !== '')).toBe(true)
  })

  it.each([
    ['objects', nested(depth, a => ({ a }))],
    ['lists', nested(depth, a => [a])],
  ])('completes a trace with deeply nested %s', (name, data) => {
    const objects = [
      ...denyPolicy('object == oldObject || object.data != dyn([])'),
      mutatingPolicy('m', '[JSONPatch{op: "add", path: "/data/z", value: object.data}]'),
      mutatingBinding('m'),
    ]
    const result = timedTrace(name, objects, withData(data))
    expect(result.steps.every(({ reason }) => reason !== '')).toBe(true)
  })

  it.each([
    ['a deeply nested value', [{ op: 'add', path: '/data/z', value: nested(depth, a => ({ a })) }]],
    ['a very long path', [{ op: 'add', path: '/a'.repeat(depth), value: 1 }]],
    ['many copies', times(60, () => ({ op: 'copy', from: '/data', path: '/data/z' }))],
    [
      'many operations',
      times(50_000, index => ({ op: 'add', path: `/data/k${index % 100}`, value: `${index}` })),
    ],
    [
      'a huge array index',
      [
        { op: 'add', path: '/metadata/finalizers', value: [] },
        { op: 'add', path: '/metadata/finalizers/4294967295', value: 'x' },
      ],
    ],
    [
      'malformed operations',
      times(1000, index => [null, 1, 'x', [], {}, { op: '__proto__', path: '/__proto__/x' }][index % 6]),
    ],
    [
      'prototype property names',
      [
        { op: 'add', path: '/__proto__/polluted', value: 'x' },
        { op: 'add', path: '/constructor/prototype/polluted', value: 'x' },
      ],
    ],
  ])('completes a trace with a webhook patch with %s', (name, patch) => {
    const result = timedTrace(
      `patch of ${name}`,
      [webhooks('Mutating', 'w', { name: 'h' })],
      {},
      {
        responses: { h: { type: 'responded', allowed: true, patch } },
      },
    )
    expect(result.verdict).toMatch(/allowed|denied|unknown/)
    expect(({} as { polluted?: string }).polluted).toBeUndefined()
  })
})

describe('circular references', () => {
  it('completes a trace with circular variables and a policy that is its own parameter', () => {
    const objects = [
      policy('p', {
        paramKind: { apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingAdmissionPolicy' },
        variables: [
          { name: 'a', expression: 'variables.b' },
          { name: 'b', expression: 'variables.a' },
        ],
        validations: [{ expression: 'variables.a == params' }],
      }),
      binding('p', { paramRef: { name: 'p', parameterNotFoundAction: 'Deny' } }, 'p'),
    ]
    expect(timedTrace('references', objects).verdict).toMatch(/denied|unknown/)
  })

  it('completes a trace with a recursive schema', () => {
    const recursiveSchema: SchemaLookup = {
      state: 'known',
      root: 'a',
      schemas: {
        a: {
          type: 'object',
          properties: { data: { $ref: '#/components/schemas/a' } },
          additionalProperties: { $ref: '#/components/schemas/b' },
        },
        b: { $ref: '#/components/schemas/b' },
      },
    }
    expect(
      timedTrace('schema', denyPolicy('true'), withData(nested(300, data => ({ data }))), {
        schema: () => recursiveSchema,
      }).verdict,
    ).toMatch(/allowed|denied/)
  })
})

describe('special names and characters', () => {
  const prototypeKeys = ['__proto__', 'constructor', 'prototype', 'toString', 'hasOwnProperty', 'valueOf']
  const specialStrings = [
    'a\u0000b',
    '\ud800',
    '\udfff\ud800',
    '\u202eabc',
    '\u2066x\u2069',
    '\ufeff',
    '<img src=x>',
    '%s%n',
    '{{a}}',
    '\u001b[31m',
  ]
  const withPrototypeKeys = (value: unknown): object =>
    JSON.parse(
      `{${prototypeKeys.map(name => `${JSON.stringify(name)}:${JSON.stringify(value)}`).join()}}`,
    ) as object

  it.each(prototypeKeys)('completes a trace with %s as a label, field, parameter, variable and key', name => {
    const labels = withPrototypeKeys('x')
    // `__proto__` is not a valid label key, so a selector with it makes the request fail.
    const matchLabels = Object.fromEntries(Object.entries(labels).filter(([key]) => key !== '__proto__'))
    const objects = [
      policy('p', {
        paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
        variables: [
          { name, expression: '1' },
          { name: 'valid', expression: `object.metadata.labels[${JSON.stringify(name)}]` },
        ],
        validations: [{ expression: `has(object.metadata.labels.${name}) && variables.valid == "x"` }],
        matchConditions: [{ name, expression: `${JSON.stringify(name)} in object.metadata.labels` }],
        matchConstraints: { resourceRules: [rule()], objectSelector: { matchLabels: labels } },
      }),
      binding('p', { paramRef: { name, namespace: name, parameterNotFoundAction: 'Allow' } }),
      // A mutating webhook runs before validation, which would reject these labels.
      webhooks('Mutating', name, { name, objectSelector: { matchLabels } }),
    ]
    const result = timedTrace(
      name,
      objects,
      withData(withPrototypeKeys('y'), { labels, annotations: withPrototypeKeys('z') }),
    )
    expect(result.steps.find(({ webhook }) => webhook === name)?.outcome).toBe('called')
    // Inherited properties must not count as labels.
    const unlabeled = timedTrace(name, objects, withData({}))
    expect(unlabeled.steps.find(({ webhook }) => webhook === name)?.outcome).toBe('notMatched')
    const invalid = [webhooks('Mutating', name, { name, objectSelector: { matchLabels: labels } })]
    expect(timedTrace(name, invalid, withData({}, { labels })).status?.message).toContain(
      'Invalid value: "__proto__"',
    )
    expect(Object.prototype).not.toHaveProperty('x')
  })

  it.each(specialStrings)('completes a trace with %j in every field', text => {
    const objects = [
      policy(text, {
        validations: [{ expression: `object.metadata.name == ${JSON.stringify(text)}`, message: text }],
        variables: [{ name: text, expression: text }],
      }),
      binding(text),
      policy('valid', {
        validations: [{ expression: 'object.data.a != object.data.a', messageExpression: 'object.data.a' }],
      }),
      binding('valid'),
      webhooks('Mutating', text, { name: text, matchConditions: [{ name: text, expression: text }] }),
    ]
    const result = timedTrace(text, objects, {
      ...withData({ a: text, [text]: text }, { labels: { [text]: text }, annotations: { [text]: text } }),
      name: text,
    })
    expect(result.verdict).toBe('denied')
  })
})

it('traces an object that is nested beyond the schema depth limit', () => {
  const result = timedTrace('deep', [], withData(nested(10_000, a => ({ a }))), {
    schema: () => permissiveSchema,
  })
  expect(result.steps.length).toBeGreaterThan(0)
})
