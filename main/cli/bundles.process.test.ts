import { expect, it, vi } from 'vitest'
import { createTgz, setUpTempFolder } from '#test/support/snapshotReader.ts'
import { warmCli } from '#test/support/warmCli.ts'

vi.setConfig({ testTimeout: 30_000 })
const runCli = warmCli()
const folder = setUpTempFolder()
const metadata = { name: 'web', namespace: 'shop', creationTimestamp: '2020-01-01T00:00:00Z' }
const lastTransitionTime = '2020-01-02T00:00:00Z'
const service = { metadata, spec: { selector: { app: 'other' } } }
const pod = {
  metadata,
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True', lastTransitionTime }] },
}
const pendingPod = {
  metadata,
  status: {
    phase: 'Pending',
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        reason: 'Unschedulable',
        message: '0/1 nodes are available: 1 Insufficient cpu.',
      },
    ],
  },
}
const bundle = {
  'cluster-resources/auth-cani-list/shop.json': [{ verbs: ['*'] }],
  'cluster-resources/pods/shop.json': [pod],
  'cluster-resources/services/shop.json': [service],
}
const backup = {
  'resources/pods/namespaces/shop/web.json': pod,
  'resources/services/namespaces/shop/web.json': service,
}

async function run(args: string, files: Readonly<Record<string, unknown>>): ReturnType<typeof runCli> {
  const texts = Object.entries(files).map(([name, value]) => [name, JSON.stringify(value)])
  const archive = await folder.write('bundle.tgz', await createTgz(Object.fromEntries(texts)))
  return runCli([...args.split(' '), '--snapshot', archive], { home: folder.path })
}

it.each([
  ['an intact bundle', 'problems', bundle],
  [
    'a bundle with errors for another kind',
    'problems',
    { ...bundle, 'cluster-resources/pvs-errors.json': ['forbidden'] },
  ],
  ['a backup that is assumed complete', 'problems --assume-complete', backup],
  [
    'files next to an unrelated list',
    'problems',
    {
      'a.json': [{ verbs: [] }],
      'b.json': [
        { apiVersion: 'v1', kind: 'Pod', ...pod },
        { apiVersion: 'v1', kind: 'Service', ...service },
      ],
    },
  ],
])('finds a wrong selector in %s', async (_, args, files) => {
  const { stdout, stderr } = await run(args, files)
  expect(stdout).toContain('Service web selects no Pods')
  expect(stderr.trim().split('\n').length).toBeLessThanOrEqual(3)
})

it.each([
  ['pods-errors.json', { ...bundle, 'cluster-resources/pods-errors.json': { shop: 'timeout' } }],
  ['Velero backup', backup],
])('reports no missing Pods, and names the %s as the reason', async (reason, files) => {
  for (const args of ['problems', 'health pods -A'])
    expect(await run(args, files)).toMatchObject({ code: 3, stderr: expect.stringContaining(reason) })
})

it.each([
  ['Pod "web"', 1],
  ['pod shop/web', 1],
  ['pod other/web', 2],
  ['Pod web-2', 2],
])('gives a status that names %s, and the failing Pod web, %i rows', async (name, count) => {
  const conditions = [
    { type: 'Degraded', status: 'True', reason: 'Down', message: `Waiting for ${name}.`, lastTransitionTime },
  ]
  const { stdout } = await run('problems -o json', {
    'config/pod/shop/web.json': pendingPod,
    'config/clusteroperator/store.json': { metadata: { name: 'store' }, status: { conditions } },
  })
  expect(JSON.parse(stdout).problems).toHaveLength(count)
})

it('links a Pod to an owner from the extensions group', async () => {
  const ownerReferences = [
    { apiVersion: 'extensions/v1beta1', kind: 'ReplicaSet', name: 'web', uid: 'a', controller: true },
  ]
  const { stdout } = await run('problems -o json', {
    'resources/ns/shop/Pods.json': [
      pod,
      { ...pendingPod, metadata: { ...metadata, name: 'web-1', ownerReferences } },
    ],
    'resources/ns/shop/ReplicaSets.json': [
      { metadata: { ...metadata, uid: 'a' }, spec: { replicas: 1 }, status: { replicas: 1 } },
    ],
  })
  expect(JSON.parse(stdout).problems).toMatchObject([
    { code: 'scheduling', affects: [{ kind: 'ReplicaSet' }] },
  ])
})
