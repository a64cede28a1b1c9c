/**
 * Checks that stored objects match the manifest and the review: random edits, conflicts, ordering and undo.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { changesOf, compare, printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { Plan, Run } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { kinds, managers, namespace, thingDefinition } from './applyRandom.ts'
import { figure } from './figures.ts'
import { eventually } from './operationsEngine.ts'
import { Draw } from './patchRandom.ts'
import { sharedCluster } from './sharedCluster.ts'
import { apply, startWriting, type WritingEngine } from './writesEngine.ts'

const seed = Number(process.env.APPLY_SEED ?? 20_260)
const count = Number(process.env.APPLY_COUNT ?? (isSoak ? 80 : 16))
/** Each object is edited at least twice, so that it has several managers. */
const objectCount = count < 80 ? 2 * kinds.length : 40
const never = new AbortController().signal

let cluster: Cluster
let app: WritingEngine

const textOf = (...objects: readonly object[]): string => objects.map(each => printYaml(each)).join('---\n')
const core = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
  ...{ apiVersion: 'v1', kind, metadata: { name, ...metadata } },
  ...fields,
})
const ref = (name: string, resource = 'configmaps'): ObjectRef => ({
  resource: { group: '', version: 'v1', resource },
  namespace: 'default',
  name,
})
const by = (manager: string) => ({ method: { type: 'apply', manager, force: true } }) as const
const phasesOf = ({ steps }: Run) => steps.map(({ phase }) => phase)
const sent = async (plan: Plan) => app.over(await app.send(plan))
const draftOf = async (of: ObjectRef | null, text?: string) =>
  (await app.engine.handlers['writes.openDraft']({ context: app.context, ref: of, text }, never)).id
const undoOf = ({ steps }: Run) =>
  app.engine.handlers['writes.undo']({ entries: steps.flatMap(({ entry }) => entry ?? []) }, never)
const retryOf = ({ id }: Run) => app.engine.handlers['writes.planRetry']({ run: id }, never)
const causesOf = ({ steps }: Plan) =>
  Object.fromEntries(steps[0]?.changes.map(({ field, cause }) => [field, cause.text]) ?? [])

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriting(cluster.kubeconfig)
  await app.write(textOf(core('Namespace', namespace), thingDefinition, kinds[3].make(new Draw(1), 'first')))
})
afterAll(async () => {
  await app?.stop()
})

/** Returns the dry-run result of a PUT. Retries if a controller causes a conflict. */
async function asPut(text: string): Promise<KubeObject | null> {
  const [step] = (await app.plan(text, { method: { type: 'replace' } })).steps
  return step?.problem?.status === 409 ? asPut(text) : (step?.result ?? null)
}

/** Randomly edits an object that has several managers. Returns the HTTP method and any errors. */
async function editedAtRandom(
  index: number,
): Promise<{ readonly method: string; readonly faults: readonly unknown[] }> {
  const draw = new Draw(seed + index)
  const { resource, make } = kinds[index % kinds.length] ?? kinds[0]
  const of = { resource, namespace, name: `e${index % objectCount}` }
  await app.write(textOf(make(draw, of.name)), by(draw.of(managers)))
  const draft = await draftOf(of)
  // Half of the edits only add or change fields. The others replace the whole content.
  const other = textOf(make(draw, of.name))
  const added = draw.isOneIn(2) ? (await app.plan(other, by('nobody'))).steps[0]?.result : null
  const text = added ? textOf(withoutServerFields(added)) : other
  const wanted = await asPut(text)
  const plan = await app.plan(text, { draft, method: apply(true) })
  const run = await sent(plan)
  await app.engine.handlers['writes.discardDraft']({ id: draft }, never)
  const stored = withoutServerFields(await app.get(of))
  const apart = (object: KubeObject | null = null) =>
    changesOf(compare(object && withoutServerFields(object), stored))
  const faults = [
    ...run.steps.flatMap(({ error }) => error ?? []),
    ...apart(wanted),
    ...apart(plan.steps[0]?.result),
  ]
  return { method: plan.steps[0]?.method ?? '', faults: faults.map(fault => ({ index, ...fault })) }
}

