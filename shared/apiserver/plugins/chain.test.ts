import { describe, expect, it } from 'vitest'
import { createClusterState, createRequest } from '#test/support/admission/pluginCluster.ts'
import { finalPlugins, mutatingPlugins, validatingPlugins } from './chain.ts'
import { getPluginAssumptions } from './unsimulatedPlugins.ts'

const serverOrder = [
  'RBAC',
  ...['NamespaceLifecycle', 'LimitRanger', 'ServiceAccount', 'TaintNodesByCondition', 'PodSecurity'],
  ...['Priority', 'DefaultTolerationSeconds', 'DefaultStorageClass', 'StorageObjectInUseProtection'],
  ...['PersistentVolumeClaimResize', 'RuntimeClass', 'DefaultIngressClass', 'ResourceQuota'],
]

describe('admission plugin chain', () => {
  it.each([
    ['mutating', mutatingPlugins],
    ['validating', validatingPlugins],
    ['final', finalPlugins],
  ])('runs %s plugins in API server order', (_, plugins) => {
    const positions = plugins.map(plugin => serverOrder.indexOf(plugin.name))
    expect(positions).not.toContain(-1)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  })

  it.each([
    ['a null object', null],
    ['an empty object', {}],
    ['fields of the wrong type', { metadata: [], spec: 'x', status: 1 }],
    [
      'lists of the wrong type',
      { metadata: { labels: [] }, spec: { containers: [null, 1, []], volumes: {} } },
    ],
  ])('does not throw on %s', (_, object) => {
    const allPlugins = [...mutatingPlugins, ...validatingPlugins, ...finalPlugins]
    const resources = [
      ['', 'pods'],
      ['', 'nodes'],
      ['', 'namespaces'],
      ['', 'services'],
      ['', 'persistentvolumeclaims'],
      ['networking.k8s.io', 'ingresses'],
      ['scheduling.k8s.io', 'priorityclasses'],
      ['batch', 'cronjobs'],
    ] as const
    const malformed = [null, {}, { metadata: 7, spec: [], status: 'x' }]
    const cluster = createClusterState(
      ...['LimitRange', 'ResourceQuota', 'PriorityClass', 'StorageClass', 'Namespace', 'ServiceAccount'].map(
        kind => [kind, malformed] as const,
      ),
    )
    for (const [group, resource] of resources) {
      for (const operation of ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const) {
        const request = createRequest(
          {},
          { operation, resource: { group, version: 'v1', resource }, object, oldObject: object },
        )
        for (const plugin of allPlugins)
          expect(plugin.run(request, object, cluster).steps).toBeInstanceOf(Array)
      }
    }
  })

  it('reports assumptions about plugins that are not simulated', () => {
    expect(getPluginAssumptions(createRequest({}))).toHaveLength(2)
    const kubelet = createRequest({}, { user: { username: 'system:node:n', groups: ['system:nodes'] } })
    expect(getPluginAssumptions(kubelet).join()).toContain('NodeRestriction')
  })
})
