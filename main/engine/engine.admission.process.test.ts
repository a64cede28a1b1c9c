import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { AuditView, StreamSource, TraceQuery, TraceView } from '#shared/ipc/index.ts'
import { getEngineGaps } from '#shared/policy/audit/export.ts'
import { createEngine, type Engine } from './engine.ts'

let folder: string
let engine: Engine
const context = sampleEntry.id
const signal = new AbortController().signal

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'engine-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: folder } })
  await engine.contexts.open(context)
})
afterAll(async () => {
  await engine.close()
  rmSync(folder, { recursive: true, force: true })
})

const podYaml = (extraYaml = '') =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: x\n  namespace: shop\nspec:\n  containers:\n  - name: a\n    image: nginx\n${extraYaml}`

const traceQuery = (overrides: Partial<TraceQuery> = {}): TraceQuery => ({
  operation: 'CREATE',
  resource: { group: '', version: 'v1', resource: 'pods' },
  subresource: '',
  namespace: '',
  name: '',
  object: { type: 'text', text: podYaml() },
  user: null,
  assumeWebhooks: 'unknown',
  ...overrides,
})

/** Opens a stream, waits for a value that matches `predicate`, then closes the stream. */
async function waitForValue<Value>(
  open: (notify: () => void) => StreamSource<never, Value>,
  predicate: (value: Value) => boolean,
): Promise<Value> {
  let check: () => void = () => undefined
  const stream = open(() => check())
  try {
    return await new Promise<Value>((resolve, reject) => {
      check = () => {
        try {
          const value = stream.nextValue()
          if (value !== undefined && predicate(value)) resolve(value)
        } catch (error) {
          reject(error)
        }
      }
      check()
    })
  } finally {
    stream.close()
  }
}

const isTraceDone = ({ state }: TraceView): boolean => state !== 'loading'
const runTrace = (overrides: Partial<TraceQuery> = {}, contextId = context): Promise<TraceView> =>
  waitForValue(
    notify =>
      engine.handlers['admission.trace'](
        { context: contextId, query: traceQuery(overrides) },
        notify,
      ) as StreamSource<never, TraceView>,
    isTraceDone,
  )

test('emits a trace once its dependencies have loaded, then releases its watches', async () => {
  const openCountBefore = engine.watches.openCount
  const view = await runTrace()
  if (view.state !== 'traced') throw new Error(JSON.stringify(view))
  expect(view.trace.dependencies).toEqual([])
  expect(view.matched.webhooks).toBeGreaterThan(0)
  expect(view.trace.steps.map(({ phase }) => phase)).toContain('validatingPolicy')
  expect(engine.watches.openCount).toBe(openCountBefore)
})

test.each(['CREATE', 'UPDATE', 'DELETE'] as const)(
  'traces a %s request the same way for large and small objects',
  async operation => {
    const resource = { group: '', version: 'v1', resource: 'configmaps' }
    const configMapYaml = (value: string) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: new-config\n  namespace: shop\n  labels: {app: x}\ndata:\n  a: ${value}\n`
    const request = (value: string): Partial<TraceQuery> => ({
      resource,
      operation,
      object: { type: 'text', text: configMapYaml(value) },
      // The object does not exist in the cluster, so supply the old version.
      ...(operation === 'CREATE'
        ? {}
        : { old: configMapYaml(operation === 'UPDATE' ? `${value}-before` : value) }),
    })
    const [small, large] = [await runTrace(request('b')), await runTrace(request('b'.repeat(200_000)))]
    if (small.state !== 'traced' || large.state !== 'traced')
      throw new Error(JSON.stringify([small.state, large]).slice(0, 500))
    const summarize = ({ trace: { verdict, steps } }: typeof small) => [
      verdict,
      steps.map(({ phase, name, outcome }) => [phase, name, outcome]),
    ]
    expect(summarize(large)).toEqual(summarize(small))
    if (operation === 'DELETE') return
    // Large objects are sent separately, as JSON text.
    expect(large.trace.objects).toEqual([])
    const objects = JSON.parse(large.objectsJson ?? '') as unknown[]
    expect(objects).toHaveLength(small.trace.objects.length)
    expect(objects.at(-1)).toMatchObject({
      metadata: { name: 'new-config', namespace: 'shop', labels: { app: 'x' } },
      data: { a: 'b'.repeat(200_000) },
    })
  },
)

