/** Changes that caused public outages. The forecast must name what fails, or say what it could not check. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { startProxy } from '../cluster/harness/index.ts'
import { createCopy } from '../support/forecast/copy.ts'
import { withField } from '../support/forecast/edits.ts'
import { forecastWithPlan } from '../support/forecast/forecaster.ts'
import { startTenants, type TenantCluster } from '../support/forecast/install.ts'
import { apply, findManifest, type Tenant } from '../support/forecast/tenant.ts'
import { pathOf, retry } from '../support/platform/api.ts'
import {
  admissionApiVersion,
  container,
  deployment,
  object,
  rule,
  webhook,
} from '../support/platform/objects.ts'
import { isSoak } from '../support/soak.ts'

let platform: TenantCluster
let tenant: Tenant

beforeAll(async () => {
  platform = await startTenants([createCopy(0, true)])
  tenant = platform.tenants[0]!
})
afterAll(() => platform?.stop())

async function file(...items: KubeObject[]) {
  const path = join(platform.cluster.dir, `${crypto.randomUUID()}.json`)
  await writeFile(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  return ['-f', path]
}
const edit = (kind: string, name: string, field: string, value: unknown) =>
  withField(findManifest(tenant, kind, name), field.split('.'), value)
const remove = (target: string) => ['-n', tenant.systemNamespace, '--delete', target]
const plan = (flags: string[], kubeconfig = platform.cluster.kubeconfig) =>
  forecastWithPlan(['--kubeconfig', kubeconfig, ...flags])

it.each<[string, () => string[] | Promise<string[]>, RegExp]>([
  [
    'draining a webhook that must admit its own Pod',
    () => ['--drain', tenant.nodes[1]!],
    /Pod changes would be blocked.*so they cannot restart/,
  ],
  [
    'scaling a webhook to zero',
    () => file(edit('Deployment', 'guard', 'spec.replicas', 0)),
    /Pod changes would be blocked/,
  ],
  ['deleting the Service of a webhook', () => remove('service/guard'), /Pod changes would be blocked/],
  [
    'scaling a conversion webhook to zero',
    () => file(edit('Deployment', 'database-operator', 'spec.replicas', 0)),
    /need conversion would be blocked/,
  ],
  [
    'another CA',
    () =>
      file(
        edit(
          'ValidatingWebhookConfiguration',
          '',
          'webhooks.0.clientConfig.caBundle',
          btoa(platform.backends.otherCa),
        ),
      ),
    /unknown authority/,
  ],
  ['deleting an operator', () => remove('deployment/database-operator'), /Nothing would remove finalizer/],
  [
    'denying traffic to an aggregated API',
    () =>
      file(
        object('networking.k8s.io/v1', 'NetworkPolicy', `${tenant.systemNamespace}/deny`, {
          spec: { podSelector: {} },
        }),
      ),
    /"APIService"/,
  ],
])('warns before %s', async (_title, getFlags, pattern) => {
  expect(JSON.stringify((await plan(await getFlags())).breaks)).toMatch(pattern)
})

it('is incomplete, and raises no false alarm, if a resource that it needs is forbidden', async () => {
  const flags = await file(
    edit('Deployment', 'web', 'spec.replicas', 3),
    edit('ConfigMap', 'report', 'data.FORMAT', 'json'),
    edit('Service', 'usage-api', 'spec.selector.app', 'wrong'),
    edit('Secret', 'queue', 'data.token', undefined),
  )
  const listNamed = ({ breaks }: Awaited<ReturnType<typeof plan>>) =>
    breaks.flatMap(({ affects }) => affects.map(({ kind, name }) => `${kind}/${name}`))
  const full = await plan(flags)
  expect(full).toMatchObject({ incomplete: [], breaks: [{ when: 'now' }, { when: 'later' }] })
  const resources = ['pods', 'replicasets', 'endpointslices', 'nodes', 'secrets', 'limitranges']
  if (isSoak)
    resources.push(
      'deployments',
      'daemonsets',
      'services',
      'configmaps',
      'serviceaccounts',
      'resourcequotas',
      'priorityclasses',
      'apiservices',
      'validatingwebhookconfigurations',
    )
  for (const resource of resources) {
    const proxy = await startProxy(platform.cluster)
    await proxy.addFault({ action: 'status', status: 403, match: { path: `/${resource}[?]` } })
    const partial = await plan(flags, proxy.kubeconfig).finally(() => proxy.stop())
    // These are needed only by name, so `get` replaces the forbidden list.
    if (['secrets', 'configmaps', 'serviceaccounts'].includes(resource) && partial.incomplete.length === 0)
      expect.soft(partial.breaks, resource).toEqual(full.breaks)
    else expect.soft(partial.incomplete, resource).not.toEqual([])
    // A Pod stands for its DaemonSet if that cannot be listed.
    const named = listNamed(partial).map(name => name.replace(/^Pod\/(agent)-\w+$/, 'DaemonSet/$1'))
    expect.soft(listNamed(full), resource).toEqual(expect.arrayContaining(named))
  }
}, 300_000)

async function addMutator(path: string, matchRule: object, matchLabels: object) {
  const clientConfig = {
    caBundle: btoa(platform.backends.tls.cert),
    service: { namespace: tenant.systemNamespace, name: 'guard', path },
  }
  const configuration = await apply(
    platform.api,
    object(admissionApiVersion, 'MutatingWebhookConfiguration', 'mutator', {
      webhooks: [
        webhook('mutator.example.com', {}, matchRule, { clientConfig, namespaceSelector: { matchLabels } }),
      ],
    }),
  )
  onTestFinished(async () => void (await platform.api.send('DELETE', pathOf(configuration))))
}

it('notes that a manifest without replicas scales down', async () => {
  const forecast = await plan(await file(edit('Deployment', 'web', 'spec.replicas', undefined)))
  expect(JSON.stringify(forecast)).toContain('Deployment web drops from 2 replicas to 1')
})

it('counts an injected sidecar against a new quota', async () => {
  const { api } = platform
  await addMutator('/inject', rule('', 'pods', ['CREATE']), { 'kubernetes.io/metadata.name': 'default' })
  await retry(async () => {
    const pod = await api.send(
      'POST',
      '/api/v1/namespaces/default/pods?dryRun=All',
      object('v1', 'Pod', 'probe', { spec: { containers: [container] } }),
    )
    expect(listAt(pod, 'spec', 'containers')).toHaveLength(2)
  })
  const meshed = withField(
    deployment('default/meshed', { resources: { limits: { cpu: '100m' } } }),
    ['spec', 'template', 'spec', 'tolerations'],
    [{ operator: 'Exists' }],
  )
  await api.create(meshed)
  await retry(async () =>
    expect(at(await api.send('GET', pathOf(meshed)), 'status', 'readyReplicas')).toBe(1),
  )
  const { breaks } = await plan(
    await file(object('v1', 'ResourceQuota', 'default/compute', { spec: { hard: { 'limits.cpu': '40' } } })),
  )
  expect(breaks).toMatchObject([
    { when: 'later', detail: expect.stringContaining('limits.cpu for: mesh-proxy') },
  ])
})

it('warns before a namespace opts in to a webhook that mutates ReplicaSets', async () => {
  await addMutator('/pin', rule('apps', 'replicasets'), { verify: 'on' })
  const forecast = await plan(
    await file(edit('Namespace', tenant.appNamespace, 'metadata.labels.verify', 'on')),
  )
  expect(JSON.stringify(forecast)).toContain('create ReplicaSets endlessly')
})

it('checks more references than a view has watches', async () => {
  for (let index = 0; index < 20; index++) {
    const namespace = `team-${index}`
    const envFrom = Array.from({ length: 15 }, (_, item) => ({ secretRef: { name: `secret-${item}` } }))
    await platform.api.create(object('v1', 'Namespace', namespace))
    await Promise.all(
      envFrom.map(({ secretRef }) =>
        platform.api.create(object('v1', 'Secret', `${namespace}/${secretRef.name}`)),
      ),
    )
    const template = { spec: { restartPolicy: 'Never', containers: [{ ...container, envFrom }] } }
    await platform.api.create(
      object('batch/v1', 'CronJob', `${namespace}/report`, {
        spec: { schedule: '0 3 29 2 *', jobTemplate: { spec: { template } } },
      }),
    )
  }
  const forecast = await plan(
    await file(object('scheduling.k8s.io/v1', 'PriorityClass', 'unused', { value: 1 })),
  )
  expect(forecast).toMatchObject({ breaks: [], incomplete: [] })
})
