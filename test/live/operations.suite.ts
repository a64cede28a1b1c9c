/** Plans and runs every operation, then checks the result on the server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Operation, Run } from '#shared/ipc/index.ts'
import { operation as operationSchema } from '#shared/ipc/operations.ts'
import { at, type KubeObject, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'
import { reportFigure } from './figures.ts'
import { defineEdgeCaseTests } from './operationsEdgeCases.ts'
import { connectEngine, type EngineUnderTest, eventually } from './operationsEngine.ts'
import { binaryValue, buildCsrManifests, operationObjects, textValues, widget } from './operationsObjects.ts'
import { sharedCluster } from './sharedCluster.ts'

let harness: EngineUnderTest
const signal = new AbortController().signal
const ns = 'ops'

beforeAll(async () => {
  harness = await connectEngine(sharedCluster(), sharedCluster().kubeconfig)
  await harness.cluster.apply(operationObjects)
  await harness.cluster.apply(buildCsrManifests())
  await eventually('the Pods are running', async () => {
    const phases = 'jsonpath={.items[*].status.phase}'
    const { stdout } = await harness.cluster.kubectl(['get', 'pods', '-n', ns, '-o', phases])
    return stdout.split(' ').filter(phase => phase === 'Running').length >= 6
  })
  await eventually(
    'the custom kind is served',
    () => harness.engine.contexts.get(harness.context).findKind('test.dev', 'Widget') !== null,
  )
  await harness.cluster.apply(widget)
})
afterAll(async () => {
  await harness?.stop()
})

const refTo = (resource: string, name: string): ObjectRef => harness.ref(resource, name, ns)
const nodeRef = (name: string): ObjectRef => harness.ref('nodes', name)

interface Case {
  readonly operation: Operation
  readonly target: () => ObjectRef
  /** Checks the state of the server after the operation. */
  readonly verify: (object: KubeObject | null, run: Run) => unknown
}

const testCase = (operation: Operation, target: () => ObjectRef, verify: Case['verify']): Case => ({
  operation,
  target,
  verify,
})
const webRef = () => refTo('deployments.apps', 'web')
const dbRef = () => refTo('statefulsets.apps', 'db')
const widgetRef = () => refTo('widgets.test.dev', 'one')
/** A grace period of -1 uses the object's default. */
const deleteOptions = { propagation: null, grace: -1, preconditions: 'uid' } as const

