import { expect, onTestFinished, test, vi } from 'vitest'
import type { RolloutRequest } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'
import {
  binding,
  manifest,
  namespaceWith,
  nativePolicy,
  requestRule,
  toPolicy,
} from '#test/live/rollout/manifests.ts'
import { sourceOf } from '#test/support/rolloutCluster.ts'
import { buildChange, type TitledChange } from './change.ts'

const matchConstraints = { resourceRules: [requestRule('configmaps')] }
const native = [
  nativePolicy('p', matchConstraints, [{ expression: 'false' }, { expression: 'true' }]),
  binding('p', 'p', 'Warn'),
  namespaceWith('shop'),
  manifest('v1', 'ConfigMap', 'shop/limits'),
]
const denyInShop: RolloutRequest['change'] = { type: 'denyIn', namespaces: ['shop'] }
const exempt: RolloutRequest['change'] = {
  type: 'exempt',
  scope: 'workload',
  reason: 'Ticket 42',
  object: { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'limits' },
}

function build(
  policy: RolloutPolicy,
  change: RolloutRequest['change'],
  objects: readonly KubeObject[],
): TitledChange {
  return buildChange({ context: 'test' as ContextId, policy, change }, sourceOf(objects))
}

test.each(['ValidatingAdmissionPolicy', 'ValidatingPolicy'])(
  'refuses a copy for a %s if its name is in use',
  kind => {
    const spec = { matchConstraints, validationActions: ['Warn'] }
    const kyverno = ['p', 'p-enforced'].map(name =>
      manifest('policies.kyverno.io/v1', 'ValidatingPolicy', name, { spec }),
    )
    const objects = [...native, binding('p-enforced', 'other', 'Deny'), ...kyverno]
    expect(() => build(toPolicy('p', kind), denyInShop, objects)).toThrow('another object has that name')
  },
)

test('lists the other bindings that an exception lifts', () => {
  const other = binding('hard-limit', 'p', 'Deny', { paramRef: { name: 'limits' } })
  expect(build(toPolicy('p'), exempt, [...native, other]).warnings.at(-1)).toContain('hard-limit, p')
  expect(build(toPolicy('p'), exempt, native).warnings).toEqual([expect.stringContaining('1 of 2')])
})

test('builds no exception if the evaluation times out', () => {
  const now = vi
    .spyOn(performance, 'now')
    .mockReturnValueOnce(0)
    .mockReturnValueOnce(0)
    .mockReturnValue(60_000)
  onTestFinished(() => now.mockRestore())
  expect(() => build(toPolicy('p'), exempt, native)).toThrow('Timed out after 5 s while evaluating p.')
})

test.each([
  ['baseline', {}, true],
  ['baseline', { 'pod-security.kubernetes.io/enforce': 'privileged' }, false],
  ['restricted', {}, false],
])('warns that %s may be below the cluster’s default for the labels %j: %s', (level, labels, isWarned) => {
  const namespace = namespaceWith('shop', { ...labels, 'pod-security.kubernetes.io/warn': level })
  const { warnings } = build(toPolicy(`${level}:latest`, podSecurityKind), denyInShop, [namespace])
  expect(warnings.join().includes('default level')).toBe(isWarned)
})
