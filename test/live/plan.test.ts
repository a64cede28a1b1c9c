/** Compares the plans of users who cannot write with the dry runs of an administrator. */
import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { PlannedChanges } from '#main/features/writes/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { startProxy } from '../cluster/harness/index.ts'
import { describeChange } from '../support/forecast/case.ts'
import { createCopy } from '../support/forecast/copy.ts'
import { drawChange } from '../support/forecast/generator.ts'
import { startTenants, type TenantCluster } from '../support/forecast/install.ts'
import { findManifest, type Tenant } from '../support/forecast/tenant.ts'
import { deployment, object } from '../support/platform/objects.ts'
import { seededRandom } from '../support/random.ts'
import { isSoak } from '../support/soak.ts'
import { gadget, gadgetCrd, toManifest } from '../support/upgradeObjects.ts'
import { warmCli } from '../support/warmCli.ts'
import { connectEngine, type EngineUnderTest } from './operationsEngine.ts'

const runCli = warmCli()
const { signal } = new AbortController()
const namespace = 'tenant00-shop'
let platform: TenantCluster
let tenant: Tenant
let admin: EngineUnderTest
let viewer: EngineUnderTest

beforeAll(async () => {
  platform = await startTenants([createCopy(0, true)])
  tenant = platform.tenants[0] as Tenant
  const { cluster } = platform
  const rbac = 'rbac.authorization.k8s.io/v1'
  const bind = (kind: string, id: string, name: string): KubeObject =>
    object(rbac, kind, id, {
      roleRef: { kind: 'ClusterRole', name: 'reader' },
      subjects: [{ kind: 'User', name }],
    })
  const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['get', 'list', 'watch'] }]
  await cluster.apply(
    toManifest(
      object(rbac, 'ClusterRole', 'reader', { rules }),
      bind('ClusterRoleBinding', 'viewer', 'viewer'),
      bind('RoleBinding', `${namespace}/team`, 'team'),
    ),
  )
  admin = await connectEngine(cluster, cluster.kubeconfig)
  viewer = await connectEngine(cluster, cluster.userKubeconfig('viewer'))
})
afterAll(async () => {
  await admin?.stop()
  await viewer?.stop()
  await platform?.stop()
})

async function planChanges(
  { engine, context }: EngineUnderTest,
  objects: readonly object[],
): Promise<PlannedChanges> {
  const method = { type: 'apply', manager: 'gatehouse', force: true } as const
  const { id, steps } = await engine.handlers['writes.plan'](
    {
      context,
      text: toManifest(...objects),
      draft: null,
      method,
      namespace,
      fieldValidation: 'Strict',
      leave: [],
    },
    signal,
  )
  return engine.writes.getChanges(id, [...steps.keys()])
}

/** Leaves out what the server assigns when it stores an object. */
function summarize({ changes, rejections, unpreviewed }: PlannedChanges): unknown {
  const assigned = /^(managedFields|resourceVersion|uid|creationTimestamp|status|nodePort|(.*\.)?generation)$/
  const objects = changes.map(({ after }) => after)
  return JSON.parse(
    JSON.stringify({ objects, rejections, unpreviewed }, (key, value) =>
      assigned.test(key) ? undefined : value,
    ),
  )
}

async function plan(user: 'viewer' | 'team' | null, flags: string, ...objects: readonly object[]) {
  const { cluster } = platform
  const kubeconfig = user === null ? cluster.kubeconfig : cluster.userKubeconfig(user)
  const args = ['plan', ...flags.split(' '), '-n', namespace, '-o=json', '--kubeconfig', kubeconfig]
  const { code, stdout, stderr } = await runCli(args, {
    home: dirname(kubeconfig),
    input: toManifest(...objects),
  })
  expect(stdout, stderr).not.toBe('')
  const { breaks, rejections, incomplete } = JSON.parse(stdout)
  return { code, breaks: breaks.map(({ title }: { title: string }) => title), rejections, incomplete }
}

