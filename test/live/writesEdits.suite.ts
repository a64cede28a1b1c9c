/**
 * Checks that stored objects match the manifest and the review: random edits, conflicts, ordering and undo.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { compare, listChanges, printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { Plan, Run } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { kinds, managers, namespace, thingCrd } from './applyRandom.ts'
import { reportFigure } from './figures.ts'
import { eventually } from './operationsEngine.ts'
import { SeededRandom } from './patchRandom.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

const seed = Number(process.env.APPLY_SEED ?? 20_260)
const editCount = Number(process.env.APPLY_COUNT ?? (isSoak ? 80 : 16))
/** Each object is edited at least twice, so that it has several managers. */
const objectCount = editCount < 80 ? 2 * kinds.length : 40
const signal = new AbortController().signal

let cluster: Cluster
let app: WriteHarness

const toYaml = (...objects: readonly object[]): string =>
  objects.map(object => printYaml(object)).join('---\n')
const coreObject = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...metadata },
  ...fields,
})
const ref = (name: string, resource = 'configmaps'): ObjectRef => ({
  resource: { group: '', version: 'v1', resource },
  namespace: 'default',
  name,
})
const asManager = (manager: string) => ({ method: { type: 'apply', manager, force: true } }) as const
const phasesOf = ({ steps }: Run) => steps.map(({ phase }) => phase)
const sendAndWait = async (plan: Plan) => app.waitForRun(await app.send(plan))
const openDraft = async (target: ObjectRef | null, text?: string) =>
  (await app.engine.handlers['writes.openDraft']({ context: app.context, ref: target, text }, signal)).id
const planUndo = ({ steps }: Run) =>
  app.engine.handlers['writes.undo']({ entries: steps.flatMap(({ entryId }) => entryId ?? []) }, signal)
const planRetry = ({ id }: Run) => app.engine.handlers['writes.planRetry']({ run: id }, signal)
const causesByField = ({ steps }: Plan) =>
  Object.fromEntries(steps[0]?.changes.map(({ field, cause }) => [field, cause.text]) ?? [])

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
  await app.write(
    toYaml(coreObject('Namespace', namespace), thingCrd, kinds[3].generate(new SeededRandom(1), 'first')),
  )
})
afterAll(async () => {
  await app?.stop()
})

/** Returns the dry-run result of a PUT. Retries if a controller causes a conflict. */
async function dryRunPut(text: string): Promise<KubeObject | null> {
  const [step] = (await app.plan(text, { method: { type: 'replace' } })).steps
  return step?.problem?.status === 409 ? dryRunPut(text) : (step?.result ?? null)
}

/** Randomly edits an object that has several managers. Returns the HTTP method and any errors. */
async function runRandomEdit(
  index: number,
): Promise<{ readonly method: string; readonly errors: readonly unknown[] }> {
  const random = new SeededRandom(seed + index)
  const { resource, generate } = kinds[index % kinds.length] ?? kinds[0]
  const target = { resource, namespace, name: `e${index % objectCount}` }
  await app.write(toYaml(generate(random, target.name)), asManager(random.pick(managers)))
  const draft = await openDraft(target)
  // Half of the edits only add or change fields. The others replace the whole content.
  const newManifest = toYaml(generate(random, target.name))
  const mergedObject = random.isOneIn(2)
    ? (await app.plan(newManifest, asManager('preview'))).steps[0]?.result
    : null
  const text = mergedObject ? toYaml(withoutServerFields(mergedObject)) : newManifest
  const expected = await dryRunPut(text)
  const plan = await app.plan(text, { draft, method: serverSideApply(true) })
  const run = await sendAndWait(plan)
  await app.engine.handlers['writes.discardDraft']({ id: draft }, signal)
  const stored = withoutServerFields(await app.get(target))
  const diffWithStored = (object: KubeObject | null = null) =>
    listChanges(compare(object && withoutServerFields(object), stored))
  const errors = [
    ...run.steps.flatMap(({ error }) => error ?? []),
    ...diffWithStored(expected),
    ...diffWithStored(plan.steps[0]?.result),
  ]
  return { method: plan.steps[0]?.method ?? '', errors: errors.map(error => ({ index, ...error })) }
}

it('stores an edited object as written and as previewed, regardless of field ownership', {
  timeout: 300_000 + editCount * 1000,
}, async () => {
  const edits: Awaited<ReturnType<typeof runRandomEdit>>[] = []
  for (let batchStart = 0; batchStart < editCount; batchStart += kinds.length)
    edits.push(...(await Promise.all(kinds.map((_, offset) => runRandomEdit(batchStart + offset)))))
  const succeeded = edits.filter(({ errors }) => errors.length === 0)
  reportFigure('writes.edits', `${succeeded.length}/${edits.length}`, `edits from seed ${seed}`, 'all')
  expect(edits.flatMap(({ errors }) => errors).slice(0, 3)).toEqual([])
  for (const expectedMethod of ['PATCH', 'PUT'])
    expect(edits.filter(({ method }) => method === expectedMethod).length, expectedMethod).toBeGreaterThan(
      editCount / 4,
    )
})

