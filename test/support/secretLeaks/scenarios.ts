/** Each scenario reads the planted objects through some calls and streams. */

import type { TraceQuery } from '#shared/ipc/index.ts'
import { type ObjectRef, parseApiVersion } from '#shared/kube/index.ts'
import { toManifest } from '../upgradeObjects.ts'
import { changedManifest, createSecret, mark } from './planted.ts'
import type { Recorder } from './recorder.ts'

export interface Setup {
  readonly app: Recorder
  readonly context: string
  /** A snapshot of `changedManifest`. */
  readonly reference: string
  /** The path of `changedManifest`. */
  readonly manifest: string
  /** Everything in this folder is searched. */
  readonly folder: string
}

const name = 'planted'
const namespace = 'shop'

function toRef(apiVersion: string, resource: string): ObjectRef {
  return { resource: { ...parseApiVersion(apiVersion), resource }, namespace, name }
}

const secret = toRef('v1', 'secrets')
const policy = { ...toRef('kyverno.io/v1', 'clusterpolicies'), namespace: '' }
const refs = [
  secret,
  policy,
  toRef('v1', 'events'),
  toRef('kustomize.toolkit.fluxcd.io/v1', 'kustomizations'),
  toRef('wgpolicyk8s.io/v1alpha2', 'policyreports'),
]

async function readObjects({ app, context }: Setup): Promise<void> {
  for (const ref of refs) {
    const { resource } = ref
    const { revisions } = await app.read('objects.watch', { context, ref })
    await app.call('objects.revision', { context, ref, id: revisions[0]?.id ?? '' })
    const table = {
      sources: [{ context, resource, namespaces: [] }],
      labelSelector: '',
      fieldSelector: '',
      filter: name,
      sort: { column: 'Name', descending: false },
    }
    await app.read('tables.view', { ...table, window: { start: 0, count: 50 } })
    await app.call('tables.copy', { ...table, format: 'csv', keys: [] })
    await app.call('tables.labels', { context, resource })
    await app.read('tables.yaml', { objects: [{ context, ref }] })
    await app.call('operations.deletionPreview', { context, targets: [ref], propagation: 'Background' })
    await app.call('operations.plan', {
      context,
      targets: [ref],
      operation: { type: 'delete', propagation: 'Background', grace: -1, preconditions: 'uid' },
    })
  }
  await app.call('operations.keys', { context, ref: secret })
  const responsibleObject = { kind: 'Secret', namespace, name, ref: secret }
  const scope = { responsibleObject, chain: [], affected: [], affectedCount: 0, namespaces: null }
  await app.call('fixes.advise', {
    context,
    problem: { ...scope, id: 'key', code: 'key', detail: '', since: 0, finding: '', blocksRequests: false },
  })
  await app.call('fixes.commit', {
    context,
    ref: secret,
    operations: [{ op: 'copy', from: '/data', path: '/copy' }],
  })
  await app.call('overview.tlsSecrets', { context })
  await app.read('search.objects', { context, text: name, limit: 50, namespaces: [], kind: null })
}

async function readReleases({ app, context }: Setup): Promise<void> {
  const before = { ...secret, name: 'sh.helm.release.v1.planted.v1' }
  const storage = { ...secret, name: 'sh.helm.release.v1.planted.v2' }
  await app.read('helm.releases', { context }, /bad port/)
  await app.read('helm.history', { context, namespace, name }, /bad port/)
  await app.read('helm.resources', { context, storage, reveal: false }, /drifted.*drifted/)
  await app.call('helm.content', { context, storage, reveal: false })
  await app.call('helm.diff', { context, before, after: storage, reveal: false })
}

async function traceAndAudit({ app, context, folder }: Setup): Promise<void> {
  for (const ref of [secret, policy]) {
    const query: TraceQuery = {
      ...ref,
      operation: 'UPDATE',
      subresource: '',
      object: { type: 'stored' },
      user: null,
      assumeWebhooks: 'allow',
    }
    await app.read('admission.trace', { context, query }, /"traced"/)
    await app.call('admission.dryRun', { context, query })
    await app.call('admission.callWebhooks', { context, query, webhooks: [] })
    await app.call('admission.evaluate', { context, query, input: { type: 'expression', text: 'object' } })
    await app.call('admission.saveTest', { context, query, folder })
  }
  const { runId: run } = await app.read('admission.audit', { context }, /"state":"done"/)
  for (const format of ['csv', 'json', 'sarif'] as const) {
    await app.call('admission.exportAudit', { run, format })
    await app.call('admission.saveAudit', { run, format, folder })
  }
  const { id } = await app.read(
    'violations.view',
    { context, query: { start: 0, count: 100, text: name } },
    /bad port/,
  )
  await app.call('violations.export', { id })
  await app.call('violations.save', { id, folder })
}

