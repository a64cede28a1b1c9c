/** Retires CRD versions on a real API server. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Plan, Run } from '#shared/ipc/index.ts'
import { parseJsonExact } from '#shared/kube/index.ts'
import { isSoak } from '../../support/soak.ts'
import { createRule, toManifest } from '../../support/upgradeObjects.ts'
import { reportFigure } from '../figures.ts'
import { eventually } from '../operationsEngine.ts'
import { sharedCluster } from '../sharedCluster.ts'
import { startWriteHarness, type WriteHarness } from '../writesEngine.ts'
import { type GadgetServer, type Gadgets, gadgetName, integer, startGadgetServer, text } from './gadgets.ts'

const signal = new AbortController().signal
const count = isSoak ? 2000 : 60
const operation = { type: 'retireVersion', version: 'v1alpha1' } as const
const untouched = { stored: ['v1alpha1', 'v1'], served: ['v1', 'v1alpha1'] }
const withoutColor = {
  versions: { v1: { size: integer }, v1alpha1: { size: integer, color: text } },
  spec: { size: 1, color: 'red' },
}
const renamed = { hasWebhook: true, versions: { ...withoutColor.versions, v1: { replicas: integer } } }
const extraApps: WriteHarness[] = []
let app: WriteHarness
let server: GadgetServer

beforeAll(async () => {
  app = await startWriteHarness(sharedCluster().kubeconfig)
  server = await startGadgetServer(sharedCluster())
})
afterAll(async () => {
  await Promise.all([app, ...extraApps].map(harness => harness.stop()))
  server.stop()
})

function plan({ ref }: Gadgets, overrides = {}, { engine, context } = app): Promise<Plan> {
  return engine.handlers['operations.plan'](
    { context, targets: [ref], operation: { ...operation, ...overrides } },
    signal,
  )
}

async function finish(id: string, harness = app): Promise<Run> {
  await eventually('the run ends', () => harness.getRun(id).phase !== 'running', 280_000)
  return harness.getRun(id)
}

const execute = async (planned: Plan, harness = app): Promise<Run> =>
  finish(await harness.send(planned), harness)
const retry = async ({ id }: Run): Promise<Run> =>
  execute(await app.engine.handlers['writes.planRetry']({ run: id }, signal))
const reasonsOf = ({ steps }: Run): readonly unknown[] =>
  steps.flatMap(({ error }) => (error ? (error.reason ?? error.kind) : []))
const noticesOf = ({ consequences }: Plan): string => consequences.map(notice => notice.text).join('\n')
const removeOldVersion = (gadgets: Gadgets): Promise<void> =>
  gadgets.changeVersions(version => (version.name === 'v1alpha1' ? null : version))
const unserveOldVersion = (gadgets: Gadgets): Promise<void> =>
  gadgets.changeVersions(version => ({ ...version, served: version.name === 'v1' }))

async function saveBackup({ ref }: Gadgets): Promise<string> {
  const params = { context: app.context, ref, version: 'v1alpha1', folder: app.home }
  return (await app.engine.handlers['operations.saveBackup'](params, signal)).path
}

/** Everything that a rewrite must preserve. */
async function readContent(gadgets: Gadgets): Promise<readonly object[]> {
  return (await gadgets.list()).map(
    ({ metadata: { resourceVersion: _version, managedFields, ...metadata }, ...object }) => ({
      ...object,
      metadata,
      owners: managedFields?.map(({ apiVersion: _apiVersion, ...entry }) => entry),
    }),
  )
}

/** Removes the version, after which a list fails if any object is still stored in it. */
async function expectRetired(gadgets: Gadgets, run: Run, field = 'size'): Promise<void> {
  expect(run.steps.filter(({ phase }) => phase !== 'done')).toEqual([])
  expect(await gadgets.versions()).toEqual({ stored: ['v1'], served: ['v1'] })
  await removeOldVersion(gadgets)
  expect(JSON.stringify(await gadgets.list())).not.toContain('v1alpha1')
  await expect(gadgets.apply('v1', 'g0000', 'rival', { [field]: -1 })).rejects.toThrow(
    `conflict with "deployer": .spec.${field}`,
  )
  expect((await gadgets.apply('v1', 'g0000', 'deployer', { [field]: -1 })).spec).toMatchObject({
    [field]: -1,
  })
}

