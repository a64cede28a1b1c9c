import { describe, expect, test } from 'vitest'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  createEngineTestCluster,
  createObject,
  createRequest,
  deployment,
  evaluate,
  forbidden,
  pod,
} from '#test/support/admission/engines.ts'
import { webhooks } from '#test/support/admission/traceCluster.ts'
import {
  evaluateEngines,
  getEngineResources,
  getNamespaceConditions,
  isServedBy,
  predictEngineResponse,
  readEngines,
} from '../engine.ts'

const teamValidation = {
  expression: "'team' in object.metadata.?labels.orValue({})",
  message: 'Add a team label.',
}
const podFilter = { resources: { kinds: ['Pod'] } }
const podRule = { apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] }

const legacyPolicy = (rule: object = {}, spec: object = {}, metadata: object = {}): KubeObject =>
  createObject(
    'kyverno.io/v1',
    'ClusterPolicy',
    'team',
    {
      spec: {
        validationFailureAction: 'Enforce',
        rules: [
          {
            name: 'check',
            match: { any: [podFilter] },
            validate: { cel: { expressions: [teamValidation] } },
            ...rule,
          },
        ],
        ...spec,
      },
    },
    metadata,
  )

const celPolicy = (spec: object = {}, kind = 'ValidatingPolicy', metadata: object = {}): KubeObject =>
  createObject(
    'policies.kyverno.io/v1',
    kind,
    'team',
    { spec: { matchConstraints: { resourceRules: [podRule] }, validations: [teamValidation], ...spec } },
    metadata,
  )

const kyvernoConfigMap = (data: object): KubeObject =>
  createObject('v1', 'ConfigMap', 'kyverno', { data }, { namespace: 'kyverno' })

const kyvernoDeployment = (...args: readonly string[]): KubeObject =>
  createObject(
    'apps/v1',
    'Deployment',
    'admission',
    { spec: { template: { spec: { containers: [{ name: 'kyverno', args }] } } } },
    { namespace: 'kyverno' },
  )

function predictResponse(objects: readonly KubeObject[], overrides = {}, request = createRequest(pod())) {
  const cluster = createEngineTestCluster(objects, overrides)
  const state = readEngines(cluster)
  return predictEngineResponse(state, 'kyverno', evaluateEngines(state, request, cluster), request)
}