/** Order matters: later cases depend on earlier ones. */
const cases: readonly Case[] = [
  testCase({ type: 'scale', replicas: 3 }, webRef, object => expect(at(object, 'spec', 'replicas')).toBe(3)),
  testCase({ type: 'scale', replicas: 5 }, widgetRef, object => expect(at(object, 'spec', 'size')).toBe(5)),
  testCase({ type: 'scale', replicas: 0 }, dbRef, object => expect(at(object, 'spec', 'replicas')).toBe(0)),
  testCase({ type: 'scale', replicas: 1 }, dbRef, object => expect(at(object, 'spec', 'replicas')).toBe(1)),
  testCase({ type: 'restart' }, webRef, object =>
    expect(
      textAt(object, 'spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'),
    ).toMatch(/^\d{4}-.*Z$/),
  ),
  testCase(
    { type: 'restart' },
    () => refTo('daemonsets.apps', 'agent'),
    object =>
      expect(
        textAt(object, 'spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'),
      ).not.toBe(''),
  ),
  testCase({ type: 'pause' }, webRef, object => expect(at(object, 'spec', 'paused')).toBe(true)),
  testCase({ type: 'resume' }, webRef, object => expect(at(object, 'spec', 'paused')).toBeUndefined()),
  testCase(
    {
      type: 'containers',
      containers: {
        main: {
          image: 'shop:2',
          env: { APP_NAME: 'shop', OLD: null },
          requests: { cpu: '15m' },
          limits: { memory: '' },
        },
      },
    },
    webRef,
    object => {
      const [container] = listAt(object, 'spec', 'template', 'spec', 'containers')
      expect(container).toMatchObject({ image: 'shop:2', resources: { requests: { cpu: '15m' } } })
      expect(listAt(container, 'env')).toEqual([{ name: 'APP_NAME', value: 'shop' }])
      expect(at(container, 'resources', 'limits', 'memory')).toBeUndefined()
    },
  ),
  testCase(
    { type: 'containers', containers: { main: { image: 'nightly:2' } } },
    () => refTo('cronjobs.batch', 'nightly'),
    object => expect(JSON.stringify(object)).toContain('nightly:2'),
  ),
  testCase({ type: 'rollBack', revision: 1 }, webRef, object => {
    const template = at(object, 'spec', 'template')
    expect(JSON.stringify(template)).toContain('shop:1')
    expect(JSON.stringify(template)).not.toContain('pod-template-hash')
  }),
  testCase({ type: 'containers', containers: { main: { image: 'db:2' } } }, dbRef, object =>
    expect(JSON.stringify(object)).toContain('db:2'),
  ),
  // Revision 0 means the previous revision.
  testCase({ type: 'rollBack', revision: 0 }, dbRef, object =>
    expect(JSON.stringify(at(object, 'spec', 'template'))).toContain('db:1'),
  ),
  testCase(
    { type: 'cordon' },
    () => nodeRef('node-2'),
    object => expect(at(object, 'spec', 'unschedulable')).toBe(true),
  ),
  testCase(
    { type: 'uncordon' },
    () => nodeRef('node-2'),
    object => expect(at(object, 'spec', 'unschedulable')).toBeUndefined(),
  ),
  testCase(
    {
      type: 'taints',
      set: [
        { key: 'dev/only', value: 'yes', effect: 'NoSchedule' },
        { key: 'other', value: '', effect: 'PreferNoSchedule' },
      ],
      remove: [],
    },
    () => nodeRef('node-1'),
    object =>
      expect(listAt(object, 'spec', 'taints')).toEqual([
        { key: 'dev/only', value: 'yes', effect: 'NoSchedule' },
        { key: 'other', effect: 'PreferNoSchedule' },
      ]),
  ),
  testCase(
    {
      type: 'taints',
      set: [],
      remove: [
        { key: 'dev/only', effect: '' },
        { key: 'other', effect: 'PreferNoSchedule' },
      ],
    },
    () => nodeRef('node-1'),
    object => expect(listAt(object, 'spec', 'taints')).toEqual([]),
  ),
  testCase(
    { type: 'labels', changes: { team: 'blue', old: null } },
    () => refTo('configmaps', 'settings'),
    object => expect(object?.metadata.labels).toEqual({ team: 'blue', tier: 'web' }),
  ),
  testCase(
    { type: 'annotations', changes: { 'Test.dev/Note': 'any text: ✓' } },
    () => refTo('configmaps', 'settings'),
    object => expect(object?.metadata.annotations?.['Test.dev/Note']).toBe('any text: ✓'),
  ),
  testCase(
    { type: 'resize', containers: { main: { requests: { cpu: '20m' }, limits: {} } } },
    () => refTo('pods', 'unscheduled'),
    object => expect(at(listAt(object, 'spec', 'containers')[0], 'resources', 'requests', 'cpu')).toBe('20m'),
  ),
  testCase(
    { type: 'containers', containers: { main: { image: 'standalone:2' } } },
    () => refTo('pods', 'standalone'),
    object => expect(textAt(listAt(object, 'spec', 'containers')[0], 'image')).toBe('standalone:2'),
  ),
  testCase(
    { type: 'token', audiences: ['test'], seconds: 600, boundPod: '' },
    () => refTo('serviceaccounts', 'robot'),
    async (_object, run) => {
      const response = await harness.engine.handlers['writes.response']({ run: run.id, step: 0 }, signal)
      expect(textAt(response, 'status', 'token').split('.')).toHaveLength(3)
    },
  ),
  testCase(
    { type: 'approve', reason: 'Verified', message: '' },
    () => harness.ref('certificatesigningrequests', 'good'),
    object =>
      expect(listAt(object, 'status', 'conditions')).toMatchObject([
        { type: 'Approved', reason: 'Verified' },
      ]),
  ),
  testCase(
    { type: 'deny', reason: '', message: 'unknown' },
    () => harness.ref('certificatesigningrequests', 'bad'),
    object =>
      expect(listAt(object, 'status', 'conditions')).toMatchObject([
        { type: 'Denied', reason: 'GatehouseDeny', message: 'unknown' },
      ]),
  ),
  testCase(
    { type: 'bind', node: 'node-1' },
    () => refTo('pods', 'unscheduled'),
    object => expect(textAt(object, 'spec', 'nodeName')).toBe('node-1'),
  ),
  testCase(
    { type: 'suspend' },
    () => refTo('cronjobs.batch', 'nightly'),
    object => expect(at(object, 'spec', 'suspend')).toBe(true),
  ),
  testCase(
    { type: 'unsuspend' },
    () => refTo('cronjobs.batch', 'nightly'),
    object => expect(at(object, 'spec', 'suspend')).toBe(false),
  ),
  testCase(
    { type: 'trigger', jobName: 'manual-run' },
    () => refTo('cronjobs.batch', 'nightly'),
    async cronJob => {
      const job = await harness.get(refTo('jobs.batch', 'manual-run'))
      expect(job.metadata.annotations).toMatchObject({
        'cronjob.kubernetes.io/instantiate': 'manual',
        note: 'from-template',
      })
      expect(job.metadata.ownerReferences).toMatchObject([
        { kind: 'CronJob', uid: cronJob?.metadata.uid, controller: true },
      ])
    },
  ),
  testCase(
    { type: 'keys', set: { 'app.conf': new TextEncoder().encode('a: 1\r\n'), obsolete: null } },
    () => refTo('configmaps', 'settings'),
    object => {
      expect(at(object, 'data', 'app.conf')).toBe('a: 1\r\n')
      expect(at(object, 'data', 'obsolete')).toBeUndefined()
      expect(at(object, 'data', 'unchanged')).toBe('original value')
    },
  ),
  testCase(
    { type: 'evict', grace: 1 },
    () => refTo('pods', 'standalone'),
    async () => {
      await eventually(
        'the pod is gone',
        async () => (await harness.find(refTo('pods', 'standalone'))) === null,
      )
    },
  ),
  testCase(
    { type: 'delete', ...deleteOptions },
    () => refTo('secrets', 'spare'),
    object => expect(object).toBeNull(),
  ),
  testCase(
    {
      type: 'deleteCollection',
      namespace: ns,
      labelSelector: 'type=temp',
      fieldSelector: '',
      propagation: 'Background',
      grace: -1,
    },
    () => refTo('configmaps', 'temp-1'),
    async object => {
      expect(object).toBeNull()
      expect(await harness.find(refTo('configmaps', 'temp-2'))).toBeNull()
      expect(await harness.find(refTo('configmaps', 'settings'))).not.toBeNull()
    },
  ),
  testCase(
    { type: 'removeFinalizers', finalizers: ['test.dev/hold'] },
    () => refTo('configmaps', 'with-finalizers'),
    object => expect(object?.metadata.finalizers).toEqual(['test.dev/other']),
  ),
]

