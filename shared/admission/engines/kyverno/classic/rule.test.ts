/** The comparison with the real controller in test/oracles covers more combinations. */
import { describe, expect, test } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import {
  createEngineTestCluster,
  createObject,
  createRequest,
  deployment,
  evaluate,
  forbidden,
  pod,
} from '#test/support/admission/engines.ts'
import { evaluateEngines, readEngines } from '../../engine.ts'
import type { EngineResult } from '../../model.ts'

const policy = (rules: readonly object[], spec: object = {}, kind = 'Pod'): KubeObject =>
  createObject('kyverno.io/v1', 'ClusterPolicy', 'rules', {
    spec: {
      validationFailureAction: 'Enforce',
      rules: rules.map(rule => ({
        name: 'check',
        match: { any: [{ resources: { kinds: [kind] } }] },
        ...rule,
      })),
      ...spec,
    },
  })

function run(
  rule: object,
  object = pod(),
  request: Partial<TraceRequest> = {},
  others: KubeObject[] = [],
): EngineResult | undefined {
  const kind = object.kind === 'Deployment' ? 'Pod' : object.kind
  return evaluate([policy([rule], {}, kind), ...others], createRequest(object, request))[0]
}

const condition = (key: unknown, operator = 'Equals', value: unknown = true): object => ({
  all: [{ key, operator, value }],
})
const deny = (...args: Parameters<typeof condition>): object => ({
  validate: { deny: { conditions: condition(...args) } },
})
const withSpec = (spec: object): KubeObject => pod({}, spec)
const noLatest = { validate: { message: 'Pin it', pattern: { spec: { containers: [{ image: '*:*' }] } } } }

describe('patterns', () => {
  test.each([
    ['?*', '', 'fail'],
    ['a* | b?', 'bc', 'pass'],
    ['!a* & !b*', 'bc', 'fail'],
    ['<=1Gi', '1024Mi', 'pass'],
    ['>1h', '61m', 'pass'],
    ['1-5', 5, 'pass'],
    ['1!-5', 5, 'fail'],
    ['8*', 8080, 'pass'],
    ['<1', undefined, 'pass'],
    ['!a', undefined, 'fail'],
    ['*', undefined, 'fail'],
    [3, '3', 'pass'],
    [3, '3.0', 'fail'],
    [false, undefined, 'fail'],
    ['false', false, 'pass'],
    [null, 0, 'pass'],
    [['a*'], ['ab', 'b'], 'fail'],
  ])('%j against %j is a %s', (pattern, value, outcome) => {
    expect(run({ validate: { pattern: { spec: { value: pattern } } } }, withSpec({ value }))?.outcome).toBe(
      outcome,
    )
  })

  test.each([
    [{ '=(a)': 1 }, 'pass'],
    [{ '=(b)': 1 }, 'fail'],
    [{ 'X(b)': 'null' }, 'fail'],
    [{ '(b)': 1, c: 1 }, 'skip'],
    [{ '(b)': 2, c: 1 }, 'fail'],
    [{ c: 1, containers: [{ '<(image)': 'redis' }] }, 'skip'],
    [{ '^(containers)': [{ name: 'app' }] }, 'pass'],
    [{ '^(containers)': [{ name: 'proxy' }] }, 'fail'],
    [{ '^(volumes)': [{ name: 'data' }], c: 1 }, 'error'],
    [{ b: '$(<=./../d)', '=(d)': 1 }, 'fail'],
  ])('the anchors of %j give %s', (spec, outcome) => {
    expect(run({ validate: { pattern: { spec } } }, withSpec({ b: 2 }))?.outcome).toBe(outcome)
  })

  test('marks the failing field of a Pod controller', () => {
    expect(run(noLatest, deployment())).toMatchObject({
      messages: [
        'validation error: Pin it. rule autogen-check failed at path /spec/template/spec/containers/0/image/',
      ],
      expressions: [{ source: 'spec.template.spec.containers[0].image matches "*:*"' }],
      evidence: [
        { operands: [{ value: '"nginx"' }], paths: [['spec', 'template', 'spec', 'containers', 0, 'image']] },
      ],
    })
  })

  test('does not guess which key a wildcard selects', () => {
    const rule = { validate: { pattern: { metadata: { labels: { 'a*': 'yes' } } } } }
    expect(run(rule, pod({ labels: { a1: 'yes', a2: 'yes' } }))?.outcome).toBe('pass')
    expect(run(rule, pod({ labels: { a1: 'yes', a2: 'no' } }))?.outcome).toBe('notEvaluated')
  })
})

