import { expect, test } from 'vitest'
import { toManifestRef } from '#shared/kube/index.ts'
import { manifest, pod } from '#test/live/rollout/manifests.ts'
import { exemptionOf, sourceOf } from '#test/support/rolloutCluster.ts'
import { ReviewCounter } from './reviewCounter.ts'

test.each([
  ['Deployment', {}, ['unknown']],
  ['Deployment', { replicas: 1, updatedReplicas: 1 }, []],
  ['Deployment', { replicas: 1, updatedReplicas: 1, observedGeneration: 1 }, ['unknown']],
  ['StatefulSet', { replicas: 1 }, ['unknown']],
  ['DaemonSet', { currentNumberScheduled: 1 }, ['unknown']],
  ['DaemonSet', { currentNumberScheduled: 1, updatedNumberScheduled: 1 }, []],
])('trusts only current Pods to show a webhook’s mutations: %s with %j', (kind, status, expected) => {
  const object = manifest(
    'apps/v1',
    kind,
    'shop/db',
    { status: { observedGeneration: 2, ...status } },
    { generation: 2 },
  )
  const next = { pod: pod('shop/db-0', {}), uncertainty: 'a webhook may change it' }
  const counter = new ReviewCounter({ changes: [], webhooks: [], isReadiness: true })
  const { info } = exemptionOf(object)
  counter.add({ object, info, native: [], engines: [], next }, toManifestRef(object), sourceOf([object]))
  counter.end()
  expect(counter.groups().map(({ type }) => type)).toEqual(expected)
})
