import { expect, it } from 'vitest'
import { createModel } from '#test/support/clusterModel.ts'
import { container, object } from '#test/support/platform/objects.ts'
import { proposeReferenceFixes } from './references.ts'

const mounting = (claimName: string) => ({
  containers: [container],
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
})
const web = object(
  'apps/v1',
  'Deployment',
  'shop/web',
  { spec: { template: { spec: mounting('uplods') } } },
  { uid: 'web' },
)
const claim = object('v1', 'PersistentVolumeClaim', 'shop/uploads')
const otherPod = object('v1', 'Pod', 'shop/other', { spec: mounting('uploads') }, { uid: 'other' })
const problem = {
  ...{ id: '', code: 'missing', detail: '', since: 0, finding: '', blocksRequests: false },
  ...{ chain: [], affected: [], affectedCount: 0, namespaces: null },
  responsibleObject: { kind: claim.kind, namespace: 'shop', name: 'uplods', ref: null },
}

it.each([
  [1, 'no Pod uses it', createModel([web, claim])],
  [0, 'another Pod uses it', createModel([web, claim, otherPod])],
  [0, 'Pods cannot be read', createModel([web, claim], { hidden: { Pod: 'unreadable' } })],
])('proposes %d similar PVC if %s', (count, _title, model) => {
  const context = { model, problem, now: 0, objects: [web], workloads: [web], responsible: undefined }
  expect(proposeReferenceFixes(context)).toHaveLength(count)
})
