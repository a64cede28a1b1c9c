import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { encodeText } from '#shared/manifest/encoding.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { reportFigure } from './figures.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let app: RunningApp
let context: string
let folder: string

const ignoreOptions = { serverFields: true, defaults: true, paths: [] }
const ignoreRules = { ...ignoreOptions, paths: { configmaps: ['metadata.labels.noise'] } }
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const secrets = { group: '', version: 'v1', resource: 'secrets' }

const configMapYaml = (name: string, value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: shop}\ndata: {key: "${value}"}\n`
const secretYaml = (name: string, value: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}, namespace: shop}\nstringData: {same: "1", other: "${value}"}\n`

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  await cluster.apply('apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n')
  for (const name of ['same', 'changed']) await cluster.apply(configMapYaml(name, '1'))
  await cluster.apply(secretYaml('one', 'aaaa'))
  await cluster.kubectl(['apply', '-f', '-'], { input: configMapYaml('by-kubectl', '1') })
  context = (await app.openContext()).id
  folder = await mkdtemp(join(tmpdir(), 'compare-'))
})

afterAll(async () => {
  await app?.stop()
  if (folder !== undefined) await rm(folder, { recursive: true, force: true })
})

it('finds no differences within one context, and reports objects that exist in only one', async () => {
  const params = { after: context, resource: configMaps, namespaces: [], ignore: ignoreOptions }
  const selfComparison = app.client.open('compare.kind', { ...params, before: context })
  const selfResult = await selfComparison.until(({ phase }) => phase !== 'loading')
  selfComparison.close()
  const { stdout } = await cluster.kubectl(['get', 'configmaps', '-A', '-o', 'name'])
  expect(selfResult).toMatchObject({
    phase: 'done',
    counts: { same: stdout.trim().split('\n').length, different: 0, onlyBefore: 0, onlyAfter: 0 },
  })
  await app.client.call('contexts.open', { context: 'sample' })
  const sessions = app.client.open('contexts.sessions', {})
  await sessions.until(states =>
    states.some(session => session.context === 'sample' && session.phase === 'ready'),
  )
  sessions.close()
  const sampleComparison = app.client.open('compare.kind', { ...params, before: 'sample' })
  const result = await sampleComparison.until(({ phase }) => phase !== 'loading')
  sampleComparison.close()
  expect(result.rows).toContainEqual({
    namespace: 'shop',
    name: 'same',
    state: 'onlyAfter',
    changes: 0,
    fields: [],
  })
  expect(result.counts.onlyBefore).toBeGreaterThan(0)
})

it('masks Secrets from YAML and from the cluster alike, so equal values compare equal', async () => {
  const view = app.client.open('objects.watch', {
    context,
    ref: { resource: secrets, namespace: 'shop', name: 'one' },
  })
  const { object } = await view.until(state => state.object !== null)
  view.close()
  const maskSecretData = async (other: string) =>
    (
      await app.client.call('compare.maskSecret', {
        secret: { data: { same: 'MQ==' }, stringData: { other } },
      })
    ).data
  expect(await maskSecretData('aaaa')).toEqual(object?.data)
  expect(await maskSecretData('bbbb')).not.toEqual(object?.data)
})