describe('conditions', () => {
  test.each([
    ['nginx', 'Equals', 'ng*', true],
    ['1024Mi', 'Equals', '1Gi', true],
    ['1h', 'Equals', 3600, true],
    [null, 'NotEquals', 'a', false],
    [['a', 'b'], 'AnyIn', ['b*'], true],
    [['a', 'b'], 'AllIn', '["a"]', false],
    [['a', 'b'], 'AnyNotIn', ['a'], true],
    [[], 'AllNotIn', ['a'], true],
    [5, 'AnyIn', '1-5', true],
    ['a', 'NotIn', ['b'], true],
    ['1.10.0', 'GreaterThan', '1.9.0', true],
    ['500m', 'LessThan', '1', true],
    ['1', 'LessThan', '1h', true],
    [90, 'DurationGreaterThan', '1m', true],
  ])('%j %s %j is %s', (key, operator, value, isTrue) => {
    expect(run(deny(key, operator, value))?.outcome).toBe(isTrue ? 'fail' : 'pass')
  })

  test('marks the fields that a foreach denies', () => {
    const conditions = condition('{{ element.image }}', 'Equals', 'redis')
    const containers = [{ image: 'nginx' }, { image: 'redis' }]
    const validate = {
      message: 'No {{ element.image }}',
      foreach: [{ list: 'request.object.spec.containers', deny: { conditions } }],
    }
    expect(run({ validate }, withSpec({ containers }))).toMatchObject({
      messages: ['validation failure: No redis'],
      evidence: [{ paths: [['spec', 'containers', 1, 'image']] }],
    })
  })

  test('needs no object for a condition on the request', () => {
    const request = { isObjectKnown: false }
    expect(run(deny('{{ request.operation }}', 'Equals', 'CREATE'), pod(), request)?.outcome).toBe('fail')
    for (const rule of [deny('{{ request.object.spec.a }}'), noLatest])
      expect(run(rule, pod(), request)).toMatchObject({ outcome: 'notEvaluated', remedy: 'provideObject' })
  })
})