describe('many objects', { concurrent: !isSoak }, () => {
  it('loses nothing when the process is killed and restarted', async () => {
    const gadgets = await server.create('killed', { count })
    const before = await readContent(gadgets)
    const { kubeconfig } = sharedCluster()
    const home = join(app.home, 'victim')
    const args = [
      '--no-warnings',
      join(import.meta.dirname, 'victim.ts'),
      kubeconfig,
      home,
      JSON.stringify(gadgets.ref),
    ]
    const child = spawn(process.execPath, args, { stdio: 'inherit' })
    gadgets.duringUpdate(gadgetName(count / 2), () => child.kill('SIGKILL'))
    expect(await once(child, 'close')).toEqual([null, 'SIGKILL'])
    expect(await gadgets.versions()).toEqual(untouched)
    const restarted = await startWriteHarness(kubeconfig, home)
    const startedAt = performance.now()
    const planned = await plan(gadgets, {}, restarted)
    reportFigure(`retire-preview-${count}`, Math.round(performance.now() - startedAt), 'ms', 'be reported')
    const run = await execute(planned, restarted).finally(restarted.stop)
    reportFigure(`retire-run-${count}`, (run.endedAt ?? 0) - run.startedAt, 'ms', 'be reported')
    expect(await readContent(gadgets)).toEqual(before)
    await expectRetired(gadgets, run)
  })

  it('keeps changes, deletions and new objects from during the run', async () => {
    const gadgets = await server.create('changing', { count })
    const planned = await plan(gadgets)
    const expected = new Map((await gadgets.list()).map(({ metadata, spec }) => [metadata.name, spec]))
    const replace = async (name: string, spec?: object): Promise<void> => {
      if (expected.delete(name)) await gadgets.send('DELETE', gadgets.path('v1', name))
      if (spec) expected.set(name, (await gadgets.apply('v1', name, 'creator', spec)).spec)
    }
    await replace('g0001')
    await replace('g0002', { color: 'recreated' })
    await replace('g0031')
    await replace('g0032', { color: 'recreated' })
    gadgets.duringUpdate('g0041', () => replace('g0041'))
    gadgets.duringUpdate('g0042', () => replace('g0042', { color: 'recreated' }))
    gadgets.duringUpdate('g0043', () => replace('added', { color: 'new' }))
    for (let index = 5; index < count; index += 10) {
      const name = gadgetName(index)
      expected.set(name, { size: index, color: 'blue' })
      gadgets.duringUpdate(name, () => gadgets.apply('v1alpha1', name, 'painter', { color: 'blue' }))
    }
    const run = await execute(planned)
    expect(new Map((await gadgets.list()).map(({ metadata, spec }) => [metadata.name, spec]))).toEqual(
      expected,
    )
    await expectRetired(gadgets, run)
    await expect(gadgets.apply('v1', 'g0025', 'rival', { color: 'red' })).rejects.toThrow('"painter"')
  })

  it('leaves the CRD alone while a webhook denies one object', async () => {
    const gadgets = await server.create('denied', { count })
    const before = await readContent(gadgets)
    // The denial starts after the review.
    const planned = await plan(gadgets)
    gadgets.denied.add('g0040')
    expect(noticesOf(await plan(gadgets))).toMatch(/The dry run failed for 1 object.*denied the request/)
    const run = await execute(planned)
    expect(run.counts).toMatchObject({ done: count - 1, failed: 3 })
    expect(run.steps[40]?.error?.message).toContain('denied the request')
    expect(await gadgets.versions()).toEqual(untouched)
    gadgets.denied.clear()
    const retried = await retry(run)
    expect(await readContent(gadgets)).toEqual(before)
    await expectRetired(gadgets, retried)
  })

  it('moves ownership of a field that the conversion webhook renames', async () => {
    const gadgets = await server.create('renamed', { ...renamed, count: isSoak ? count : 3 })
    const startedAt = performance.now()
    const planned = await plan(gadgets)
    if (isSoak)
      reportFigure('retire-preview-webhook', Math.round(performance.now() - startedAt), 'ms', 'be reported')
    await expectRetired(gadgets, await execute(planned), 'replicas')
  })

  it.runIf(isSoak)('rewrites more than 5,000 objects', async () => {
    const gadgets = await server.create('large', { count: 5100 })
    const planned = await plan(gadgets)
    expect(noticesOf(planned)).toContain('Only 5,000 rewrites had a dry run')
    await expectRetired(gadgets, await execute(planned))
  })
})

