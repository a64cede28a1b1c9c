import { randomBytes } from 'node:crypto'
import { chmod, link, mkdir, symlink } from 'node:fs/promises'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import {
  configMap,
  configMapYaml,
  createTar,
  createTgz,
  createZip,
  setUpTempFolder,
} from '#test/support/snapshotReader.ts'
import { defaultLimits } from './limits.ts'

const folder = setUpTempFolder()
/** On Windows, creating a symlink needs a privilege, and file modes have no effect. */
const isWindows = process.platform === 'win32'
const firstObject = configMap('one')
const secondObject = configMap('two')
const withoutTypeMeta = ({ apiVersion: _apiVersion, kind: _kind, ...rest }: typeof firstObject) => rest
const list = {
  apiVersion: 'v1',
  items: [firstObject, secondObject],
  kind: 'List',
  metadata: { resourceVersion: '' },
}
const typedList = {
  kind: 'ConfigMapList',
  apiVersion: 'v1',
  metadata: {},
  items: [withoutTypeMeta(firstObject), withoutTypeMeta(secondObject)],
}
const expectedKeys = ['/configmaps a/one', '/configmaps a/two']
const utf16 = (text: string, isBigEndian: boolean): Buffer => {
  const bytes = Buffer.from(`\uFEFF${text}`, 'utf16le')
  return isBigEndian ? bytes.swap16() : bytes
}

const formatCases: readonly (readonly [label: string, content: string | Uint8Array])[] = [
  ['a List as JSON', JSON.stringify(list, null, 4)],
  ['a List as JSON in one line', JSON.stringify(list)],
  ['a List as YAML', stringify(list)],
  ['a YAML List with indented items', stringify(list, { indentSeq: true })],
  ['a typed JSON list with kind first', JSON.stringify(typedList)],
  ['a typed YAML list with kind last', stringify(typedList, { sortMapEntries: true })],
  ['a typed YAML list with kind first', stringify(typedList)],
  ['concatenated JSON values', JSON.stringify(firstObject) + JSON.stringify(secondObject)],
  ['JSON lines', `${JSON.stringify(firstObject)}\n${JSON.stringify(secondObject)}\n`],
  [
    'JSON documents with YAML separators',
    `---\n${JSON.stringify(firstObject)}\n---\n${JSON.stringify(secondObject)}`,
  ],
  ['a JSON array', JSON.stringify([firstObject, secondObject])],
  ['YAML documents', `# comment\n---\n${stringify(firstObject)}---\n${stringify(secondObject)}---\n`],
  ['YAML documents with end markers', `${stringify(firstObject)}...\n---\n${stringify(secondObject)}...\n`],
  [
    'YAML in flow style',
    `---\n{\n  apiVersion: "v1", # comment\n  kind: "List",\n  items: [${JSON.stringify(firstObject)}, ${JSON.stringify(secondObject)},],\n}\n`,
  ],
  [
    'flow style without a separator',
    `{apiVersion: v1, kind: List, items: [${JSON.stringify(firstObject)}, ${JSON.stringify(secondObject)}]}`,
  ],
  ['nested Lists', JSON.stringify({ ...list, items: [list] })],
  ['CRLF line endings', stringify(list).replaceAll('\n', '\r\n')],
  ['a byte order mark', `\uFEFF${stringify(list)}`],
  ['UTF-16LE', utf16(stringify(list), false)],
  ['UTF-16BE', utf16(JSON.stringify(list), true)],
  ['UTF-16 without a BOM', Buffer.from(JSON.stringify(list), 'utf16le')],
  ['a typed YAML list with CRLF line endings', stringify(typedList).replaceAll('\n', '\r\n')],
]

it.each(formatCases)('reads %s from plain, compressed and archived files', async (_label, content) => {
  const zipped = await folder.write('d.zip', createZip({ 'x/a.yaml': content }))
  for (const file of [
    await folder.write('a.yaml', content),
    await folder.write('no-extension', content),
    await folder.write('b.yaml.gz', gzipSync(content)),
    await folder.write('c.tar', await createTar({ 'x/a.yaml': content })),
    await folder.write('c.tgz', await createTgz({ './x/a.json': content })),
    zipped,
  ]) {
    const { objectKeys, problems, objectCount } = await folder.read([file])
    expect({ problems, objectKeys, objects: objectCount }, file).toEqual({
      problems: [],
      objectKeys: [...expectedKeys, '/namespaces /a'],
      objects: 2,
    })
  }
})

