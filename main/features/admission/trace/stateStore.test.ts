import { expect, it } from 'vitest'
import { itemsOf } from '#shared/kube/index.ts'
import { ClusterStateStore } from './stateStore.ts'

it('records an earlier Secret as a dependency for masking, but loads no other earlier object', () => {
  const store = new ClusterStateStore()
  const { cluster, getDependencies } = store.createTrackedState({
    minor: 36,
    now: 0,
    assumeWebhooks: 'allow',
  })
  const metadata = { namespace: 'shop', name: 'settings' }
  for (const kind of ['Secret', 'ConfigMap']) {
    const object = { apiVersion: 'v1', kind, metadata }
    store.apply({ type: 'earlier', object })
    expect(itemsOf(cluster.objects({ group: '', version: 'v1', kind, ...metadata }))).toEqual([object])
  }
  expect(getDependencies()).toMatchObject([{ query: { kind: 'Secret' } }])
})