test.each([
  ['malformed YAML', { object: { type: 'text', text: 'a: [\n' } }, { line: 1 }],
  ['a duplicate key', { object: { type: 'text', text: 'kind: A\nkind: B\n' } }, { line: 2, column: 1 }],
  ['two objects', { object: { type: 'text', text: `${podYaml()}---\n${podYaml()}` } }, { line: 11 }],
  ['another kind', { object: { type: 'text', text: 'apiVersion: v1\nkind: Service\n' } }, { line: 1 }],
  [
    'another namespace',
    { namespace: 'payments' },
    { line: 1, error: { message: expect.stringContaining('does not match') } },
  ],
  [
    'a kind that is not served',
    { resource: { group: 'example.com', version: 'v1', resource: 'things' } },
    { error: { kind: 'gone' } },
  ],
  ['an unknown subresource', { subresource: 'nonexistent' }, { error: { kind: 'gone' } }],
  [
    'an update of a missing object',
    { operation: 'UPDATE' },
    { error: { kind: 'gone', message: 'pods "x" not found' } },
  ],
  [
    'a deletion of a missing object',
    { operation: 'DELETE' },
    { error: { kind: 'gone', message: 'pods "x" not found' } },
  ],
  [
    'a deletion without a name',
    { operation: 'DELETE', object: { type: 'stored' } },
    { error: { message: expect.stringContaining('Specify the name') } },
  ],
] as const)('rejects an invalid request: %s', async (_name, overrides, expected) => {
  expect(await runTrace(overrides as Partial<TraceQuery>)).toMatchObject({ state: 'invalid', ...expected })
})

test('traces an update, deletion and scale of a stored object', async () => {
  const deployments = { group: 'apps', version: 'v1', resource: 'deployments' }
  const request = {
    resource: deployments,
    namespace: 'shop',
    name: 'cart',
    object: { type: 'stored' },
  } as const
  const updated = await runTrace({ ...request, operation: 'UPDATE' })
  expect(updated).toMatchObject({
    state: 'traced',
    trace: { objects: expect.arrayContaining([expect.objectContaining({ kind: 'Deployment' })]) },
  })
  const deleted = await runTrace({ ...request, operation: 'DELETE' })
  expect(deleted).toMatchObject({ state: 'traced', trace: { objects: [null] } })
  const scaled = await runTrace({ ...request, operation: 'UPDATE', subresource: 'scale' })
  expect(scaled).toMatchObject({
    state: 'traced',
    trace: { objects: expect.arrayContaining([expect.objectContaining({ kind: 'Scale' })]) },
  })
})

test('traces a kind without an object, and does not report it as admitted', async () => {
  const view = await runTrace({ object: { type: 'unknown' }, namespace: 'shop' })
  expect(view).toMatchObject({
    state: 'traced',
    trace: { verdict: expect.stringMatching(/unknown|denied|incomplete/) },
  })
})

test('traces a request as another user', async () => {
  const view = await runTrace({ user: { username: 'alice', groups: ['readers'] } })
  expect(JSON.stringify(view)).toContain('alice')
})

test('masks Secret values', async () => {
  const value = Buffer.from('encoded-password').toString('base64')
  const text = `apiVersion: v1\nkind: Secret\nmetadata: {name: s, namespace: shop}\ndata: {key: ${value}}\nstringData: {plain: plain-password}\n`
  const view = await runTrace({
    resource: { group: '', version: 'v1', resource: 'secrets' },
    object: { type: 'text', text },
  })
  expect(view.state).toBe('traced')
  const serialized = JSON.stringify(view)
  expect(serialized).not.toMatch(/encoded-password|plain-password/)
  expect(serialized).not.toContain(value)
  expect(serialized).toContain('fingerprint')
})