it('predicts the result of the dry run for generated changes', async () => {
  const random = seededRandom(Number(process.env.GATEHOUSE_SEED ?? 1))
  for (let count = 0; count < (isSoak ? 300 : 30); ) {
    const { change } = await drawChange(random, tenant)
    if (change.manifests.length === 0) continue
    const [predicted, actual] = await Promise.all([
      planChanges(viewer, change.manifests),
      planChanges(admin, change.manifests),
    ])
    expect.soft(summarize(predicted), describeChange(change)).toEqual(summarize(actual))
    count++
  }
}, 280_000)

it('adds defaults to objects whose Namespace or CRD is in the same input', async () => {
  const crd = gadgetCrd({ fields: { size: { type: 'integer', default: 3 } } })
  const secret = object('v1', 'Secret', 'new/a', { stringData: { key: 'value' } })
  const { changes } = await planChanges(admin, [
    object('v1', 'Namespace', 'new'),
    crd,
    secret,
    deployment('new/web'),
    gadget('a', {}),
  ])
  expect(changes.slice(2).map(({ after }) => after)).toMatchObject([
    { type: 'Opaque', data: { key: btoa('value') } },
    { spec: { replicas: 1 } },
    { spec: { size: 3 } },
  ])
})

it('marks an orphaning deletion', async () => {
  const operation = { type: 'delete', propagation: 'Orphan', grace: -1, preconditions: 'uid' } as const
  const { id } = await admin.plan(operation, admin.ref('deployments', 'web', namespace))
  expect(admin.engine.writes.getChanges(id, [0]).changes).toMatchObject([{ after: null, removal: 'orphan' }])
})

it.each(['-f -', '--delete service/web', '--delete pvc/uploads'])(
  'gives readers the same breaks for %s',
  async flags => {
    const manifest = { ...findManifest(tenant, 'ConfigMap', 'settings'), data: undefined }
    const expected = await plan(null, flags, manifest)
    expect(expected).toMatchObject({ code: 1, rejections: [], incomplete: [] })
    expect(await plan('viewer', flags, manifest)).toEqual(expected)
    expect(await plan('team', flags, manifest)).toEqual({
      ...expected,
      incomplete: expect.arrayContaining([expect.any(String)]),
    })
  },
)

it('forecasts a drain for a viewer, and exits with 3 for a user who cannot read nodes', async () => {
  const flags = tenant.manifests
    .flatMap(({ kind, metadata }) => (kind === 'Node' ? `--drain ${metadata.name}` : []))
    .join(' ')
  const expected = await plan(null, flags)
  expect(expected).toMatchObject({ code: 1, rejections: [], incomplete: [] })
  expect(await plan('viewer', flags)).toEqual(expected)
  expect(await plan('team', flags)).toMatchObject({ code: 3, breaks: [], rejections: [] })
  expect((await platform.cluster.kubectl(['get', 'nodes'])).stdout).not.toContain('SchedulingDisabled')
})

it('keeps an eviction that a PodDisruptionBudget denies', async () => {
  await platform.cluster.apply(
    toManifest(
      object('policy/v1', 'PodDisruptionBudget', `${namespace}/all`, {
        spec: { maxUnavailable: 0, selector: {} },
      }),
    ),
  )
  const { id, steps } = await admin.plan({ type: 'evict', grace: -1 }, admin.ref('pods', 'db-0', namespace))
  expect(steps[0]?.problem).toBeDefined()
  expect(admin.engine.writes.getChanges(id, [])).toMatchObject({
    changes: [{ removal: 'evict' }],
    rejections: [],
  })
})

it('lists the risks of a user with one namespace, although access reviews are slow', async () => {
  const { api, cluster } = platform
  await api.create(
    object('v1', 'ResourceQuota', `${namespace}/limits`, { spec: { hard: { 'limits.cpu': '8' } } }),
  )
  const proxy = await startProxy(cluster)
  onTestFinished(() => proxy.stop())
  await proxy.addFault({ action: 'delay', delayMs: 500, match: { path: 'authorization.k8s.io/v1/self' } })
  const home = join(cluster.dir, 'new-home')
  await mkdir(home)
  const { stdout, stderr } = await runCli(
    ['problems', '-n', namespace, '-o=json', '--as=team', '--kubeconfig', proxy.kubeconfig],
    { home },
  )
  expect(JSON.parse(stdout || '{}').risks, stderr).toMatchObject([{ code: 'quota' }])
})
