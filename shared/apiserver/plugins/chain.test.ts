import { describe, expect, it } from 'vitest'
import { requestOf, worldOf } from '#test/support/admission/pluginCluster.ts'
import { lastGates, mutatingGates, validatingGates } from './chain.ts'
import { assumedPlugins } from './otherPlugins.ts'

const order = [
  'RBAC',
  ...['NamespaceLifecycle', 'LimitRanger', 'ServiceAccount', 'TaintNodesByCondition', 'PodSecurity'],
  ...['Priority', 'DefaultTolerationSeconds', 'DefaultStorageClass', 'StorageObjectInUseProtection'],
  ...['PersistentVolumeClaimResize', 'RuntimeClass', 'DefaultIngressClass', 'ResourceQuota'],
]

describe('admission plugin chain', () => {
  it.each([
    ['mutating', mutatingGates],
    ['validating', validatingGates],
    ['final', lastGates],
  ])('runs %s plugins in API server order', (_, gates) => {
    const places = gates.map(gate => order.indexOf(gate.plugin))
    expect(places).not.toContain(-1)
    expect(places).toEqual(places.toSorted((one, other) => one - other))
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
    const all = [...mutatingGates, ...validatingGates, ...lastGates]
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
    const odd = [null, {}, { metadata: 7, spec: [], status: 'x' }]
    const world = worldOf(
      ...['LimitRange', 'ResourceQuota', 'PriorityClass', 'StorageClass', 'Namespace', 'ServiceAccount'].map(
        kind => [kind, odd] as const,
      ),
    )
    for (const [group, resource] of resources) {
      for (const operation of ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const) {
        const request = requestOf(
          {},
          { operation, resource: { group, version: 'v1', resource }, object, oldObject: object },
        )
        for (const gate of all) expect(gate.run(request, object, world).steps).toBeInstanceOf(Array)
      }
    }
  })

  it('reports assumptions about plugins that are not simulated', () => {
    expect(assumedPlugins(requestOf({}))).toHaveLength(2)
    const kubelet = requestOf({}, { user: { username: 'system:node:n', groups: ['system:nodes'] } })
    expect(assumedPlugins(kubelet).join()).toContain('NodeRestriction')
  })
})