test('traces against a snapshot but rejects a dry run', async () => {
  const file = join(folder, 'snapshot.yaml')
  writeFileSync(file, podYaml())
  const snapshot = await engine.snapshots.add([file], { persist: false })
  await engine.contexts.open(snapshot)
  const view = await runTrace({}, snapshot)
  if (view.state !== 'traced') throw new Error(JSON.stringify(view))
  expect(view.trace.verdict).toMatch(/unknown|incomplete/)
  expect(view.trace.gaps.length).toBeGreaterThan(0)
  expect(view.trace.assumptions.join(' ')).toContain('A snapshot has no current user')
  const dryRun = engine.handlers['admission.dryRun']({ context: snapshot, query: traceQuery() }, signal)
  await expect(dryRun).rejects.toSatisfy(error => isAppError(error) && error.body.reason === 'NoDryRun')
})

const isAuditDone = ({ state }: AuditView): boolean => state !== 'loading' && state !== 'running'

function openAudit(overrides: object, notify: () => void): StreamSource<never, AuditView> {
  return engine.handlers['admission.audit']({ context, ...overrides }, notify) as StreamSource<
    never,
    AuditView
  >
}

test('audits the cluster, exports the findings and releases its resources', async () => {
  const openCountBefore = engine.watches.openCount
  let close: () => void = () => undefined
  const view = await waitForValue(notify => {
    const stream = openAudit({}, notify)
    // Keep the stream open, because closing it discards the results that the export needs.
    close = () => stream.close()
    return { ...stream, close: () => undefined }
  }, isAuditDone)
  expect(view.error).toBeUndefined()
  expect(view).toMatchObject({ state: 'done' })
  expect(view.totals.objects).toBeGreaterThan(0)
  expect(view.done).toBe(view.total)
  expect(view.groups.length).toBeGreaterThan(0)
  const { text } = await engine.handlers['admission.exportAudit']({ run: view.runId, format: 'csv' }, signal)
  // Exclude the header and the empty string after the final line break.
  expect(text.split('\r\n').length - 2).toBe(
    view.totals.findings + (view.engines?.totals.findings ?? 0) + getEngineGaps(view.engines).length,
  )
  close()
  expect(engine.watches.openCount).toBe(openCountBefore)
  await expect(
    engine.handlers['admission.exportAudit']({ run: view.runId, format: 'csv' }, signal),
  ).rejects.toThrow(/no longer available/)
})

test('reports the effect of a draft policy, and the error position for an invalid draft', async () => {
  const draft = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: max-replicas}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}
  validations:
  - {expression: object.spec.replicas < 1, message: too many}
`
  const view = await waitForValue(notify => openAudit({ draft, namespaces: ['shop'] }, notify), isAuditDone)
  expect(view).toMatchObject({
    state: 'done',
    groups: [{ policy: 'max-replicas', change: 'new', message: 'too many' }],
  })
  expect(view.assumptions.join(' ')).toContain('Policy max-replicas has no binding')
  const invalid = await waitForValue(notify => openAudit({ draft: 'a: 1\na: 2\n' }, notify), isAuditDone)
  expect(invalid).toMatchObject({ state: 'invalid', line: 2, error: { kind: 'invalid' } })
})

test('evaluates playground input against a request', async () => {
  const evaluate = (input: { type: 'expression' | 'policy'; text: string }) =>
    engine.handlers['admission.evaluate']({ context, input, query: traceQuery() }, signal)
  expect(await evaluate({ type: 'expression', text: 'object.spec.containers.size() > 1' })).toMatchObject({
    state: 'evaluated',
    expressions: [{ result: { text: 'false' }, explanation: expect.stringContaining('(1)') }],
  })
  const policy = `kind: ValidatingAdmissionPolicy
apiVersion: admissionregistration.k8s.io/v1
metadata: {name: p}
spec:
  variables: [{name: containerCount, expression: object.spec.containers.size()}]
  validations: [{expression: variables.containerCount > 1, messageExpression: "'has ' + string(variables.containerCount)"}]
`
  expect(await evaluate({ type: 'policy', text: policy })).toMatchObject({
    expressions: [
      { field: 'spec.variables[0].expression', result: { text: '1' } },
      { field: 'spec.validations[0].expression', result: { text: 'false' } },
      { field: 'spec.validations[0].messageExpression', result: { text: '"has 1"' } },
    ],
  })
  expect(await evaluate({ type: 'policy', text: podYaml() })).toMatchObject({
    state: 'invalid',
    part: 'input',
    line: 1,
  })
})