it('stores an edited object as written and as previewed, regardless of field ownership', {
  timeout: 300_000 + count * 1000,
}, async () => {
  const edits: Awaited<ReturnType<typeof editedAtRandom>>[] = []
  for (let from = 0; from < count; from += kinds.length)
    edits.push(...(await Promise.all(kinds.map((_, at) => editedAtRandom(from + at)))))
  const whole = edits.filter(({ faults }) => faults.length === 0)
  figure('writes.edits', `${whole.length}/${edits.length}`, `edits from seed ${seed}`, 'all')
  expect(edits.flatMap(({ faults }) => faults).slice(0, 3)).toEqual([])
  for (const way of ['PATCH', 'PUT'])
    expect(edits.filter(({ method }) => method === way).length, way).toBeGreaterThan(count / 4)
})

it('a conflict resolution applies to one field of one object, even if the key contains dots', async () => {
  const path = ['data', 'app.example.com']
  const both = (value: string) =>
    textOf(...['left', 'taken'].map(name => core('ConfigMap', name, { data: { 'app.example.com': value } })))
  await app.write(both('theirs'), by('other'))
  await app.write(both('mine'), { method: apply(true), leave: [{ ref: ref('left'), path }] })
  expect((await app.get(ref('left'))).data).toEqual({ 'app.example.com': 'theirs' })
  expect((await app.get(ref('taken'))).data).toEqual({ 'app.example.com': 'mine' })
})

it('leaves, releases and removes different fields in one edit', async () => {
  await app.write(textOf(core('ConfigMap', 'three', { data: { a: '1', b: '1', c: '1' } })), by('other'))
  await app.write(textOf(core('ConfigMap', 'three', { data: { b: '1' } })))
  const at = (key: string) => [{ ref: ref('three'), path: ['data', key] }]
  const decided = {
    draft: await draftOf(ref('three')),
    method: apply(true),
    leave: at('a'),
    release: at('b'),
  }
  const run = await app.write(textOf(core('ConfigMap', 'three', { data: { b: '2' } })), decided)
  expect(phasesOf(run)).toEqual(['done', 'done'])
  const { data, metadata } = await app.get(ref('three'))
  expect([data, metadata.managedFields?.map(({ manager }) => manager)]).toEqual([
    { a: '1', b: '1' },
    ['other'],
  ])
})

it('does not recreate an object that was deleted after the review', async () => {
  await app.write(textOf(core('ConfigMap', 'gone', { data: { a: '1' } })), by('other'))
  const draft = await draftOf(ref('gone'))
  const plan = await app.plan(textOf(core('ConfigMap', 'gone', { data: { a: '1', b: '2' } })), { draft })
  await cluster.kubectl(['delete', 'configmap', 'gone'])
  expect((await sent(plan)).steps[0]?.error?.message).toMatch(/deleted the object in the meantime/)
  await expect(app.get(ref('gone'))).rejects.toThrow()
})

it('keeps merging other fields and blocks sending while a conflict is unresolved', async () => {
  const { handlers } = app.engine
  const busy = (both: string, tick: string) =>
    textOf(core('ConfigMap', 'busy', { data: { both, tick } }, { namespace: 'default' }))
  await app.write(busy('base', 't0'), by('other'))
  const id = await draftOf(ref('busy'))
  let text = busy('mine', 't0')
  for (const tick of ['t1', 't2']) {
    await app.write(busy('theirs', tick), by('other'))
    const { edits, conflicts, resourceVersion } = await handlers['writes.rebase']({ id, text }, never)
    text = applyEdits(text, edits)
    expect([text, conflicts.map(({ field }) => field)]).toEqual([busy('mine', tick), ['data.both']])
    await handlers['writes.rebased']({ id, text, resourceVersion, undecided: [['data', 'both']] }, never)
  }
  expect((await app.plan(text, { draft: id, method: apply(true) })).canSend).toBe(false)
})

it.each([
  ['merge', 'metadata: { labels: { a: null, b: new } }'],
  ['strategic', 'metadata: { labels: { a: null, b: new } }'],
  ['json', '[{ op: remove, path: /metadata/labels/a }, { op: add, path: /metadata/labels/b, value: new }]'],
] as const)('a %s patch removes a label, and its changes are attributed to the user', async (form, text) => {
  await app.write(textOf(core('ConfigMap', form, {}, { labels: { a: 'old', b: 'old' } })))
  const plan = await app.plan(text, { draft: await draftOf(ref(form)), method: { type: 'patch', form } })
  expect(plan.steps[0]?.result?.metadata.labels).toEqual({ b: 'new' })
  expect(causesOf(plan)).toEqual({ 'metadata.labels.a': 'your change', 'metadata.labels.b': 'your change' })
})

