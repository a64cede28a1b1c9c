import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, symlink, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { ManifestWorker } from '../work/manifestWorker.ts'
import { readDocuments } from './documents.ts'
import { joinFilesForEditing } from './files.ts'
import { readManifests } from './folders.ts'

let folder = ''
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-manifests-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

async function writeAndJoinFiles(...contents: readonly (string | Buffer)[]): Promise<string> {
  for (const [index, content] of contents.entries())
    await writeFile(join(folder, `${100 + index}.yaml`), content)
  // This file is not YAML and must be ignored.
  await writeFile(join(folder, 'notes.txt'), '"')
  return joinFilesForEditing(await readManifests([folder], {}), new ManifestWorker())
}

const manifest = 'apiVersion: v1\nkind: A\nnote: |+\n  é\n'
const object = { apiVersion: 'v1', kind: 'A', note: 'é\n' }

test('parses each file the same regardless of its neighbors', async () => {
  const variants = [
    manifest,
    manifest.trimEnd(),
    `\ufeff${manifest.replaceAll('\n', '\r\n')}`,
    Buffer.from(`\ufeff${manifest}`, 'utf16le'),
    `# note\n%YAML 1.1\n---\n${manifest}`,
    `---\n${manifest}...\n`,
    JSON.stringify(object, null, '\t'),
  ]
  const files = variants.flatMap(first => variants.flatMap(second => [first, second]))
  const { problems, values } = readDocuments(await writeAndJoinFiles(...files))
  expect(problems).toEqual([])
  expect(values).toEqual(files.map(() => object))
})

test('reports an unclosed quote when joining files, but allows it in a single file', async () => {
  const unclosed = `${manifest}a: "b`
  expect(await writeAndJoinFiles(unclosed)).toBe(unclosed)
  await expect(writeAndJoinFiles(manifest, unclosed, `${manifest}c: d"`)).rejects.toThrow(
    /1\.yaml:5:\d+: .*quote/,
  )
})

test('reports the position of invalid UTF-8', async () => {
  const { problems } = readDocuments(await writeAndJoinFiles(Buffer.from(manifest, 'latin1')))
  expect(problems).toMatchObject([{ severity: 'error', line: 4, column: 3 }])
})

test('stops reading at the size limit', async () => {
  const path = join(folder, 'huge.yaml')
  await writeFile(path, '')
  // A sparse file that is too large for one buffer.
  await truncate(path, 8_000_000_000)
  await expect(readManifests([folder], {})).rejects.toMatchObject({
    body: { reason: 'TooLarge', message: expect.stringContaining(`while reading ${folder}`) },
  })
})

test.skipIf(process.platform === 'win32')(
  'follows symlinks to files and reports unreadable entries',
  async () => {
    await writeFile(join(folder, 'target'), manifest)
    for (const [name, target] of Object.entries({ a: 'target', b: 'missing', c: '/dev/zero' }))
      await symlink(target, join(folder, `${name}.yaml`))
    execFileSync('mkfifo', [join(folder, 'd.yaml')])
    expect(await readManifests([folder], {})).toMatchObject([
      { text: manifest },
      ...[/No such file/, /Not a regular file/, /Not a regular file/].map(pattern => ({
        readError: expect.stringMatching(pattern),
      })),
    ])
  },
)
