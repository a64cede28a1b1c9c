/** Planning and sending writes on a real server: conflicts, concurrent writers and removed fields. */
import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ObjectRef } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
const signal = new AbortController().signal

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
})

const deployments = { group: 'apps', version: 'v1', resource: 'deployments' }
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const ref = (resource: ObjectRef['resource'], name: string, namespace = 'default'): ObjectRef => ({
  resource,
  namespace,
  name,
})
const configMapYaml = (name: string, data: Readonly<Record<string, string>>, namespace = 'default'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: ${namespace}\ndata:\n${Object.entries(
    data,
  )
    .map(([key, value]) => `  ${key}: ${JSON.stringify(value)}\n`)
    .join('')}`
const deploymentYaml = (
  name: string,
  image: string,
  replicas: number | null,
  extra = '',
): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
${replicas === null ? '' : `  replicas: ${replicas}\n`}  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers:
        - name: web
          image: ${image}
${extra}`

it('applies multiple documents in dependency order', async () => {
  const text = `apiVersion: example.com/v1
kind: Widget
metadata: { name: one, namespace: planned }
spec: { size: 3 }
---
${configMapYaml('settings', { a: '1' }, 'planned')}---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: widgets, singular: widget, kind: Widget, listKind: WidgetList }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, properties: { spec: { type: object, properties: { size: { type: integer } } } } }
---
apiVersion: v1
kind: Namespace
metadata: { name: planned }
---
apiVersion: unknown.example.com/v1
kind: Gadget
metadata: { name: g }
`
  const plan = await app.plan(text)
  expect(plan.steps.map(({ title }) => title)).toEqual([
    'apply Namespace planned',
    'apply CustomResourceDefinition widgets.example.com',
    'apply ConfigMap planned/settings',
    'apply Widget planned/one',
    'apply Gadget g',
  ])
  expect(plan.steps[4]?.problem?.message).toMatch(/does not serve kind Gadget in unknown.example.com\/v1/)
  expect(plan.steps[4]?.position).toEqual({ line: 32, column: 1 })
  expect(plan.steps[3]).toMatchObject({ dependsOn: [0, 1], hasDryRun: false })
  const run = await app.waitForRun(await app.send(plan))
  expect(run.steps.map(({ phase }) => phase)).toEqual(['done', 'done', 'done', 'done', 'failed'])
  const widget = await app.get(
    ref({ group: 'example.com', version: 'v1', resource: 'widgets' }, 'one', 'planned'),
  )
  expect(widget.spec).toEqual({ size: 3 })
  const replanned = await app.plan(text)
  expect(replanned.steps.slice(0, 4).map(({ isUnchanged }) => isUnchanged)).toEqual([true, true, true, true])
  expect(replanned.canSend).toBe(false)
})

it('reports field manager conflicts and supports forcing, omitting or releasing a field', async () => {
  await cluster.apply(deploymentYaml('contested', 'nginx:1', 2))
  const text = deploymentYaml('contested', 'nginx:2', 3, '          ports: [{ containerPort: 80 }]\n')
  const [conflictingStep] = (await app.plan(text)).steps
  expect(conflictingStep?.problem?.message).toMatch(/2 fields are managed by test/)
  expect(conflictingStep?.conflicts).toMatchObject([
    { field: 'spec.replicas', managers: ['test'], draftValue: '3', liveValue: '2' },
    { field: 'spec.template.spec.containers[name=web].image', draftValue: 'nginx:2', liveValue: 'nginx:1' },
  ])
  const replicasField = [{ ref: ref(deployments, 'contested'), path: ['spec', 'replicas'] }]
  // Force the apply to take ownership of the image, but omit replicas so that its manager keeps it.
  const partialPlan = await app.plan(text, { method: serverSideApply(true), leave: replicasField })
  expect(partialPlan.steps[0]?.problem).toBeUndefined()
  expect(partialPlan.steps[0]?.changes.map(({ field, cause }) => [field, cause.by])).toEqual([
    ['spec.template.spec.containers[name=web].image', 'mine'],
    ['spec.template.spec.containers[name=web].ports[containerPort=80,protocol=TCP].containerPort', 'mine'],
    ['spec.template.spec.containers[name=web].ports[containerPort=80,protocol=TCP].protocol', 'defaulting'],
  ])
  const run = await app.waitForRun(await app.send(partialPlan))
  expect(run.phase).toBe('done')
  const object = await app.get(ref(deployments, 'contested'))
  expect(object.spec).toMatchObject({
    replicas: 2,
    template: { spec: { containers: [{ image: 'nginx:2' }] } },
  })
  // A write after the review causes a new conflict, even if the plan was forced.
  const forcedPlan = await app.plan(deploymentYaml('contested', 'nginx:3', null), {
    method: serverSideApply(true),
  })
  await cluster.apply(deploymentYaml('contested', 'nginx:2', 5))
  const rejectedRun = await app.waitForRun(await app.send(forcedPlan))
  expect(rejectedRun.steps[0]).toMatchObject({ phase: 'failed', error: { kind: 'conflict' } })
  const replanned = await app.plan(deploymentYaml('contested', 'nginx:3', 5), {
    method: serverSideApply(true),
  })
  expect((await app.waitForRun(await app.send(replanned))).phase).toBe('done')
  // Releasing ownership must not remove the field.
  const releasePlan = await app.plan(deploymentYaml('contested', 'nginx:3', 5), { release: replicasField })
  const releaseRun = await app.waitForRun(await app.send(releasePlan))
  expect(releaseRun.phase).toBe('done')
  expect((await app.get(ref(deployments, 'contested'))).spec).toMatchObject({ replicas: 5 })
})

it('never overwrites a value that changed after the review, but tolerates unrelated changes', async () => {
  await cluster.apply(deploymentYaml('watched', 'nginx:1', 2))
  const manifest = deploymentYaml('watched', 'nginx:1', 3)
  const patch = (text: string) =>
    cluster.kubectl(['patch', 'deployment', 'watched', '--field-manager=other', '-p', text])
  const reviewedPlan = await app.plan(manifest, { method: serverSideApply(true) })
  await patch('{"spec":{"replicas":7}}')
  const rejectedRun = await app.waitForRun(await app.send(reviewedPlan))
  expect(rejectedRun.steps[0]).toMatchObject({
    phase: 'failed',
    error: { reason: 'EditConflict', message: expect.stringContaining('spec.replicas') as string },
  })
  expect((await app.get(ref(deployments, 'watched'))).spec).toMatchObject({ replicas: 7 })
  const replanned = await app.plan(manifest, { method: serverSideApply(true) })
  await patch('{"metadata":{"labels":{"other":"writer"}}}')
  expect((await app.waitForRun(await app.send(replanned))).phase).toBe('done')
  const object = await app.get(ref(deployments, 'watched'))
  expect([object.spec, object.metadata.labels]).toMatchObject([{ replicas: 3 }, { other: 'writer' }])
})

it('applies only the edited fields, and removes deleted fields regardless of their manager', async () => {
  await cluster.apply(configMapYaml('edited', { a: '1', b: '2', c: '3' }))
  const { handlers } = app.engine
  const { id } = await handlers['writes.openDraft'](
    { context: app.context, ref: ref(configMaps, 'edited') },
    signal,
  )
  const { text } = app.getDraft(id)
  expect(text).toContain('a: "1"')
  const edited = text.replace('a: "1"', 'a: "9"').replace('  b: "2"\n', '')
  await handlers['writes.saveDraft']({ id, text: edited }, signal)
  const unforcedPlan = await app.plan(edited, { draft: id })
  expect(unforcedPlan.steps[0]?.conflicts.map(({ field }) => field)).toEqual(['data.a', 'data.b'])
  const plan = await app.plan(edited, { draft: id, method: serverSideApply(true) })
  expect(plan.steps).toMatchObject([{ method: 'PUT', conflicts: [{ field: 'data.a' }, { field: 'data.b' }] }])
  expect(plan.steps[0]?.changes.map(({ field, kind, cause }) => [field, kind, cause.by])).toEqual([
    ['data.a', 'changed', 'mine'],
    ['data.b', 'removed', 'mine'],
  ])
  const run = await app.waitForRun(await app.send(plan))
  expect(run.steps.map(({ phase }) => phase)).toEqual(['done'])
  const object = await app.get(ref(configMaps, 'edited'))
  expect(object.data).toEqual({ a: '9', c: '3' })
  const ownEntry = object.metadata.managedFields?.find(({ manager }) => manager === 'gatehouse')
  expect(ownEntry?.fieldsV1).toEqual({ 'f:data': { 'f:a': {} } })
  await eventually('the draft is gone', () => {
    const drafts = handlers['writes.drafts']({}, () => undefined)
    const remaining = drafts.nextValue() ?? []
    drafts.close()
    return !remaining.some(draft => draft.id === id)
  })
})

it('migrates client-side apply ownership, so that omitted fields are removed', async () => {
  const before = configMapYaml('migrated', { kept: '1', dropped: '2' })
  await cluster.kubectl(['apply', '-f', '-'], { input: before })
  const plan = await app.plan(configMapYaml('migrated', { kept: '3' }))
  expect(plan.steps.map(step => step.isOwnershipOnly)).toEqual([true, false])
  expect(plan.steps[1]?.changes.map(({ field, kind }) => [field, kind])).toEqual([
    ['data.dropped', 'removed'],
    ['data.kept', 'changed'],
  ])
  expect((await app.waitForRun(await app.send(plan))).phase).toBe('done')
  const object = await app.get(ref(configMaps, 'migrated'))
  expect(object.data).toEqual({ kept: '3' })
  expect(object.metadata.managedFields?.map(({ manager, operation }) => [manager, operation]).sort()).toEqual(
    [
      ['kubectl', 'Apply'],
      ['kubectl-last-applied', 'Apply'],
    ],
  )
})

it('reports immutable fields with their old and new values', async () => {
  await app.write(deploymentYaml('fixed', 'nginx:1', 1))
  const text = deploymentYaml('fixed', 'nginx:1', 1).replaceAll('app: fixed', 'app: other')
  const [step] = (await app.plan(text)).steps
  expect(step?.immutableChanges).toEqual([
    { field: 'spec.selector', before: 'matchLabels:\n  app: fixed', after: 'matchLabels:\n  app: other' },
  ])
  expect(step?.problem?.message).toMatch(/Cannot change immutable fields: spec.selector/)
})

it('preserves int64 precision in values and keys through edit, replace and undo', async () => {
  await app.write(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: counters.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: counters, kind: Counter }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
          properties: { ids: { type: array, x-kubernetes-list-type: set, items: { type: integer } } }
---
{ apiVersion: example.com/v1, kind: Counter, metadata: { name: c }, count: 9007199254740993,
  ids: [9223372036854775807], mixed: [-9223372036854775807, one] }`)
  const { handlers } = app.engine
  const { context } = app
  const counter = ref({ group: 'example.com', version: 'v1', resource: 'counters' }, 'c')
  const readStoredFields = async () =>
    (await cluster.kubectl(['get', 'counter', 'c', '-o', 'jsonpath={.count} {.ids} {.mixed}'])).stdout
  const objectWatch = handlers['objects.watch']({ context, ref: counter }, () => undefined)
  for (const method of [serverSideApply(), { type: 'replace' } as const]) {
    const { id } = await handlers['writes.openDraft']({ context, ref: counter }, signal)
    const text = app.getDraft(id).text.replace('740993', '740992').replace('- one', '- two')
    const plan = await app.plan(text, { draft: id, method })
    expect(plan.steps[0]?.changes).toMatchObject([
      { field: 'count', before: '9007199254740993', after: '9007199254740992', cause: { by: 'mine' } },
      { field: 'mixed' },
    ])
    const run = await app.waitForRun(await app.send(plan))
    expect(await readStoredFields()).toBe(
      '9007199254740992 [9223372036854775807] [-9223372036854775807,"two"]',
    )
    await app.waitForRun(
      await app.send(await handlers['writes.undo']({ entries: [run.steps[0]?.entryId ?? ''] }, signal)),
    )
    expect(await readStoredFields()).toBe(
      '9007199254740993 [9223372036854775807] [-9223372036854775807,"one"]',
    )
    await eventually(
      'the watch has the exact value',
      () => objectWatch.nextValue()?.object?.count === 9007199254740993n,
    )
  }
  objectWatch.close()
})

it('plans and sends create, replace and all three patch types', async () => {
  const created = await app.write(configMapYaml('methods', { a: '1' }), { method: { type: 'create' } })
  expect(created.phase).toBe('done')
  const duplicate = await app.plan(configMapYaml('methods', { a: '1' }), { method: { type: 'create' } })
  expect(duplicate.steps[0]?.problem).toMatchObject({ kind: 'conflict', reason: 'AlreadyExists' })
  const { handlers } = app.engine
  const openDraft = () =>
    handlers['writes.openDraft']({ context: app.context, ref: ref(configMaps, 'methods') }, signal)
  for (const [patchType, text] of [
    ['merge', '{"data":{"b":"2"}}'],
    ['strategic', 'data:\n  c: "3"\n'],
    ['json', '- { op: add, path: /data/d, value: "4" }'],
  ] as const) {
    // A successful write discards its draft, so open a new one each time.
    const { id } = await openDraft()
    const run = await app.write(text, { draft: id, method: { type: 'patch', patchType } })
    expect(run.phase, patchType).toBe('done')
  }
  const { id } = await openDraft()
  const { text } = app.getDraft(id)
  const replaced = text.replace('  a: "1"\n', '').replace('"4"', '"5"')
  const run = await app.write(replaced, { draft: id, method: { type: 'replace' } })
  expect(run.phase).toBe('done')
  expect((await app.get(ref(configMaps, 'methods'))).data).toEqual({ b: '2', c: '3', d: '5' })
})

it('undoes a write from history, keeps later changes and stores no Secret data on disk', async () => {
  const { handlers } = app.engine
  const latestEntry = async () => {
    const query = { search: '', context: app.context, from: 0, count: 1 }
    const [entry] = (await handlers['writes.history'](query, signal)).entries
    if (entry === undefined) throw new Error('the history is empty')
    return entry
  }
  const undo = async () => {
    const plan = await handlers['writes.undo']({ entries: [(await latestEntry()).id] }, signal)
    return app.waitForRun(await app.send(plan))
  }
  await app.write(configMapYaml('undone', { a: '1', b: '1' }))
  const creation = await latestEntry()
  await app.write(configMapYaml('undone', { a: '2', b: '1' }))
  expect(await latestEntry()).toMatchObject({
    title: 'apply ConfigMap default/undone',
    fields: ['data.a'],
    canUndo: true,
  })
  await cluster.kubectl(['patch', 'configmap', 'undone', '--type=merge', '-p', '{"data":{"z":"theirs"}}'])
  // An unrelated change after the review does not block the undo.
  const reviewedPlan = await handlers['writes.undo']({ entries: [(await latestEntry()).id] }, signal)
  await cluster.kubectl(['annotate', 'configmap', 'undone', 'note=unrelated'])
  expect((await app.waitForRun(await app.send(reviewedPlan))).phase).toBe('done')
  const undone = await app.get(ref(configMaps, 'undone'))
  expect([undone.data, undone.metadata.annotations]).toEqual([
    { a: '1', b: '1', z: 'theirs' },
    { note: 'unrelated' },
  ])
  const plan = await handlers['writes.undo']({ entries: [creation.id] }, signal)
  expect(plan.steps[0]?.method).toBe('DELETE')
  expect((await app.waitForRun(await app.send(plan))).phase).toBe('done')
  expect((await undo()).phase).toBe('done')
  expect((await app.get(ref(configMaps, 'undone'))).data).toEqual({ a: '1', b: '1', z: 'theirs' })
  const secret =
    'apiVersion: v1\nkind: Secret\nmetadata: { name: hidden }\nstringData: { password: hunter2 }\n'
  const secretPlan = await app.plan(secret)
  expect(JSON.stringify(secretPlan)).not.toMatch(/hunter2|aHVudGVyMg/)
  expect((await app.waitForRun(await app.send(secretPlan))).phase).toBe('done')
  const entry = await latestEntry()
  expect(entry.fields).toEqual(['data', 'type'])
  await app.write(secret.replace('hunter2', 'hunter3'))
  expect((await undo()).phase).toBe('done')
  const secretRef = ref({ group: '', version: 'v1', resource: 'secrets' }, 'hidden')
  expect((await app.get(secretRef)).data).toEqual({ password: 'aHVudGVyMg==' })
  const { id } = await handlers['writes.openDraft']({ context: app.context, ref: secretRef }, signal)
  await handlers['writes.saveDraft'](
    { id, text: app.getDraft(id).text.replace('aHVudGVyMg==', 'aHVudGVyMw==') },
    signal,
  )
  expect(app.getDraft(id).isOnDisk).toBe(false)
  const newDraft = await handlers['writes.openDraft'](
    { context: app.context, ref: null, text: secret },
    signal,
  )
  expect(app.getDraft(newDraft.id).isOnDisk).toBe(false)
  const files = await readdir(join(app.home, 'config/gatehouse'), { recursive: true, withFileTypes: true })
  for (const file of files.filter(dirent => dirent.isFile())) {
    const path = join(file.parentPath, file.name)
    expect(await readFile(path, 'utf8'), path).not.toMatch(/hunter2|aHVudGVyM/)
    expect((await stat(path)).mode & 0o077, path).toBe(0)
  }
})

it('plans but never writes in a read-only context, and enforces typed confirmation', async () => {
  const { handlers } = app.engine
  const text = configMapYaml('guarded', { a: '1' })
  await handlers['settings.change']({ confirmTyping: ['*'] }, signal)
  const guardedPlan = await app.plan(text)
  expect(guardedPlan.confirmation?.text).toBeTruthy()
  await expect(app.send(guardedPlan, { confirmationText: 'something else' })).rejects.toThrow(/type/)
  const earlierPlan = await app.plan(text)
  // `protectedIds` is the settings key for read-only contexts, and `ProtectedContext` is their error reason.
  await handlers['settings.change']({ confirmTyping: [], protectedIds: [app.context] }, signal)
  // The context became read-only after planning, so the write fails when it is sent.
  const run = await app.waitForRun(await app.send(earlierPlan))
  expect(run.steps[0]).toMatchObject({ phase: 'failed', error: { reason: 'ProtectedContext' } })
  const plan = await app.plan(text)
  expect(plan).toMatchObject({ isReadOnly: true, canSend: false })
  await expect(app.send(plan)).rejects.toMatchObject({ body: { reason: 'ProtectedContext' } })
  await handlers['settings.change']({ protectedIds: [] }, signal)
  await expect(app.get(ref(configMaps, 'guarded'))).rejects.toMatchObject({ body: { kind: 'gone' } })
})

it('attributes changes to a named policy or to defaulting', async () => {
  await cluster.apply(`apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: { name: team-label }
spec:
  reinvocationPolicy: Never
  failurePolicy: Fail
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], resources: [services], operations: [CREATE, UPDATE] }]
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: { expression: 'Object{metadata: Object.metadata{labels: {"team": "shop"}}}' }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: { name: team-label }
spec: { policyName: team-label }
`)
  const text = `apiVersion: v1
