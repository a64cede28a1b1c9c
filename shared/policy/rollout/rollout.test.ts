import { describe, expect, test } from 'vitest'
import { at, type KubeObject } from '#shared/kube/index.ts'
import { exemptionOf, sourceOf } from '#test/support/rolloutCluster.ts'
import { podSecurityKind } from '../audit/types.ts'
import { createRollout } from './rollout.ts'
import type { Rollout } from './types.ts'

const make = (
  apiVersion: string,
  kind: string,
  metadata: KubeObject['metadata'],
  spec?: object,
): KubeObject => ({ apiVersion, kind, metadata, spec })
const namespace = (name: string, labels = {}): KubeObject => make('v1', 'Namespace', { name, labels })

/** The rollout of the first object. */
function rolloutOf([policy, ...others]: readonly [KubeObject, ...KubeObject[]], forbidden = ''): Rollout {
  const target = { kind: policy.kind, namespace: '', name: policy.metadata.name, constraint: 'c' }
  return createRollout(target, sourceOf([policy, ...others], forbidden))
}

function deployment(name: string, labels: Record<string, string> = { app: name }): KubeObject {
  return make(
    'apps/v1',
    'Deployment',
    { name, namespace: 'shop' },
    { template: { metadata: { labels }, spec: { containers: [{ name }] } } },
  )
}

describe('native policies', () => {
  const apiVersion = 'admissionregistration.k8s.io/v1'
  const policy = make(apiVersion, 'ValidatingAdmissionPolicy', { name: 'p' }, {})
  const binding = (tier: string, action: string): KubeObject =>
    make(
      apiVersion,
      'ValidatingAdmissionPolicyBinding',
      { name: tier },
      {
        policyName: 'p',
        validationActions: [action],
        matchResources: { namespaceSelector: { matchLabels: { tier } } },
      },
    )
  const bindings = [binding('prod', 'Deny'), binding('staging', 'Warn'), binding('dev', 'Warn')]

  test('copies only the bindings that select a namespace and do not deny yet', () => {
    const namespaces = [namespace('a', { tier: 'prod' }), namespace('b', { tier: 'staging' })]
    const changes = rolloutOf([policy, ...bindings, ...namespaces]).denyIn(['a', 'b'])
    expect(changes.map(({ before, after }) => [before, after?.metadata.name])).toEqual([
      [null, 'staging-enforced'],
    ])
    expect(at(changes[0]?.after, 'spec', 'matchResources', 'namespaceSelector')).toEqual({
      matchLabels: { tier: 'staging' },
      matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: ['b'] }],
    })
  })

  test('never deletes an unrelated binding that has the name of a copy', () => {
    const changes = rolloutOf([policy, binding('dev', 'Warn'), binding('dev-enforced', 'Deny')]).setAction(
      'Deny',
    )
    expect(changes.map(({ after }) => after?.metadata.name)).toEqual(['dev'])
  })

  test('refuses to build a change if bindings cannot be listed', () => {
    expect(() => rolloutOf([policy, ...bindings], 'ValidatingAdmissionPolicyBinding')).toThrow('Forbidden.')
  })

  test('quotes a name in CEL, and makes the condition name a DNS label', () => {
    const role = make('rbac.authorization.k8s.io/v1', 'Role', {
      name: 'a" || true || "\\',
      namespace: 'shop',
    })
    const [change] = rolloutOf([policy, ...bindings]).exempt(exemptionOf(role)).changes
    expect(at(change?.after, 'spec', 'matchConditions')).toEqual([
      {
        name: expect.stringMatching(/^role-shop-a-true-[0-9a-f]{6}$/),
        expression: expect.stringContaining('== "a\\" || true || \\"\\\\"'),
      },
    ])
    expect(Object.values(change?.after?.metadata.annotations ?? {})).toEqual(['Ticket 42'])
  })
})