it('skips invalid documents without blocking others, and keeps text typed after sending', async () => {
  const wrong = [
    core('ConfigMap', 'a/b'),
    core('ConfigMap', 'x', {}, { namespace: '..' }),
    { apiVersion: 'v1', kind: 'ConfigMap' },
  ]
  const { handlers } = app.engine
  const run = await app.write(textOf(...wrong, core('ConfigMap', 'sound')))
  expect(phasesOf(run)).toEqual(['failed', 'failed', 'failed', 'done'])
  expect((await sent(await retryOf(run))).steps).toEqual(run.steps.slice(0, 3))
  const text = textOf(core('ConfigMap', 'typed-on'))
  const id = await draftOf(null, text)
  const sending = await app.send(await app.plan(text, { draft: id }))
  await handlers['writes.saveDraft']({ id, text: `${text}# more` }, never)
  await app.over(sending)
  expect(app.draftOf(id).text).toContain('# more')
})

it('a retried edit keeps a concurrent change, is sent only once and discards its draft', async () => {
  const shared = (data: object) => textOf(core('ConfigMap', 'shared', { data }))
  await app.write(shared({ a: 'old' }))
  const draft = await draftOf(ref('shared'))
  const first = await app.plan(shared({ a: 'mine' }), { draft })
  await app.write(shared({ a: 'old', c: 'theirs' }))
  const run = await sent(first)
  expect(run.steps).toMatchObject([{ error: { reason: 'ChangedSince' } }])
  const [one, other] = [await retryOf(run), await retryOf(run)]
  const sending = await app.send(one)
  await expect(app.send(other)).rejects.toMatchObject({ body: { reason: 'RunWentOn' } })
  await app.over(sending)
  expect((await app.get(ref('shared'))).data).toEqual({ a: 'mine', c: 'theirs' })
  await eventually('the draft is discarded', async () => (await draftOf(ref('shared'))) !== draft)
})

it('rejects a retry after the draft has changed', async () => {
  const text = textOf(core('ConfigMap', 'Wrong Name'))
  const id = await draftOf(null, text)
  const run = await sent(await app.plan(text, { draft: id }))
  await app.engine.handlers['writes.saveDraft']({ id, text: textOf(core('ConfigMap', 'right')) }, never)
  await expect(retryOf(run)).rejects.toMatchObject({ body: { reason: 'DraftChanged' } })
})

it('warns that objects cannot be renamed, including on retry', async () => {
  await app.write(textOf(core('ConfigMap', 'named')))
  const plan = await app.plan(textOf(core('ConfigMap', 'Other Name')), { draft: await draftOf(ref('named')) })
  for (const { consequences } of [plan, await retryOf(await sent(plan))])
    expect(consequences).toMatchObject([{ text: expect.stringContaining('cannot be renamed') }])
})

const hook = (name: string, path: string, labels: object) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingWebhookConfiguration',
  metadata: { name },
  webhooks: [
    {
      ...{ name: `${name}.example.com`, sideEffects: 'None', admissionReviewVersions: ['v1'] },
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
  await cluster.webhook.answer('/stamp', { patch })
  await app.write(textOf(hook('stamp', '/stamp', labels)))
  const text = textOf(
    core('Service', 'hooked', { spec: { sessionAffinity: 'ClientIP', ports: [{ port: 80 }] } }, { labels }),
  )
  // The API server and the engine each learn of the webhook from their own watch.
  await eventually(
    'the webhook is called and named',
    async () => causesOf(await app.plan(text))['metadata.labels.stamp'] === 'webhook stamp.example.com',
  )
  expect(causesOf(await app.plan(text))).toMatchObject({
    'metadata.labels.hooked': 'your change',
    'metadata.labels.stamp': 'webhook stamp.example.com',
    'spec.sessionAffinity': 'you, then webhook stamp.example.com',
    'spec.type': 'default',
    'spec.clusterIP': 'default',
  })
})