it('reads folders and nested archives recursively, without duplicates', async () => {
  await folder.write('in/one.yaml', configMapYaml('one'))
  await folder.write('in/deep/nested/two.json', JSON.stringify(secondObject))
  await folder.write('in/notes.txt', 'plain text\n')
  await folder.write('in/manifest', configMapYaml('three'))
  await folder.write('in/.git/four.yaml', configMapYaml('four'))
  await folder.write(
    'in/a.tar.gz',
    await createTgz({
      'five.yaml': configMapYaml('five'),
      '.hidden.yaml': '{',
      'b.zip': createZip({ 'six.yaml': configMapYaml('six') }),
    }),
  )
  if (!isWindows) {
    await symlink('..', path.join(folder.path, 'in/deep/loop'))
    await symlink('/missing', path.join(folder.path, 'in/dead'))
    await symlink('one.yaml', path.join(folder.path, 'in/alias.yaml'))
  }
  const { objectKeys, problems, notes, files } = await folder.read([path.join(folder.path, 'in')])
  expect(problems).toEqual([])
  expect(objectKeys.map(text => text.split('/').at(-1))).toEqual(['five', 'one', 'six', 'three', 'two', 'a'])
  expect(files).toBe(5)
  expect(notes).toEqual([
    '1 other file contains no objects.',
    '1 namespace was inferred from the metadata of other objects.',
  ])
})

it.skipIf(isWindows)('follows symlinks only inside the opened folder', async () => {
  await folder.write('in/one.yaml', configMapYaml('one'))
  await folder.write('in-adjacent/three.yaml', configMapYaml('three'))
  await folder.write('secret/two.yaml', configMapYaml('two'))
  for (const [name, target] of [
    ['system', path.dirname(process.execPath)],
    ['home', '../secret'],
    ['adjacent', '../in-adjacent'],
    ['file.yaml', '../secret/two.yaml'],
    ['chain', 'home'],
    ['up', '../..'],
    ['self', '.'],
  ] as const)
    await symlink(target, path.join(folder.path, 'in', name))
  const skippedLinks = ['adjacent', 'chain', 'file.yaml', 'home', 'system', 'up']
  const singleRoot = await folder.read([path.join(folder.path, 'in')])
  expect(singleRoot.objectKeys).toEqual([expectedKeys[0], '/namespaces /a'])
  expect(singleRoot.problems).toEqual(
    skippedLinks.map(name => `in/${name} Skipped a symlink that points outside the opened folder.`),
  )
  // Symlinks into another opened path are allowed, and an opened path can itself be a symlink.
  await symlink('secret', path.join(folder.path, 'linked-root'))
  const bothRoots = await folder.read([path.join(folder.path, 'in'), path.join(folder.path, 'linked-root')])
  expect(bothRoots.objectKeys).toEqual([...expectedKeys, '/namespaces /a'])
})

it.skipIf(process.platform !== 'linux')('skips symlinks into /proc', async () => {
  await folder.write('in/one.yaml', configMapYaml('one'))
  await mkdir(path.join(folder.path, 'in/fds'))
  await symlink('/proc/self/fd/0', path.join(folder.path, 'in/fds/zero'))
  await symlink('/proc/self/exe', path.join(folder.path, 'in/fds/program'))
  const { objectKeys } = await folder.read([path.join(folder.path, 'in')])
  expect(objectKeys).toEqual([expectedKeys[0], '/namespaces /a'])
})

it('reads the other documents when one is nested too deeply', async () => {
  const deep = `{"apiVersion":"v1","kind":"Thing","metadata":{"name":"x"},"data":${'['.repeat(100_000)}${']'.repeat(100_000)}}`
  const file = await folder.write(
    'a.json',
    `${JSON.stringify(firstObject)}\n${deep}\n${JSON.stringify(secondObject)}\n`,
  )
  const { objectKeys, problems } = await folder.read([file])
  expect(objectKeys).toEqual([...expectedKeys, '/namespaces /a'])
  expect(problems).toEqual(['a.json:2 The document is nested more than 400 levels deep.'])
})

it('merges several paths into one snapshot', async () => {
  const first = await folder.write('a/x.yaml', configMapYaml('one'))
  const second = await folder.write('b/x.yaml', configMapYaml('two'))
  await link(first, path.join(folder.path, 'c.yaml'))
  const { objectKeys } = await folder.read([first, path.dirname(second), path.join(folder.path, 'c.yaml')])
  expect(objectKeys).toEqual([...expectedKeys, '/namespaces /a'])
})

