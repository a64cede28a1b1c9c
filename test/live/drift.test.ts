/** Two real control planes get random differences, and `gatehouse drift` must report exactly the real ones. */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import { isEqual, textAt } from '#shared/kube/index.ts'
import { createWorkload } from '#test/support/driftApplications.ts'
import { type Cluster, startCluster, startOldServer } from '../cluster/harness/index.ts'
import {
  applyEdits,
  create,
  createFamilies,
  type Edits,
  type Family,
  toHelmSecret,
} from '../support/driftFamilies.ts'
import { seededRandom } from '../support/random.ts'
import { warmCli } from '../support/warmCli.ts'
import { reportFigure } from './figures.ts'

interface Item {
  readonly object: { readonly kind: string; readonly name: string }
  readonly states: Readonly<Record<string, string>>
  readonly differences: readonly {
    summary: string
    object: Item['object'] | null
    reference: Item['object'] | null
  }[]
}

const firstSeed = Number(process.env.GATEHOUSE_SEED ?? 1)
const seeds = Array.from({ length: 50 }, (_, index) => firstSeed + index)
/** Each constraint kind needs a CRD, which is slow to create. */
const constraintKindOf = (seed: number) => (seed % 2 === 0 ? `Limit${seed}` : null)

const runCli = warmCli()
let staging: Cluster
let production: Cluster
let folder: string

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'drift-'))
  ;[staging, production] = await Promise.all([startCluster(), startCluster()])
})
afterAll(async () => {
  await Promise.all([staging?.stop(), production?.stop()])
  await rm(folder, { recursive: true, force: true })
})

/** Runs the command with a context for each kubeconfig, in the given order. */
async function drift(kubeconfigs: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [] as object[],
    users: [] as object[],
    contexts: [] as object[],
  }
  for (const [name, file] of Object.entries(kubeconfigs)) {
    const { clusters, users } = parse(await readFile(file, 'utf8'))
    config.clusters.push({ ...clusters[0], name })
    config.users.push({ ...users[0], name })
    config.contexts.push({ name, context: { cluster: name, user: name } })
  }
  const kubeconfig = join(folder, 'kubeconfig')
  await writeFile(kubeconfig, JSON.stringify(config))
  const contexts = Object.keys(kubeconfigs).join()
  const result = await runCli(
    ['drift', '--kubeconfig', kubeconfig, '--context', contexts, '-o', 'json', ...args],
    { home: folder },
  )
  const { items, incomplete }: { items: Item[]; incomplete: string[] } = JSON.parse(result.stdout)
  return { ...result, items, incomplete }
}

async function createAll(cluster: Cluster, objects: readonly unknown[]): Promise<void> {
  const stored = objects.map(object =>
    textAt(object, 'kind') === 'HelmRelease' ? toHelmSecret(object as never) : object,
  )
  const parts = [0, 1, 2].map(part => stored.filter((_, index) => index % 3 === part))
  const results = await Promise.all(
    parts.map(items =>
      cluster.kubectl(['create', '--validate=false', '-f', '-'], {
        input: items.map(item => JSON.stringify(item)).join('\n'),
      }),
    ),
  )
  expect(results.flatMap(({ code, stderr }) => (code === 0 ? [] : stderr))).toEqual([])
}

function engineCrd(group: string, version: string, kind: string, plural: string, scope = 'Cluster') {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return create('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.${group}`, {
    spec: {
      group,
      scope,
      names: { kind, plural },
      versions: [{ name: version, served: true, storage: true, schema }],
    },
  })
}

/** Draws the objects of both clusters, and the row that must be reported for them, if any. */
function draw({ objects, real, ignored }: Family, random: () => number) {
  const addNoise = (): Edits => ignored.filter(() => random() < 0.5).reduce(applyEdits, objects)
  const sides = [addNoise(), addNoise()] as [Edits, Edits]
  const [role = '', main] = Object.entries(objects)[0] ?? []
  const name = textAt(main, 'metadata', 'name')
  const choice = random()
  if (choice < 0.35) return { sides, name, expected: null }
  if (choice < 0.45) {
    const side = choice < 0.4 ? 0 : 1
    sides[side] = applyEdits(sides[side], { [role]: undefined })
    const [state, summary] = side === 0 ? ['extra', 'Not in staging'] : ['missing', 'Missing']
    return { sides, name, expected: { state, summary, kind: textAt(main, 'kind') } }
  }
  const [edits, summary, kind] = real[Math.floor(random() * real.length)]!
  sides[1] = applyEdits(sides[1], edits)
  return { sides, name, expected: { state: 'different', summary, kind } }
}

it('finds no drift between empty 1.31 and 1.36 servers, until a default is edited', async () => {
  const old = await startOldServer()
  try {
    const clusters = { new: staging.kubeconfig, old: old.kubeconfig }
    expect(await drift(clusters, '--include', 'applications', 'roles')).toMatchObject({
      code: 0,
      items: [],
      incomplete: [],
    })
    const append = async (object: string, path: string, value: object) => {
      const patch = JSON.stringify([{ op: 'add', path: `/${path}/-`, value }])
      expect(await old.kubectl(['patch', object, '--type=json', '-p', patch])).toMatchObject({ code: 0 })
    }
    await append('clusterrolebinding/cluster-admin', 'subjects', { kind: 'Group', name: 'interns' })
    await append('clusterrole/system:basic-user', 'rules', {
      apiGroups: [''],
      resources: ['secrets'],
      verbs: ['get'],
    })
    const { code, items } = await drift(clusters)
    expect([
      code,
      ...items.map(({ object, differences }) => `${object.name}: ${differences[0]?.summary}`),
    ]).toEqual([1, 'cluster-admin: also binds Group interns', 'system:basic-user: also allows get secrets'])
  } finally {
    await old.stop()
  }
}, 900_000)

