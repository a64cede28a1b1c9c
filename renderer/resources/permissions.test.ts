import { expect, it } from 'vitest'
import type { KubeObject, ObjectRef } from '../../shared/kube/index.ts'
import { inapplicableTo } from './operationActions.ts'
import { checksFor } from './permissions.ts'

const ref = (group: string, resource: string): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace: 'shop',
  name: 'web',
})

it.each([
  ['logs', ref('', 'pods'), ['get /pods/log web']],
  ['shell', ref('apps', 'deployments'), ['create /pods/exec ', 'get /pods/exec ']],
  [
    'scale',
    ref('apps', 'deployments'),
    ['patch apps/deployments/scale web', 'update apps/deployments/scale web'],
  ],
  ['trigger', ref('batch', 'cronjobs'), ['create batch/jobs/ ']],
  ['evict', ref('', 'pods'), ['create /pods/eviction web']],
] as const)('%s checks the permissions that it uses', (id, target, expected) => {
  const checks = checksFor(id, target)
  expect(
    checks.map(
      ({ verb, group, resource, subresource, name }) => `${verb} ${group}/${resource}/${subresource} ${name}`,
    ),
  ).toEqual(expected)
})

it.each([
  ['', 'Pending', ['bind']],
  ['node-1', 'Running', ['logs', 'shell', 'evict']],
  ['node-1', 'Succeeded', ['logs', 'evict']],
])('a Pod on node "%s" in phase %s offers %j', (nodeName, phase, expected) => {
  const pod: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { nodeName },
    status: { phase },
  }
  const inapplicable = inapplicableTo(pod)
  expect((['bind', 'logs', 'shell', 'evict'] as const).filter(id => !inapplicable.has(id))).toEqual(expected)
})
