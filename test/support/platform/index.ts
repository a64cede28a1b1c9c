/** A healthy cluster whose webhooks and APIService depend on their Pods. test/cluster/README.md describes it. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { type Cluster, type ClusterOptions, startCluster } from '../../cluster/harness/index.ts'
import { upgradeRelease } from '../realistic/index.ts'
import { Api, pathOf, retry } from './api.ts'
import { type Backends, hosts, startBackends } from './backends.ts'
import { commonObjects, upstreamSubstitutes } from './objects.ts'
import { waitUntilBlocked } from './oracle.ts'
import { platformArchive, upstreamObjects } from './upstream.ts'

export interface Platform {
  readonly cluster: Cluster
  readonly api: Api
  readonly backends: Backends
  stop(): Promise<void>
}

export const release = { namespace: 'shop', name: 'checkout' }

function withCaBundle(original: KubeObject, caBundle: string): KubeObject {
  const object = structuredClone(original)
  const webhooks = listAt(object, 'webhooks')
  // Gatekeeper's timeout of one second would fail calls on a busy machine.
  for (const webhook of webhooks) Object.assign(fieldsOf(webhook), { timeoutSeconds: 10 })
  for (const webhook of [...webhooks, at(object, 'spec', 'conversion', 'webhook')])
    if (webhook) Object.assign(fieldsOf(at(webhook, 'clientConfig')), { caBundle })
  return object
}

async function waitForRollout(api: Api): Promise<void> {
  await retry(async () => {
    for (const { metadata, spec, status } of await api.list('/apis/apps/v1/deployments'))
      assert.equal(at(status, 'availableReplicas'), at(spec, 'replicas'), `${metadata.name} is not available`)
  })
}

/** Installation order. Other kinds are in stage 1. */
const stages = [
  /^(Namespace|CustomResourceDefinition)$/,
  /^$/,
  /^(Deployment|StatefulSet|DaemonSet|Job)$/,
  /WebhookConfiguration$|^(APIService|Database)$/,
]

export async function installObjects(
  { api, backends }: Platform,
  objects: readonly KubeObject[],
): Promise<void> {
  const stageOf = ({ kind }: KubeObject): RegExp | undefined =>
    stages.find(item => item.test(kind)) ?? stages[1]
  for (const stage of stages) {
    const staged = objects.filter(item => stageOf(item) === stage)
    await Promise.all(
      staged.map(item => retry(() => api.create(withCaBundle(item, btoa(backends.tls.cert))))),
    )
    await waitForRollout(api)
  }
  for (const service of objects.filter(item => at(item, 'spec', 'type') === 'LoadBalancer'))
    await api.send('PATCH', `${pathOf(service)}/status`, [
      { op: 'add', path: '/status/loadBalancer', value: { ingress: [{ ip: '203.0.113.11' }] } },
    ])
}

async function install(platform: Platform, objects: readonly KubeObject[]): Promise<void> {
  const { api, cluster } = platform
  await installObjects(platform, objects)
  await waitUntilBlocked(api, [])
  await upgradeRelease(cluster, release, 'webapp', { replicas: 1 })
  await waitForRollout(api)
}

/** Uses the upstream manifests if the shared folder has them. Needs Helm and openssl. */
export function startPlatform(options: ClusterOptions = {}): Promise<Platform> {
  return startWithBackends(options, Object.values(hosts), async (platform, folder) => {
    const objects = existsSync(platformArchive)
      ? upstreamObjects(folder, platform.backends.tls)
      : upstreamSubstitutes
    await install(platform, [...commonObjects, ...objects])
    return platform
  })
}

/** Starts an empty cluster whose Pods serve `hostNames`. Stops the cluster if `setUp` fails. */
export async function startWithBackends<Result>(
  options: ClusterOptions,
  hostNames: readonly string[],
  setUp: (platform: Platform, folder: string) => Promise<Result>,
): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), 'platform-'))
  const backends = await startBackends(folder, hostNames)
  let cluster: Cluster | undefined
  const stop = async (): Promise<void> => {
    await cluster?.stop()
    backends.close()
    await rm(folder, { recursive: true, force: true })
  }
  try {
    // With the default of 2 seconds, a busy machine adds a real etcd problem to the faults that a test injects.
    const etcdTimeouts = ['--etcd-healthcheck-timeout=60s', '--etcd-readycheck-timeout=60s']
    cluster = await startCluster({
      ...options,
      apiServerFlags: [...backends.apiServerFlags, ...etcdTimeouts],
    })
    return await setUp({ cluster, api: new Api(cluster), backends, stop }, folder)
  } catch (error) {
    await stop()
    throw error
  }
}