describe('legacy matching', () => {
  const labeledRequest = createRequest(pod({ labels: { app: 'web' }, annotations: { note: 'yes' } }))

  test.each<[string, unknown, unknown]>([
    ['kinds', ['v1/Pod'], ['Pod/status', 'apps/v1/Pod']],
    ['operations', ['CREATE'], ['UPDATE']],
    ['namespaces', ['sh?p'], ['lab*']],
    ['names', ['w*'], ['db']],
    ['annotations', { 'no*': '*' }, { note: 'no' }],
    [
      'selector',
      { matchLabels: { app: 'w*' } },
      { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] },
    ],
    ['namespaceSelector', { matchLabels: { env: 'prod' } }, { matchLabels: { env: 'dev' } }],
  ])('supports %s in match and exclude', (key, matching, nonMatching) => {
    const matchBlock = (value: unknown) => ({ any: [{ resources: { kinds: ['Pod'], [key]: value } }] })
    expect(
      evaluate(
        [legacyPolicy({ match: matchBlock(matching), exclude: matchBlock(nonMatching) })],
        labeledRequest,
      ),
    ).toMatchObject([{ outcome: 'fail' }])
    expect(evaluate([legacyPolicy({ match: matchBlock(nonMatching) })], labeledRequest)).toMatchObject([
      { outcome: 'notMatched', field: `spec.rules[0].match.any[0].resources.${key}` },
    ])
    expect(evaluate([legacyPolicy({ exclude: matchBlock(matching) })], labeledRequest)).toMatchObject([
      { outcome: 'notMatched', field: 'spec.rules[0].exclude.any[0]' },
    ])
  })

  test('requires every filter in `all` to match', () => {
    const all = [podFilter, { resources: { namespaces: ['lab'] } }]
    expect(evaluate([legacyPolicy({ match: { all } })])).toMatchObject([
      { field: 'spec.rules[0].match.all[1].resources.namespaces' },
    ])
    expect(evaluate([legacyPolicy({ exclude: { all } })])).toMatchObject([{ outcome: 'fail' }])
  })

  test('matches subjects and bound roles', () => {
    // Test requests are made by the user `ada`.
    const subjects = [{ kind: 'User', name: 'ada' }]
    const binding = createObject('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'b', {
      subjects,
      roleRef: { kind: 'ClusterRole', name: 'admin' },
    })
    const byRole = legacyPolicy({ exclude: { any: [{ clusterRoles: ['admin'] }] } })
    expect(evaluate([legacyPolicy({ exclude: { any: [{ subjects }] } })])).toMatchObject([
      { outcome: 'notMatched' },
    ])
    expect(evaluate([byRole, binding])).toMatchObject([{ outcome: 'notMatched' }])
    expect(predictResponse([byRole]).verdict).toBe('denied')
    expect(predictResponse([byRole], { RoleBinding: forbidden }).verdict).toBe('unknown')
  })

  test('extends Pod rules to controllers unless autogen is off', () => {
    const request = createRequest(deployment())
    expect(evaluate([legacyPolicy()], request)).toMatchObject([
      { outcome: 'fail', ruleName: 'autogen-check' },
    ])
    expect(evaluate([legacyPolicy()], createRequest(deployment({ team: 'a' })))).toMatchObject([
      { outcome: 'pass' },
    ])
    const annotations = { 'pod-policies.kyverno.io/autogen-controllers': 'none' }
    for (const policy of [
      legacyPolicy({}, {}, { annotations }),
      legacyPolicy({ match: { resources: { kinds: ['Pod'], names: ['*'] } } }),
    ])
      expect(evaluate([policy], request)).toMatchObject([{ outcome: 'notMatched' }])
  })

  test.each([
    [{ validate: { manifests: {} } }, 'unknown'],
    [{ preconditions: { all: [{ key: 'a' }] } }, 'unknown'],
    [{ validate: undefined, mutate: { patchStrategicMerge: {} } }, 'unknown'],
    [{ validate: undefined, generate: { kind: 'ConfigMap' } }, 'allowed'],
  ])('matches but does not evaluate the rule %j', (rule, verdict) => {
    expect(evaluate([legacyPolicy(rule)])).toMatchObject([{ outcome: 'notEvaluated', remedy: 'dryRun' }])
    expect(predictResponse([legacyPolicy(rule)]).verdict).toBe(verdict)
  })

  test('applies failureActionOverrides', () => {
    const policy = legacyPolicy(
      {},
      { validationFailureActionOverrides: [{ action: 'Audit', namespaces: ['sh*'] }] },
    )
    expect(predictResponse([policy]).verdict).toBe('allowed')
    expect(predictResponse([policy], {}, createRequest(pod({ namespace: 'lab' }))).verdict).toBe('denied')
  })

  test('returns an unknown verdict if an enforced override may match', () => {
    const policy = legacyPolicy(
      { match: { any: [{ resources: { kinds: ['Pod'], names: ['web'] } }] } },
      {
        validationFailureAction: 'Audit',
        validationFailureActionOverrides: [{ action: 'Enforce', namespaces: ['shop'] }],
      },
    )
    expect(predictResponse([policy], {}, createRequest(pod(), { isObjectKnown: false })).verdict).toBe(
      'unknown',
    )
  })
})