it.each([
  ['an empty file', 'a.yaml', '', 'a.yaml The file is empty.'],
  ['null bytes', 'a.json', Buffer.alloc(100), 'a.json Not a text file: it contains null bytes.'],
  [
    'an image',
    'a',
    Buffer.from('89504e470d0a1a0a0000000d', 'hex'),
    'a Not a text file: it contains null bytes.',
  ],
  [
    'plain text',
    'a',
    'hello\n',
    'a:1 Expected a Kubernetes object with apiVersion and kind, but found a list or a scalar.',
  ],
  [
    'a file that begins with a list',
    'a.yaml',
    '- a\n- b\n',
    'a.yaml:1 Expected a Kubernetes object with apiVersion and kind, but found a list or a scalar.',
  ],
  [
    'a missing kind',
    'a.yaml',
    '\n# x\na: 1\n',
    'a.yaml:3 This is not a Kubernetes object: it has no apiVersion or no kind.',
  ],
  [
    'a missing name',
    'a.yaml',
    'apiVersion: v1\nkind: Pod\n',
    'a.yaml:1 This Pod has no name (metadata.name).',
  ],
  [
    'a kubeconfig',
    'config',
    'apiVersion: v1\nkind: Config\nclusters: []\nusers: []\n',
    'config:1 Skipped: this file is a kubeconfig, not a manifest.',
  ],
  [
    'a Helm template',
    't.yaml',
    `a: 1\n---\nkind: {{ .Values.kind }}\nmetadata:\n  {{- include "x" . }}\n`,
    expect.stringMatching(/^t\.yaml:[3-5] This is a template that has not been rendered/),
  ],
  [
    'an anchor that contains itself',
    'a.yaml',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: &x\n  y: *x\n',
    'a.yaml:5 This alias refers to an anchor that contains itself.',
  ],
  [
    'anchors that contain each other',
    'a.yaml',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: &x [{a: &y [*x, {b: *y}]}]\n',
    'a.yaml:4 This alias refers to an anchor that contains itself.',
  ],
  [
    'deeply nested YAML',
    'a.yaml',
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: ${'['.repeat(20_000)}${']'.repeat(20_000)}\n`,
    expect.stringMatching(/^a\.yaml:\d The document is nested more than 400 levels deep\.$/),
  ],
  [
    'deeply nested JSON',
    'a.json',
    `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"x"},"data":${'['.repeat(100_000)}${']'.repeat(100_000)}}`,
    'a.json:1 The document is nested more than 400 levels deep.',
  ],
  [
    'a duplicate key',
    'a.yaml',
    'a: 1\n---\napiVersion: v1\nkind: Pod\nkind: Pod\n',
    'a.yaml:5 Duplicate key "kind" on lines 4 and 5. Remove one of the keys. If they belong to different objects, separate the objects with ---.',
  ],
  [
    'invalid JSON',
    'a.json',
    '{"kind": "Pod",\n "a": nope nope: x}',
    expect.stringMatching(/^a\.json:[12] Syntax error/),
  ],
  [
    'truncated JSON',
    'a.json',
    '{"kind": "List",\n "items": [\n{"a":',
    'a.json:3 The JSON value that starts on this line is incomplete. The file is truncated, or a bracket is missing.',
  ],
  [
    'Latin-1',
    'a.yaml',
    Buffer.from('apiVersion: v1\nkind: Pod\nmetadata: {name: "\xfc"}\n', 'latin1'),
    'a.yaml:1 The text is not valid UTF-8 or UTF-16. Save the file as UTF-8.',
  ],
  [
    'truncated gzip',
    'a.yaml.gz',
    gzipSync(configMapYaml('x').repeat(50)).subarray(0, 40),
    expect.stringMatching(/^a\.yaml\.gz Cannot read the whole file: the compressed data is truncated/),
  ],
  [
    'corrupt gzip',
    'a.gz',
    Buffer.from('1f8b08ffffffffffffffffff', 'hex'),
    expect.stringContaining('a.gz Cannot read the whole file'),
  ],
  [
    'a truncated zip',
    'a.zip',
    createZip({ 'a.yaml': configMapYaml('x') }).subarray(0, 60),
    expect.stringContaining('a.zip Cannot read the whole file'),
  ],
  [
    'an encrypted zip',
    'a.zip',
    createZip({ 'a.yaml': configMapYaml('x') }, 1),
    'a.zip » a.yaml The file is encrypted. Extract the archive first.',
  ],
  [
    'xz',
    'a.tar.xz',
    Buffer.from('fd377a585a000004', 'hex'),
    'a.tar.xz xz compression is not supported. Extract the file first.',
  ],
])('reports %s', async (_label, name, content, problem) => {
  const { problems, objectCount } = await folder.read([await folder.write(name, content)])
  expect(problems.slice(-1)).toEqual([problem])
  expect(objectCount).toBe(0)
})

it('reports the line of an invalid document and reads the others', async () => {
  const text = `${configMapYaml('one')}---\na: b: c\n---\n${configMapYaml('two')}`
  const items = `apiVersion: v1\nitems:\n- ${configMapYaml('three').trimEnd().replaceAll('\n', '\n  ')}\n- a: b: c\n- ${configMapYaml('four').trimEnd().replaceAll('\n', '\n  ')}\nkind: List\n`
  const { objectKeys, problems } = await folder.read([
    await folder.write('a.yaml', text),
    await folder.write('b.yaml', items),
  ])
  expect(objectKeys.map(key => key.split('/').at(-1))).toEqual(['four', 'one', 'three', 'two', 'a'])
  expect(problems.map(problem => problem.split(' ')[0])).toEqual(['a.yaml:7', 'b.yaml:8'])
})

it('reads the complete files of a truncated tar', async () => {
  const tar = await createTar({
    'a.yaml': configMapYaml('one'),
    'b.yaml': configMapYaml('two'.padEnd(9, 'x')),
  })
  const { objectKeys, problems } = await folder.read([
    await folder.write('a.tar', tar.subarray(0, 1024 + 520)),
  ])
  expect(objectKeys).toContain('/configmaps a/one')
  expect(problems.length).toBeGreaterThan(0)
})

it.skipIf(isWindows || process.getuid?.() === 0)('reports unreadable files and folders', async () => {
  await chmod(await folder.write('in/a.yaml', configMapYaml('one')), 0)
  await mkdir(path.join(folder.path, 'in/b'), { mode: 0 })
  const { problems } = await folder.read([path.join(folder.path, 'in')])
  expect(problems).toHaveLength(2)
})

it('treats path traversal in archive entry names as plain text', async () => {
  const files = { '../../../../tmp/evil.yaml': configMapYaml('one'), '/etc/evil.yaml': configMapYaml('two') }
  for (const archive of [
    await folder.write('a.tar', await createTar(files)),
    await folder.write('a.zip', createZip(files)),
  ]) {
    const { objectKeys, problems } = await folder.read([archive])
    expect(problems).toEqual([])
    expect(objectKeys.slice(0, 2)).toEqual(expectedKeys)
  }
})

const smallLimits = {
  ...defaultLimits,
  files: 5,
  expandedBytes: 4_000_000,
  ratio: 50,
  ratioAllowanceBytes: 1_000_000,
  maxNesting: 2,
  objectBytes: 10_000,
  innerZipBytes: 1000,
}
const manyFiles = Object.fromEntries(
  Array.from({ length: 9 }, (_, index) => [`${index}.yaml`, configMapYaml(`n${index}`)]),
)

it.each([
  [
    'is a gzip bomb',
    async () => gzipSync(Buffer.alloc(3_000_000, 'a: b\n')),
    /expands to more than 50 times/,
  ],
  [
    'is a zero-filled tgz bomb',
    async () => createTgz({ 'a.yaml': Buffer.alloc(3_000_000) }),
    /expands to more than 50 times/,
  ],
  [
    'is a zip bomb',
    async () => createZip({ 'a.yaml': Buffer.alloc(3_000_000, 'a: b\n') }),
    /expands to more than 50 times/,
  ],
  ['contains too many files', async () => createTar(manyFiles), /more than 5 files/],
  ['is a zip with too many files', async () => createZip(manyFiles), /more than 5 files/],
  [
    'is compressed too many times',
    async () => gzipSync(gzipSync(gzipSync(gzipSync(gzipSync('a: 1'))))),
    /nested too deeply/,
  ],
  [
    'contains an oversized zip',
    async () =>
      createTar({
        'b.zip': createZip({
          'a.yaml': randomBytes(3000),
        }),
      }),
    /Extract it first/,
  ],
  [
    'contains an oversized object',
    async () => Buffer.from(JSON.stringify(configMap('x', { data: { a: 'x'.repeat(20_000) } }))),
    /larger than the limit of 0 MB/,
  ],
])('rejects a file that %s', async (_label, createContent, pattern) => {
  const { problems } = await folder.read([await folder.write('bomb', await createContent())], smallLimits)
  expect(problems.join('\n')).toMatch(pattern)
})

it('rejects a folder with too many files', async () => {
  for (const [name, content] of Object.entries(manyFiles)) await folder.write(name, content)
  await expect(folder.read([folder.path], smallLimits)).rejects.toThrow('more than 5 files')
})

it('counts each file once toward the file limit when paths overlap', async () => {
  const files = await Promise.all(
    [...'abcde'].map(name => folder.write(`in/${name}/a.yaml`, configMapYaml(name))),
  )
  const paths = [...files, path.join(folder.path, 'in')]
  expect(await folder.read(paths, smallLimits)).toMatchObject({ files: 5, problems: [] })
  paths.push(await folder.write('f.yaml', configMapYaml('f')))
  await expect(folder.read(paths, smallLimits)).rejects.toThrow('more than 5 files')
})
