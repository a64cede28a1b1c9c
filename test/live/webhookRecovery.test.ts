/** Places webhooks at random, stops the Pods of each node, and asks the API server which webhooks come back. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { at, fieldsOf, listAt } from '#shared/kube/index.ts'
import { type Cluster, startCluster, startProxy } from '../cluster/harness/index.ts'
import { Api, collectionPath, pathOf, retry } from '../support/platform/api.ts'
import { type Backends, hosts, startBackends } from '../support/platform/backends.ts'
import {
  container,
  deployment,
  object,
  rule,
  validatingConfiguration,
  webhook,
} from '../support/platform/objects.ts'
import { seededRandom } from '../support/random.ts'
import { isSoak } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'

interface Hook {
  readonly namespace: string
  readonly name: string
  /** The node of each Pod. */
  readonly nodes: readonly string[]
  /** The namespaces whose Pods it must admit. */
  readonly admits: readonly string[]
  readonly fields?: object
}

const runCli = warmCli()
const services = Object.values(hosts).map(host => {
  const [name = '', namespace = ''] = host.split('.')
  return { name, namespace }
})
const labels = { app: 'hook', tier: 'system' }
const ownerUids = new Map<string, string | undefined>()
let folder: string
let backends: Backends
let cluster: Cluster
let api: Api
let nodes: string[]

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'recovery-'))
  backends = await startBackends(folder)
  cluster = await startCluster({ apiServerFlags: [...backends.apiServerFlags] })
  api = new Api(cluster)
  nodes = (await api.list('/api/v1/nodes')).slice(0, 2).map(({ metadata }) => metadata.name)
  for (const { namespace, name } of services) {
    await api.create(object('v1', 'Namespace', namespace))
    const owner = deployment(`${namespace}/hook`, {}, labels)
    const { metadata } = await api.create({ ...owner, spec: { ...fieldsOf(owner.spec), paused: true } })
    ownerUids.set(namespace, metadata.uid)
    await api.create(
      object('v1', 'Service', `${namespace}/${name}`, {
        spec: { selector: { app: 'hook' }, ports: [{ port: 443, targetPort: 8443 }] },
      }),
    )
  }
}, 120_000)

afterAll(async () => {
  await cluster?.stop()
  backends?.close()
  await rm(folder, { recursive: true, force: true })
})

/** Their paused owner only supplies the template. The test creates them, so that no replacement races with the removal of an endpoint. */
function podsOf({ namespace, nodes }: Hook, onNode?: string) {
  const ownerReferences = [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      name: 'hook',
      uid: ownerUids.get(namespace),
      controller: true,
    },
  ]
  return nodes.flatMap((nodeName, index) => {
    const spec = { nodeName, terminationGracePeriodSeconds: 0, containers: [container] }
    const pod = object('v1', 'Pod', `${namespace}/hook-${index}`, { spec }, { labels, ownerReferences })
    return onNode === undefined || onNode === nodeName ? [pod] : []
  })
}

/** A second webhook, for LimitRanges, shows whether the API server can reach the Service. */
function configurationOf({ namespace, name, admits, fields }: Hook) {
  const settings = (values: readonly string[]) => ({
    clientConfig: { service: { namespace, name }, caBundle: btoa(backends.tls.cert) },
    namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values }] },
  })
  // The metrics of a webhook outlive it, so every installation uses new names.
  const domain = `${namespace}.${crypto.randomUUID()}.test`
  return validatingConfiguration(
    namespace,
    webhook(`pods.${domain}`, {}, rule('', 'pods', ['CREATE']), {
      ...settings(['default', ...admits]),
      ...fields,
    }),
    webhook(`probe.${domain}`, {}, rule('', 'limitranges'), settings([namespace])),
  )
}

function probe({ namespace }: Hook) {
  const limitRange = object('v1', 'LimitRange', `${namespace}/probe`)
  return api.send('POST', `${collectionPath(limitRange)}?dryRun=All`, limitRange)
}

const soon = <T>(attempt: () => Promise<T>) => retry(attempt, 60_000, 50)