describe.concurrent('interruptions', () => {
  it('does not trim after a cancellation, and resumes', async () => {
    const gadgets = await server.create('canceled')
    const { handlers } = app.engine
    const id = await app.send(await plan(gadgets))
    gadgets.duringUpdate('g0001', () => void handlers['writes.cancelRun']({ id }, signal))
    expect((await finish(id)).phase).toBe('cancelled')
    expect(await gadgets.versions()).toEqual(untouched)
    await handlers['writes.resumeRun']({ id }, signal)
    await expectRetired(gadgets, await finish(id))
  })

  it('does not trim if the CRD changes during the run', async () => {
    const gadgets = await server.create('edited')
    const [planned, stale] = await Promise.all([plan(gadgets), plan(gadgets)])
    gadgets.duringUpdate('g0001', () => gadgets.changeVersions(version => version))
    const run = await execute(planned)
    expect(reasonsOf(run)).toEqual(['CrdChanged', 'CrdChanged'])
    expect((await execute(stale)).counts).toMatchObject({ done: 0, failed: 1 })
    expect(await gadgets.versions()).toEqual(untouched)
    await expectRetired(gadgets, await retry(run))
  })

  it('does not trim if an object is deselected', async () => {
    const gadgets = await server.create('deselected')
    const run = await finish(await app.send(await plan(gadgets), { steps: [0, 2, 3, 4] }))
    expect(reasonsOf(run)).toEqual(['PrerequisiteFailed', 'PrerequisiteFailed'])
    expect(await gadgets.versions()).toEqual(untouched)
    await expectRetired(gadgets, await retry(run))
  })

  it('keeps serving a version that a client still writes', async () => {
    const gadgets = await server.create('used')
    gadgets.duringUpdate('g0001', () => gadgets.apply('v1alpha1', 'late', 'old-client', { size: 1 }))
    const run = await execute(await plan(gadgets))
    expect(run.steps.at(-1)?.error?.message).toContain('old-client')
    expect(await gadgets.versions()).toEqual({ ...untouched, stored: ['v1'] })
    await expectRetired(gadgets, await retry(run))
  })

  it('stops while the conversion webhook fails', async () => {
    const gadgets = await server.create('outage', { ...renamed, count: 25 })
    const planned = await plan(gadgets)
    gadgets.isConversionBroken = true
    const run = await execute(planned)
    expect(run.counts.done).toBe(0)
    expect(run.counts.waiting).toBeGreaterThan(10)
    expect(await gadgets.versions()).toEqual(untouched)
    gadgets.isConversionBroken = false
    await expectRetired(gadgets, await retry(run), 'replicas')
  })
})