describe('CEL policies', () => {
  test('stops at the first failed validation and shows its values', () => {
    const validations = [
      { expression: 'true' },
      { expression: 'size(object.spec.containers) > 1' },
      teamValidation,
    ]
    const [result] = evaluate([celPolicy({ validations })])
    expect(result).toMatchObject({
      outcome: 'fail',
      field: 'spec.validations[1].expression',
      messages: ['CEL expression validation failed at index 1'],
    })
    expect(result?.expressions).toHaveLength(2)
    expect(result?.expressions?.[1]?.explanation).toContain('(1)')
  })

  test.each([
    ["image('nginx').registry() == 'index.docker.io' && image('a.io/b/c:1').repository() == 'b/c'", 'pass'],
    ["resource.Get('v1', 'namespaces', '', 'shop').metadata.labels.env == 'prod'", 'pass'],
    ["size(resource.List('v1', 'namespaces', '').items) == 1", 'fail'],
    ["resource.Get('v1', 'namespaces', '', 'other').kind == ''", 'error'],
    ["object.metadata.name.orValue('') == 'web'", 'pass'],
    ['object.spec.missing == 1', 'error'],
    ['1 +', 'error'],
    ["http.Get('https://example.invalid').ok == true", 'notEvaluated'],
    ["image.GetMetadata('nginx').config.User == ''", 'notEvaluated'],
  ])('evaluates %s to %s', (expression, outcome) => {
    expect(evaluate([celPolicy({ validations: [{ expression }] })])).toMatchObject([{ outcome }])
  })

  test('reports why a policy does not apply', () => {
    expect(
      evaluate([celPolicy({ matchConditions: [{ name: 'never', expression: 'false' }] })]),
    ).toMatchObject([{ outcome: 'skip', field: 'spec.matchConditions[0].expression' }])
    expect(evaluate([celPolicy({}, 'NamespacedValidatingPolicy', { namespace: 'lab' })])).toMatchObject([
      { outcome: 'notMatched', field: 'metadata.namespace' },
    ])
    expect(evaluate([{ ...celPolicy(), status: { generated: true } }])).toMatchObject([
      { outcome: 'skip', reason: 'The generated ValidatingAdmissionPolicy vpol-team applies instead.' },
    ])
    expect(evaluate([celPolicy()], createRequest(pod(), { isObjectKnown: false }))).toMatchObject([
      { outcome: 'notEvaluated', remedy: 'provideObject' },
    ])
  })

  test('does not rewrite metadata.namespace in autogen rules, and honors the controller list', () => {
    const validations = [teamValidation, { expression: "object.metadata.namespace == 'shop'" }]
    const request = createRequest(deployment({ team: 'a' }))
    expect(evaluate([celPolicy({ validations })], request)).toMatchObject([{ outcome: 'pass' }])
    expect(
      evaluate([celPolicy({ autogen: { podControllers: { controllers: ['jobs'] } } })], request),
    ).toMatchObject([{ outcome: 'notMatched' }])
  })

  test('passes a mutated object to later policies', () => {
    const expression = "Object{metadata: Object.metadata{labels: {'team': 'a'}}}"
    const mutating = celPolicy(
      {
        validations: [],
        mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
      },
      'MutatingPolicy',
    )
    expect(evaluate([mutating, celPolicy()])).toMatchObject([
      { outcome: 'pass', object: { metadata: { labels: { team: 'a' } } } },
      { outcome: 'pass' },
    ])
  })

  test('hides the values of a Secret', () => {
    const policy = celPolicy({
      matchConstraints: { resourceRules: [{ ...podRule, resources: ['secrets'] }] },
      validations: [{ expression: "object.data.key == ''", messageExpression: 'string(object.data.key)' }],
    })
    const [result] = evaluate(
      [policy],
      createRequest(createObject('v1', 'Secret', 's', { data: { key: 'c2VjcmV0' } }, { namespace: 'shop' })),
    )
    expect(result?.outcome).toBe('fail')
    expect(JSON.stringify(result)).not.toContain('c2VjcmV0')
  })
})

describe('exceptions', () => {
  const exceptionsEnabledDeployment = kyvernoDeployment('--enablePolicyException=true')
  const exception = (spec: object = {}): KubeObject =>
    createObject(
      'policies.kyverno.io/v1',
      'PolicyException',
      'web',
      { spec: { policyRefs: [{ kind: 'ValidatingPolicy', name: 'team' }], ...spec } },
      { namespace: 'shop' },
    )

  test.each<[string, readonly KubeObject[], string]>([
    ['applies', [exception(), exceptionsEnabledDeployment], 'skip'],
    ['is disabled', [exception(), kyvernoDeployment()], 'fail'],
    [
      'is in the wrong namespace',
      [exception(), kyvernoDeployment('--enablePolicyException', '--exceptionNamespace=ops')],
      'fail',
    ],
    ['has expired', [exception({ expiresAt: '1969-01-01T00:00:00Z' }), exceptionsEnabledDeployment], 'fail'],
    [
      'does not match',
      [exception({ matchConditions: [{ name: 'a', expression: 'false' }] }), exceptionsEnabledDeployment],
      'fail',
    ],
    ['may be disabled', [exception()], 'notEvaluated'],
  ])('handles an exception that %s', (_, objects, outcome) => {
    expect(evaluate([celPolicy(), ...objects])).toMatchObject([{ outcome }])
  })

  test('a legacy exception covers only the rules that it names', () => {
    const spec = {
      exceptions: [{ policyName: 'team', ruleNames: ['check'] }],
      match: { any: [{ resources: { names: ['web'] } }] },
    }
    const objects = [
      legacyPolicy(),
      kyvernoDeployment('--enablePolicyException=true', '--exceptionNamespace=*'),
      createObject('kyverno.io/v2', 'PolicyException', 'web', { spec }, { namespace: 'shop' }),
    ]
    expect(evaluate(objects)).toMatchObject([{ outcome: 'skip', source: { kind: 'PolicyException' } }])
    expect(evaluate(objects, createRequest(deployment()))).toMatchObject([{ outcome: 'fail' }])
  })
})

