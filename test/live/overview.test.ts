import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { Overview, StateCount } from '#shared/ipc/index.ts'
import { type Cluster, startCluster, startProxy } from '../cluster/harness/index.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'

let cluster: Cluster
let adminApp: RunningApp
let restrictedApp: RunningApp

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(manifests)
  adminApp = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  restrictedApp = await startGatehouse({ kubeconfig: cluster.userKubeconfig('team') })
})
afterAll(async () => {
  await adminApp?.stop()
  await restrictedApp?.stop()
  await cluster?.stop()
})

const countsByState = (stateCounts: readonly StateCount[] | undefined) =>
  new Map(stateCounts?.map(({ state, count }) => [state, count]))
const findWorkload = (overview: Overview, kind: string) =>
  overview.workloads.find(({ source }) => source.kind === kind)

it('reports the version, health checks and certificates of the API server', async () => {
  const { id } = await adminApp.openContext()
  const stream = adminApp.client.open('overview.controlPlane', { context: id })
  const { server, health, certificates } = await stream.until(
    value => value.health.every(({ state }) => state === 'good') && value.certificates.items.length >= 2,
  )
  expect(server).toMatchObject({
    version: expect.stringMatching(/^v1\./),
    platform: expect.stringMatching(/^linux\//),
  })
  expect(health.map(({ checks }) => checks.length > 10)).toEqual([true, true])
  expect(health[1]?.checks.map(({ name }) => name)).toContain('etcd')
  expect(certificates.items.map(({ location }) => location)).toEqual(
    expect.arrayContaining(['server', 'client']),
  )
  stream.close()
})

it('counts workloads and PVCs by state', async () => {
  const { id } = await adminApp.openContext()
  const stream = adminApp.client.open('overview.view', { context: id })
  const overview = await stream.until(
    value =>
      [...value.workloads, value.claims].every(({ source }) => source.state === 'live') &&
      findWorkload(value, 'Pod')?.total === 1,
  )
  expect(countsByState(findWorkload(overview, 'Pod')?.stateCounts).get('Pending')).toBe(1)
  expect(countsByState(findWorkload(overview, 'Deployment')?.stateCounts).get('scaled to zero')).toBe(1)
  expect(countsByState(overview.claims.stateCounts).get('Pending')).toBe(1)
  stream.close()
})

it('lists a stuck namespace and an unavailable APIService as problems', async () => {
  const { id } = await adminApp.openContext()
  await cluster.kubectl(['delete', 'namespace', 'stuck', '--wait=false'])
  const stream = adminApp.client.open('graph.problems', { context: id, isBackground: false })
  await stream.until(({ problems }) => {
    const names = problems
      .flatMap(({ responsibleObject, affected }) => [responsibleObject, ...affected])
      .map(({ name }) => name)
    return names.includes('v1.unavailable.example') && names.includes('stuck')
  }, 100_000)
  stream.close()
})

it('reports each denied verb and resource for a user without permissions', async () => {
  const { id } = await restrictedApp.openContext()
  const stream = restrictedApp.client.open('overview.view', { context: id })
  const overview = await stream.until(
    value =>
      findWorkload(value, 'Pod')?.source.state === 'unreadable' && value.nodes.source.state === 'unreadable',
  )
  expect(findWorkload(overview, 'Pod')?.source.error?.message).toMatch(/cannot list resource "pods"/)
  expect(overview.nodes.source.error?.message).toMatch(/nodes/)
  await expect(restrictedApp.client.call('overview.tlsSecrets', { context: id })).rejects.toMatchObject({
    body: { kind: 'denied', message: expect.stringMatching(/cannot list resource "secrets"/) },
  })
  stream.close()
})

it("records a session's requests with status and audit ID, and its open streams", async () => {
  const { id } = await adminApp.openContext()
  const stream = adminApp.client.open('diagnostics.timings', { context: id })
  const { detail } = await stream.until(value => (value.detail?.requests.length ?? 0) > 5)
  expect(detail?.requests.every(({ path }) => !/token|bearer/i.test(path))).toBe(true)
  expect(detail?.requests.some(({ auditId, status }) => status === 200 && /^[\w-]{30,}$/.test(auditId))).toBe(
    true,
  )
  expect(detail?.streams.every(({ isStream, totalMs }) => isStream && totalMs === null)).toBe(true)
  stream.close()
})

it('opens one watch per kind for Overview, and one more where it counts Table cells', async () => {
  await using proxy = await startProxy(cluster)
  const { client, openContext, stop } = await startGatehouse({ kubeconfig: proxy.kubeconfig })
  onTestFinished(stop)
  const { id: context } = await openContext()
  await client.open('resources.namespaces', { context }).until(({ complete }) => complete)
  // After a write, the later lists have a different resourceVersion than the open watches.
  await cluster.kubectl(['create', 'configmap', 'unrelated'])
  client.open('overview.view', { context })
  client.open('overview.controlPlane', { context })
  client.open('admission.webhooks', { context })
  client.open('usage.cluster', { context })
  await client.open('graph.problems', { context, isBackground: true }).until(({ complete }) => complete)
  const getDuplicates = async (): Promise<readonly (string | undefined)[]> => {
    const urls = (await proxy.stats()).watches.filter(url => url.includes('allowWatchBookmarks'))
    const resources = urls.map(url => /(\w+)\?/.exec(url)?.[1])
    return resources.filter((resource, index) => resources.indexOf(resource) < index).sort()
  }
  // On a slow machine, some watches merge only at their first bookmark, after a minute.
  await expect
    .poll(getDuplicates, { timeout: 90_000 })
    .toEqual(['cronjobs', 'jobs', 'persistentvolumeclaims', 'pods'])
  expect((await proxy.stats()).openWatches).toBeLessThanOrEqual(40)
})

const manifests = `
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: stuck}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: blocked, namespace: stuck, finalizers: [example.com/cleanup]}
---
apiVersion: v1
kind: Pod
metadata: {name: a, namespace: shop}
spec: {schedulerName: missing-scheduler, containers: [{name: main, image: "nginx:1"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: idle, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: idle}}
  template:
    metadata: {labels: {app: idle}}
    spec: {containers: [{name: main, image: "nginx:1"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {accessModes: [ReadWriteOnce], storageClassName: none, resources: {requests: {storage: 1Gi}}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.unavailable.example}
spec:
  group: unavailable.example
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 10
  insecureSkipTLSVerify: true
  service: {name: missing, namespace: shop}
`