describe.concurrent('data loss', () => {
  it.each([
    ['pruned', withoutColor, 'size'],
    ['lossy-webhook', { ...withoutColor, ...renamed }, 'replicas'],
  ])('drops a field only with consent: %s', async (name, options, field) => {
    const gadgets = await server.create(name, options)
    const refused = await plan(gadgets)
    expect(noticesOf(refused)).toContain('The data in spec.color is lost')
    expect((await execute(refused)).counts.done).toBe(0)
    const oldBackup = (await saveBackup(gadgets)).replace('-v1.yaml', '-v1alpha1.yaml')
    expect((await readFile(oldBackup, 'utf8')).match(/color: red/g)).toHaveLength(3)
    const allowed = await plan(gadgets, { allowLoss: true })
    expect(allowed.confirmation?.text).toBe('v1alpha1')
    await expectRetired(gadgets, await execute(allowed), field)
  })

  it.each([
    ['spec', 'op: "replace", path: "/spec/size", value: 99', 'overwrites spec.size'],
    ['label', 'op: "add", path: "/metadata/labels/tier", value: "basic"', 'overwrites metadata.labels.tier'],
    ['finalizer', 'op: "remove", path: "/metadata/finalizers"', 'overwrites metadata.finalizers'],
    [
      'annotation',
      'op: "add", path: "/metadata/annotations", value: {"a": "b"}',
      'adds metadata.annotations',
    ],
  ])('blocks a rewrite that a mutating policy would change: %s', async (name, patch, message) => {
    // One case has more objects than the review shows diffs for.
    const lastIndex = name === 'spec' ? 25 : 1
    const gadgets = await server.create(`mutated-${name}`, { count: lastIndex + 1 })
    // An engine keeps only its latest plans, and the concurrent tests create many.
    const otherApp = await startWriteHarness(sharedCluster().kubeconfig)
    extraApps.push(otherApp)
    const plannedEarlier = await plan(gadgets, {}, otherApp)
    const metadata = { labels: { tier: 'gold' }, finalizers: ['example.com/keep'] }
    await gadgets.patch('v1', gadgetName(lastIndex), 'editor', { metadata })
    const rule = { ...createRule(['*'], gadgets.group), operations: ['UPDATE'] }
    const base = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: gadgets.group } }
    const jsonPatch = { expression: `[JSONPatch{${patch}}]` }
    const spec = {
      matchConstraints: { resourceRules: [rule] },
      matchConditions: [{ name: 'marked', expression: 'has(oldObject.metadata.finalizers)' }],
      reinvocationPolicy: 'Never',
      mutations: [{ patchType: 'JSONPatch', jsonPatch }],
    }
    const manifest = toManifest(
      { ...base, kind: 'MutatingAdmissionPolicy', spec },
      { ...base, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: gadgets.group } },
    )
    await sharedCluster().apply(manifest)
    const before = await readContent(gadgets)
    await eventually('the policy takes effect', async () =>
      noticesOf(await plan(gadgets)).includes(`Admission ${message}`),
    )
    await execute(await plan(gadgets))
    expect(reasonsOf(await execute(plannedEarlier, otherApp))).toContain('LossyRewrite')
    expect(await readContent(gadgets)).toEqual(before)
    expect(await gadgets.versions()).toEqual(untouched)
    const acceptedForLast = await plan(gadgets, { allowLoss: true })
    await gadgets.patch('v1', gadgetName(0), 'editor', { metadata })
    expect(reasonsOf(await execute(acceptedForLast))).toContain('LossyRewrite')
    const withFirstKept = await readContent(gadgets)
    expect((await execute(await plan(gadgets, { allowLoss: true }))).phase).toBe('done')
    expect(await readContent(gadgets)).not.toEqual(withFirstKept)
    await sharedCluster().kubectl(['delete', '-f', '-'], { input: manifest })
  })

  it('reports unknown loss if a version with other fields is not served', async () => {
    const gadgets = await server.create('hidden', withoutColor)
    await unserveOldVersion(gadgets)
    expect((await plan(gadgets)).steps[0]?.problem?.message).toContain('Data loss is unknown')
  })

  it('saves a backup that kubectl restores after the version is removed', async () => {
    const spec = parseJsonExact('{"size":9007199254740993,"color":"no"}') as object
    const gadgets = await server.create('backup', { spec })
    const read = async (): Promise<string> =>
      JSON.stringify((await gadgets.list()).map(item => [item.metadata.name, item.spec, item.status]))
    const before = await read()
    const file = await saveBackup(gadgets)
    await expectRetired(gadgets, await execute(await plan(gadgets)))
    await gadgets.send('DELETE', gadgets.path('v1', 'g0000'))
    await gadgets.patch('v1', 'g0001', 'editor', { spec: { size: 0 } })
    for (const flags of [[], ['--subresource=status']])
      expect(
        await sharedCluster().kubectl(['apply', '--server-side', '--force-conflicts', '-f', file, ...flags]),
      ).toMatchObject({ code: 0 })
    expect(await read()).toBe(before)
  })
})

