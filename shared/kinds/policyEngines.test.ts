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

const regoOnly = {
  constraintUID: 'u',
  enforcementPointsStatus: [
    { enforcementPoint: 'vap.k8s.io', state: 'error', message: 'K8sNativeValidation engine is missing' },
  ],
}

it.each([
  [{ enforced: true }, 'healthy'],
  [{}, 'degraded'],
  [{ enforced: false }, 'degraded'],
  [{ enforced: true, errors: [{ message: 'bad' }] }, 'degraded'],
])('rates a Rego-only constraint and its ConstraintPodStatus with %j as %s', (fields, state) => {
  const status = { ...regoOnly, ...fields }
  const objects = [
    object('status.gatekeeper.sh/v1beta1', 'ConstraintPodStatus', { status }),
    object('constraints.gatekeeper.sh/v1beta1', 'Labels', { status: { byPod: [status] } }),
  ]
  expect(objects.map(item => healthOf(item).state)).toEqual([state, state])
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