async function compareClusters({ app, context, reference, manifest, folder }: Setup): Promise<void> {
  const contexts = [reference, context]
  const { items } = await app.read(
    'drift.matrix',
    { contexts, includeSame: false, include: ['applications', 'roles'] },
    /^(?=.*different password).*"isLoading":false/,
  )
  for (const { id } of items.filter(({ object }) => object.name === name))
    await app.read('drift.sides', { reference, context, item: id })
  for (const format of ['csv', 'markdown'] as const) await app.call('drift.export', { contexts, format })
  await app.read('report.build', { contexts, format: 'html' }, /different password/)
  const ignore = { serverFields: true, defaults: true, paths: [] }
  for (const { resource } of [secret, policy])
    await app.read('compare.kind', { before: reference, after: context, resource, namespaces: [], ignore })
  await app.call('compare.maskSecret', { secret: createSecret('input') })
  const { id, rows } = await app.read(
    'compare.drift',
    { context, path: manifest, namespace, rules: { ...ignore, paths: {} } },
    /"phase":"done"/,
  )
  for (const { index } of rows) await app.call('compare.driftRow', { id, index })
  for (const format of ['csv', 'json', 'patch'] as const) {
    await app.call('compare.exportDrift', { id, format })
    await app.call('compare.saveDrift', { id, format, folder })
  }
}

async function explore({ app, context }: Setup): Promise<void> {
  const call = {
    context,
    accept: 'application/json',
    contentType: 'application/json',
    body: '',
    reveal: false,
  }
  for (const path of ['/api/v1/secrets', '/api/v1/events', '/apis/kyverno.io/v1/clusterpolicies']) {
    const operation = `GET ${path}`
    for (const accept of ['application/json', 'application/yaml'])
      await app.call('explorer.call', { ...call, accept, operation, values: [] })
    await app.read('explorer.stream', {
      ...call,
      operation,
      values: [
        ['watch', 'true'],
        ['fieldSelector', `metadata.name=${name}`],
      ],
    })
  }
  const values: [string, string][] = [['namespace', namespace]]
  const create = {
    ...call,
    operation: 'POST /api/v1/namespaces/{namespace}/secrets',
    values,
    body: JSON.stringify(createSecret('input')),
  }
  await app.call('explorer.preview', create)
  await app.call('explorer.plan', create)
}

async function enforce({ app, context }: Setup): Promise<void> {
  const target = { context, policy: { kind: 'ClusterPolicy', namespace: '', name } }
  const change = { type: 'setAction', action: 'Deny' } as const
  await app.call('rollout.readiness', target)
  await app.call('rollout.check', { ...target, change })
  await app.call('rollout.commits', { ...target, change })
  await app.call('rollout.plan', { ...target, change })
}

/** A snapshot has no dry run, so the planned Secret is computed locally. */
async function forecastOnSnapshot({ app, reference }: Setup): Promise<void> {
  const plan = await app.call('writes.plan', {
    context: reference,
    text: toManifest(createSecret('planned'), {
      ...createSecret('invalid'),
      data: { password: mark('invalid') },
    }),
    namespace,
    draft: null,
    method: { type: 'apply', manager: 'gatehouse', force: true },
    fieldValidation: 'Strict',
    leave: [],
  })
  await app.read('impact.ofPlan', { plan: plan.id, steps: [0, 1] }, /"state":"(done|none)"/)
}

async function writeAndUndo({ app, context }: Setup): Promise<void> {
  const timeline = { context, durationMs: 3_600_000, namespace: '' }
  await app.read('timeline.changes', timeline, /"isLoading":false/)
  await app.call('writes.planPatch', {
    context,
    ref: secret,
    kind: 'Secret',
    patch: JSON.stringify([{ op: 'add', path: '/data', value: createSecret('patch').data }]),
  })
  const text = changedManifest.replace('"validate"', '"renamed"')
  const plan = await app.call('writes.plan', {
    context,
    text,
    namespace,
    draft: null,
    method: { type: 'apply', manager: 'gatehouse', force: true },
    fieldValidation: 'Strict',
    leave: [],
  })
  await app.read('impact.ofPlan', { plan: plan.id, steps: [0, 1] }, /"state":"(done|none)"/)
  const { run } = await app.call('writes.send', { plan: plan.id, typed: '' })
  await app.read('writes.run', { id: run }, /^(?!.*"phase":"running")/)
  await app.read('writes.runs', {}, /"id"/)
  const { entries } = await app.call('writes.history', { search: '', context, from: 0, count: 10 })
  await app.call('writes.undo', { entries: entries.filter(({ canUndo }) => canUndo).map(({ id }) => id) })
  const { changes } = await app.read('timeline.changes', timeline, /renamed/)
  await app.call('timeline.versions', {
    context,
    ids: changes.flatMap(({ versions }) => versions ?? []),
  })
}

async function readDiagnostics({ app }: Setup): Promise<void> {
  await app.read('diagnostics.log', {}, /./)
  await app.read('diagnostics.timings', { context: null }, /./)
  const { id, files } = await app.call('diagnostics.prepareBundle', { hideNames: false })
  for (const file of files) await app.call('diagnostics.bundleFile', { id, name: file.name })
}

/** Order matters: the last two change the planted objects, and read the log. */
export const scenarios: readonly ((setup: Setup) => Promise<void>)[] = [
  readObjects,
  readReleases,
  traceAndAudit,
  compareClusters,
  explore,
  enforce,
  forecastOnSnapshot,
  writeAndUndo,
  readDiagnostics,
]