it('reviews the watches of other clients, but not its own', async () => {
  const gadgets = await server.create('watched', withoutColor)
  const { engine, context } = app
  const { id, steps } = await plan(gadgets, { allowLoss: true })
  const readCodes = async (): Promise<readonly string[] | undefined> => {
    const impact = await waitForSettled(
      notify => engine.handlers['impact.ofPlan']({ plan: id, steps: [...steps.keys()] }, notify),
      ({ state }) => state === 'done',
      signal,
    )
    return impact.effects.find(({ id }) => id === 'crdChanges')?.detail?.dependents.map(({ code }) => code)
  }
  const ownWatch = await engine.contexts.get(context).session.request({
    method: 'GET',
    path: gadgets.path('v1alpha1'),
    query: { watch: true },
    purpose: 'watch gadgets',
  })
  onTestFinished(() => ownWatch.dispose())
  expect(await readCodes()).not.toContain('watched-removed-api')
  onTestFinished(await gadgets.watch('v1alpha1'))
  expect(await readCodes()).toContain('watched-removed-api')
})

describe.concurrent('ownership', () => {
  it('merges the entries of a manager that wrote both versions', async () => {
    const gadgets = await server.create('duplicates')
    await gadgets.patch('v1alpha1', 'g0001', 'editor', { spec: { size: 7 } })
    await gadgets.patch('v1', 'g0001', 'editor', { spec: { color: 'red' } })
    await expectRetired(gadgets, await execute(await plan(gadgets)))
    await expect(gadgets.apply('v1', 'g0001', 'rival', { size: 8, color: 'blue' })).rejects.toThrow(
      '2 conflicts',
    )
  })

  it('keeps ownership of a list that is no longer atomic', async () => {
    const ports = {
      type: 'array',
      items: { type: 'object', required: ['name'], properties: { name: text, port: integer } },
    }
    const keyed = { ...ports, 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] }
    const gadgets = await server.create('lists', {
      versions: { v1: { size: integer, ports: keyed }, v1alpha1: { size: integer, ports } },
      spec: { size: 1, ports: [{ name: 'http', port: 80 }] },
    })
    await expectRetired(gadgets, await execute(await plan(gadgets)))
    await expect(
      gadgets.apply('v1', 'g0001', 'rival', { ports: [{ name: 'http', port: 81 }] }),
    ).rejects.toThrow('"deployer"')
  })

  it('does not guess between moved fields with the same value', async () => {
    const versions = { v1: { replicas: integer }, v1alpha1: { size: integer, limit: integer } }
    const gadgets = await server.create('ambiguous', { ...renamed, versions, spec: { size: 1, limit: 1 } })
    expect((await plan(gadgets)).steps[0]?.problem?.message).toContain(
      'Ownership of spec.limit, spec.size is lost',
    )
  })

  it('refuses an object with a value of the wrong type', async () => {
    const gadgets = await server.create('retyped', {
      versions: { v1: { size: text }, v1alpha1: { size: integer } },
    })
    expect((await plan(gadgets)).steps[0]?.problem?.message).toContain('erases all field ownership')
    expect((await gadgets.patch('v1', 'g0001', 'editor', {})).metadata.managedFields).toBeUndefined()
  })

  it('keeps the ownership of a third version that lacks a field', async () => {
    const size = integer
    const versions = {
      v1: { size, color: { ...text, default: 'red' } },
      v1beta1: { size },
      v1alpha1: { size },
    }
    const gadgets = await server.create('third', { versions })
    await gadgets.patch('v1beta1', 'g0001', 'editor', { spec: { size: 7 } })
    expect(JSON.stringify(await gadgets.list())).toContain('"editor"')
    expect(noticesOf(await plan(gadgets))).toContain('defaults of v1 to objects that lack spec.color')
    expect((await execute(await plan(gadgets))).phase).toBe('done')
    await expect(gadgets.apply('v1', 'g0001', 'rival', { size: 8 })).rejects.toThrow('conflict with "editor"')
  })

  it('repairs managedFields that name a removed version', async () => {
    const gadgets = await server.create('removed', { count: 1 })
    await gadgets.patch('v1', 'g0000', 'migrator', {})
    await gadgets.send(
      'PATCH',
      `${gadgets.crdPath}/status`,
      { status: { storedVersions: ['v1'] } },
      'merge-patch+json',
    )
    await removeOldVersion(gadgets)
    await expect(gadgets.apply('v1', 'g0000', 'painter', { color: 'red' })).rejects.toThrow('v1alpha1')
    await expectRetired(gadgets, await execute(await plan(gadgets)))
  })
})