it('applies webhooks last and ServiceAccounts before Pods, and undoes in reverse order', async () => {
  const labels = { guarded: 'yes' }
  await cluster.webhook.answer('/closed', { allowed: false })
  const spec = { serviceAccountName: 'runner', containers: [{ name: 'c', image: 'c' }] }
  const run = await app.write(
    textOf(
      hook('closed', '/closed', labels),
      core('Pod', 'runs', { spec }, { labels }),
      core('ConfigMap', 'inside', {}, { labels, namespace: 'staged' }),
      core('ServiceAccount', 'runner'),
      core('Namespace', 'staged'),
    ),
  )
  expect(phasesOf(run)).toEqual(['done', 'done', 'done', 'done', 'done'])
  const { entries } = await app.engine.handlers['writes.journal'](
    { search: '', context: '', from: 0, count: 5 },
    never,
  )
  const backwards = ['MutatingWebhookConfiguration', 'Pod', 'ConfigMap', 'ServiceAccount', 'Namespace']
  expect(entries.map(({ kind }) => kind)).toEqual(backwards)
  await app.engine.handlers['settings.change']({ confirmTyping: ['*'] }, never)
  const undo = await undoOf(run)
  expect([undo.steps.map(({ kind }) => kind), undo.typed?.text]).toEqual([backwards, 'test-cluster/staged'])
  expect((await sent(undo)).phase).toBe('done')
})

it('undo skips a recreated object and supports generated names', async () => {
  const version = (a: string) => textOf(core('ConfigMap', 'reborn', { data: { a } }))
  await app.write(version('1'))
  const run = await app.write(version('2'))
  await cluster.kubectl(['delete', 'configmap', 'reborn'])
  await app.write(version('2'))
  expect((await undoOf(run)).steps[0]?.problem?.message).toMatch(/deleted and recreated/)
  const job = `apiVersion: batch/v1
kind: Job
metadata: { generateName: made- }
spec: { suspend: true, template: { spec: { restartPolicy: Never, containers: [{ name: c, image: c }] } } }`
  const deleted = await sent(await undoOf(await app.write(job, { method: { type: 'create' } })))
  expect(deleted.steps).toMatchObject([
    { phase: 'done', title: expect.stringMatching(/^delete Job default\/made-/) },
  ])
  expect(phasesOf(await sent(await undoOf(deleted)))).toEqual(['done'])
})

it('undo removes the added label and keeps one that another manager added', async () => {
  await app.write(textOf(core('ConfigMap', 'shared')))
  const run = await app.write(textOf(core('ConfigMap', 'shared', {}, { labels: { mine: 'a' } })))
  await app.write(textOf(core('ConfigMap', 'shared', {}, { labels: { theirs: 'b' } })), by('other'))
  await sent(await undoOf(run))
  expect((await app.get(ref('shared'))).metadata.labels).toEqual({ theirs: 'b' })
})

it('does not overwrite an atomic field that gained a key after the review', async () => {
  const service = (selector: object) =>
    textOf(core('Service', 'whole', { spec: { selector, ports: [{ port: 80 }] } }))
  await app.write(service({ a: '1' }), by('other'))
  const plan = await app.plan(service({ a: '2' }), { method: apply(true) })
  await app.write(service({ a: '1', b: 'new' }), by('other'))
  expect((await sent(plan)).steps[0]?.error?.message).toContain('spec.selector.b')
})

it("reports a Pod's own errors even if its ServiceAccount does not exist yet", async () => {
  const pod = core('Pod', 'misspelt', { spec: { serviceAccountName: 'later', contianers: [] } })
  const { steps } = await app.plan(textOf(pod, core('ServiceAccount', 'later')))
  expect(steps[1]?.problem?.message).toContain('contianers')
})

it('saves a draft to disk unless it contains a Secret', async () => {
  await app.write(textOf(core('ConfigMap', 'refers', { data: { kind: 'Secret' } })))
  const id = await draftOf(ref('refers'))
  const { text } = app.draftOf(id)
  const secret = core('Secret', 's', { data: { a: 'aHVudGVyMg==' } })
  for (const typed of [JSON.stringify(secret), `${text}---\n${textOf(secret)}`, text]) {
    await app.engine.handlers['writes.saveDraft']({ id, text: typed }, never)
    expect(app.draftOf(id).isOnDisk, typed).toBe(typed === text)
  }
})