it('a conflict resolution applies to one field of one object, even if the key contains dots', async () => {
  const path = ['data', 'app.example.com']
  const twoConfigMaps = (value: string) =>
    toYaml(
      ...['omitted', 'forced'].map(name =>
        coreObject('ConfigMap', name, { data: { 'app.example.com': value } }),
      ),
    )
  await app.write(twoConfigMaps('theirs'), asManager('other'))
  // `leave` omits a field from the apply, so its current manager keeps it.
  await app.write(twoConfigMaps('mine'), {
    method: serverSideApply(true),
    leave: [{ ref: ref('omitted'), path }],
  })
  expect((await app.get(ref('omitted'))).data).toEqual({ 'app.example.com': 'theirs' })
  expect((await app.get(ref('forced'))).data).toEqual({ 'app.example.com': 'mine' })
})

it('omits, releases and removes different fields in one edit', async () => {
  await app.write(
    toYaml(coreObject('ConfigMap', 'three', { data: { a: '1', b: '1', c: '1' } })),
    asManager('other'),
  )
  await app.write(toYaml(coreObject('ConfigMap', 'three', { data: { b: '1' } })))
  const fieldAt = (key: string) => [{ ref: ref('three'), path: ['data', key] }]
  const options = {
    draft: await openDraft(ref('three')),
    method: serverSideApply(true),
    leave: fieldAt('a'),
    release: fieldAt('b'),
  }
  const run = await app.write(toYaml(coreObject('ConfigMap', 'three', { data: { b: '2' } })), options)
  expect(phasesOf(run)).toEqual(['done', 'done'])
  const { data, metadata } = await app.get(ref('three'))
  expect([data, metadata.managedFields?.map(({ manager }) => manager)]).toEqual([
    { a: '1', b: '1' },
    ['other'],
  ])
})

it('does not recreate an object that was deleted after the review', async () => {
  await app.write(toYaml(coreObject('ConfigMap', 'gone', { data: { a: '1' } })), asManager('other'))
  const draft = await openDraft(ref('gone'))
  const plan = await app.plan(toYaml(coreObject('ConfigMap', 'gone', { data: { a: '1', b: '2' } })), {
    draft,
  })
  await cluster.kubectl(['delete', 'configmap', 'gone'])
  expect((await sendAndWait(plan)).steps[0]?.error?.message).toMatch(/deleted the object in the meantime/)
  await expect(app.get(ref('gone'))).rejects.toThrow()
})

it('keeps merging other fields and blocks sending while a conflict is unresolved', async () => {
  const { handlers } = app.engine
  const busyManifest = (contested: string, tick: string) =>
    toYaml(coreObject('ConfigMap', 'busy', { data: { contested, tick } }, { namespace: 'default' }))
  await app.write(busyManifest('base', 't0'), asManager('other'))
  const id = await openDraft(ref('busy'))
  let text = busyManifest('mine', 't0')
  for (const tick of ['t1', 't2']) {
    await app.write(busyManifest('theirs', tick), asManager('other'))
    const { edits, conflicts, resourceVersion } = await handlers['writes.rebase']({ id, text }, signal)
    text = applyEdits(text, edits)
    expect([text, conflicts.map(({ field }) => field)]).toEqual([
      busyManifest('mine', tick),
      ['data.contested'],
    ])
    await handlers['writes.rebased'](
      { id, text, resourceVersion, undecided: [['data', 'contested']] },
      signal,
    )
  }
  expect((await app.plan(text, { draft: id, method: serverSideApply(true) })).canSend).toBe(false)
})

it.each([
  ['merge', 'metadata: { labels: { a: null, b: new } }'],
  ['strategic', 'metadata: { labels: { a: null, b: new } }'],
  ['json', '[{ op: remove, path: /metadata/labels/a }, { op: add, path: /metadata/labels/b, value: new }]'],
] as const)(
  'a %s patch removes a label, and its changes are attributed to the user',
  async (patchType, text) => {
    await app.write(toYaml(coreObject('ConfigMap', patchType, {}, { labels: { a: 'old', b: 'old' } })))
    const plan = await app.plan(text, {
      draft: await openDraft(ref(patchType)),
      method: { type: 'patch', patchType },
    })
    expect(plan.steps[0]?.result?.metadata.labels).toEqual({ b: 'new' })
    expect(causesByField(plan)).toEqual({
      'metadata.labels.a': 'your change',
      'metadata.labels.b': 'your change',
    })
  },
)

