import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import {
  controllerLabels,
  edgeNamespacePeers,
  ingress,
  ingressFixtures,
  networkPolicy,
  object,
  pod,
} from '#test/support/ingressFixtures.ts'
import { createEngine } from './engine.ts'

// In `ingressFixtures`, the ingress controller Pod edge/proxy routes Ingress `site` to port 8080 of store/web.
let home: string
let engine: Awaited<ReturnType<typeof createEngine>>

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'engine-routes-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home } })
})
afterAll(async () => {
  await engine.close()
  await rm(home, { recursive: true, force: true })
})

/** Returns the NetworkPolicy problems after `changes` replace the fixture objects of the same name. */
async function problemsWith(changes: typeof ingressFixtures) {
  const byId = new Map(
    [...ingressFixtures, ...changes].map(item => [`${item.kind}/${item.metadata.name}`, item]),
  )
  const file = join(home, `${crypto.randomUUID()}.json`)
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...byId.values()] }))
  const { signal } = new AbortController()
  const { context } = await engine.handlers['snapshots.add']({ paths: [file] }, signal)
  await engine.contexts.open(context)
  const stream = engine.handlers['graph.problems']({ context, isBackground: false }, () => undefined)
  const { problems } = await vi.waitUntil(() => [stream.nextValue()].find(item => item?.complete), {
    timeout: 30_000,
    interval: 10,
  })
  stream.close()
  await engine.handlers['contexts.close']({ context }, signal)
  return problems.filter(({ code }) => code === 'networkPolicy')
}

const gatewayApi = 'gateway.networking.k8s.io/v1'
const denyAll = networkPolicy({}, 'store/default-deny')
const allowPort = (port: number | string, from: object[] = edgeNamespacePeers) =>
  networkPolicy({ ingress: [{ from, ports: [{ port }] }] })
const sameNamespaceOnly = allowPort(8080, [{ podSelector: {} }])
const withIpBlock = (cidr: string, podIP: string) => [
  allowPort(8080, [{ ipBlock: { cidr } }]),
  { ...pod('edge/proxy', controllerLabels), status: { phase: 'Running', podIP } },
]
const cloudIngress = ingress('site', 'alb')
const adminPolicy = (action: string) =>
  object('policy.networking.k8s.io/v1alpha1', 'AdminNetworkPolicy/guard', {
    priority: 1,
    subject: { namespaces: {} },
    ingress: [{ action, from: [{ namespaces: {} }] }],
  })
const gatewayRouteObjects = (labels: object, weight = 1) => [
  cloudIngress,
  sameNamespaceOnly,
  pod('edge/proxy', labels),
  object(gatewayApi, 'Gateway/edge/public', {}),
  object(gatewayApi, 'HTTPRoute/edge/api', {
    parentRefs: [{ name: 'public' }],
    rules: [{ backendRefs: [{ namespace: 'store', name: 'web', port: 80, weight }] }],
  }),
]
const gatewayLabels = { 'gateway.networking.k8s.io/gateway-name': 'public' }
const envoyLabels = {
  'gateway.envoyproxy.io/owning-gateway-name': 'public',
  'gateway.envoyproxy.io/owning-gateway-namespace': 'edge',
}

it.concurrent.each([
  [
    'a rule for other Pods',
    [denyAll, sameNamespaceOnly],
    /^NetworkPolicy web cuts off Ingress site.*edge.*ingress rules/,
  ],
  ['a rule for the Service port', [allowPort(80)], /TCP 8080/],
  [
    'a rule for the name of the Service port',
    [allowPort('www'), ingress('site', 'nginx', { name: 'www' })],
    /TCP 8080/,
  ],
  [
    'denied egress from the ingress controller',
    [networkPolicy({ policyTypes: ['Egress'] }, 'edge/deny-egress')],
    /^NetworkPolicy deny-egress.*egress rules/,
  ],
  ['a port that no source can reach', [cloudIngress, allowPort(9090)], /No ingress rule allows TCP 8080/],
  ['a public ipBlock', withIpBlock('203.0.113.0/24', '10.1.0.7'), /TCP 8080/],
  ['an AdminNetworkPolicy that denies', [adminPolicy('Deny'), allowPort(8080)], /^AdminNetworkPolicy guard/],
  ['blocked Gateway Pods', gatewayRouteObjects(gatewayLabels), /HTTPRoute api/],
  ['blocked Envoy Gateway Pods', gatewayRouteObjects(envoyLabels), /HTTPRoute api/],
  ['two routes behind one policy', [denyAll, ingress('admin')], /Ingress admin/],
])('reports one problem for %s', async (_, changes, pattern) => {
  expect((await problemsWith(changes)).map(({ title, detail }) => `${title}. ${detail}`)).toEqual([
    expect.stringMatching(pattern),
  ])
})

it.concurrent.each([
  ['a rule for the target port', [denyAll, allowPort(8080)]],
  ['a rule for the named port', [allowPort('http')]],
  ['a rule for the Istio HBONE port', [allowPort(15_008)]],
  ['a private ipBlock', withIpBlock('192.168.0.0/24', '10.1.0.7')],
  ['an ipBlock and a public Pod address', withIpBlock('203.0.113.0/24', '198.51.100.7')],
  ['an unknown controller and any allowed source', [cloudIngress, sameNamespaceOnly]],
  ['a controller on the host network', [denyAll, pod('edge/proxy', controllerLabels, { hostNetwork: true })]],
  ['a backend on the host network', [denyAll, pod('store/web', { app: 'web' }, { hostNetwork: true })]],
  ['one allowed controller of two', [sameNamespaceOnly, pod('store/second', controllerLabels)]],
  [
    'one isolated Pod of two',
    [
      networkPolicy({ podSelector: { matchLabels: { v: '2' } } }),
      pod('store/canary', { app: 'web', v: '2' }),
    ],
  ],
  ['an AdminNetworkPolicy that allows', [denyAll, adminPolicy('Allow')]],
  ['a Cilium policy', [denyAll, object('cilium.io/v2', 'CiliumNetworkPolicy/store/allow', {})]],
  ['a Calico policy', [denyAll, object('crd.projectcalico.org/v1', 'GlobalNetworkPolicy/allow', {})]],
  ['a malformed policy', [allowPort('8080')]],
  ['a backend with weight 0', gatewayRouteObjects(gatewayLabels, 0)],
  ['a Gateway with unknown Pods', gatewayRouteObjects({})],
])('reports nothing for %s', async (_, changes) => {
  expect(await problemsWith(changes)).toEqual([])
})