it('reports exactly the real differences of 50 seeds', async () => {
  const caBundle = Buffer.from(production.caPem).toString('base64')
  const draws = seeds.flatMap(seed => {
    const random = seededRandom(seed)
    return createFamilies(`s${seed}`, caBundle, constraintKindOf(seed)).map(family => draw(family, random))
  })
  const crds = [
    engineCrd('kyverno.io', 'v1', 'ClusterPolicy', 'clusterpolicies'),
    engineCrd('kyverno.io', 'v2', 'PolicyException', 'policyexceptions', 'Namespaced'),
    engineCrd('templates.gatekeeper.sh', 'v1', 'ConstraintTemplate', 'constrainttemplates'),
    ...seeds
      .flatMap(seed => constraintKindOf(seed) ?? [])
      .map(kind => engineCrd('constraints.gatekeeper.sh', 'v1beta1', kind, kind.toLowerCase())),
  ]
  await Promise.all(
    [staging, production].map(async (cluster, side) => {
      await createAll(cluster, crds)
      await cluster.kubectl(['wait', '--for=condition=Established', 'crd', '--all'])
      await createAll(
        cluster,
        draws.flatMap(({ sides }) => Object.values(sides[side]!)),
      )
    }),
  )
  const { code, items, incomplete, stdout } = await drift({
    staging: staging.kubeconfig,
    production: production.kubeconfig,
  })
  const expected = draws.flatMap(({ name, expected }) => (expected ? { name, ...expected } : []))
  const actual = items.map(({ object: { name }, states, differences: [first] }) => {
    const phrase = expected.find(row => row.name === name && first?.summary.includes(row.summary))?.summary
    return [
      name,
      states.production,
      (first?.object ?? first?.reference)?.kind,
      phrase ?? first?.summary,
    ].join(' | ')
  })
  expect(actual.sort()).toEqual(
    expected.map(({ name, state, kind, summary }) => [name, state, kind, summary].join(' | ')).sort(),
  )
  expect({ code, incomplete }).toEqual({ code: 1, incomplete: [] })
  expect(JSON.stringify(items.filter(({ object }) => /-(secret|helm)$/.test(object.name)))).not.toContain(
    'hunter',
  )
  expect(stdout).not.toContain('hunter4')
  reportFigure('drift.seeded.real', `${actual.length}/${expected.length}`, 'rows', 'all')
  const noisy = draws.filter(({ sides, expected }) => expected === null && !isEqual(...sides))
  reportFigure('drift.seeded.ignored', `${noisy.length}/${noisy.length}`, 'rows', 'all')
}, 300_000)

it('reports unknown, never same or missing, for what a user cannot read', async () => {
  const rbac = 'rbac.authorization.k8s.io'
  const rules = [{ apiGroups: ['admissionregistration.k8s.io'], resources: ['*'], verbs: ['list', 'watch'] }]
  await createAll(staging, [
    create(`${rbac}/v1`, 'ClusterRole', 'policy-reader', { rules }),
    create(`${rbac}/v1`, 'ClusterRoleBinding', 'policy-reader', {
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'policy-reader' },
      subjects: [{ kind: 'User', name: 'viewer' }],
    }),
    create(
      'v1',
      'Namespace',
      'restricted',
      {},
      { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
    ),
  ])
  const { code, items, incomplete } = await drift({
    admin: staging.kubeconfig,
    viewer: staging.userKubeconfig('viewer'),
  })
  expect(new Set(items.map(({ states }) => states.viewer))).toEqual(new Set(['unknown']))
  // The policies are readable, but not their parameters or the labels of namespaces.
  const { stdout } = await staging.kubectl(['get', 'validatingadmissionpolicies', '-o=name'])
  expect(items.filter(({ object }) => object.kind === 'ValidatingAdmissionPolicy')).toHaveLength(
    stdout.match(/\n/g)?.length ?? 0,
  )
  expect(code).toBe(3)
  expect(incomplete.join()).toMatch(/viewer: .*customresourcedefinitions/)
}, 120_000)

it('compares the applications of a user who has one namespace', async () => {
  const [rbac, metadata] = ['rbac.authorization.k8s.io', { namespace: 'default' }]
  const rules = [{ apiGroups: ['apps'], resources: ['deployments'], verbs: ['list', 'watch'] }]
  await createAll(staging, [
    createWorkload('cart', 'cart:2', {}, metadata),
    createWorkload('search', 'search:1', {}, metadata),
    createWorkload('hidden', 'hidden:1', {}, { namespace: 'kube-public' }),
  ])
  await createAll(production, [
    createWorkload('cart', 'cart:1', {}, metadata),
    create(`${rbac}/v1`, 'Role', 'developer', { rules }, metadata),
    create(
      `${rbac}/v1`,
      'RoleBinding',
      'developer',
      {
        roleRef: { apiGroup: rbac, kind: 'Role', name: 'developer' },
        subjects: [{ kind: 'User', name: 'viewer' }],
      },
      metadata,
    ),
  ])
  const clusters = { admin: staging.kubeconfig, developer: production.userKubeconfig('viewer') }
  const { items } = await drift(clusters, '--include', 'applications')
  expect(
    items
      .filter(({ object }) => object.kind === 'Deployment')
      .map(({ object, states }) => `${object.name} ${states.developer}`),
  ).toEqual(['cart different', 'search missing', 'hidden unknown'])
}, 120_000)