it('skips invalid documents without blocking others, and keeps text typed after sending', async () => {
  const invalid = [
    coreObject('ConfigMap', 'a/b'),
    coreObject('ConfigMap', 'x', {}, { namespace: '..' }),
    { apiVersion: 'v1', kind: 'ConfigMap' },
  ]
  const { handlers } = app.engine
  const run = await app.write(toYaml(...invalid, coreObject('ConfigMap', 'valid')))
  expect(phasesOf(run)).toEqual(['failed', 'failed', 'failed', 'done'])
  expect((await sendAndWait(await planRetry(run))).steps).toEqual(run.steps.slice(0, 3))
  const text = toYaml(coreObject('ConfigMap', 'edited-later'))
  const id = await openDraft(null, text)
  const runId = await app.send(await app.plan(text, { draft: id }))
  await handlers['writes.saveDraft']({ id, text: `${text}# more` }, signal)
  await app.waitForRun(runId)
  expect(app.getDraft(id).text).toContain('# more')
})

it('a retried edit keeps a concurrent change, is sent only once and discards its draft', async () => {
  const sharedManifest = (data: object) => toYaml(coreObject('ConfigMap', 'shared', { data }))
  await app.write(sharedManifest({ a: 'old' }))
  const draft = await openDraft(ref('shared'))
  const first = await app.plan(sharedManifest({ a: 'mine' }), { draft })
  await app.write(sharedManifest({ a: 'old', c: 'theirs' }))
  const run = await sendAndWait(first)
  expect(run.steps).toMatchObject([{ error: { reason: 'EditConflict' } }])
  const [retry, duplicateRetry] = [await planRetry(run), await planRetry(run)]
  const runId = await app.send(retry)
  await expect(app.send(duplicateRetry)).rejects.toMatchObject({ body: { reason: 'StaleRetry' } })
  await app.waitForRun(runId)
  expect((await app.get(ref('shared'))).data).toEqual({ a: 'mine', c: 'theirs' })
  await eventually('the draft is discarded', async () => (await openDraft(ref('shared'))) !== draft)
})

it('rejects a retry after the draft has changed', async () => {
  const text = toYaml(coreObject('ConfigMap', 'Wrong Name'))
  const id = await openDraft(null, text)
  const run = await sendAndWait(await app.plan(text, { draft: id }))
  await app.engine.handlers['writes.saveDraft'](
    { id, text: toYaml(coreObject('ConfigMap', 'valid-name')) },
    signal,
  )
  await expect(planRetry(run)).rejects.toMatchObject({ body: { reason: 'DraftChanged' } })
})

it('warns that objects cannot be renamed, including on retry', async () => {
  await app.write(toYaml(coreObject('ConfigMap', 'named')))
  const plan = await app.plan(toYaml(coreObject('ConfigMap', 'Other Name')), {
    draft: await openDraft(ref('named')),
  })
  for (const { consequences } of [plan, await planRetry(await sendAndWait(plan))])
    expect(consequences).toMatchObject([{ text: expect.stringContaining('cannot be renamed') }])
})

const mutatingWebhook = (name: string, path: string, labels: object) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingWebhookConfiguration',
  metadata: { name },
  webhooks: [
    {
      name: `${name}.example.com`,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: cluster.webhook.clientConfig(path),
      objectSelector: { matchLabels: labels },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['*'], operations: ['CREATE', 'UPDATE'] }],
    },
  ],
})

it("attributes a webhook's changes to the webhook instead of defaulting", async () => {
  const labels = { hooked: 'yes' }
  const patch = [
    { op: 'add', path: '/metadata/labels/stamp', value: 'seen' },
    { op: 'add', path: '/spec/sessionAffinity', value: 'None' },
  ]
  await cluster.webhook.setResponse('/stamp', { patch })
  await app.write(toYaml(mutatingWebhook('stamp', '/stamp', labels)))
  const text = toYaml(
    coreObject(
      'Service',
      'hooked',
      { spec: { sessionAffinity: 'ClientIP', ports: [{ port: 80 }] } },
      { labels },
    ),
  )
  // The API server and the engine each learn of the webhook from their own watch.
  await eventually(
    'the change is attributed to the webhook',
    async () => causesByField(await app.plan(text))['metadata.labels.stamp'] === 'webhook stamp.example.com',
  )
  expect(causesByField(await app.plan(text))).toMatchObject({
    'metadata.labels.hooked': 'your change',
    'metadata.labels.stamp': 'webhook stamp.example.com',
    'spec.sessionAffinity': 'you, then webhook stamp.example.com',
    'spec.type': 'default',
    'spec.clusterIP': 'default',
  })
})

