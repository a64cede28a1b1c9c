import { execFileSync } from 'node:child_process'
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createYamlDocument } from '#renderer/features/resources/object/yaml/document.ts'
import { type KubeObject, parseJsonExact } from '#shared/kube/index.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { expandLists } from '#shared/manifest/lists.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { createObjectDiff } from '#shared/policy/findings/change.ts'
import { ensureBinary } from '../../cluster/harness/binary.ts'
import type { Cluster } from '../../cluster/harness/index.ts'
import type { CliOptions } from '../../support/cli.ts'
import { findTool } from '../../support/tools.ts'
import { warmCli } from '../../support/warmCli.ts'
import { SeededRandom } from '../patchRandom.ts'
import { type RunningApp, startWithCluster } from '../runningApp.ts'
import { trickyString } from './variations.ts'

const runCli = warmCli()
let cluster: Cluster
let app: RunningApp
let folder: string

const pathTo = (name: string): string => join(folder, name)
const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`

async function writeFixture(name: string, content: string | Uint8Array, mode = 0o644): Promise<void> {
  await mkdir(dirname(pathTo(name)), { recursive: true })
  await writeFile(pathTo(name), content, { mode })
}

const gatehouse = (command: string, options: Partial<CliOptions> = {}) =>
  runCli(command.split(' '), {
    home: folder,
    cwd: folder,
    ...options,
    env: { KUBECONFIG: cluster.kubeconfig, ...options.env },
  })

const kubectlDryRun = (args: readonly string[], input = '') =>
  cluster.kubectl(['create', '--dry-run=server', '-o', 'json', ...args], { input })

/** The fields that come from the manifest rather than from the server. */
function contentOf({ data, metadata: { name, namespace, labels, annotations } }: KubeObject) {
  return { name, namespace, labels, annotations, data }
}

async function readWithKubectl(args: readonly string[], input = '') {
  const { code, stdout, stderr } = await kubectlDryRun(args, input)
  expect(code, stderr).toBe(0)
  return stdout.split(/^(?=\{)/m).map(json => contentOf(JSON.parse(json)))
}

async function traceObjects(args: string, options: Partial<CliOptions> = {}) {
  const { code, stdout, stderr } = await gatehouse(`trace -o json ${args}`, options)
  expect(code, stderr).toBe(0)
  const result = JSON.parse(stdout)
  return (result.traces ?? [result]).map(({ object }: { object: KubeObject }) => contentOf(object))
}

/** The YAML of the objects that a diff would create. */
const addedYaml = (diff: string): string =>
  diff.replace(/^--- .*\n\+\+\+ .*\n@@.*/gm, '---').replace(/^\+/gm, '')
const parseObjects = (yaml: string) => expandLists(parseManifest(yaml).documents).map(({ object }) => object)

beforeAll(async () => {
  ;({ cluster, app } = await startWithCluster({ nodes: 0 }))
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-input-'))
  await cp(join(import.meta.dirname, '../../cases/input'), folder, { recursive: true })
  await cluster.apply(
    'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}',
  )
  await cluster.apply('apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default, namespace: shop}')
  await cluster.apply(await readFile(pathTo('web.yaml'), 'utf8'))
  await writeFixture('shop.config', (await cluster.kubectl(['config', 'view', '--flatten'])).stdout)
  await cluster.kubectl([
    '--kubeconfig',
    pathTo('shop.config'),
    'config',
    'set-context',
    '--current',
    '--namespace=shop',
  ])
})

afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
  if (folder !== undefined) await rm(folder, { recursive: true, force: true })
})

describe('manifest input', () => {
  it('parses the same objects as kubectl in trace, diff and snapshots', async () => {
    const files = [
      'merge-last.yaml',
      'empty-value.yaml',
      'stream.json',
      'lines.json',
      'wrapped-text.yaml',
      'wrapped-list.yaml',
      'aliases.yaml',
      'typed-list.json',
      'quoted-lines.yaml',
    ]
    // The cases reuse object names, so each gets a suffix.
    for (const file of files) {
      const text = await readFile(pathTo(file), 'utf8')
      await writeFixture(`all/${file}`, text.replace(/\bname"?: ?"?\w+/g, `$&-${file}`))
    }
    const windowsManifest = (name: string): string =>
      `\ufeff${configMap(name)}data:\n  a: |\n    Grüße\n`.replaceAll('\n', '\r\n')
    await writeFixture('all/utf16.yaml', Buffer.from(windowsManifest('utf16'), 'utf16le'))
    await writeFixture('all/bom.yml', windowsManifest('bom'))
    await writeFixture(
      'all/merge-first.yaml',
      `---\n---\n${configMap('first')}immutable: yes\ndata: {<<: {a: b}, a: c, on: !!binary aGk=}\n---\n`,
    )
    const expected = await readWithKubectl(['-f', pathTo('all')])
    expect(expected.length).toBeGreaterThan(files.length + 3)
    expect(await traceObjects('-f all')).toEqual(expected)
    expect(parseObjects(addedYaml((await gatehouse('diff -f all')).stdout)).map(contentOf)).toEqual(expected)
    const snapshot = await gatehouse('get cm -A -o json --snapshot all')
    expect(new Set(JSON.parse(snapshot.stdout).items.map(contentOf))).toEqual(new Set(expected))
  })

  it('reads every -f in trace and audit', async () => {
    expect((await kubectlDryRun(['-f', pathTo('refused.yaml'), '-f', pathTo('b.yaml')])).code).toBe(1)
    const trace = await gatehouse(
      'trace -f refused.yaml -f b.yaml -o json --as admin --as-group system:masters',
    )
    expect([trace.code, JSON.parse(trace.stdout).traces]).toMatchObject([
      1,
      [{ verdict: 'denied' }, { verdict: 'allowed' }],
    ])
    await cp(pathTo('policy.yaml'), pathTo('policies/nested/policy.yaml'))
    const audit = await gatehouse('audit -R -f policies -f lenient-policy.yaml --fail-on error')
    expect(audit).toMatchObject({ code: 1, stdout: expect.stringContaining('2 policies, 1 finding') })
  })

  it('reads folders, -R, globs, path lists and standard input in the same order as kubectl', async () => {
    for (const [index, name] of ['tree/a.yaml', 'tree/a/b.yaml', 'tree/z.yml'].entries())
      await writeFixture(name, configMap(`tree-${index}`))
    const input = configMap('piped')
    for (const args of [
      ['-f', pathTo('tree'), '-f', `${pathTo('folder')},${pathTo('tree/a/*.yaml')}`],
      ['-R', '-f', pathTo('tree'), '-f', '-'],
    ])
      expect(await traceObjects(args.join(' '), { input })).toEqual(await readWithKubectl(args, input))
    await writeFixture('tree/.hidden/a.yaml', input)
    expect((await gatehouse('diff -R -f tree -f b.yaml')).stderr).toContain('Skipped the hidden folder')
  })

  it("uses the context's namespace, also from a UTF-16 kubeconfig", async () => {
    expect(
      (await kubectlDryRun(['--kubeconfig', pathTo('shop.config'), '-f', pathTo('pod.yaml')])).stderr,
    ).toContain('PodSecurity')
    await writeFixture(
      'utf16.config',
      Buffer.from(`\ufeff${await readFile(pathTo('shop.config'), 'utf8')}`, 'utf16le'),
    )
    const { code, stdout } = await gatehouse(
      'trace -f pod.yaml -f b.yaml --dry-run=server -o json --kubeconfig utf16.config',
    )
    expect([code, JSON.parse(stdout).traces]).toMatchObject([
      1,
      [
        {
          request: { namespace: 'shop' },
          check: { message: expect.stringContaining('PodSecurity'), differences: [] },
        },
        { request: { namespace: 'default' }, verdict: 'allowed' },
      ],
    ])
  })

  it('rejects a namespace that contradicts -n and writes nothing', async () => {
    expect((await kubectlDryRun(['-f', pathTo('b.yaml'), '-n', 'shop'])).stderr).toContain('does not match')
    for (const command of ['trace', 'diff', 'apply --yes --context test-cluster']) {
      const result = await gatehouse(`${command} -f - -f b.yaml -n shop`, { input: configMap('b') })
      expect(result).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(/b\.yaml:.*does not match -n shop/),
      })
    }
    expect(
      await cluster.kubectl(['get', 'cm', '-A', '--field-selector=metadata.name=b', '-o', 'name']),
    ).toMatchObject({ code: 0, stdout: '' })
  })

  it('builds -k with kubectl, and reports a failed build or a missing tool', async () => {
    await writeFixture('bin/kubectl', `#!/bin/sh\nexec '${await ensureBinary()}' kubectl "$@"\n`, 0o755)
    const env = { PATH: pathTo('bin') }
    expect(await traceObjects('-k overlay', { env })).toEqual(
      await readWithKubectl(['-k', pathTo('overlay')]),
    )
    expect(await gatehouse('diff -k folder', { env })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('unable to find'),
    })
    expect((await gatehouse('audit -k overlay', { env: { PATH: folder } })).stderr).toContain(
      'neither is in PATH',
    )
  })

  it('reads the output of kustomize and helm', async ({ skip }) => {
    const [kustomize, helm] = [findTool('kustomize'), findTool('helm')]
    if (kustomize === undefined || helm === undefined) return skip('kustomize or helm is not installed')
    expect(await gatehouse('diff -k overlay')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('name: prod-a'),
    })
    const input = execFileSync(helm, ['template', pathTo('chart')], { encoding: 'utf8' })
    expect(await traceObjects('-f -', { input })).toEqual(await readWithKubectl(['-f', '-'], input))
  })

  it('reports the same parse error in trace, diff and snapshots', async () => {
    await writeFixture('fence.yaml', `\`\`\`yaml\n${configMap('a')}\`\`\`\n`)
    await writeFixture('space.yaml', configMap('a').replace(' ', '\u00a0'))
    const expectedErrors = {
      'cp1252.yaml': 'not valid UTF-8',
      'chart/templates/a.yaml': 'template that has not been rendered',
      'cr.yaml': 'carriage return',
      'duplicate-key.yaml': 'Duplicate key',
      'fence.yaml': 'Markdown code fence',
      'space.yaml': 'no-break space',
    }
    const files = Object.keys(expectedErrors)
    const diff = await gatehouse(`diff -f ${files.join(' -f ')}`)
    const snapshot = await gatehouse(`get cm --snapshot ${files.join(' --snapshot ')}`)
    expect(snapshot.code).not.toBe(0)
    for (const [file, expectedError] of Object.entries(expectedErrors)) {
      const stderr = expect.stringMatching(`${file}:\\d+.*${expectedError}`)
      expect([await gatehouse(`trace -f ${file}`), diff, snapshot]).toMatchObject([
        { code: 2, stderr },
        { code: 2, stderr },
        { stderr },
      ])
    }
  })

  it.each([
    ['apply --yes -f overlay', 'kubectl kustomize overlay', ''],
    ['apply --yes -f chart', 'helm template chart', ''],
    ['diff -k overlay -f a.yaml', 'cannot be combined', ''],
    [
      'audit -f policy.yaml -f -',
      'standard input:2:1: An object in the draft has no name',
      '\napiVersion: v1\nkind: Namespace',
    ],
    ['diff -f a.yaml -f -', '600,000 keys and values', '- a: 1\n'.repeat(manifestLimits.nodes / 3 - 1)],
    ['trace -f -', 'the limit is 15 MB', '#'.repeat(manifestLimits.bytes + 1)],
  ])('"%s" fails with the error "%s"', async (command, message, input) => {
    expect(await gatehouse(command, { input })).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    })
  })

  it.each(['yaml', 'json'])('preserves 64-bit integers in a .%s file', async extension => {
    const file = `large-integer.${extension}`
    const spec = { terminationGracePeriodSeconds: 2n ** 53n + 1n, containers: [{ name: 'a', image: 'a' }] }
    await writeFixture(file, JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec }))
    expect(parseJsonExact((await gatehouse(`trace -f ${file} -o json`)).stdout)).toMatchObject({
      object: { spec },
    })
    expect(parseObjects((await gatehouse(`get pods -o yaml --snapshot ${file}`)).stdout)).toMatchObject([
      { spec },
    ])
  })
})

