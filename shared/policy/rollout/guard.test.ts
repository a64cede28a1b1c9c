import { describe, expect, test } from 'vitest'
import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import {
  binding,
  manifest,
  namespaceWith,
  nativePolicy,
  requestRule,
  toPolicy,
} from '#test/live/rollout/manifests.ts'
import { exemptionOf, sourceOf } from '#test/support/rolloutCluster.ts'
import { readUpstreamCases } from '#test/support/upstreamCases.ts'
import { overlayCluster } from '../audit/clusterState.ts'
import { getLevelChange } from '../audit/podSecurity.ts'
import { podSecurityKind } from '../audit/types.ts'
import { enforce } from './guard.ts'
import { setField } from './objects.ts'
import { createRollout } from './rollout.ts'
import type { RolloutPolicy } from './types.ts'
import { describeUncheckedRequests } from './uncheckedRequests.ts'

const objects = readUpstreamCases('pod-security', 'two-validations', 'kyverno-writes', 'gatekeeper-writes')
const find = (name: string): KubeObject =>
  objects.find(({ metadata }) => metadata.name === name) as KubeObject
const withSpec = (name: string, spec: object): readonly KubeObject[] => [
  ...objects.map(item =>
    item === find(name) ? { ...item, spec: { ...fieldsOf(item.spec), ...spec } } : item,
  ),
  manifest('v1', 'Node', 'node-1'),
]

function enforced(
  policy: RolloutPolicy,
  items: readonly KubeObject[],
  namespaces: readonly string[] | null = null,
): readonly unknown[] {
  return enforce(policy, sourceOf(items), namespaces).changes.map(({ after }) => after)
}

test('leaves out the namespace whose Pod Security would be lowered, and says so', () => {
  const policy = toPolicy('restricted:v1.21', podSecurityKind)
  const open = namespaceWith('open', {
    ...find('vault').metadata.labels,
    'pod-security.kubernetes.io/enforce': 'privileged',
  })
  const cluster = sourceOf([...objects, open])
  const { changes, warnings } = enforce(policy, cluster, null)
  expect(changes.map(({ before }) => before)).toEqual([open])
  expect(warnings).toEqual([
    expect.stringMatching(/vault.*replacing \w+:latest with restricted:v1.21.*capabilities.*warn-version/),
  ])
  expect(createRollout(policy, cluster).denyIn(['vault']).map(getLevelChange)[0]?.lifted).toContain(
    'runAsUser 0',
  )
})

describe('a namespace label that selects the action', () => {
  const key = 'vap-library.com/service-type'
  const select = (value: string, label = key): object => ({
    matchResources: { namespaceSelector: { matchLabels: { [label]: value } } },
  })
  const library = [
    nativePolicy('p', { resourceRules: [requestRule('services')] }, []),
    binding('warn', 'p', 'Warn', select('warn')),
    binding('similar', 'q', 'Warn', select('warn', `${key}-2`)),
    namespaceWith('shop', { [key]: 'warn' }),
  ]
  const deny = binding('deny', 'p', 'Deny', select('deny'))

  test('moves the namespace to the existing Deny binding', () => {
    expect(enforced(toPolicy('p'), [...library, deny], ['shop'])).toEqual([
      namespaceWith('shop', { [key]: 'deny' }),
    ])
  })

  test.each([
    ['its value is not an action', key, 'payments'],
    ['it is the name of the namespace', 'kubernetes.io/metadata.name', 'audit'],
  ])('is not overwritten if %s', (_, label, value) => {
    const items = [
      ...library.slice(0, 1),
      binding('warn', 'p', 'Warn'),
      binding('deny', 'p', 'Deny', select('enforced', label)),
      namespaceWith(value, { [label]: value }),
    ]
    expect(enforced(toPolicy('p'), items, [value])).toMatchObject([{ metadata: { name: 'warn-enforced' } }])
  })

  test.each([
    [
      'a Cilium policy uses it',
      [
        deny,
        manifest('cilium.io/v2', 'CiliumNetworkPolicy', 'shop/web', {
          specs: [
            { endpointSelector: { matchLabels: { [`io.cilium.k8s.namespace.labels.${key}`]: 'warn' } } },
          ],
        }),
      ],
    ],
    ['another policy uses it', [deny, binding('other', 'q', 'Deny', select('warn'))]],
    ['the Deny binding has other parameters', [setField(deny, ['spec', 'paramRef'], { name: 'strict' })]],
  ])('stays if %s', (_, others) => {
    expect(enforced(toPolicy('p'), [...library, ...others], ['shop'])).toMatchObject([
      { metadata: { name: 'warn-enforced' } },
    ])
  })
})