it('compares a folder of manifests with the cluster by dry run, without writing', async () => {
  await mkdir(join(folder, 'deep'))
  await writeFile(
    join(folder, 'a.yaml'),
    `${configMapYaml('same', '1')}---\n${configMapYaml('changed', '2')}`,
  )
  await writeFile(
    join(folder, 'deep/b.yml'),
    encodeText(configMapYaml('absent', '1').replaceAll('\n', '\r\n'), { charset: 'utf-16le', hasBom: true }),
  )
  await writeFile(
    join(folder, 'deep/c.json'),
    '{"apiVersion":"v1","kind":"UnknownKind","metadata":{"name":"x"}}',
  )
  await writeFile(join(folder, 'deep/d.yaml'), secretYaml('one', 'cccc'))
  await writeFile(join(folder, 'broken.yaml'), 'kind: A\nopen: "quote')
  await writeFile(
    join(folder, 'c.yaml'),
    `%YAML 1.1\n---\n${configMapYaml('by-kubectl, labels: {noise: x}', '1')}`,
  )
  await writeFile(join(folder, 'README.md'), 'not a manifest')
  const drift = app.client.open('compare.drift', { context, path: folder, namespace: '', rules: ignoreRules })
  const result = await drift.until(({ phase }) => phase === 'done' || phase === 'failed')
  expect(result.error).toBeUndefined()
  const rows = result.rows.map(({ file, line, state, fields }) => ({ file, line, state, fields }))
  expect(rows).toHaveLength(7)
  // `unread` is a document that could not be parsed, and `refused` is one whose dry run failed.
  for (const row of [
    { file: 'a.yaml', line: 1, state: 'same', fields: [] },
    { file: 'a.yaml', line: 6, state: 'different', fields: ['data.key'] },
    { file: 'broken.yaml', line: 2, state: 'unread', fields: [] },
    { file: 'c.yaml', line: 3, state: 'same', fields: [] },
    { file: 'deep/b.yml', line: 1, state: 'missing', fields: [] },
    { file: 'deep/c.json', line: 1, state: 'refused', fields: [] },
    { file: 'deep/d.yaml', line: 1, state: 'different', fields: ['data.other'] },
  ])
    expect(rows).toContainEqual(row)
  reportFigure('compare.drift', `${rows.length}/7`, 'documents', 'all')

  const { id } = result
  const { text: csv } = await app.client.call('compare.exportDrift', { id, format: 'csv' })
  expect(csv).toContain('a.yaml,6,ConfigMap,shop,changed,different,1,data.key,')
  const { text: patch } = await app.client.call('compare.exportDrift', { id, format: 'patch' })
  expect(patch).toMatch(/^-.*key: "?1"?$/m)
  expect(patch).toMatch(/^\+.*key: "?2"?$/m)
  expect(patch).toMatch(/^@@ -0,0 /m)
  expect(patch).toMatch(/^# broken.yaml:2:\d+: /m)
  expect(patch + csv).not.toContain(Buffer.from('cccc').toString('base64'))
  drift.close()
  await expect(app.client.call('compare.exportDrift', { id, format: 'csv' })).rejects.toMatchObject({
    body: { kind: 'gone' },
  })
  const { stdout } = await cluster.kubectl(['get', 'configmaps', '-n', 'shop', '-o', 'name'])
  expect(stdout).not.toContain('absent')
})

it('reports a missing path', async () => {
  const drift = app.client.open('compare.drift', {
    context,
    path: join(folder, 'missing'),
    namespace: '',
    rules: ignoreRules,
  })
  const result = await drift.until(({ phase }) => phase === 'failed')
  expect(result.error).toMatchObject({ kind: 'badConfig', reason: 'ENOENT' })
  drift.close()
})

it('detects a difference that follows many large objects', async () => {
  const path = join(folder, 'large.yaml')
  const largeManifests = Array.from({ length: 60 }, (_, index) =>
    configMapYaml(`large-${index}`, 'x'.repeat(70_000)),
  )
  await writeFile(path, [...largeManifests, configMapYaml('changed', '2')].join('---\n'))
  const drift = app.client.open('compare.drift', { context, path, namespace: '', rules: ignoreRules })
  const { counts } = await drift.until(({ phase }) => phase === 'done' || phase === 'failed')
  expect(counts).toMatchObject({ missing: 60, different: 1 })
  drift.close()
})

it.each([
  ['merge-patch+json', '{"type":1}', /cannot unmarshal number/],
  ['json-patch+json', '[{"op":"add","path":"/data/b","value":"!"}]', /illegal base64/],
  ['strategic-merge-patch+json', '{"type":1,"stringData":{"b":"hunter2"}}', /cannot convert/],
  [
    'apply-patch+yaml',
    '{apiVersion: v1, kind: Secret, stringData: {b: [hunter2]}}',
    /stringData.b: expected string/,
  ],
])(
  'explains a rejected Secret patch without leaking values (%s)',
  async (patchType, body, expectedMessage) => {
    const { error } = await app.client.call('explorer.call', {
      context,
      body,
      accept: '',
      contentType: `application/${patchType}`,
      reveal: false,
      operation: 'PATCH /api/v1/namespaces/{namespace}/secrets/{name}',
      values: Object.entries({ namespace: 'shop', name: 'one', dryRun: 'All', fieldManager: 'test' }),
    })
    expect(error?.message).toMatch(expectedMessage)
    expect(JSON.stringify(error)).not.toMatch(/hunter2|YWFhYQ/)
  },
)