async function install(hooks: readonly Hook[]) {
  await api.send('DELETE', collectionPath(validatingConfiguration('')))
  for (const { namespace } of services) await api.send('DELETE', `/api/v1/namespaces/${namespace}/pods`)
  for (const { namespace, nodes } of hooks)
    await api.send(
      'PATCH',
      pathOf(deployment(`${namespace}/hook`)),
      { spec: { replicas: nodes.length } },
      'merge-patch+json',
    )
  const created = await Promise.all(
    hooks.flatMap(hook => podsOf(hook)).map(pod => soon(() => api.create(pod))),
  )
  await soon(async () => {
    const slices = await api.list('/apis/discovery.k8s.io/v1/endpointslices')
    const ready = slices
      .flatMap(slice => listAt(slice, 'endpoints'))
      .filter(item => at(item, 'conditions', 'ready'))
    expect(ready.flatMap(item => at(item, 'targetRef', 'uid') ?? []).sort()).toEqual(
      created.map(pod => pod.metadata.uid).sort(),
    )
  })
  for (const hook of hooks) await api.create(configurationOf(hook))
  for (const hook of hooks) await soon(() => probe(hook))
}

async function stopNode(hooks: readonly Hook[], node: string) {
  for (const pod of hooks.flatMap(hook => podsOf(hook, node))) await api.send('DELETE', pathOf(pod))
  const down = new Set(hooks.filter(hook => hook.nodes.every(name => name === node)))
  for (const hook of down) await soon(() => expect(probe(hook)).rejects.toThrow('failed calling webhook'))
  for (let round = 0; round < hooks.length; round++)
    for (const hook of down) {
      const error = await api.create(podsOf(hook)[0]!).then(() => '', String)
      if (error !== '') expect(error).toContain('failed calling webhook')
      else if (await soon(() => probe(hook))) down.delete(hook)
    }
  return [...down].map(({ namespace }) => namespace)
}

async function predict(
  kubeconfig = cluster.kubeconfig,
): Promise<{ object: { name: string }; reason: string }[]> {
  const { stdout } = await runCli(
    ['check-upgrade', '--to', '1.37', '-o', 'json', '--kubeconfig', kubeconfig],
    { home: cluster.dir },
  )
  return JSON.parse(stdout).blockers
}

it('names exactly the webhooks that do not come back', async () => {
  const random = seededRandom(52)
  const pick = <T>(...items: T[]) => items[Math.floor(random() * items.length)] as T
  const tier = (operator: string) => ({ objectSelector: { matchExpressions: [{ key: 'tier', operator }] } })
  const counts = { stuck: 0, recovering: 0 }
  for (let round = 0; round < (isSoak ? 25 : 3); round++) {
    const hooks = services.map(service => ({
      ...service,
      nodes: Array.from({ length: pick(1, 1, 2) }, () => pick(nodes[0]!, ...nodes)),
      admits: services.filter(() => random() < 0.4).map(({ namespace }) => namespace),
      fields: pick<object>({}, {}, {}, tier('Exists'), tier('DoesNotExist')),
    }))
    await install(hooks)
    const predicted = (await predict()).map(({ object }) => object.name)
    const stuck = await stopNode(hooks, nodes[0]!)
    await install(hooks)
    stuck.push(...(await stopNode(hooks, nodes[1]!)))
    expect(predicted.sort(), JSON.stringify(hooks)).toEqual(stuck.sort())
    counts.stuck += stuck.length
    counts.recovering += hooks.length - stuck.length
  }
  console.log(`Webhooks after a drain: ${JSON.stringify(counts)}`)
  expect(Math.min(counts.stuck, counts.recovering)).toBeGreaterThan(0)
}, 600_000)

it.each(['/endpointslices', '/pods'])(
  'finds a webhook that must admit its only Pod, although %s load slowly',
  async path => {
    await install(
      services
        .slice(0, 1)
        .map(service => ({ ...service, nodes: nodes.slice(0, 1), admits: [service.namespace] })),
    )
    const proxy = await startProxy(cluster)
    onTestFinished(() => proxy.stop())
    await proxy.addFault({ action: 'delay', delayMs: 1000, match: { path } })
    expect(await predict(proxy.kubeconfig)).toMatchObject([
      { reason: expect.stringContaining('has one replica and must admit its own Pods') },
    ])
  },
)
