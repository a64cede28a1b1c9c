import { describe, expect, it } from 'vitest'
import type { SchemaKnown, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  anything,
  binding,
  json,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  type Parts,
  policy,
  requestOf,
  rule,
  webhooks,
  worldOf,
} from '#test/support/admission/traceCluster.ts'
import { reportBudget } from '#test/support/budget.ts'
import { traceRequest } from './traceRequest.ts'

const shop = namespaceNamed('shop', { team: 'a' })

function traced(
  name: string,
  objects: readonly unknown[],
  over: Partial<TraceRequest> = {},
  more: Parts = {},
) {
  const world = worldOf({ ...more, objects: [shop, ...(objects as readonly KubeObject[])] })
  const began = performance.now()
  const trace = traceRequest(requestOf(over), world)
  const took = performance.now() - began
  reportBudget(`trace.large.${name}`, took, 'ms', 5000)
  return trace
}

const many = <T>(count: number, make: (at: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, at) => make(at))

const nested = (levels: number, around: (inside: unknown) => unknown): unknown => {
  let value: unknown = 'x'
  for (let level = 0; level < levels; level++) value = around(value)
  return value
}

const withData = (data: unknown, metadata: object = {}): Partial<TraceRequest> => ({
  object: json({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', namespace: 'shop', ...metadata },
    data,
  }),
})

const denying = (expression: string, spec: object = {}): readonly KubeObject[] => [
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
    const objects = many(100, at =>
      webhooks(
        at % 2 === 0 ? 'Mutating' : 'Validating',
        `w${at}`,
        ...many(100, () => ({
          matchConditions: conditions,
          namespaceSelector: { matchLabels: { team: 'a' } },
        })),
      ),
    )
    const { steps } = traced('10,000 webhooks', objects)
    expect(steps.filter(({ webhook }) => webhook !== undefined)).toHaveLength(10_000)
  })

  it('traces 5,000 policies with distinct expressions and bindings', () => {
    const objects = many(5000, at => [
      policy(`p${at}`, { validations: [{ expression: `object.metadata.name != "x${at}"` }] }),
      binding(`p${at}`),
    ]).flat()
    const { steps, verdict } = traced('5,000 policies', objects)
    expect([steps.filter(({ phase }) => phase === 'validatingPolicy').length, verdict]).toEqual([
      5000,
      'allowed',
    ])
  })

  it('iterates over a 3 MB object', () => {
    const data = Object.fromEntries(many(30_000, at => [`k${at}`, 'v'.repeat(90)]))
    const found = traced(
      '3 MB',
      denying('object.data.all(k, object.data[k].size() < 100 && !object.data[k].matches("(a+)+b"))'),
      withData(data),
    )
    expect(found.verdict).toMatch(/allowed|denied/)
  })

  it('matches selectors with thousands of expressions', () => {
    const matchExpressions = many(20_000, at => ({
      key: `k${at}`,
      operator: 'NotIn',
      values: [`${at}`, 'x'],
    }))
    const labels = Object.fromEntries(many(5000, at => [`k${at}`, 'y']))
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
    const { steps } = traced('selectors', objects, withData({}, { labels }))
    expect(steps.find(({ webhook }) => webhook !== undefined)?.outcome).toBe('called')
  })

  it.each([
    [
      'variables that double',
      many(40, at => ({
        name: `v${at}`,
        expression: at === 0 ? '[1,2,3]' : `variables.v${at - 1} + variables.v${at - 1}`,
      })),
      'variables.v39.size() > 0',
    ],
    [
      'texts that double',
      many(40, at => ({
        name: `v${at}`,
        expression: at === 0 ? "'abc'" : `variables.v${at - 1} + variables.v${at - 1}`,
      })),
      'variables.v39.size() > 0',
    ],
    [
      'variables in loops',
      [{ name: 'v', expression: '[1, 2, 3, 4, 5, 6, 7, 8, 9]' }],
      `${many(9, at => `variables.v.all(x${at}, `).join('')}true${')'.repeat(9)}`,
    ],
  ])('stops evaluating %s and attributes the error to the policy', (name, variables, expression) => {
    const found = traced(name, denying(expression, { variables }))
    expect(found.verdict).toBe('denied')
    expect(errorsOf(found).join()).toMatch(/cost|budget|exceeds the Gatehouse limit/)
    expect(found.steps.find(({ outcome }) => outcome === 'denied')).toMatchObject({ name: 'p' })
  })

  it('matches a backtracking-prone pattern in time', () => {
    const found = traced(
      'pattern',
      denying('!object.data.a.matches("^(([a-z])+.)+[A-Z]([a-z])+$")'),
      withData({ a: 'a'.repeat(200_000) }),
    )
    expect(found.verdict).toMatch(/allowed|denied/)
  })

  it('rejects a 1 MB expression', () => {
    for (const expression of [
      '1 + '.repeat(260_000),
      many(100_000, () => 'true').join(' && '),
      `"${'x'.repeat(1_000_000)}" == ""`,
    ]) {
      const found = traced('a megabyte', denying(expression))
      expect(found.verdict).toBe('denied')
      expect(errorsOf(found).join().length + (found.status?.message.length ?? 0)).toBeGreaterThan(10)
    }
  })
})

