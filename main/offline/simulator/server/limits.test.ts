import { expect, it } from 'vitest'
import { appsPath, setUpWritableCluster, shopPath } from '#test/support/simulator/writes.ts'

const cluster = setUpWritableCluster()
const labels = { app: 'load-test', team: 'load-test' }
const hugeReplicaCount = 2_000_000_000

it('accepts huge grace periods and token lifetimes', async () => {
  const pods = cluster.store
    .collection({ group: '', resource: 'pods' })
    .list('shop')
    .filter(pod => (pod as { readonly status?: { readonly phase?: string } }).status?.phase === 'Running')
  const [pod] = pods
  const deleteResponse = await cluster.send('DELETE', `${shopPath}/pods/${pod?.metadata.name}`, {
    gracePeriodSeconds: 1e15,
  })
  expect(deleteResponse.status, JSON.stringify(deleteResponse.body)).toBe(200)
  const tokenResponse = await cluster.send('POST', `${shopPath}/serviceaccounts/default/token`, {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    spec: { expirationSeconds: 1e18 },
  })
  expect(tokenResponse.status, JSON.stringify(tokenResponse.body)).toBe(201)
})

it.each(['replicasets', 'statefulsets'])(
  'caps the number of Pods for %s',
  async resource => {
    const response = await cluster.send('POST', `${appsPath}/shop/${resource}`, {
      apiVersion: 'apps/v1',
      kind: resource === 'replicasets' ? 'ReplicaSet' : 'StatefulSet',
      metadata: { name: resource, labels: { team: 'load-test' } },
      spec: {
        replicas: hugeReplicaCount,
        ...(resource === 'statefulsets' ? { serviceName: 'load-test', podManagementPolicy: 'Parallel' } : {}),
        selector: { matchLabels: { ...labels, workload: resource } },
        template: {
          metadata: { labels: { ...labels, workload: resource } },
          spec: { containers: [{ name: 'a', image: 'a' }] },
        },
      },
    })
    expect(response.status, JSON.stringify(response.body)).toBe(201)
    const countPods = () =>
      cluster.store
        .collection({ group: '', resource: 'pods' })
        .list('shop')
        .filter(({ metadata }) => metadata.labels?.workload === resource).length
    await expect.poll(countPods, { timeout: 80_000 }).toBe(500)
  },
  30_000,
)
