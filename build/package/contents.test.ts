import { expect, it } from 'vitest'
import type { AsarFile } from './asar.ts'
import { maxArchiveBytes, validateContents } from './contents.ts'

const createFile = (path: string, text = 'x'): AsarFile => ({
  path,
  content: Buffer.from(text),
  isIntact: true,
})
const validFiles: readonly AsarFile[] = [
  createFile('LICENSE'),
  createFile('package.json', '{"name":"gatehouse","main":"dist/main/index.js"}'),
  createFile('dist/licences.txt'),
  createFile('dist/main/index.js'),
  createFile('dist/main/cli.js'),
  createFile('dist/main/snapshot-worker.js'),
  createFile('dist/main/schemas/discovery.json.gz'),
  createFile('dist/preload/index.cjs'),
  createFile('dist/renderer/index.html'),
]
const buildHost = { folders: ['/build/gatehouse', '/home/builder'] }
const validateWith = (...files: readonly AsarFile[]): readonly string[] =>
  validateContents([...validFiles, ...files], buildHost)

it('accepts a minimal valid archive', () => {
  expect(validateWith()).toEqual([])
})

it('reports each missing required file', () => {
  for (const { path } of validFiles)
    expect(
      validateContents(
        validFiles.filter(entry => entry.path !== path),
        buildHost,
      ),
    ).toContain(`${path} is missing`)
})

const privateKey = ['-----BEGIN PRIVATE', 'KEY-----\nMIIEvQIBADANBgkqhkiG9w0BAQEF'].join(' ')
it.each([
  ['dist/main/index.js.map', 'x', 'is a source map'],
  ['main/index.ts', 'x', 'is a source file'],
  ['dist/renderer/App.tsx', 'x', 'is a source file'],
  ['dist/main/engine.test.js', 'x', 'is a test'],
  ['node_modules/ws/index.js', 'x', 'is an installed package'],
  ['dist/.env', 'x', 'is a hidden file'],
  ['dist/main/tool.exe', 'x', 'has an unexpected file type'],
  ['dist/main/a.js', '', 'is empty'],
  ['dist/main/a.js', privateKey, 'contains a private key'],
  ['dist/main/a.js', `ghp_${'a1'.repeat(18)}`, 'contains a GitHub token'],
  ['dist/main/a.js', `npm_${'a1'.repeat(18)}`, 'contains an npm token'],
  ['dist/main/a.js', `"eyJ${'a'.repeat(20)}.eyJ${'b'.repeat(20)}.${'c'.repeat(20)}"`, 'contains a JWT'],
  ['dist/main/a.js', '// /build/gatehouse/main/a.ts', 'contains the path /build/gatehouse'],
  ['dist/main/a.js', '"/home/builder/x"', 'contains the path /home/builder'],
  ['dist/main/a.js', '//# sourceMappingURL=a.js.map', 'references a source map'],
  ['dist/renderer/a.js', 'eval("1")', 'uses eval or Function'],
  ['dist/renderer/a.js', 'new Function("return this")', 'uses eval or Function'],
  ['dist/renderer/a.js', 'node.insertAdjacentHTML("beforeend", x)', 'inserts raw HTML'],
])('rejects %s with the content %j because it %s', (path, text, message) => {
  expect(validateWith(createFile(path, text)).join('\n')).toContain(`${path} ${message}`)
})

it('ignores text that only resembles a secret or eval', () => {
  expect(
    validateWith(
      createFile('dist/renderer/a.js', '/-----BEGIN [A-Z ]*PRIVATE KEY-----/; retrieval(1); medieval (2)'),
      createFile('dist/renderer/b.js', 'class A{f(){return this.eval(1,2)}eval(t,n){return t}}'),
    ),
  ).toEqual([])
})

it('reports extra package.json fields and hash mismatches', () => {
  const files = validFiles.map(entry =>
    entry.path === 'package.json' ? createFile('package.json', '{"scripts":{}}') : entry,
  )
  expect(validateContents(files, buildHost)).toEqual(['package.json has the field scripts'])
  expect(validateWith({ ...createFile('dist/main/a.js'), isIntact: false })).toHaveLength(1)
})

it('enforces the archive size limit', () => {
  expect(validateWith(createFile('dist/main/a.js', 'x'.repeat(maxArchiveBytes))).join()).toContain(
    'bytes exceeds the limit',
  )
})
