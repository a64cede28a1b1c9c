import { expect, it } from 'vitest'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { getInapplicableActions } from './operationActions.ts'
import { getAccessChecks } from './permissions.ts'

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
] as const)('returns the access checks for the %s action', (id, target, expected) => {
  const checks = getAccessChecks(id, target)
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
])('a Pod with nodeName %j in phase %s offers the actions %j', (nodeName, phase, expected) => {
  const pod: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { nodeName },
    status: { phase },
  }
  const inapplicable = getInapplicableActions(pod)
  expect((['bind', 'logs', 'shell', 'evict'] as const).filter(id => !inapplicable.has(id))).toEqual(expected)
})

it.each([
  [0, '1', []],
  [2, '1', ['shell']],
  [0, '2', ['rollBack']],
])('a Deployment with %i replicas at revision %s offers %j', (replicas, revision, expected) => {
  const inapplicable = getInapplicableActions({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', annotations: { 'deployment.kubernetes.io/revision': revision } },
    spec: { replicas },
  })
  expect((['shell', 'rollBack'] as const).filter(id => !inapplicable.has(id))).toEqual(expected)
})

it.each(['deployments', 'statefulsets', 'replicasets'])('rows of %s scaled to 0 offer no shell', resource => {
  const getUnavailableActions = (ready: string) =>
    kindInfoForResource(ref('apps', resource).resource)?.unavailableActions?.(() => '', {
      state: 'progressing',
      reason: '',
      ready,
    })
  expect(getUnavailableActions('0/0')).toContain('shell')
  expect(getUnavailableActions('1/2')).not.toContain('shell')
})