it('every operation has its planned effect on the server', async () => {
  const types = operationSchema.options.map(({ shape }) => shape.type.value)
  // These operations are tested in separate files.
  const untested = types.filter(
    type =>
      !['drain', 'retireVersion', 'reconcile', 'retry', 'refresh', 'sync'].includes(type) &&
      !cases.some(entry => entry.operation.type === type),
  )
  expect(untested).toEqual([])
  const failures: string[] = []
  for (const { operation, target, verify } of cases) {
    try {
      const run = await harness.execute(operation, target())
      const [step] = run.steps
      if (run.phase !== 'done' || step?.phase !== 'done') throw new Error(step?.error?.message ?? step?.phase)
      await verify(await harness.find(target()), run)
    } catch (error) {
      failures.push(
        `${operation.type} ${target().resource.resource}: ${error instanceof Error ? error.message : JSON.stringify(error)}`,
      )
    }
  }
  reportFigure('operations.named', `${cases.length - failures.length}/${cases.length}`, 'operations', 'all')
  expect(failures).toEqual([])
})

it.each<[string, () => Operation, () => ObjectRef, RegExp]>([
  [
    'scaling a DaemonSet',
    () => ({ type: 'scale', replicas: 2 }),
    () => refTo('daemonsets.apps', 'agent'),
    /one Pod on each eligible node/,
  ],
  [
    'restarting a Pod',
    () => ({ type: 'restart' }),
    () => refTo('pods', 'unscheduled'),
    /Only Deployments, StatefulSets and DaemonSets/,
  ],
  ['resuming a rollout that is not paused', () => ({ type: 'resume' }), webRef, /not paused/],
  [
    'rolling back to a missing revision',
    () => ({ type: 'rollBack', revision: 99 }),
    webRef,
    /Revision 99 of Deployment ops\/web was not found/,
  ],
  [
    'an invalid label value',
    () => ({ type: 'labels', changes: { team: 'has space' } }),
    webRef,
    /a valid label must be/,
  ],
  [
    'an invalid taint key',
    () => ({ type: 'taints', set: [{ key: 'a b', value: '', effect: 'NoSchedule' }], remove: [] }),
    () => nodeRef('node-1'),
    /name part must consist/,
  ],
  [
    'denying an approved CSR',
    () => ({ type: 'deny', reason: '', message: '' }),
    () => harness.ref('certificatesigningrequests', 'good'),
    /already approved/,
  ],
  [
    'binding a Pod that is already bound',
    () => ({ type: 'bind', node: 'node-2' }),
    () => refTo('pods', 'unscheduled'),
    /already bound to node node-1/,
  ],
  [
    'a token lifetime under ten minutes',
    () => ({ type: 'token', audiences: [], seconds: 60, boundPod: '' }),
    () => refTo('serviceaccounts', 'robot'),
    /between 600 seconds/,
  ],
  [
    'editing an immutable ConfigMap',
    () => ({ type: 'keys', set: { a: new Uint8Array([1]) } }),
    () => refTo('configmaps', 'frozen'),
    /is immutable/,
  ],
  [
    'an unknown container',
    () => ({ type: 'containers', containers: { missing: { image: 'x' } } }),
    webRef,
    /has no container missing\. Available containers: main/,
  ],
  [
    'removing a missing finalizer',
    () => ({ type: 'removeFinalizers', finalizers: ['test.dev/missing'] }),
    () => refTo('configmaps', 'with-finalizers'),
    /has no finalizer/,
  ],
])('rejects %s', async (_name, operation, target, pattern) => {
  await expect(harness.plan(operation(), target())).rejects.toMatchObject({
    body: { kind: 'invalid', message: expect.stringMatching(pattern) },
  })
})

