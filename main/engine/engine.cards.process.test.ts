import { describe, expect, it } from 'vitest'
import {
  crashing,
  deployment,
  findNode,
  formatEdges,
  hoursAgo,
  namespaceMap,
  object,
  objectMap,
  openSnapshot,
  podSpec,
  podSpecWithEnvFrom,
  running,
  setUpEngine,
} from '#test/support/snapshotMaps.ts'

setUpEngine()

const service = (name: string, app = name, spec = {}) =>
  object(`Service/${name}`, { spec: { selector: { app }, ...spec } })
const policy = (app: string) =>
  object(`NetworkPolicy/${app}`, { spec: { podSelector: { matchLabels: { app } } } })
const nodeNames = ({ groups }: Awaited<ReturnType<typeof namespaceMap>>) =>
  groups.flatMap(({ nodes }) => nodes.map(({ kind, title }) => `${kind}/${title}`))

// A card is a single map node that stands for a workload and its related objects.
describe('workload cards in the namespace map', () => {
  it('collapses Pods, Services, configuration and policies until expanded or matched by a search', async () => {
    const context = await openSnapshot([
      ...deployment('web', [running, running], { spec: podSpecWithEnvFrom('settings') }),
      service('front', 'web'),
      policy('web'),
      object('ConfigMap/settings'),
      object('ReplicaSet/web-0', { owner: 'Deployment/web', spec: { replicas: 0 }, status: { replicas: 0 } }),
      object('Ingress/site', { spec: { defaultBackend: { service: { name: 'front' } } } }),
    ])
    const map = await namespaceMap(context)
    expect(nodeNames(map)).toEqual(['Deployment/web', 'Ingress/site'])
    expect(formatEdges(map)).toEqual(['Ingress/site routes to Deployment/web'])
    const { id, card } = findNode(map, 'Deployment', 'web')!
    expect(card).toMatchObject({ podCount: 2, services: [{ name: 'front' }], hiddenCount: 7 })
    expect(nodeNames(await namespaceMap(context, { expanded: [id] }))).toHaveLength(8)
    expect(formatEdges(await namespaceMap(context, { find: 'settings' }))).toContain(
      'Deployment/web reads ConfigMap/settings',
    )
  })

  it('shows the cause of a problem, and does not link workloads through shared objects', async () => {
    const context = await openSnapshot([
      ...deployment('a', [running], { spec: podSpecWithEnvFrom('shared', 'missing') }),
      ...deployment('b', [crashing], { spec: podSpecWithEnvFrom('shared') }),
      object('ConfigMap/shared'),
    ])
    expect(formatEdges(await namespaceMap(context))).toEqual([
      'Deployment/a reads ConfigMap/missing (Not found)',
      'Deployment/b owns Pod/b-1-0',
    ])
  })

  it('shows a NetworkPolicy once if it blocks an Ingress', async () => {
    const backend = { service: { name: 'web', port: { number: 80 } } }
    const context = await openSnapshot([
      ...deployment('web', [running]),
      service('web', 'web', { ports: [{ port: 80 }] }),
      policy('web'),
      object('Ingress/site', { spec: { defaultBackend: backend } }),
    ])
    expect(formatEdges(await namespaceMap(context))).toEqual([
      'Ingress/site blocked by NetworkPolicy/web',
      'Ingress/site routes to Deployment/web',
    ])
  })

  it('shows the TLS Secret of an Ingress, even if a workload reads it', async () => {
    const spec = podSpec({ containers: [{ name: 'app', envFrom: [{ secretRef: { name: 'tls' } }] }] })
    const ingress = object('Ingress/site', { spec: { tls: [{ secretName: 'tls' }] } })
    const context = await openSnapshot([
      ...deployment('web', [running], { spec }),
      object('Secret/tls'),
      ingress,
    ])
    expect(formatEdges(await namespaceMap(context))).toContain('Ingress/site uses TLS Secret Secret/tls')
  })

  it.each([
    ['unknown', deployment('web', [running], { spec: podSpecWithEnvFrom('not-in-snapshot') })],
    [
      'progressing',
      [
        ...deployment('web', [running]),
        object('Service/web', {
          metadata: { creationTimestamp: hoursAgo(0) },
          spec: { type: 'LoadBalancer', selector: { app: 'web' } },
          status: { loadBalancer: {} },
        }),
      ],
    ],
  ])('reports the %s health of a collapsed object on its card', async (state, items) => {
    expect(
      findNode(await namespaceMap(await openSnapshot(items)), 'Deployment', 'web')?.descendantHealth,
    ).toBe(state)
  })

  it.each([
    [60, 1, 60],
    [61, 61, 0],
  ])('draws %i unrelated workloads as %i group(s) with %i visible cards', async (count, groups, cards) => {
    const apps = Array.from({ length: count }, (_, index) => `app${index}`)
    const map = await namespaceMap(
      await openSnapshot(apps.flatMap(app => [...deployment(app, [running]), service(app), policy(app)])),
    )
    expect([map.groups.length, nodeNames(map).length, map.groups[0]?.omitted]).toEqual([groups, cards, 0])
  })
})

it('marks the Service of a failing workload as affected, but not its NetworkPolicy', async () => {
  const context = await openSnapshot([...deployment('web', [crashing]), service('web'), policy('web')])
  const map = await objectMap(context, 'Deployment/web')
  expect(['Service', 'NetworkPolicy'].map(kind => findNode(map, kind, 'web')?.descendantHealth)).toEqual([
    'degraded',
    null,
  ])
})

it('merges application instances into uniquely titled groups and still resolves per-instance group IDs', async () => {
  const instance = (name: string) => ({
    labels: { 'app.kubernetes.io/instance': name, 'app.kubernetes.io/part-of': 'metrics' },
  })
  const context = await openSnapshot([
    ...['k8s', 'main'].flatMap(name => deployment(name, [running], instance(name))),
    ...['web', 'db'].flatMap(name => deployment(name, [running])),
    object('ConfigMap/a', { annotations: { 'meta.helm.sh/release-name': 'shop' } }),
    object('Application/shop'),
  ])
  const titles = async (group: string) =>
    (await namespaceMap(context, { group })).groups.map(({ title, count }) => `${title}: ${count}`).sort()
  expect(await titles('')).toEqual([
    'metrics: 6',
    'shop (Argo CD): 1',
    'shop (other objects): 6',
    'shop (shop): 1',
  ])
  expect(await titles('Labels|shop|k8s')).toEqual(['metrics: 6'])
  expect(await titles('Labels|shop|web')).toEqual(['web: 3'])
})