describe('deeply nested input', () => {
  const deep = 10_000

  it.each([
    ['brackets', `${'('.repeat(deep)}true${')'.repeat(deep)}`],
    ['lists', `${'['.repeat(deep)}1${']'.repeat(deep)} == []`],
    ['nots', `${'!'.repeat(deep)}true`],
    ['choices', `${'true ? '.repeat(deep)}true${' : true'.repeat(deep)}`],
    ['calls', `${'size(['.repeat(deep)}${'])'.repeat(deep)} == 1`],
    ['fields', `object${'.a'.repeat(deep)} == 1`],
  ])('handles an expression with nested %s', (name, expression) => {
    const found = traced(name, denying(expression))
    expect(found.verdict).toMatch(/denied|allowed/)
    expect(found.steps.some(step => step.name === 'p' && step.reason !== '')).toBe(true)
  })

  it.each([
    ['of objects', nested(deep, a => ({ a }))],
    ['of lists', nested(deep, a => [a])],
  ])('handles data made %s', (name, data) => {
    const objects = [
      ...denying('object == oldObject || object.data != dyn([])'),
      mutatingPolicy('m', '[JSONPatch{op: "add", path: "/data/z", value: object.data}]'),
      mutatingBinding('m'),
    ]
    const found = traced(name, objects, withData(data))
    expect(found.steps.every(({ reason }) => reason !== '')).toBe(true)
  })

  it.each([
    ['a value', [{ op: 'add', path: '/data/z', value: nested(deep, a => ({ a })) }]],
    ['a path', [{ op: 'add', path: '/a'.repeat(deep), value: 1 }]],
    ['many copies', many(60, () => ({ op: 'copy', from: '/data', path: '/data/z' }))],
    ['many operations', many(50_000, at => ({ op: 'add', path: `/data/k${at % 100}`, value: `${at}` }))],
    [
      'places far away',
      [
        { op: 'add', path: '/metadata/finalizers', value: [] },
        { op: 'add', path: '/metadata/finalizers/4294967295', value: 'x' },
      ],
    ],
    [
      'operations of no kind',
      many(1000, at => [null, 1, 'x', [], {}, { op: '__proto__', path: '/__proto__/x' }][at % 6]),
    ],
    [
      'our own names',
      [
        { op: 'add', path: '/__proto__/polluted', value: 'x' },
        { op: 'add', path: '/constructor/prototype/polluted', value: 'x' },
      ],
    ],
  ])('handles an extreme webhook patch: %s', (name, patch) => {
    const found = traced(
      `patch of ${name}`,
      [webhooks('Mutating', 'w', { name: 'h' })],
      {},
      {
        answers: { h: { type: 'answered', allowed: true, patch } },
      },
    )
    expect(found.verdict).toMatch(/allowed|denied|unknown/)
    expect(({} as { polluted?: string }).polluted).toBeUndefined()
  })
})