it('every YAML export reads back unchanged in Gatehouse and kubectl', async () => {
  const generator = new SeededRandom(1)
  const randomEntries = Array.from({ length: 300 }, (_, index) => [`k${index}`, trickyString(generator)])
  const data = { ...Object.fromEntries(randomEntries), on: 'no', '0644': '1_000', bidi: 'a\u202eb\u200b\nc' }
  // `value` is printed last, where trimming the output would change it.
  const object = {
    apiVersion: 'example.com/v1',
    kind: 'Note',
    metadata: { name: 'a', namespace: 'default' },
    data,
    value: 'end \n\n',
  }
  const resource = { group: 'example.com', version: 'v1', resource: 'notes' }
  await cluster.apply(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: notes.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Note, plural: notes}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}`)
  // Discovery lags behind the Established condition.
  await expect
    .poll(async () => (await cluster.kubectl(['api-resources', '-o', 'name'])).stdout)
    .toContain('notes.example.com')
  await writeFixture('note.json', JSON.stringify(object))
  const { client } = app
  const context = (await app.openContext()).id
  const diff = await gatehouse('diff -f note.json')
  expect(diff.code, diff.stderr).toBe(1)
  const rules = { serverFields: true, defaults: true, paths: {} }
  const { id } = await client
    .open('compare.drift', { context, path: pathTo('note.json'), namespace: '', rules })
    .until(({ phase }) => phase === 'done')
  const drift = await client.call('compare.exportDrift', { id, format: 'patch' })
  expect((await cluster.kubectl(['create', '-f', pathTo('note.json')])).code).toBe(0)
  const ref = { resource, namespace: 'default', name: 'a' }
  const draft = await client.call('writes.openDraft', { context, ref })
  const yamlBySource = {
    diff: addedYaml(diff.stdout),
    drift: addedYaml(drift.text),
    get: (await gatehouse('get notes a -o yaml')).stdout,
    list: (await gatehouse('get notes -o yaml')).stdout,
    copy:
      (await client.open('tables.yaml', { objects: [{ context, ref }] }).until(({ text }) => text !== null))
        .text ?? '',
    editor: (await client.open('writes.draft', draft).until(() => true)).text,
    yamlTab: createYamlDocument(object, true).text,
    suggestedFix: createObjectDiff(object).after,
  }
  for (const [name, input] of Object.entries(yamlBySource)) {
    expect.soft(parseObjects(input), name).toMatchObject([object])
    const { stdout } = await cluster.kubectl(
      ['create', '--dry-run=client', '--validate=false', '-o', 'json', '-f', '-'],
      { input },
    )
    expect.soft(JSON.parse(stdout), name).toMatchObject(object)
  }
})
