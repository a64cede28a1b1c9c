import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { healthOf } from './health.ts'
import { referencesOf } from './info.ts'

const object = (apiVersion: string, kind: string, rest: object): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name: 'x' },
  ...rest,
})

it.each([
  ['policies.kyverno.io/v1', 'ValidatingPolicy', { conditionStatus: { ready: true } }, 'healthy'],
  ['policies.kyverno.io/v1', 'NamespacedMutatingPolicy', { conditionStatus: { ready: false } }, 'degraded'],
  [
    'templates.gatekeeper.sh/v1',
    'ConstraintTemplate',
    { created: true, byPod: [{ errors: [{}] }] },
    'degraded',
  ],
  ['constraints.gatekeeper.sh/v1beta1', 'Labels', { byPod: [{ enforced: true }] }, 'healthy'],
  ['constraints.gatekeeper.sh/v1beta1', 'Labels', {}, null],
])('derives the health of a %s %s from status %j', (apiVersion, kind, status, state) => {
  expect(healthOf(object(apiVersion, kind, { status })).state).toBe(state)
})

it('relates constraints to templates and exceptions to policies', () => {
  const targets = [
    object('constraints.gatekeeper.sh/v1beta1', 'Labels', {}),
    object('policies.kyverno.io/v1', 'PolicyException', {
      spec: { policyRefs: [{ kind: 'ValidatingPolicy', name: 'v' }] },
    }),
    object('kyverno.io/v2', 'PolicyException', {
      spec: { exceptions: [{ policyName: 'c' }, { policyName: 'shop/p' }] },
    }),
  ].flatMap(referencesOf)
  expect(targets.map(({ kind, namespace, name }) => `${kind.kind} ${namespace}/${name}`)).toEqual([
    'ConstraintTemplate /labels',
    'ValidatingPolicy /v',
    'ClusterPolicy /c',
    'Policy shop/p',
  ])
})
