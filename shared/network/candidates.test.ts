import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { createTargetFinder } from './candidates.ts'
import { buildNamespaceMatrix, getExternalPeers, getReachability, sharesNode } from './connections.ts'
import { NetworkModel } from './model.ts'
import { toWorkloadInfo } from './workloads.ts'

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index)
const appSelector = (index: number) => ({ matchLabels: { app: `app${index}` } })

function pod(index: number, spec: object = {}, podIP = `10.0.0.${index}`): KubeObject {
  const metadata = { name: `app${index}`, namespace: `ns${index % 4}`, labels: { app: `app${index}` } }
  const containers = [{ ports: [{ name: 'http', containerPort: 8000 + (index % 2) }] }]
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec }, status: { podIP } }
}

function policy(index: number, spec: object): KubeObject {
  const metadata = { name: `policy${index}`, namespace: `ns${index % 4}` }
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec }
}

function clusterPolicy(index: number, spec: object): KubeObject {
  return {
    apiVersion: 'policy.networking.k8s.io/v1beta1',
    kind: 'ClusterNetworkPolicy',
    metadata: { name: `cluster${index}` },
    spec: { priority: index % 3, subject: { namespaces: {} }, ...spec },
  }
}

const nextAppPeer = (index: number) => [{ namespaceSelector: {}, podSelector: appSelector(index + 1) }]

it.each([
  [
    'ingress policies',
    range(100).map(n => policy(n, { podSelector: appSelector(n), ingress: [{ from: nextAppPeer(n) }] })),
  ],
  [
    'egress policies',
    range(100).map(n =>
      policy(n, { podSelector: appSelector(n), policyTypes: ['Egress'], egress: [{ to: nextAppPeer(n) }] }),
    ),
  ],
  [
    'a Baseline cluster policy',
    [clusterPolicy(0, { tier: 'Baseline', ingress: [{ action: 'Deny', from: [{ namespaces: {} }] }] })],
  ],
])('finds fewer than 100 candidate pairs among 100 workloads isolated by %s', (_name, objects) => {
  const model = new NetworkModel({ objects, workloads: range(100).map(n => toWorkloadInfo(pod(n))) })
  expect(model.workloads.flatMap(createTargetFinder(model, model.workloads)).length).toBeLessThan(100)
})

function randomModel(seed: number): NetworkModel {
  let state = seed
  // A Park-Miller generator, so that failures are reproducible.
  const randomInt = (limit: number): number => {
    state = (state * 48_271) % 2_147_483_647
    return state % limit
  }
  const pick = <Item>(...items: Item[]): Item | undefined => items[randomInt(items.length)]
  const randomNamespaceSelector = () => ({
    matchLabels: { 'kubernetes.io/metadata.name': `ns${randomInt(4)}` },
  })
  const randomExpression = (operator: string) => ({
    matchExpressions: [{ key: 'app', operator, values: [`app${randomInt(12)}`, `app${randomInt(12)}`] }],
  })
  const randomPodSelector = () =>
    pick<object>({}, appSelector(randomInt(12)), randomExpression('In'), randomExpression('NotIn'))
  const randomRule = (peersKey: string) => ({
    [peersKey]: pick<unknown>(
      undefined,
      [{ podSelector: randomPodSelector() }],
      [{ namespaceSelector: pick({}, randomNamespaceSelector()), podSelector: randomPodSelector() }],
      [{ ipBlock: { cidr: pick('10.0.0.0/30', '198.18.0.0/24', 'malformed') } }],
    ),
    ports: pick<unknown>(undefined, [{ port: 'http' }], [{ port: 8000 }]),
  })
  const randomClusterRule = (peersKey: string) => ({
    action: pick('Accept', 'Deny', 'Deny', 'Pass'),
    [peersKey]: [
      pick<object>(
        { namespaces: {} },
        { namespaces: randomNamespaceSelector() },
        { pods: { podSelector: randomPodSelector() } },
      ),
    ],
    protocols: pick<unknown>(undefined, undefined, [{ destinationNamedPort: 'http' }]),
  })
  const randomRules = (createRule: (peersKey: string) => object) => ({
    ingress: range(randomInt(3)).map(() => createRule('from')),
    egress: range(randomInt(3)).map(() => createRule('to')),
  })
  const objects = [
    ...range(randomInt(8)).map(n =>
      policy(n, { podSelector: randomPodSelector(), ...randomRules(randomRule) }),
    ),
    ...range(randomInt(4)).map(n =>
      clusterPolicy(n, { tier: pick('Admin', 'Baseline'), ...randomRules(randomClusterRule) }),
    ),
  ]
  const workloads = range(12).map(n =>
    pod(n, { hostNetwork: randomInt(12) === 0 }, pick(undefined, undefined, '')),
  )
  return new NetworkModel({ objects, workloads: workloads.map(toWorkloadInfo) })
}

it('builds the same namespace matrix as a brute-force evaluation of random policies', () => {
  let skippedPairCount = 0
  for (const seed of range(150)) {
    const model = randomModel(seed + 1)
    const { namespaces, cells } = buildNamespaceMatrix(model)
    const groups = namespaces.map(name =>
      name === '' ? getExternalPeers(model) : model.workloads.filter(({ ref }) => ref.namespace === name),
    )
    const expected = groups.map(sources =>
      groups.map(targets => {
        const counts = { all: 0, some: 0, none: 0, unknown: 0 }
        for (const source of sources)
          for (const target of targets)
            if (source.ref !== null || target.ref !== null) {
              const reachability = getReachability(model.evaluatePeers(source, target))
              counts[reachability === 'none' && sharesNode(source, target) ? 'some' : reachability]++
            }
        return counts
      }),
    )
    expect(cells, `seed ${seed + 1}`).toEqual(expected)
    skippedPairCount += 12 * 12 - model.workloads.flatMap(createTargetFinder(model, model.workloads)).length
  }
  expect(skippedPairCount).toBeGreaterThan(1000)
})