describe.concurrent('preconditions and undo', () => {
  it('rewrites an unserved version, including objects without managedFields', async () => {
    const gadgets = await server.create('unserved')
    await gadgets.changeVersions(version => ({ ...version, storage: version.name === 'v1alpha1' }))
    await gadgets.patch('v1', 'g0001', 'editor', { metadata: { managedFields: [{}] } })
    await expect(plan(gadgets)).rejects.toThrow('it is the storage version')
    await gadgets.changeVersions(version => ({
      ...version,
      storage: version.name === 'v1',
      served: version.name === 'v1',
    }))
    await expectRetired(gadgets, await execute(await plan(gadgets)))
    await expect(plan(gadgets)).rejects.toThrow('Nothing to retire')
  })

  it('serves the version again on undo', async () => {
    const gadgets = await server.create('undone')
    const entries = (await execute(await plan(gadgets))).steps.flatMap(({ entryId }) => entryId ?? [])
    expect(entries).toHaveLength(1)
    await execute(await app.engine.handlers['writes.undo']({ entries }, signal))
    expect(await gadgets.versions()).toEqual({ ...untouched, stored: ['v1'] })
  })

  it('refuses to plan without a list of all namespaces', async () => {
    const gadgets = await server.create('forbidden')
    const cluster = sharedCluster()
    await cluster.kubectl([
      'create',
      'clusterrole',
      'retire',
      '--verb=get',
      '--resource=customresourcedefinitions',
      `--resource-name=${gadgets.ref.name}`,
    ])
    await cluster.kubectl([
      'create',
      'clusterrolebinding',
      'retire',
      '--clusterrole=retire',
      '--group=system:authenticated',
    ])
    const team = await startWriteHarness(cluster.userKubeconfig('team'))
    await vi.waitFor(
      () => expect(plan(gadgets, {}, team)).rejects.toThrow('Cannot list gadgets as v1 in all namespaces'),
      30_000,
    )
    await team.stop()
  })

  it('stops when the context becomes read-only', async () => {
    const gadgets = await server.create('guarded')
    const guarded = await startWriteHarness(sharedCluster().kubeconfig)
    gadgets.duringUpdate('g0001', () =>
      guarded.engine.handlers['settings.change']({ protectedIds: [guarded.context] }, signal),
    )
    expect(reasonsOf(await execute(await plan(gadgets, {}, guarded), guarded))).toContain('ProtectedContext')
    expect(await plan(gadgets, {}, guarded)).toMatchObject({ canSend: false })
    expect(await gadgets.versions()).toEqual(untouched)
    await guarded.stop()
  })
})
