/** Starts a cluster with healthy copies of the fixture. */
import assert from 'node:assert/strict'
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { type Api, pathOf, retry } from '../platform/api.ts'
import { type Platform, startWithBackends } from '../platform/index.ts'
import { adapter, apiService, object } from '../platform/objects.ts'
import { Canary, canaryNamespace, canaryObjects } from './canary.ts'
import { type Copy, copyLabel } from './copy.ts'
import { aggregatedGroup, backendNames, fixtureObjects } from './fixture.ts'
import { findSymptoms } from './oracle.ts'
import { probeEviction } from './probes.ts'
import { settle } from './settle.ts'
import { isReady, networkSymptoms, unfinishedRollouts } from './status.ts'
import { apply, findManifest, type Tenant } from './tenant.ts'
import { WatchCache } from './watchCache.ts'

export interface TenantCluster extends Platform {
  readonly tenants: readonly Tenant[]
}

const workloadKinds = /^(Deployment|StatefulSet|DaemonSet)$/
const firstKinds = /^(Namespace|Node|PersistentVolume|CustomResourceDefinition|\w+Class)$/
const lastKinds = /^(Validating\w+|APIService|Database|HorizontalPodAutoscaler|ResourceQuota)$/

async function applyAll(api: Api, manifests: readonly KubeObject[]): Promise<void> {
  for (const manifest of manifests) await retry(() => apply(api, manifest))
}

function sharedObjects(): readonly KubeObject[] {
  const taint = { key: copyLabel, value: 'shared', effect: 'NoSchedule' }
  const objects: readonly KubeObject[] = structuredClone([...canaryObjects, ...Object.values(adapter)])
  for (const item of objects)
    Object.assign(at(item, 'spec', 'template', 'spec') ?? {}, {
      tolerations: [taint],
      nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
    })
  return [
    object('v1', 'Node', 'node-1', { spec: { taints: [taint] } }),
    ...[canaryNamespace, 'monitoring'].map(name => object('v1', 'Namespace', name)),
    object('networking.k8s.io/v1', 'IngressClass', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
    ...objects,
    apiService,
  ]
}

/** Pods are idle, so the HPA is healthy and never scales up. */
function serveApis({ backends }: Platform, tenant: Tenant): void {
  const groupVersion = `${aggregatedGroup(tenant)}/v1`
  const resources = [
    { name: 'usages', singularName: 'usage', kind: 'Usage', namespaced: false, verbs: ['get'] },
  ]
  backends.apiResponses.set(`/apis/${groupVersion}`, () => ({
    apiVersion: 'v1',
    kind: 'APIResourceList',
    groupVersion,
    resources,
  }))
  backends.apiResponses.set(`/apis/metrics.k8s.io/v1beta1/namespaces/${tenant.appNamespace}/pods`, () => ({
    apiVersion: 'metrics.k8s.io/v1beta1',
    kind: 'PodMetricsList',
    items: tenant.cache.list('Pod', tenant.appNamespace).map(({ metadata: { name, namespace }, spec }) => ({
      metadata: { name, namespace },
      timestamp: new Date().toISOString(),
      window: '0s',
      containers: listAt(spec, 'containers').map(item => ({
        name: at(item, 'name'),
        usage: { cpu: '0', memory: '0' },
      })),
    })),
  }))
}

/** Asks the API server, because a controller can react to a Pod's deletion before the cache does. */
function isPodRunning(api: Api, pods: readonly KubeObject[], ip: string): Promise<boolean> {
  const reads = pods.filter(pod => at(pod, 'status', 'podIP') === ip).map(pod => api.send('GET', pathOf(pod)))
  return Promise.any(reads).then(isReady, () => false)
}

async function install(tenant: Tenant): Promise<void> {
  const { api, manifests } = tenant
  await applyAll(
    api,
    manifests.filter(({ kind }) => ![firstKinds, workloadKinds, lastKinds].some(kinds => kinds.test(kind))),
  )
  await applyAll(
    api,
    manifests.filter(({ kind }) => workloadKinds.test(kind)),
  )
  await api.send('PATCH', `${pathOf(findManifest(tenant, 'Ingress'))}/status`, [
    { op: 'add', path: '/status/loadBalancer', value: { ingress: [{ ip: '203.0.113.11' }] } },
  ])
  await retry(
    () =>
      assert.equal(
        [...unfinishedRollouts(tenant), ...networkSymptoms(tenant)].length,
        0,
        `${tenant.id} did not start.`,
      ),
    180_000,
  )
  await applyAll(
    api,
    manifests.filter(({ kind }) => lastKinds.test(kind)),
  )
  await retry(async () => {
    await settle(tenant)
    assert(
      at(tenant.cache.get(findManifest(tenant, 'ResourceQuota')), 'status', 'used'),
      'The quota has no status.',
    )
    assert.deepEqual([...(await findSymptoms(tenant)), ...(await probeEviction(tenant))], [])
  })
}

/** `copies` must have the slots 0, 1, 2 and so on. Needs openssl. */
export function startTenants(copies: readonly Copy[]): Promise<TenantCluster> {
  const hosts = copies.flatMap(copy => [
    `${copy.id}.example.com`,
    ...Object.values(backendNames).map(name => `${name}.${copy.systemNamespace}.svc`),
  ])
  return startWithBackends({ nodes: 1 + 2 * copies.length }, hosts, async platform => {
    const { api, backends } = platform
    const cache = new WatchCache(api)
    const canary = new Canary(api, cache)
    const tenants = copies.map(copy => ({
      ...copy,
      api,
      cache,
      canary,
      manifests: fixtureObjects(copy, backends.tls),
    }))
    for (const tenant of tenants) serveApis(platform, tenant)
    const namespaces = ['monitoring', ...copies.map(copy => copy.systemNamespace)]
    backends.setPodCheck(ip =>
      isPodRunning(
        api,
        namespaces.flatMap(name => cache.list('Pod', name)),
        ip,
      ),
    )
    await applyAll(api, sharedObjects())
    // Every node needs its taint before any copy has a Pod.
    await Promise.all(
      tenants.map(({ manifests }) =>
        applyAll(
          api,
          manifests.filter(({ kind }) => firstKinds.test(kind)),
        ),
      ),
    )
    await Promise.all(tenants.map(install))
    const stop = async (): Promise<void> => {
      // Both read the cache, which throws once its watches end.
      await canary.waitUntilIdle()
      backends.setPodCheck(() => Promise.resolve(false))
      api.close()
      return platform.stop()
    }
    return { ...platform, tenants, stop }
  })
}
