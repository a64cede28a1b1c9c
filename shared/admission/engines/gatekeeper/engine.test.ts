import { describe, expect, test } from 'vitest'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import {
  createEngineTestCluster,
  createObject,
  createRequest,
  deployment,
  evaluate,
  pod,
} from '#test/support/admission/engines.ts'
import { predictEngineResponse, readEngines } from '../engine.ts'

const celCode = {
  engine: 'K8sNativeValidation',
  source: {
    validations: [
      {
        expression: 'variables.params.label in variables.anyObject.metadata.?labels.orValue({})',
        messageExpression: "'missing ' + variables.params.label",
      },
    ],
  },
}
const regoCode = { engine: 'Rego', source: { rego: 'package a\nviolation[{"msg": "m"}] { data.inventory }' } }
const openAPIV3Schema = { properties: { label: { default: 'team' } } }

const template = (code: readonly object[] = [regoCode, celCode]): KubeObject =>
  createObject('templates.gatekeeper.sh/v1', 'ConstraintTemplate', 'needslabel', {
    spec: {
      crd: { spec: { names: { kind: 'NeedsLabel' }, validation: { openAPIV3Schema } } },
      targets: [{ code }],
    },
  })
const constraint = (spec: object = {}): KubeObject =>
  createObject('constraints.gatekeeper.sh/v1beta1', 'NeedsLabel', 'team', {
    spec: { parameters: {}, ...spec },
  })
const config = (spec: object): KubeObject =>
  createObject(
    'config.gatekeeper.sh/v1alpha1',
    'Config',
    'config',
    { spec },
    { namespace: 'gatekeeper-system' },
  )

test.each<[string, unknown, unknown]>([
  ['kinds', [{ apiGroups: ['*'], kinds: ['Pod'] }], [{ apiGroups: ['apps'], kinds: ['Pod'] }]],
  // An unknown scope matches everything.
  ['scope', 'misspelled', 'Cluster'],
  ['namespaces', ['sh*'], ['s*p']],
  ['excludedNamespaces', ['lab'], ['*op']],
  ['namespaceSelector', { matchLabels: { env: 'prod' } }, { matchLabels: { env: 'dev' } }],
  ['labelSelector', {}, { matchLabels: { app: 'db' } }],
  ['name', '*e*', 'db'],
  ['source', 'Original', 'Generated'],
])('matches on spec.match.%s', (key, matching, nonMatching) => {
  expect(evaluate([template(), constraint({ match: { [key]: matching } })])).toMatchObject([
    { outcome: 'fail' },
  ])
  expect(evaluate([template(), constraint({ match: { [key]: nonMatching } })])).toMatchObject([
    { outcome: 'notMatched', field: `spec.match.${key}`, source: { kind: 'NeedsLabel' } },
  ])
})

test('ignores namespace criteria for cluster-scoped objects, but matches a Namespace by name', () => {
  const objects = [template(), constraint({ match: { namespaces: ['shop'] } })]
  expect(evaluate(objects, createRequest(createObject('v1', 'Node', 'a')))).toMatchObject([
    { outcome: 'fail' },
  ])
  expect(evaluate(objects, createRequest(createObject('v1', 'Namespace', 'lab')))).toMatchObject([
    { outcome: 'notMatched' },
  ])
})

test('matches the old object of an update', () => {
  const request = createRequest(pod(), {
    operation: 'UPDATE',
    oldObject: objectOf(pod({ labels: { app: 'db' } })),
  })
  expect(
    evaluate([template(), constraint({ match: { labelSelector: { matchLabels: { app: 'db' } } } })], request),
  ).toMatchObject([{ outcome: 'fail' }])
})

test.each([
  ['deny', { verdict: 'denied', denial: { code: 403, message: '[team] missing team' }, warnings: [] }],
  ['warn', { verdict: 'allowed', denial: null, warnings: ['[team] missing team'] }],
  ['dryrun', { verdict: 'allowed', denial: null, warnings: [] }],
])('responds to a CEL violation with the action %s', (enforcementAction, response) => {
  const objects = [template(), constraint({ enforcementAction })]
  const results = evaluate(objects)
  expect(results).toMatchObject([{ field: 'spec.targets[0].code[1].source.validations[0].expression' }])
  expect(
    predictEngineResponse(
      readEngines(createEngineTestCluster(objects)),
      'gatekeeper',
      results,
      createRequest(pod()),
    ),
  ).toEqual(response)
})

test('applies scoped actions and the Config for each enforcement point', () => {
  const scopedEnforcementActions = [{ action: 'warn', enforcementPoints: [{ name: 'audit.gatekeeper.sh' }] }]
  const scoped = [template(), constraint({ enforcementAction: 'scoped', scopedEnforcementActions })]
  const excluded = [
    template(),
    constraint(),
    config({ match: [{ processes: ['webhook'], excludedNamespaces: ['sh*'] }] }),
  ]
  expect(evaluate(scoped)).toMatchObject([{ outcome: 'notMatched', field: 'spec.scopedEnforcementActions' }])
  expect(evaluate(excluded)).toMatchObject([
    { outcome: 'notMatched', field: 'spec.match[0].excludedNamespaces', source: { kind: 'Config' } },
  ])
  expect(evaluate(scoped, createRequest(pod()), { enforcementPoint: 'audit' })).toMatchObject([
    { outcome: 'fail', actions: ['Warn'] },
  ])
  expect(evaluate(excluded, createRequest(pod()), { enforcementPoint: 'audit' })).toMatchObject([
    { outcome: 'fail' },
  ])
})