it('applies webhooks last and ServiceAccounts before Pods, and undoes in reverse order', async () => {
  const labels = { guarded: 'yes' }
  await cluster.webhook.setResponse('/closed', { allowed: false })
  const spec = { serviceAccountName: 'runner', containers: [{ name: 'c', image: 'c' }] }
  const run = await app.write(
    toYaml(
      mutatingWebhook('closed', '/closed', labels),
      coreObject('Pod', 'worker', { spec }, { labels }),
      coreObject('ConfigMap', 'inside', {}, { labels, namespace: 'staged' }),
      coreObject('ServiceAccount', 'runner'),
      coreObject('Namespace', 'staged'),
    ),
  )
  expect(phasesOf(run)).toEqual(['done', 'done', 'done', 'done', 'done'])
  const { entries } = await app.engine.handlers['writes.history'](
    { search: '', context: '', from: 0, count: 5 },
    signal,
  )
  const reverseOrder = ['MutatingWebhookConfiguration', 'Pod', 'ConfigMap', 'ServiceAccount', 'Namespace']
  expect(entries.map(({ kind }) => kind)).toEqual(reverseOrder)
  await app.engine.handlers['settings.change']({ confirmTyping: ['*'] }, signal)
  const undo = await planUndo(run)
  expect([undo.steps.map(({ kind }) => kind), undo.confirmation?.text]).toEqual([
    reverseOrder,
    'test-cluster/staged',
  ])
  expect((await sendAndWait(undo)).phase).toBe('done')
})

it('undo skips a recreated object and supports generated names', async () => {
  const manifestWith = (a: string) => toYaml(coreObject('ConfigMap', 'recreated', { data: { a } }))
  await app.write(manifestWith('1'))
  const run = await app.write(manifestWith('2'))
  await cluster.kubectl(['delete', 'configmap', 'recreated'])
  await app.write(manifestWith('2'))
  expect((await planUndo(run)).steps[0]?.problem?.message).toMatch(/deleted and recreated/)
  const job = `apiVersion: batch/v1
kind: Job
metadata: { generateName: job- }
spec: { suspend: true, template: { spec: { restartPolicy: Never, containers: [{ name: c, image: c }] } } }`
  const deleted = await sendAndWait(await planUndo(await app.write(job, { method: { type: 'create' } })))
  expect(deleted.steps).toMatchObject([
    { phase: 'done', title: expect.stringMatching(/^delete Job default\/job-/) },
  ])
  expect(phasesOf(await sendAndWait(await planUndo(deleted)))).toEqual(['done'])
})

it('undo removes the added label and keeps one that another manager added', async () => {
  await app.write(toYaml(coreObject('ConfigMap', 'shared')))
  const run = await app.write(toYaml(coreObject('ConfigMap', 'shared', {}, { labels: { mine: 'a' } })))
  await app.write(
    toYaml(coreObject('ConfigMap', 'shared', {}, { labels: { theirs: 'b' } })),
    asManager('other'),
  )
  await sendAndWait(await planUndo(run))
  expect((await app.get(ref('shared'))).metadata.labels).toEqual({ theirs: 'b' })
})

it('does not overwrite an atomic field that gained a key after the review', async () => {
  const service = (selector: object) =>
    toYaml(coreObject('Service', 'atomic', { spec: { selector, ports: [{ port: 80 }] } }))
  await app.write(service({ a: '1' }), asManager('other'))
  const plan = await app.plan(service({ a: '2' }), { method: serverSideApply(true) })
  await app.write(service({ a: '1', b: 'new' }), asManager('other'))
  expect((await sendAndWait(plan)).steps[0]?.error?.message).toContain('spec.selector.b')
})

it("reports a Pod's own errors even if its ServiceAccount does not exist yet", async () => {
  const pod = coreObject('Pod', 'misspelled', { spec: { serviceAccountName: 'later', contianers: [] } })
  const { steps } = await app.plan(toYaml(pod, coreObject('ServiceAccount', 'later')))
  expect(steps[1]?.problem?.message).toContain('contianers')
})

it('saves a draft to disk unless it contains a Secret', async () => {
  await app.write(toYaml(coreObject('ConfigMap', 'mentions-secret', { data: { kind: 'Secret' } })))
  const id = await openDraft(ref('mentions-secret'))
  const { text } = app.getDraft(id)
  const secret = coreObject('Secret', 's', { data: { a: 'aHVudGVyMg==' } })
  for (const draftText of [JSON.stringify(secret), `${text}---\n${toYaml(secret)}`, text]) {
    await app.engine.handlers['writes.saveDraft']({ id, text: draftText }, signal)
    expect(app.getDraft(id).isOnDisk, draftText).toBe(draftText === text)
  }
})