it('fails with a conflict after a concurrent write and preserves that write', async () => {
  const ref = refTo('configmaps', 'raced')
  const plan = await harness.plan({ type: 'keys', set: { a: new TextEncoder().encode('mine') } }, ref)
  await harness.cluster.kubectl(['patch', 'configmap', 'raced', '-n', ns, '-p', '{"data":{"a":"theirs"}}'])
  const run = await (await harness.send(plan)).finished()
  expect(run.steps[0]).toMatchObject({ phase: 'failed', error: { kind: 'conflict' } })
  expect(at(await harness.get(ref), 'data', 'a')).toBe('theirs')
})

it('reports a conflict instead of overwriting a concurrent replica change', async () => {
  const plan = await harness.plan({ type: 'scale', replicas: 4 }, webRef())
  await harness.cluster.kubectl(['scale', 'deployment', 'web', '-n', ns, '--replicas', '1'])
  const run = await (await harness.send(plan)).finished()
  expect(run.steps[0]).toMatchObject({
    phase: 'failed',
    error: {
      kind: 'conflict',
      message: expect.stringMatching(
        /^Not applied: another client changed (?:the same field|spec\.replicas)/,
      ),
    },
  })
  expect(at(await harness.get(webRef()), 'spec', 'replicas')).toBe(1)
})