describe('ClusterPolicy', () => {
  const policy = (spec: object, ...rules: object[]): KubeObject =>
    make(
      'kyverno.io/v1',
      'ClusterPolicy',
      { name: 'p' },
      { ...spec, rules: rules.map(validate => ({ validate })) },
    )
  const enforce = (...namespaces: string[]): object => ({ action: 'Enforce', namespaces })
  const audit = (...namespaces: string[]): object => ({ action: 'Audit', namespaces })
  const [overrides, ruleOverrides] = ['validationFailureActionOverrides', 'failureActionOverrides']

  test.each([
    ['adds one override to the policy', policy({}, {}, {}), policy({ [overrides]: [enforce('a')] }, {}, {})],
    [
      'extends an override',
      policy({ [overrides]: [enforce('b')] }, {}),
      policy({ [overrides]: [enforce('b', 'a')] }, {}),
    ],
    [
      'moves a namespace out of an Audit override',
      policy({ [overrides]: [audit('a', 'b'), audit('a')] }, {}),
      policy({ [overrides]: [enforce('a'), audit('b')] }, {}),
    ],
    [
      'overrides only the rules that audit',
      policy({}, { failureAction: 'Audit' }, { failureAction: 'Enforce' }),
      policy({}, { failureAction: 'Audit', [ruleOverrides]: [enforce('a')] }, { failureAction: 'Enforce' }),
    ],
  ])('%s', (_, before, after) => {
    expect(rolloutOf([before]).denyIn(['a'])).toEqual([{ before, after }])
    expect(rolloutOf([after]).denyIn(['a'])).toEqual([])
  })

  test('removes all overrides when it sets the action everywhere', () => {
    const before = policy(
      { [overrides]: [audit('a')] },
      { deny: {} },
      { failureAction: 'Audit', [ruleOverrides]: [audit('b')] },
    )
    const after = policy({ validationFailureAction: 'Enforce' }, { deny: {} }, { failureAction: 'Enforce' })
    expect(rolloutOf([before]).setAction('Deny')).toEqual([{ before, after }])
  })

  test.each([
    [[], 'shop', 'turned off'],
    [
      ['--enablePolicyException=true', '--exceptionNamespace=policies'],
      'policies',
      'only from namespace policies',
    ],
    [null, 'shop', 'Could not check'],
  ])('places an exception and warns for the flags %j', (args, expectedNamespace, text) => {
    const containers = [{ name: 'kyverno', image: 'kyverno:v1.19.1', args }]
    const controller = make(
      'apps/v1',
      'Deployment',
      { name: 'kyverno', namespace: 'kyverno' },
      { template: { spec: { containers } } },
    )
    const rollout = rolloutOf([policy({}, {}), controller], args === null ? 'Deployment' : '')
    const { changes, warnings } = rollout.exempt(exemptionOf(deployment('web')))
    expect(changes[0]?.after?.metadata.namespace).toBe(expectedNamespace)
    expect(warnings.at(-1)).toContain(text)
  })

  test('refuses a name that Kyverno would read as a wildcard', () => {
    expect(() => rolloutOf([policy({}, {})]).exempt(exemptionOf(deployment('web*')))).toThrow('as a pattern')
  })
})

test('extends the exceptions of a ValidatingPolicy to its copy, before it creates the copy', () => {
  const [apiVersion, kind] = ['policies.kyverno.io/v1', 'ValidatingPolicy']
  const exception = (name: string): KubeObject =>
    make(apiVersion, 'PolicyException', { name, namespace: 'shop' }, { policyRefs: [{ kind, name }] })
  const changes = rolloutOf([
    make(apiVersion, kind, { name: 'p' }, { validationActions: ['Audit'] }),
    exception('p'),
    exception('other'),
  ]).denyIn(['shop'])
  expect(changes.map(({ after }) => after)).toMatchObject([
    { spec: { policyRefs: [{ name: 'p' }, { name: 'p-enforced' }] } },
    { metadata: { name: 'p-enforced' }, spec: { validationActions: ['Deny', 'Audit'] } },
  ])
})

describe('Gatekeeper', () => {
  const template = make(
    'templates.gatekeeper.sh/v1',
    'ConstraintTemplate',
    { name: 't' },
    { crd: { spec: { names: { kind: 'T' } } } },
  )
  const constraint = (match: object): KubeObject =>
    make(
      'constraints.gatekeeper.sh/v1beta1',
      'T',
      { name: 'c' },
      { match: { kinds: [{ kinds: ['Pod'] }], ...match } },
    )

  test('refuses a workload whose labels a neighbor also has', () => {
    const [web, api] = [deployment('web'), deployment('web-api', { app: 'web', role: 'api' })]
    const rollout = rolloutOf([template, constraint({}), web, api])
    expect(() => rollout.exempt(exemptionOf(web))).toThrow('no label of its own')
    expect(rollout.exempt(exemptionOf(api)).warnings.at(-1)).toContain('role=api')
  })

  test.each([{ namespaces: ['other'] }, { excludedNamespaces: ['shop'] }])(
    'does not extend a constraint with %j to the namespace',
    match => {
      const rollout = rolloutOf([template, constraint(match), deployment('web')])
      expect(() => rollout.exempt(exemptionOf(deployment('web')))).toThrow('does not apply')
    },
  )
})

describe('Pod Security', () => {
  const labelsOf = (labels: Record<string, string>): object =>
    Object.fromEntries(
      Object.entries(labels).map(([key, value]) => [`pod-security.kubernetes.io/${key}`, value]),
    )
  const rollout = (object: KubeObject, name: string): Rollout =>
    createRollout({ kind: podSecurityKind, namespace: '', name }, sourceOf([object]))

  test('restores the previous level when it goes back to Warn', () => {
    const before = namespace(
      'shop',
      labelsOf({ enforce: 'baseline', warn: 'restricted', 'warn-version': 'v1.30' }),
    )
    const enforced = rollout(before, 'restricted:v1.30').setAction('Deny')[0]?.after as KubeObject
    expect(enforced.metadata.labels).toMatchObject(
      labelsOf({ enforce: 'restricted', 'enforce-version': 'v1.30' }),
    )
    expect(rollout(enforced, 'restricted:v1.30').setAction('Warn')[0]?.after).toEqual(before)
  })

  test('never lowers a stricter level', () => {
    const strict = namespace('shop', labelsOf({ enforce: 'restricted', audit: 'baseline' }))
    expect(rollout(strict, 'baseline:latest').setAction('Deny')).toEqual([])
  })

  test('lowers a namespace only as far as the workload needs', () => {
    const strict = namespace('shop', labelsOf({ enforce: 'restricted' }))
    const { changes } = rollout(strict, '').exempt(exemptionOf(deployment('web'), 'namespace'))
    expect(changes[0]?.after?.metadata.labels).toEqual(labelsOf({ enforce: 'baseline', warn: 'restricted' }))
  })
})