describe('JMESPath', () => {
  const print = (expression: string): string | undefined =>
    run({ validate: { message: `={{ ${expression} }}`, deny: {} } })?.reason

  test.each([
    ["request.object.spec.absent || 'none'", 'none'],
    ['request.object.spec.constructor | type(@)', 'null'],
    ['request.object.spec.absent[].name', 'null'],
    ['images.containers.app.reference', 'docker.io/nginx:latest'],
    [String.raw`length('\\d')`, '3'],
    [String.raw`regex_replace_all('(\w+):.*', 'a:b', '$1/$1x')`, 'a/'],
    ["split('a,b', ',') | sort(@) | join('-', @)", 'a-b'],
    ["sum(['1Gi', '512Mi'])", '1536Mi'],
    ["divide('1Gi', '512Mi')", '2'],
    ["time_since('', '2024-01-01T00:00:00Z', '2024-01-01T01:30:00Z')", '1h30m0s'],
    ["semver_compare('1.5.0', '>=1.2.0 <1.10.0')", 'true'],
    ["items(parse_json(base64_decode('eyJhIjoxfQ==')), 'k', 'v')", '[{"k":"a","v":1}]'],
  ])('%s is %s', (expression, value) => {
    expect(print(expression)).toBe(`=${value}`)
  })

  test('reports a missing key as an error, which denies unless failurePolicy is Ignore', () => {
    const rule = deny('{{ request.object.spec.absent }}')
    expect(run(rule)).toMatchObject({
      outcome: 'error',
      actions: ['Deny'],
      reason: expect.stringContaining('JMESPath query failed: Unknown key "absent" in path'),
    })
    expect(evaluate([policy([rule], { failurePolicy: 'Ignore' })])).toMatchObject([
      { actions: ['Audit', 'Warn'] },
    ])
  })

  const double = (count: number): string => ' | [@, @]'.repeat(count)
  test.each([
    ['an unknown function', "x509_decode('a')", 'x509_decode'],
    ['syntax that Kyverno lacks', '`1` + `1`', 'invalid'],
    ['an exponential value', `request.name${double(60)} | to_string(@)`, 'steps'],
    ['an exponential list', `request.name${' | [@, @][]'.repeat(60)}`, 'steps'],
    ['an exponential string', `'aa'${" | replace_all(@, 'a', @)".repeat(9)}`, 'steps'],
    ['a deep value', `request.name${' | [@]'.repeat(300)}`, 'nested'],
    ['a deep expression', `${'('.repeat(40_000)}a${')'.repeat(40_000)}`, 'invalid'],
    ['a long expression', 'a'.repeat(100_001), 'longer'],
  ])('does not evaluate %s', (_, expression, reason) => {
    expect(run(deny(`{{ ${expression} }}`))).toMatchObject({
      outcome: 'notEvaluated',
      reason: expect.stringContaining(reason),
    })
  })

  test('stops a variable that expands to itself, nested loops and slow matches', () => {
    const list = 'request.object.spec.items'
    const object = withSpec({
      text: 'a{{ request.object.spec.text }}',
      items: Array(200).fill('a'),
      long: 'a'.repeat(1e6),
    })
    for (const rule of [
      deny('x{{ request.object.spec.text }}'),
      {
        validate: {
          foreach: [
            { list, foreach: [{ list, foreach: [{ list, deny: { conditions: condition(false) } }] }] },
          ],
        },
      },
      { validate: { pattern: { spec: { long: `*${'a'.repeat(1000)}b` } } } },
      deny(`{{ regex_match('${'a?'.repeat(500)}', request.object.spec.long) }}`),
    ])
      expect(run(rule, object)?.reason).toContain('limit of 1,000,000 steps')
  })
})

describe('context', () => {
  const configMap = createObject(
    'v1',
    'ConfigMap',
    'allowed',
    { data: { name: 'web' } },
    { namespace: 'shop' },
  )
  const rule = {
    context: [
      { name: 'remote', apiCall: { urlPath: '/api' } },
      { name: 'allowed', configMap: { name: 'allowed', namespace: '{{ request.namespace }}' } },
    ],
    ...deny('{{ allowed.data.name }}', 'NotEquals', '{{ request.name }}'),
  }

  test('loads only the entries that are used', () => {
    expect(run(rule, pod(), {}, [configMap])?.outcome).toBe('pass')
    expect(run({ ...rule, ...deny('{{ remote || `true` }}') })?.outcome).toBe('notEvaluated')
  })

  test('distinguishes a missing ConfigMap from one that cannot be read', () => {
    expect(run(rule)?.outcome).toBe('error')
    const cluster = createEngineTestCluster([policy([rule])], { ConfigMap: forbidden })
    expect(evaluateEngines(readEngines(cluster), createRequest(pod()), cluster)).toMatchObject([
      { outcome: 'notEvaluated', reason: expect.stringContaining('shop/allowed') },
    ])
  })
})