describe('the engine', () => {
  test.each([
    [{ resourceFilters: '[Event,*,*] [*/*,shop,*]' }, 'notMatched'],
    [{ resourceFilters: '[Pod,*,db] [Pod/*,lab,*]' }, 'fail'],
    [{ excludeGroups: 'system:nodes, system:auth*' }, 'notMatched'],
    [{ excludeGroups: 'system:auth*', excludeUsernames: '!ada' }, 'fail'],
  ])('applies the ConfigMap settings %j to admission but not to audits', (data, outcome) => {
    expect(evaluate([celPolicy(), kyvernoConfigMap(data)])).toMatchObject([{ outcome }])
    expect(
      evaluate([celPolicy(), kyvernoConfigMap(data)], createRequest(pod()), { enforcementPoint: 'audit' }),
    ).toMatchObject([{ outcome: 'fail' }])
  })

  test('formats denials and warnings like Kyverno', () => {
    expect(predictResponse([celPolicy()]).denial?.message).toBe('Policy team failed: Add a team label.')
    expect(predictResponse([celPolicy({ validationActions: ['Warn'] })])).toEqual({
      verdict: 'allowed',
      denial: null,
      warnings: ['Policy team failed: Add a team label.'],
    })
    expect(predictResponse([legacyPolicy()]).denial?.message).toBe(
      '\n\nresource Pod/shop/web was blocked due to the following policies \n\nteam:\n  check: Add a team label.\n',
    )
  })

  test('returns an unknown verdict if policies or the ConfigMap are unreadable', () => {
    expect(predictResponse([celPolicy()], { ValidatingPolicy: forbidden }).verdict).toBe('unknown')
    expect(predictResponse([celPolicy()], { ConfigMap: forbidden }).verdict).toBe('unknown')
  })

  test.each([
    ['/vpol/other/team', ['ValidatingPolicy']],
    ['/vpol/teams', []],
    ['/validate/fail', ['ClusterPolicy']],
    ['/validate/ignore', []],
  ])('selects the policies served at webhook path %s', (path, kinds) => {
    const clientConfig = { service: { namespace: 'kyverno', name: 'kyverno-svc', path } }
    const hooks = readWebhooks(
      webhooks('Validating', 'kyverno-resource-validating-webhook-cfg', { clientConfig }),
    )
    const results = evaluate([legacyPolicy(), celPolicy()], createRequest(pod()), {
      select: (policy, check) => hooks.some(hook => isServedBy(policy, check, hook)),
    })
    expect(results.map(({ policy }) => policy.kind)).toEqual(kinds)
  })

  test('describes the namespace scope with the engine-wide exclusions', () => {
    const exclude = {
      any: [{ resources: { namespaces: ['lab'] } }, { resources: { namespaces: ['shop'], names: ['db'] } }],
    }
    const state = readEngines(
      createEngineTestCluster([
        legacyPolicy({ exclude }),
        kyvernoConfigMap({ resourceFilters: '[*/*,kube-system,*][Pod,ops,*]' }),
      ]),
    )
    expect(
      state.policies.flatMap(policy =>
        policy.checks.map(check => getNamespaceConditions(state, policy, check)),
      ),
    ).toMatchObject([
      {
        isComplete: true,
        conditions: [
          { names: ['lab'], excludes: true },
          { names: ['kube-system'], excludes: true },
        ],
      },
    ])
  })

  test('caches parsed policies, and ignores kinds of other groups', () => {
    const cluster = createEngineTestCluster([legacyPolicy()])
    expect(readEngines(cluster).policies[0]).toBe(readEngines(cluster).policies[0])
    expect(
      getEngineResources(
        createEngineTestCluster([createObject('nvidia.com/v1', 'ClusterPolicy', 'gpu')]).servedApis,
      ),
    ).toEqual([])
  })
})