test('emits a Rego query with the replicated data and uses its result', () => {
  const objects = [
    template([regoCode]),
    constraint(),
    config({ sync: { syncOnly: [{ version: 'v1', kind: 'Namespace' }] } }),
  ]
  const [pending] = evaluate(objects)
  expect(pending).toMatchObject({ outcome: 'notEvaluated', remedy: 'runQuery' })
  expect(JSON.parse(pending?.query?.input ?? '')).toMatchObject({
    parameters: { label: 'team' },
    review: { operation: 'CREATE', object: pod() },
  })
  expect(Object.keys(JSON.parse(pending?.query?.inventory ?? '').cluster.v1.Namespace)).toEqual([
    'lab',
    'shop',
  ])
  expect(evaluate(objects, createRequest(pod({ name: 'db' })))[0]?.query?.key).not.toBe(pending?.query?.key)
  const withResult = { rego: () => ({ type: 'violations', messages: ['missing team'] }) as const }
  expect(evaluate(objects, createRequest(pod()), withResult)).toMatchObject([
    { outcome: 'fail', messages: ['missing team'] },
  ])
  // Secret values are hidden, so the query cannot run.
  expect(
    evaluate(objects, createRequest(createObject('v1', 'Secret', 's')), withResult)[0]?.reason,
  ).toContain('hidden')
})

test.each(['Assign', 'ModifySet', 'AssignImage', 'AssignMetadata'])(
  'matches %s without evaluating it',
  kind => {
    const applyTo = [{ groups: [''], versions: ['v1'], kinds: ['Pod'] }]
    const mutator = createObject('mutations.gatekeeper.sh/v1', kind, 'm', {
      spec: { applyTo, location: 'spec.x' },
    })
    expect(evaluate([mutator])).toMatchObject([{ outcome: 'notEvaluated', actions: ['Mutate'] }])
    expect(evaluate([mutator], createRequest(deployment()))).toMatchObject([
      { outcome: kind === 'AssignMetadata' ? 'notEvaluated' : 'notMatched' },
    ])
  },
)

describe('expansion', () => {
  const expansion = (spec: object = {}): KubeObject =>
    createObject('expansion.gatekeeper.sh/v1beta1', 'ExpansionTemplate', 'pods', {
      spec: {
        applyTo: [{ groups: ['apps'], versions: ['v1'], kinds: ['Deployment'] }],
        templateSource: 'spec.template',
        generatedGVK: { version: 'v1', kind: 'Pod' },
        ...spec,
      },
    })
  const policy = [template(), constraint({ match: { kinds: [{ kinds: ['Pod'] }] } })]
  const mutator = createObject('mutations.gatekeeper.sh/v1', 'AssignMetadata', 'team', {
    spec: { match: { kinds: [{ kinds: ['Pod'] }] } },
  })
  const cycle = expansion({
    generatedGVK: { group: 'apps', version: 'v1', kind: 'Deployment' },
    templateSource: 'spec',
  })

  test.each<[string, readonly KubeObject[], object, object]>([
    ['fails', [expansion()], {}, { outcome: 'fail', messages: ['[Implied by pods] missing team'] }],
    ['passes', [expansion()], { team: 'web' }, { outcome: 'pass' }],
    ['has its own action', [expansion({ enforcementAction: 'warn' })], {}, { actions: ['Warn'] }],
    ['is missing', [expansion({ templateSource: 'spec.pod' })], {}, { outcome: 'notEvaluated' }],
    ['may be mutated', [expansion(), mutator], {}, { outcome: 'notEvaluated' }],
    ['has an unknown field', [expansion({ filter: {} })], {}, { outcome: 'notEvaluated' }],
    ['is part of a cycle', [expansion(), cycle], { team: 'web' }, { outcome: 'notEvaluated' }],
  ])('reviews a derived Pod that %s', (_, objects, labels, expected) => {
    expect(evaluate([...policy, ...objects], createRequest(deployment(labels))).at(-1)).toMatchObject(
      expected,
    )
  })

  test('lists the expanded kinds, so that audits read them', () => {
    const [check] = readEngines(createEngineTestCluster([...policy, expansion()])).policies[0]?.checks ?? []
    expect(check?.resources.flatMap(({ resources }) => resources)).toEqual(['pods', 'deployments'])
  })
})

test('reads constraints as bindings, with readiness and generated names', () => {
  const broken = {
    ...template(),
    status: { created: true, byPod: [{ errors: [{ message: 'compile error' }] }] },
  }
  expect(readEngines(createEngineTestCluster([broken, constraint()])).policies).toMatchObject([
    {
      readiness: { state: 'notReady', errors: ['compile error'] },
      generated: { name: 'gatekeeper-needslabel' },
      bindings: [
        {
          readiness: { state: 'unknown' },
          generatedNames: ['gatekeeper-needslabel-team', 'gatekeeper-team'],
        },
      ],
    },
  ])
})
