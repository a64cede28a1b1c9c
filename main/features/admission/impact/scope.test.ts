import { expect, test } from 'vitest'
import type { Sources } from '#main/cluster/live/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { createObject, forbidden } from '#test/support/admission/engines.ts'
import { computeImpactScope, type ImpactScope } from './scope.ts'

const context = [{ name: 'settings', configMap: { name: 'settings', namespace: '{{ request.namespace }}' } }]
const policy = createObject('kyverno.io/v1', 'ClusterPolicy', 'registries', {
  spec: { rules: [{ context }] },
})
const policies: ObjectListState = { state: 'known', staleSince: null, items: [policy] }

function createConfigMap(name: string, clusterPolicies: ObjectListState): ImpactScope | null {
  const after = createObject('v1', 'ConfigMap', name, {}, { namespace: 'shop' })
  const readKind: Sources['readKind'] = (_, kind) =>
    kind === 'ClusterPolicy' ? clusterPolicies : { state: 'notServed' }
  return computeImpactScope([{ before: null, after }], { readKind } as Sources)
}

test('includes the Kyverno policies that read a changed ConfigMap', () => {
  expect(createConfigMap('settings', policies)).toMatchObject({ policies: ['registries'], gaps: [] })
  expect(createConfigMap('other', policies)).toMatchObject({ changes: [], gaps: [] })
})

test('reports a gap if the Kyverno policies cannot be listed', () => {
  expect(createConfigMap('settings', forbidden)?.gaps).toEqual([expect.stringContaining('Cannot check')])
})