it.each(['configmaps', 'secrets'])('round-trips text and binary keys of %s byte for byte', async resource => {
  const ref = refTo(resource, 'bytes')
  const values: Readonly<Record<string, Uint8Array<ArrayBuffer>>> = {
    'store.p12': binaryValue,
    ...textValues,
  }
  expect((await harness.execute({ type: 'keys', set: { ...values } }, ref)).phase).toBe('done')
  const keys = await harness.engine.handlers['operations.keys']({ context: harness.context, ref }, signal)
  expect(keys.map(({ key, bytes, format }) => [key, bytes, format])).toEqual([
    ['bom', 4, 'text'],
    ['crlf', 5, 'text'],
    ['empty', 0, 'text'],
    ['nul', 3, 'text'],
    ['store.p12', binaryValue.length, 'binary'],
  ])
  for (const [key, value] of Object.entries(values)) {
    const storedValue = await harness.engine.handlers['operations.keyValue'](
      { context: harness.context, ref, key },
      signal,
    )
    expect([key, Buffer.from(storedValue).toString('hex')]).toEqual([key, Buffer.from(value).toString('hex')])
  }
  // Swap a binary and a text value. Each key must end up in only one of data and binaryData.
  await harness.execute({ type: 'keys', set: { 'store.p12': textValues.crlf, crlf: binaryValue } }, ref)
  const swapped = await harness.get(ref)
  const swappedValue = await harness.engine.handlers['operations.keyValue'](
    { context: harness.context, ref, key: 'crlf' },
    signal,
  )
  expect(Buffer.from(swappedValue)).toEqual(Buffer.from(binaryValue))
  if (resource === 'configmaps') {
    expect(at(swapped, 'data', 'store.p12')).toBe('a\r\nb\n')
    expect(at(swapped, 'binaryData', 'store.p12')).toBeUndefined()
    expect(at(swapped, 'data', 'crlf')).toBeUndefined()
  }
})

it.each<[string, () => Operation, () => ObjectRef, string]>([
  ['scaling', () => ({ type: 'scale', replicas: 2 }), webRef, 'spec'],
  ['cordoning', () => ({ type: 'cordon' }), () => nodeRef('node-2'), 'spec'],
  [
    'tainting',
    () => ({ type: 'taints', set: [{ key: 'undo', value: 'x', effect: 'NoSchedule' }], remove: [] }),
    () => nodeRef('node-1'),
    'spec',
  ],
  [
    'labeling',
    () => ({ type: 'labels', changes: { tier: null, added: 'x' } }),
    () => refTo('configmaps', 'settings'),
    'metadata',
  ],
  [
    'setting a binary key',
    () => ({ type: 'keys', set: { unchanged: binaryValue } }),
    () => refTo('configmaps', 'settings'),
    'data',
  ],
  ['suspending', () => ({ type: 'suspend' }), () => refTo('cronjobs.batch', 'nightly'), 'spec'],
])('undoes %s', async (_name, operation, target, field) => {
  const getField = (object: KubeObject): unknown =>
    field === 'metadata' ? object.metadata.labels : (object as Readonly<Record<string, unknown>>)[field]
  const before = getField(await harness.get(target()))
  const run = await harness.execute(operation(), target())
  expect(getField(await harness.get(target()))).not.toEqual(before)
  // A concurrent status update can cause a conflict, so retry with a new plan.
  await eventually('the undo succeeds', async () => {
    const plan = await harness.engine.handlers['writes.undo'](
      { entries: [run.steps[0]?.entryId ?? ''] },
      signal,
    )
    const undoRun = await (await harness.send(plan)).finished()
    const [step] = undoRun.steps
    if (step?.phase === 'failed' && step.error?.kind !== 'conflict') throw new Error(step.error?.message)
    return step?.phase === 'done'
  })
  // The node controller removes its taint shortly after a node is uncordoned.
  await expect.poll(async () => getField(await harness.get(target()))).toEqual(before)
})

it('lists revisions with their change cause and images, newest first', async () => {
  const revisions = await harness.engine.handlers['operations.revisions'](
    { context: harness.context, ref: webRef() },
    signal,
  )
  const numbers = revisions.map(({ revision }) => revision)
  expect(numbers).toEqual([...numbers].sort((a, b) => b - a))
  expect(revisions.filter(({ isCurrent }) => isCurrent)).toMatchObject([
    { images: ['shop:1'], changeCause: 'first' },
  ])
})

it('warns that an HPA will override the replica count', async () => {
  const { consequences } = await harness.plan({ type: 'scale', replicas: 9 }, webRef())
  expect(consequences.map(({ text }) => text)).toContain(
    'HorizontalPodAutoscaler web will scale the workload back down to at most 4 (maxReplicas).',
  )
})

defineEdgeCaseTests(() => harness)
