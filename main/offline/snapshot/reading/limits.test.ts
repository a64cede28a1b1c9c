import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import {
  configMap,
  configMapYaml,
  createTar,
  createZip,
  setUpTempFolder,
} from '#test/support/snapshotReader.ts'
import { defaultLimits } from './limits.ts'
import { SnapshotTooLargeError } from './objectCollector.ts'
import { Problems } from './problems.ts'
import { readSnapshot } from './readSnapshot.ts'

const folder = setUpTempFolder()
const limits = {
  ...defaultLimits,
  objectBytes: 10_000,
  bytesWithoutObject: 100_000,
  documentsWithoutObject: 100,
}
const yamlDocument = (name: string): string => `---\n${configMapYaml(name)}---\n`
const jsonDocument = (name: string): string => `${JSON.stringify(configMap(name))}\n`
const readGzipped = async (text: string) => folder.read([await folder.write('a.gz', gzipSync(text))], limits)

it.each([
  ['blank lines', yamlDocument, '\n'],
  ['comments', yamlDocument, '# a\n'],
  ['spaces', yamlDocument, ' '],
  ['separators', yamlDocument, '---\n'],
  ['blank documents', yamlDocument, '---\n\n'],
  ['blank lines in JSON', jsonDocument, '\n'],
  ['empty JSON values', jsonDocument, '{}'],
])('stops reading a file after too many %s', async (_label, toDocument, filler) => {
  const { objectKeys, problems } = await readGzipped(
    toDocument('a') + filler.repeat(800_000 / filler.length) + toDocument('b'),
  )
  expect(objectKeys).toEqual(['/configmaps a/a', '/namespaces /a'])
  expect(problems[0]).toMatch(/Skipped the rest of the file after more than .* without a readable object/)
})

it.each([
  ['YAML', yamlDocument],
  ['JSON', jsonDocument],
])('reads past a long container log between %s documents', async (_format, toDocument) => {
  const log = `==== START logs ====\n${'a line of a log\n'.repeat(100_000)}==== END logs ====\n`
  const file = await folder.write('a.gz', gzipSync(toDocument('a') + log + toDocument('b')))
  expect(await folder.read([file], { ...limits, bytesWithoutObject: 600_000 })).toMatchObject({
    problems: [],
    objectCount: 2,
  })
})

it.each([
  ['b.yaml', '\n', /without a readable object/],
  ['b.zip', 'PK\x03\x04', /zip file inside another archive/],
])('continues reading a tar after rejecting %s', async (name, filler, message) => {
  const tar = await createTar({ [name]: Buffer.alloc(3_000_000, filler), 'c.yaml': configMapYaml('c') })
  const file = await folder.write('a.tar', tar)
  const { objectCount, problems } = await folder.read([file], { ...limits, innerZipBytes: 1000 })
  expect(problems[0]).toMatch(message)
  expect(objectCount).toBe(1)
})

it('shares ratioAllowanceBytes among all files of an archive', async () => {
  const padded = (name: string): string => `${configMapYaml(name)}#${' '.repeat(60_000)}`
  const zip = createZip({ 'a.yaml': padded('a'), 'b.yaml': padded('b'), 'c.yaml': configMapYaml('c') })
  const file = await folder.write('a.zip', zip)
  expect(
    await folder.read([file], { ...defaultLimits, ratio: 50, ratioAllowanceBytes: 100_000 }),
  ).toMatchObject({
    objectKeys: ['/configmaps a/a', '/configmaps a/c', '/namespaces /a'],
    problems: [expect.stringContaining('b.yaml The archive expands to more than 50 times its size.')],
  })
})

it('throws without reporting a file problem if totalObjectBytes is exceeded', async () => {
  const file = await folder.write('a.json', JSON.stringify({ items: [configMap('a'), configMap('b')] }))
  const problems = new Problems()
  const result = readSnapshot({ paths: [file], limits: { ...defaultLimits, totalObjectBytes: 1 } }, problems)
  await expect(result).rejects.toThrow(SnapshotTooLargeError)
  expect(problems.items).toEqual([])
})
