import { once } from 'node:events'
import { existsSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import {
  configMap,
  fluxKustomization,
  lacksBuildTools,
  type RepositoryFiles,
  tempFolders,
  writeFiles,
} from '#test/support/repository.ts'
import { BuildTools, Repository } from './index.ts'

const write = tempFolders()
const outside = write({
  'outside.yaml': configMap('outside', { key: 'planted' }),
  'kustomization.yaml': { resources: ['outside.yaml'] },
})
const requests: unknown[] = []
const server = createServer((request, response) => response.end(String(requests.push(request.url)))).listen(
  0,
  '127.0.0.1',
)
await once(server, 'listening')
afterAll(() => server.close())
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/a.yaml`

async function render(root: string) {
  const rendering = await new Repository([root]).render({ tools: new BuildTools() })
  expect(JSON.stringify(rendering.omissions)).not.toContain('planted')
  expect(JSON.stringify(rendering.objects)).not.toContain('planted')
  expect(requests).toEqual([])
  return rendering
}

const builtIn = (kind: string, fields: object) =>
  JSON.stringify({ apiVersion: 'builtin', kind, metadata: { name: 'a' }, ...fields })

/** Every way in which a kustomization can name a path. */
const listUses = (path: string): readonly object[] => [
  ...[
    'resources',
    'Resources',
    'reſources',
    'bases',
    'components',
    'crds',
    'configurations',
    'patchesStrategicMerge',
    'generators',
    'transformers',
    'validators',
  ].map(field => ({ [field]: [path] })),
  ...['patches', 'patchesJson6902', 'replacements'].flatMap(field => [
    { [field]: [{ path }] },
    { [field]: [{ PATH: path }] },
  ]),
  { openapi: { path } },
  ...[{ files: [path] }, { files: [`key=${path}`] }, { envs: [path] }, { env: path }].flatMap(source => [
    { configMapGenerator: [{ name: 'a', ...source }] },
    { secretGenerator: [{ name: 'a', ...source }] },
    { generators: [builtIn('ConfigMapGenerator', source)] },
  ]),
  { transformers: [builtIn('PatchTransformer', { path })] },
  { transformers: [builtIn('PatchStrategicMergeTransformer', { paths: [path] })] },
  { transformers: [builtIn('ValueAddTransformer', { targetFilePath: path })] },
  { transformers: [builtIn('ReplacementTransformer', { replacements: [{ path }] })] },
]

describe.skipIf(lacksBuildTools || process.platform === 'win32')('an untrusted repository', () => {
  it.each([
    ['an absolute path', join(outside, 'outside.yaml'), 'refused'],
    ['a parent folder', `${'../'.repeat(20)}${outside}/outside.yaml`, 'refused'],
    ['a link to a file', 'file', 'refused'],
    ['a link to a folder', 'folder/outside.yaml', 'refused'],
    ['a cycle of links', 'loop', 'refused'],
    ['Git’s files', '.git/config', 'refused'],
    ['a URL', url, 'remote'],
  ])('cannot load %s', async (_, path, code) => {
    const root = write({ '.git/config': 'key=planted' })
    symlinkSync(join(outside, 'outside.yaml'), join(root, 'file'))
    symlinkSync(outside, join(root, 'folder'))
    symlinkSync('loop', join(root, 'loop'))
    for (const use of listUses(path)) {
      const { omissions } = await render(writeFiles(root, { 'kustomization.yaml': use }))
      expect(omissions[0]?.code, JSON.stringify(use)).toBe(code)
    }
  })

  it.each<[string, RepositoryFiles]>([
    ['apps/a.yaml', { 'root/a.yaml': fluxKustomization('apps'), 'apps/b.yaml': configMap('b') }],
    [
      'templates/a.yaml',
      { 'Chart.yaml': { apiVersion: 'v2', name: 'a', version: '1.0.0' }, 'templates/b.yaml': configMap('b') },
    ],
  ])('cannot leave through the link %s', async (link, files) => {
    const root = write(files)
    symlinkSync(join(outside, 'outside.yaml'), join(root, link))
    expect((await render(root)).omissions).toMatchObject([{ code: 'refused' }])
  })

  it('makes helm download no schema or dependency', async () => {
    const chart = { apiVersion: 'v2', name: 'a', version: '1.0.0' }
    for (const field of ['$ref', '$schema'])
      expect(
        (
          await render(
            write({
              'Chart.yaml': chart,
              'templates/a.yaml': configMap('a'),
              'values.schema.json': JSON.stringify({ [field]: url }),
            }),
          )
        ).objects,
      ).toHaveLength(1)
    const { omissions } = await render(
      write({ 'Chart.yaml': { ...chart, dependencies: [{ name: 'b', version: '1', repository: url }] } }),
    )
    expect(omissions).toMatchObject([{ code: 'remote' }])
  })

  it.each([
    ['generators', 1],
    ['transformers', 0],
  ])('runs no plugin in %s', async (field, count) => {
    const annotations = { 'config.kubernetes.io/function': 'exec: {path: ./run.sh}' }
    const root = write({
      'kustomization.yaml': { resources: ['a.yaml'], [field]: ['plugin.yaml'] },
      'a.yaml': configMap('a'),
      'plugin.yaml': { apiVersion: 'example.com/v1', kind: 'Plugin', metadata: { name: 'a', annotations } },
    })
    writeFileSync(join(root, 'run.sh'), `#!/bin/sh\ntouch ${root}/ran\n`, { mode: 0o755 })
    expect(await render(root)).toMatchObject({
      omissions: [{ code: 'unsupported' }],
      objects: { length: count },
    })
    expect(existsSync(join(root, 'ran'))).toBe(false)
  })

  const chain = (length: number, next: (index: number) => number[]) =>
    Object.fromEntries(
      Array.from({ length }, (_, index) => [
        `${index}/kustomization.yaml`,
        {
          resources: next(index)
            .filter(item => item < length)
            .map(item => `../${item}`),
        },
      ]),
    )
  it.each([
    ['form a cycle: 0 → 1 → 2 → 0', chain(3, index => [(index + 1) % 3])],
    ['more than 30 levels', chain(40, index => [index + 1])],
    ['more than 20,000 files', chain(25, index => [index + 1, index + 1])],
    [
      'larger than 15 MB',
      { 'kustomization.yaml': { resources: ['a.yaml'] }, 'a.yaml': '#'.repeat(15_000_001) },
    ],
  ])('is refused with "%s"', async (message, files) => {
    expect((await render(write(files))).omissions).toMatchObject([
      { message: expect.stringContaining(message) },
    ])
  })

  it.each<RepositoryFiles>([
    { 'kustomization.yaml': { secretGenerator: [{ name: 'a', literals: ['a=planted', 'planted'] }] } },
    {
      'kustomization.yaml': { resources: ['a.yaml'] },
      'a.yaml': 'apiVersion: v1\nkind: Secret\nstringData: {a: planted}\n',
    },
    { 'kustomization.yaml': { patches: [{ patch: 'kind: Secret\nstringData: {a: planted}' }] } },
  ])('keeps Secret values out of build error %#', async files => {
    expect((await render(write(files))).omissions).toMatchObject([{ code: 'buildFailed' }])
  })
})