describe('circular references', () => {
  it('handles circular variables and a policy that is its own parameter', () => {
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
    expect(traced('references', objects).verdict).toMatch(/denied|unknown/)
  })

  it('handles a recursive schema', () => {
    const self: SchemaKnown = {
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
      traced('schema', denying('true'), withData(nested(300, data => ({ data }))), { schema: () => self })
        .verdict,
    ).toMatch(/allowed|denied/)
  })
})

describe('special names and characters', () => {
  const names = ['__proto__', 'constructor', 'prototype', 'toString', 'hasOwnProperty', 'valueOf']
  const texts = [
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
  const own = (value: unknown): object =>
    JSON.parse(`{${names.map(name => `${JSON.stringify(name)}:${JSON.stringify(value)}`).join()}}`) as object

  it.each(names)('%s as label, field, parameter, variable and key', name => {
    const labels = own('x')
    // `__proto__` is not a valid label key, so a selector with it makes the request fail.
    const matchLabels = Object.fromEntries(Object.entries(labels).filter(([key]) => key !== '__proto__'))
    const objects = [
      policy('p', {
        paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
        variables: [
          { name, expression: '1' },
          { name: 'fine', expression: `object.metadata.labels[${JSON.stringify(name)}]` },
        ],
        validations: [{ expression: `has(object.metadata.labels.${name}) && variables.fine == "x"` }],
        matchConditions: [{ name, expression: `${JSON.stringify(name)} in object.metadata.labels` }],
        matchConstraints: { resourceRules: [rule()], objectSelector: { matchLabels: labels } },
      }),
      binding('p', { paramRef: { name, namespace: name, parameterNotFoundAction: 'Allow' } }),
      // A mutating webhook runs before validation, which would reject these labels.
      webhooks('Mutating', name, { name, objectSelector: { matchLabels } }),
    ]
    const found = traced(name, objects, withData(own('y'), { labels, annotations: own('z') }))
    expect(found.steps.find(({ webhook }) => webhook === name)?.outcome).toBe('called')
    // Inherited properties must not count as labels.
    const without = traced(name, objects, withData({}))
    expect(without.steps.find(({ webhook }) => webhook === name)?.outcome).toBe('notMatched')
    const invalid = [webhooks('Mutating', name, { name, objectSelector: { matchLabels: labels } })]
    expect(traced(name, invalid, withData({}, { labels })).status?.message).toContain(
      'Invalid value: "__proto__"',
    )
    expect(Object.prototype).not.toHaveProperty('x')
  })

  it.each(texts)('handles %j in every field', text => {
    const objects = [
      policy(text, {
        validations: [{ expression: `object.metadata.name == ${JSON.stringify(text)}`, message: text }],
        variables: [{ name: text, expression: text }],
      }),
      binding(text),
      policy('fine', {
        validations: [{ expression: 'object.data.a != object.data.a', messageExpression: 'object.data.a' }],
      }),
      binding('fine'),
      webhooks('Mutating', text, { name: text, matchConditions: [{ name: text, expression: text }] }),
    ]
    const found = traced(text, objects, {
      ...withData({ a: text, [text]: text }, { labels: { [text]: text }, annotations: { [text]: text } }),
      name: text,
    })
    expect(found.verdict).toBe('denied')
  })
})

it('traces an object that is nested beyond the schema depth limit', () => {
  const found = traced('deep', [], withData(nested(10_000, a => ({ a }))), { schema: () => anything })
  expect(found.steps.length).toBeGreaterThan(0)
})