test.each([
  { validate: { message: 'Is {{ request.object.data.key }}', deny: {} } },
  {
    context: [{ name: 'copy', variable: { jmesPath: 'request.object.data' } }],
    validate: { message: '{{ copy.key }}', deny: {} },
  },
  {
    validate: {
      foreach: [{ list: 'values(request.object.data)', pattern: { data: { '{{ element }}': 'a' } } }],
    },
  },
  { validate: { pattern: { '^(absent)': [{}], data: { key: 'a' } } } },
  deny('{{ request.object.data.key }}', 'NotEquals', 'a'),
  deny('{{ keys(request.object.data.key) }}'),
  deny("{{ '{{ request.object.data.key }}' | keys(@) }}"),
])('hides the values of a Secret in %j', rule => {
  const secret = createObject('v1', 'Secret', 'login', { data: { key: 'aHVudGVyMg' } }, { namespace: 'shop' })
  const { policy: _, check: _check, ...result } = run(rule, secret) ?? {}
  expect(result).toMatchObject({ outcome: expect.stringMatching(/fail|error/) })
  expect(JSON.stringify(result)).not.toContain('aHVudGVyMg')
})

test('allows an update of an object that already fails, and skips patterns on deletion', () => {
  const update = { operation: 'UPDATE', oldObject: objectOf(pod()) } as const
  const compliant = objectOf(withSpec({ containers: [{ image: 'nginx:1' }] }))
  expect(run(noLatest, pod(), update)?.outcome).toBe('skip')
  expect(run(noLatest, pod(), { ...update, oldObject: compliant })?.outcome).toBe('fail')
  expect(
    run({ validate: { ...noLatest.validate, allowExistingViolations: false } }, pod(), update)?.outcome,
  ).toBe('fail')
  expect(run(noLatest, pod(), { ...update, operation: 'DELETE', object: null })?.outcome).toBe('skip')
})

test('stops after the first rule that applies with applyRules: One', () => {
  const rules = [{ ...noLatest, preconditions: condition(false) }, deny(false), noLatest]
  expect(evaluate([policy(rules, { applyRules: 'One' })]).map(({ outcome }) => outcome)).toEqual([
    'skip',
    'pass',
    'skip',
  ])
})

test('applies a failure action override without criteria since Kyverno 1.18', () => {
  const rules = policy([noLatest], { validationFailureActionOverrides: [{ action: 'Audit' }] })
  const getActions = (tag: string): unknown => {
    const spec = { template: { spec: { containers: [{ name: 'kyverno', image: `kyverno:${tag}` }] } } }
    return evaluate([
      rules,
      createObject('apps/v1', 'Deployment', 'kyverno', { spec }, { namespace: 'kyverno' }),
    ])[0]?.actions
  }
  expect(['v1.17.2', 'v1.18.0'].map(getActions)).toEqual([['Deny'], ['Audit']])
})

test.each([
  { validate: { foreach: [{ list: 'a', foreach: [{ list: 'b', order: 'Descending' }] }] } },
  { validate: { deny: { conditions: { none: [] } } } },
  { validate: { podSecurity: { level: 'baseline', strict: true } } },
  { ...noLatest, context: [{ name: 'a', secret: {} }] },
  deny('a', 'Resembles'),
])('does not evaluate a rule with an unknown field or operator: %j', rule => {
  expect(run(rule)?.outcome).toBe('notEvaluated')
})

test('reports Pod Security violations by field, apart from exclusions', () => {
  const containers = ['nginx', 'agent'].map(name => ({
    name,
    image: name,
    securityContext: { privileged: true },
  }))
  const exclude = [
    { controlName: 'Privileged Containers', images: ['ng*'] },
    { controlName: 'Host Namespaces' },
  ]
  const rule = { validate: { podSecurity: { level: 'baseline', version: 'latest', exclude } } }
  expect(run(rule, withSpec({ containers, hostPID: true }))).toMatchObject({
    messages: [
      `Validation rule 'check' failed. It violates PodSecurity "baseline:latest": (Forbidden reason: privileged, field error list: [spec.containers[1].securityContext.privileged is forbidden, forbidden values found: true])`,
    ],
    evidence: [{ paths: [['spec', 'containers', 1, 'securityContext', 'privileged']] }],
  })
})