kind: Service
metadata: { name: labeled }
spec: { selector: { app: a, tier: b }, ports: [{ port: 80 }] }
`
  const planCauses = async () => {
    const [step] = (await app.plan(text)).steps
    return new Map(step?.changes.map(({ field, cause }) => [field, `${cause.by}: ${cause.text}`]))
  }
  // The API server and the engine each learn of the policy from their own watch.
  await eventually(
    'the change is attributed to the policy',
    async () => (await planCauses()).get('metadata.labels') === 'admission: policy team-label',
  )
  const causeByField = await planCauses()
  expect(causeByField.get('metadata.labels')).toBe('admission: policy team-label')
  expect(causeByField.get('spec.selector')).toBe('mine: your change')
  expect(causeByField.get('spec.type')).toMatch(/^defaulting/)
  expect((await app.write(text)).phase).toBe('done')
  // A selector is atomic, so editing one key applies the whole map.
  const services = { group: '', version: 'v1', resource: 'services' }
  const { id } = await app.engine.handlers['writes.openDraft'](
    { context: app.context, ref: ref(services, 'labeled') },
    signal,
  )
  const edited = app.getDraft(id).text.replace('tier: b', 'tier: c')
  const plan = await app.plan(edited, { draft: id })
  expect(plan.steps[0]?.problem).toBeUndefined()
  expect((await app.waitForRun(await app.send(plan))).phase).toBe('done')
  expect((await app.get(ref(services, 'labeled'))).spec).toMatchObject({ selector: { app: 'a', tier: 'c' } })
})

it('flags a status edit as ignored, then writes and undoes it through the status subresource', async () => {
  await app.write('apiVersion: v1\nkind: Namespace\nmetadata: {name: status-edit}\n')
  const target = ref({ group: '', version: 'v1', resource: 'namespaces' }, 'status-edit', '')
  const status = 'status: {conditions: [{type: Checked, status: "True"}]}'
  const { handlers } = app.engine
  const { id: draft } = await handlers['writes.openDraft']({ context: app.context, ref: target }, signal)
  const { text: originalText } = app.getDraft(draft)
  expect((await app.plan(originalText, { draft })).steps).toMatchObject([{ isStatusIgnored: false }])

  const text = `${originalText}${status}\n`
  expect((await app.plan(text, { draft })).steps).toMatchObject([{ isStatusIgnored: true, conflicts: [] }])
  const patch = { draft, method: { type: 'patch', patchType: 'merge' } } as const
  expect((await app.plan(status, patch)).steps).toMatchObject([{ isStatusIgnored: true }])

  const run = await app.write(text, { draft, subresource: 'status' })
  expect((await app.get(target)).status).toMatchObject({ conditions: [{ type: 'Checked' }] })
  expect(app.getDraft(draft).state).toBe('open')

  const entries = run.steps.flatMap(({ entryId }) => entryId ?? [])
  await app.waitForRun(await app.send(await handlers['writes.undo']({ entries }, signal)))
  expect((await app.get(target)).status).toEqual({ phase: 'Active' })
})
