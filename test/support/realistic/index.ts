/**
 * A healthy, realistic cluster for tests: Helm releases, custom resources, 300 policies and 200 namespaces.
 * `names.ts` lists the objects, and test/cluster/README.md describes them.
 */
import { execFile } from 'node:child_process'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Cluster, KubectlOptions } from '../../cluster/harness/index.ts'
import { serveMetrics } from '../../live/fakeMetrics.ts'
import { isolatedEnv } from '../cli.ts'
import { findTool } from '../tools.ts'
import { createKeyPair, type KeyPair, startConversionWebhook } from './conversion.ts'
import { buildCrds } from './crds.ts'
import { customResources, managedObjects } from './customResources.ts'
import { realisticFixture } from './names.ts'
import { infrastructure, namespaces, policies } from './platform.ts'

export { realisticFixture }

/** False if helm is not installed. Skip the test in that case. */
export const hasHelm: boolean = findTool('helm') !== undefined

interface ReleaseName {
  readonly namespace: string
  readonly name: string
}

const timeoutFlag = '--timeout=180s'
const homeOf = (cluster: Cluster): string => join(cluster.dir, 'realistic')
const toJsonLines = (objects: readonly object[]): string =>
  objects.map(object => JSON.stringify(object)).join('\n')

/** Runs the real helm as the cluster's admin, and returns its output. Throws if helm fails. */
export async function runHelm(
  cluster: Cluster,
  args: readonly string[],
  driver: 'secret' | 'configmap' = 'secret',
): Promise<string> {
  const env = { ...isolatedEnv(homeOf(cluster)), KUBECONFIG: cluster.kubeconfig, HELM_DRIVER: driver }
  return (await promisify(execFile)('helm', args, { env })).stdout
}

/** Installs or upgrades a release from one of the fixture's charts. */
export async function upgradeRelease(
  cluster: Cluster,
  { namespace, name }: ReleaseName,
  chart: 'webapp' | 'cache',
  values: object,
  driver: 'secret' | 'configmap' = 'secret',
): Promise<void> {
  const folder = join(import.meta.dirname, 'charts', chart)
  const flags = Object.entries(values).map(([key, value]) => `--set-json=${key}=${JSON.stringify(value)}`)
  await runHelm(cluster, ['upgrade', '--install', name, folder, '-n', namespace, ...flags], driver)
}

/**
 * Installs the fixture on a new cluster, and waits until everything is healthy.
 * The small size has only the first 16 namespaces and the first 8 policies.
 */
export async function installRealistic(cluster: Cluster, size: 'full' | 'small' = 'full'): Promise<void> {
  const limit = size === 'small' ? 16 : undefined
  await mkdir(homeOf(cluster), { recursive: true })
  const tls = await createKeyPair(homeOf(cluster))
  const conversion = await startConversionWebhook(cluster, tls)
  await create(cluster, [...namespaces.slice(0, limit), ...infrastructure, ...conversion.objects])
  await create(cluster, buildCrds(conversion.clientConfig))
  await serveMetrics(cluster)
  await Promise.all([
    installCheckout(cluster),
    installStorefront(cluster),
    upgradeRelease(cluster, realisticFixture.releases.redis, 'cache', {}),
    upgradeRelease(cluster, realisticFixture.releases.dashboards, 'webapp', { replicas: 1 }, 'configmap'),
    installCustomResources(cluster, tls),
    kubectl(cluster, `config set-context --current --namespace=${realisticFixture.teamNamespace}`, {
      user: 'team',
    }),
  ])
  if (size === 'small') await create(cluster, policies.slice(0, limit))
  else await Promise.all([create(cluster, policies.slice(0, 300)), create(cluster, policies.slice(300))])
  await Promise.all([
    ...['shop', 'data', 'search', 'blog', 'monitoring'].map(namespace =>
      kubectl(cluster, `rollout status deployments,statefulsets -n ${namespace} ${timeoutFlag}`),
    ),
    kubectl(cluster, `wait hpa --all -n shop --for=condition=ScalingActive ${timeoutFlag}`),
  ])
}

async function kubectl(cluster: Cluster, command: string, options: KubectlOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await cluster.kubectl(command.split(' '), options)
  if (code !== 0) throw new Error(`kubectl ${command} failed: ${stderr.trim()}`)
  return stdout
}

async function create(cluster: Cluster, objects: readonly object[]): Promise<void> {
  await kubectl(cluster, 'create --validate=false -f -', { input: toJsonLines(objects) })
}

async function installCheckout(cluster: Cluster): Promise<void> {
  const { before, after } = realisticFixture.lastUpgrade
  const revisions = [
    { ...before, tag: '2.2.1' },
    { ...before, replicas: 3 },
    { ...after, replicas: 3 },
  ]
  for (const [index, { tag, ...values }] of revisions.entries())
    await upgradeRelease(cluster, realisticFixture.releases.checkout, 'webapp', {
      ...values,
      image: { repository: 'registry.example.com/shop/checkout', tag },
      ingress: { host: 'checkout.example.com' },
      podAnnotations: { 'example.com/port': null },
      migrations: index === 2,
    })
  const status = JSON.stringify({ status: { loadBalancer: { ingress: [{ ip: '203.0.113.11' }] } } })
  await kubectl(cluster, `patch ingress checkout -n shop --subresource=status --type=merge -p ${status}`)
}

/** The autoscaler is added after its Pod has metrics, so that it never reports a failure. */
async function installStorefront(cluster: Cluster): Promise<void> {
  const { storefront } = realisticFixture.releases
  const image = { repository: 'registry.example.com/shop/storefront', tag: '5.1.0' }
  await upgradeRelease(cluster, storefront, 'webapp', { image, replicas: 1 })
  await kubectl(cluster, `rollout status deployment/storefront -n shop ${timeoutFlag}`)
  const pods = await kubectl(cluster, 'get pods -n shop -l app.kubernetes.io/instance=storefront -o json')
  const { namespace, name, labels } = JSON.parse(pods).items[0].metadata
  await create(cluster, [
    {
      apiVersion: 'metrics.k8s.io/v1beta1',
      kind: 'PodMetrics',
      metadata: { namespace, name, labels },
      timestamp: new Date().toISOString(),
      window: '15s',
      containers: [{ name: 'app', usage: { cpu: '40m', memory: '96Mi' } }],
    },
  ])
  await upgradeRelease(cluster, storefront, 'webapp', { image, autoscaling: { enabled: true } })
}

async function installCustomResources(cluster: Cluster, tls: KeyPair): Promise<void> {
  const input = toJsonLines(customResources)
  const created = await kubectl(cluster, 'create -f - -o jsonpath={.kind}={.metadata.uid}&', { input })
  const uids = new URLSearchParams(created)
  await kubectl(cluster, 'apply --server-side --subresource=status -f -', { input })
  await create(
    cluster,
    managedObjects(kind => uids.get(kind) ?? '', tls),
  )
}
