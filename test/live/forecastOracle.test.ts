/** Checks the oracle of the generated forecast test against changes whose outcome is known. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { runCli } from '../support/cli.ts'
import {
  type Change,
  describeChange,
  describeHarm,
  type Harm,
  type Reference,
  referenceTo,
} from '../support/forecast/case.ts'
import { createCopy } from '../support/forecast/copy.ts'
import { withField } from '../support/forecast/edits.ts'
import { startTenants, type TenantCluster } from '../support/forecast/install.ts'
import { observeChange } from '../support/forecast/oracle.ts'
import { snapshotPath } from '../support/forecast/recording.ts'
import { replayCases, runBatch } from '../support/forecast/runner.ts'
import { classify, type Result, score } from '../support/forecast/score.ts'
import { findManifest, type Tenant } from '../support/forecast/tenant.ts'
import { isSoak } from '../support/soak.ts'

type ChangeOf = (tenant: Tenant) => Change

const set =
  (kind: string, name: string, field: string, value: unknown): ChangeOf =>
  tenant => {
    const manifest = withField(findManifest(tenant, kind, name), field.split('/'), value)
    return { operation: 'add', target: referenceTo(manifest), field, manifests: [manifest] }
  }
const remove =
  (kind: string, name: string): ChangeOf =>
  tenant => ({ operation: 'delete', target: referenceTo(findManifest(tenant, kind, name)), manifests: [] })
const drain: ChangeOf = tenant => ({
  operation: 'drain',
  target: referenceTo(findManifest(tenant, 'Node', tenant.nodes[1])),
  manifests: [],
})

/** The first copy is the self-dependent one. */
const knownChanges: readonly (readonly [title: string, ChangeOf, expected: unknown])[] = [
  [
    'a drain stops a webhook that must admit its own Pod',
    drain,
    expect.arrayContaining([
      'now rollout Deployment/guard',
      'now write Ingress/web',
      'now api APIService/v1.usage.tenant00.example.com',
      'later rollout CronJob/report',
      'later deletion Database/orders',
    ]),
  ],
  ['the same drain is harmless if the webhook exempts its namespace', drain, []],
  [
    'a wrong selector breaks the Service and its Ingress',
    set('Service', 'web', 'spec/selector/app', 'wbe'),
    ['now endpoints Service/web', 'now route Ingress/web'],
  ],
  [
    'a removed key breaks the next Pod',
    set('ConfigMap', 'settings', 'data/mode', undefined),
    ['later rollout Deployment/web'],
  ],
  [
    'a full quota blocks only Jobs and surge Pods',
    set('ResourceQuota', 'compute', 'spec/hard/pods', '6'),
    ['later rollout CronJob/report', 'later rollout Deployment/web'],
  ],
  [
    'a PVC in use is not deleted until its Pod is replaced',
    remove('PersistentVolumeClaim', 'uploads'),
    ['later rollout Deployment/worker', 'now deletion PersistentVolumeClaim/uploads'],
  ],
  ['an unmounted ConfigMap can be deleted', remove('ConfigMap', 'legacy'), []],
  ['a whole application can be deleted', tenant => remove('Namespace', tenant.appNamespace)(tenant), []],
]

describe('known changes', () => {
  let cluster: TenantCluster
  let observed: readonly (readonly Harm[] | null | undefined)[]
  beforeAll(async () => {
    cluster = await startTenants(knownChanges.map((_, slot) => createCopy(slot, slot === 0)))
    observed = await Promise.all(
      knownChanges.map(([, changeOf], slot) => {
        const tenant = cluster.tenants[slot]
        return tenant && observeChange(tenant, changeOf(tenant))
      }),
    )
  })
  afterAll(() => cluster?.stop())

  for (const [slot, [title, , expected]] of knownChanges.entries())
    it(title, () => expect(observed[slot]?.map(describeHarm).sort()).toEqual(expected))
})

it('repeats the results of a seed, and records snapshots without problems', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'forecast-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const options = { seed: 1, start: 9, batchSize: isSoak ? 20 : 2 }
  const outcomeOf = ({ change, harms }: Result): unknown => [
    describeChange(change),
    harms?.map(describeHarm).sort(),
  ]
  const [results] = await Promise.all([runBatch(options), runBatch({ ...options, recordFolder: folder })])
  expect(results.map(classify)).toContain('harmful')
  expect((await replayCases(folder)).map(outcomeOf)).toEqual(results.map(outcomeOf))

  const snapshot = snapshotPath(join(folder, '1-0009'))
  const { stdout } = await runCli(['problems', '--snapshot', snapshot, '--assume-complete', '-o', 'json'], {
    home: folder,
  })
  expect(JSON.parse(stdout)).toMatchObject({ problems: [], incomplete: [] })
})

describe('score', () => {
  const service: Reference = { apiVersion: 'v1', kind: 'Service', namespace: 'shop', name: 'web' }
  const target: Reference = { ...service, kind: 'Deployment' }
  const harm: Harm = { when: 'now', type: 'endpoints', object: service, evidence: '' }

  it.each([
    ['harm named', 'spec/replicas', [harm], [service]],
    ['harm missed', 'spec/replicas', [harm], [{ ...service, namespace: 'other' }]],
    ['harm missed', 'spec/replicas', [harm], [target]],
    ['false alarm', 'spec/replicas', [], [service]],
    ['no alarm', 'spec/replicas', [], []],
    ['unsettled', 'spec/replicas', null, []],
    ['unpredictable: image', 'spec/template/spec/containers/0/image', [], [service]],
  ])('counts case %# as %s', (expected, field, harms, named) => {
    const breaks = named.map(item => ({ when: 'now' as const, cause: target, chain: [], affects: [item] }))
    const result: Result = {
      id: '',
      discardedDraws: 0,
      change: { operation: 'zero', target, field, manifests: [] },
      harms,
      forecast: { breaks, rejections: [], incomplete: [] },
    }
    expect(score(result) ?? classify(result)).toBe(expected)
  })
})