describe('ClusterPolicy', () => {
  const policy = toPolicy('supply-chain', 'ClusterPolicy')
  const [digest, named] = listAt(find('supply-chain'), 'spec', 'rules').map(fieldsOf)

  test.each([[[digest, named]], [[digest]]])('enforces image rules everywhere (%#)', rules => {
    expect(enforced(policy, withSpec(policy.name, { rules }))).toMatchObject([
      { spec: { validationFailureAction: 'Enforce' } },
    ])
  })

  test.each([
    [
      'an image rule with its own action',
      { rules: [{ ...digest, verifyImages: [{ failureAction: 'Audit' }] }] },
      'not deny',
    ],
    ['a policy that skips admission', { admission: false }, 'not deny'],
    [
      'a rule that would hide an enforced one',
      {
        applyRules: 'One',
        rules: [named, { ...named, name: 'second', validate: { failureAction: 'Enforce' } }],
      },
      'stop denying',
    ],
  ])('refuses %s', (_, spec, text) => {
    expect(() => enforced(policy, withSpec(policy.name, spec), ['media'])).toThrow(text)
  })

  test('refuses to audit a rule that adds digests, which Kyverno would reject', () => {
    const cluster = sourceOf(withSpec(policy.name, { rules: [{ ...digest, verifyImages: [{}] }] }))
    expect(() => createRollout(policy, cluster).setAction('Warn')).toThrow('mutateDigest')
  })

  test('selects a namespace by label if an Audit pattern matches its name', () => {
    const [after] = enforced({ ...policy, name: 'staged' }, objects, ['shop'])
    expect(at(listAt(after, 'spec', 'rules')[0], 'validate', 'failureActionOverrides')).toEqual([
      {
        action: 'Enforce',
        namespaceSelector: { matchExpressions: [expect.objectContaining({ values: ['shop'] })] },
      },
      { action: 'Audit', namespaces: ['sh*'] },
    ])
  })

  test('exempts only the failed Pod Security controls', () => {
    const { changes } = createRollout({ ...policy, name: 'hardened' }, sourceOf(objects)).exempt(
      exemptionOf(find('cart')),
    )
    expect(listAt(changes[0]?.after, 'spec', 'podSecurity').map(item => at(item, 'controlName'))).toEqual([
      'Privilege Escalation',
      'Capabilities',
      'Running as Non-root',
      'Seccomp',
    ])
  })

  test.each([
    [{ pattern: {} }, false],
    [{ deny: {} }, true],
    [{ cel: {} }, true],
  ])('treats deletions as unchecked for %j: %s', (validate, isUnchecked) => {
    const rollout = createRollout(
      policy,
      sourceOf(withSpec(policy.name, { rules: [{ ...named, validate }] })),
    )
    expect(describeUncheckedRequests(rollout).join().includes('DELETE')).toBe(isUnchecked)
  })
})

describe('Gatekeeper', () => {
  const policy = { ...toPolicy('needslabel', 'ConstraintTemplate'), constraint: 'pod-owner' }
  const onNamespaces = { ...policy, constraint: 'namespace-owner' }

  test.each(['pod-owner', 'x'.repeat(63)])(
    'rebuilds the copy of %s after its parameters change',
    constraint => {
      const target = { ...policy, constraint }
      const cluster = sourceOf(
        objects.map(item =>
          item === find('pod-owner') ? { ...item, metadata: { name: constraint } } : item,
        ),
      )
      const { changes, warnings } = createRollout(target, cluster).exempt({
        ...exemptionOf(find('thumbs')),
        namespace: 'media',
      })
      expect(warnings[0]).toContain('whole constraint: “A label is missing.”')
      const edited = changes.map(({ before, after }) => ({
        before,
        after: before && after ? setField(after, ['spec', 'parameters', 'key'], 'owner') : after,
      }))
      const copy = enforce(target, overlayCluster(cluster, new Overlay(edited)), null).changes[0]?.after
      expect(copy?.metadata.name.length).toBeLessThanOrEqual(63)
      expect(copy?.spec).toMatchObject({
        parameters: { key: 'owner' },
        match: { namespaces: ['media'], labelSelector: { matchExpressions: [{ values: ['thumbs'] }] } },
      })
    },
  )

  test.each([[['Namespace']], [['Namespace', 'Node']]])('keeps only Namespaces in a copy for %j', kinds => {
    const [copy] = enforced(onNamespaces, withSpec('namespace-owner', { match: { kinds: [{ kinds }] } }), [
      'media',
    ])
    expect(at(copy, 'spec', 'match')).toEqual({
      kinds: [{ kinds: ['Namespace'] }],
      namespaceSelector: expect.anything(),
    })
  })

  test.each([
    ['*', ['validation.gatekeeper.sh', 'audit.gatekeeper.sh']],
    ['vap.k8s.io', ['validation.gatekeeper.sh']],
  ])('keeps a copy for the enforcement point %s from denying cluster-scoped objects', (point, expected) => {
    const spec = {
      match: { kinds: [{ kinds: ['Pod', 'Node'] }] },
      enforcementAction: 'scoped',
      scopedEnforcementActions: [{ action: 'warn', enforcementPoints: [{ name: point }] }],
    }
    const [copy] = enforced(policy, withSpec('pod-owner', spec), ['media'])
    expect(at(copy, 'spec', 'scopedEnforcementActions')).toEqual([
      { action: 'deny', enforcementPoints: expected.map(name => ({ name })) },
    ])
  })

  test.each([
    { match: {} },
    {
      enforcementAction: 'scoped',
      scopedEnforcementActions: [{ action: 'warn', enforcementPoints: [{ name: 'audit.gatekeeper.sh' }] }],
    },
  ])('refuses a copy that would not deny everything for %j', spec => {
    expect(() => enforced(onNamespaces, withSpec('namespace-owner', spec), ['media'])).toThrow('not deny')
  })
})
