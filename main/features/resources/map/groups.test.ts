import { expect, it } from 'vitest'
import { toGraphResource } from '#main/cluster/model/graphResource.ts'
import { IndexedGraph } from '#main/cluster/model/index.ts'
import { Grouping, getApplicationGroup } from './groups.ts'

const apiGroups: Record<string, string> = {
  Deployment: 'apps',
  ReplicaSet: 'apps',
  Ingress: 'networking.k8s.io',
}

function createResource(id: string, owner: string | null, metadata: object, spec: object) {
  const [kind = '', name = ''] = id.split('/')
  const [ownerKind, ownerName] = owner?.split('/') ?? []
  const ownerReferences = owner
    ? [{ apiVersion: 'apps/v1', kind: ownerKind, name: ownerName, uid: owner }]
    : []
  const object = { metadata: { name, namespace: 'a', uid: id, ownerReferences, ...metadata }, spec }
  const info = { group: apiGroups[kind] ?? '', version: 'v1', kind }
  return toGraphResource({ findKind: () => null } as never, info as never, object as never)!
}

const resources = ['web', 'db'].flatMap(name => {
  const labels = { role: name }
  const spec = { containers: [], volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }] }
  const template = { metadata: { labels }, spec }
  return [
    createResource(
      `Deployment/${name}`,
      null,
      { annotations: { 'meta.helm.sh/release-name': name } },
      { template },
    ),
    createResource(`ReplicaSet/${name}`, `Deployment/${name}`, {}, { template }),
    createResource(`Pod/${name}`, `ReplicaSet/${name}`, { labels }, spec),
    createResource(`PersistentVolumeClaim/${name}`, null, {}, {}),
    createResource(`Service/${name}`, null, {}, { selector: labels }),
    createResource(`Ingress/${name}`, null, {}, { defaultBackend: { service: { name } } }),
  ]
})

it('matches freshly computed groups after each random addition or deletion', () => {
  const graph = new IndexedGraph()
  const grouping = new Grouping(graph, getApplicationGroup, () => true)
  graph.onChange(id => grouping.update(id))
  // A Lehmer random number generator keeps the test deterministic.
  let seed = 7
  for (let step = 0; step < 2000; step++) {
    seed = (seed * 48_271) % 2_147_483_647
    const toggled = resources[seed % resources.length]!
    graph.set(toggled.id, graph.get(toggled.id) ? undefined : toggled)
    const loadedResources = resources.filter(({ id }) => graph.get(id))
    expect(loadedResources.map(item => grouping.groupOf(item)?.id)).toEqual(
      loadedResources.map(item => getApplicationGroup(item, graph).id),
    )
    expect([...grouping.sorted.keys()].reduce((sum, { members }) => sum + members.size, 0)).toBe(
      loadedResources.length,
    )
  }
  for (const item of resources) graph.set(item.id, item)
  expect([...grouping.sorted.keys()].map(({ title, members }) => [title, members.size])).toEqual([
    ['db', 6],
    ['web', 6],
  ])
})
