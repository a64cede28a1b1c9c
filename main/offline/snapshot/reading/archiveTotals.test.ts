import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { pack } from 'tar-stream'
import { expect, it } from 'vitest'
import {
  type ArchiveFiles,
  configMapYaml,
  createTar,
  createTgz,
  createZip,
  setUpTempFolder,
} from '#test/support/snapshotReader.ts'
import { defaultLimits } from './limits.ts'

const folder = setUpTempFolder()
const limits = { ...defaultLimits, files: 6, expandedBytes: 1_000_000 }
const manifestFiles = (count: number, prefix = 'n'): ArchiveFiles =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => [`${prefix}${index}.yaml`, configMapYaml(`n${index}`)]),
  )
const formats = [
  ['tar', createTar],
  ['tgz', createTgz],
  ['zip', createZip],
] as const
const readArchive = async (name: string, content: Uint8Array) =>
  folder.read([await folder.write(name, content)], limits)
const limitExceeded = (limit: string) => ({
  objectCount: 0,
  problems: [expect.stringContaining(`Skipped because the snapshot's archives contain more than ${limit}`)],
})

it.each(formats)('rejects a %s with too many files before reading any', async (type, createArchive) => {
  expect(await readArchive(`a.${type}`, await createArchive(manifestFiles(6)))).toMatchObject({
    objectCount: 6,
    problems: [],
  })
  expect(await readArchive(`a.${type}`, await createArchive(manifestFiles(7)))).toMatchObject(
    limitExceeded('6 files'),
  )
  expect(
    await readArchive(`a.${type}`, await createArchive(manifestFiles(7, 'long'.repeat(40)))),
  ).toMatchObject(limitExceeded('6 files'))
})

it.each(formats)('counts the files of archives inside a %s', async (type, createArchive) => {
  for (const [innerType, packInner] of formats) {
    const packNested = async (count: number) =>
      createArchive({
        [`${'long'.repeat(40)}.${innerType}`]: await packInner(manifestFiles(count)),
        ...manifestFiles(1),
      })
    expect(await readArchive(`a.${type}`, await packNested(4))).toMatchObject({
      objectCount: 4,
      problems: [],
    })
    expect(await readArchive(`a.${type}`, await packNested(5))).toMatchObject(limitExceeded('6 files'))
  }
})

it('applies the file limit across all archives in a folder, and still reads other files', async () => {
  await folder.write('a.tar', await createTar(manifestFiles(4)))
  await folder.write('b.zip', createZip(manifestFiles(4)))
  await folder.write('c.yaml.gz', gzipSync(configMapYaml('c')))
  expect(await folder.read([folder.path], limits)).toMatchObject({
    objectCount: 1,
    problems: [expect.stringMatching(/^b.zip .*6 files/), expect.stringMatching(/^a.tar .*6 files/)],
  })
})

it.each(formats)(
  'does not count folders or the files of skipped archives in a %s',
  async (type, createArchive) => {
    const inner = await createTar(manifestFiles(7))
    const files = {
      'a/': '',
      '.git/a.tar': inner,
      'audit_logs/a.tar': inner,
      'b.tar': await createTar(manifestFiles(3)),
    }
    expect(await readArchive(`a.${type}`, await createArchive(files))).toMatchObject({
      objectCount: 3,
      problems: [],
    })
  },
)

it.each(formats)(
  'counts the files of a large extensionless archive nested in a %s',
  async (type, createArchive) => {
    const inner = await createTar({ ...manifestFiles(7), padding: Buffer.alloc(2 ** 20) })
    const file = await folder.write(`a.${type}`, await createArchive({ inner }))
    expect(await folder.read([file], { ...defaultLimits, files: 6 })).toMatchObject(limitExceeded('6 files'))
  },
)

it.each([0, 100_000])('reports a wrong checksum for a zip entry with %i comment lines', async lines => {
  const zip = createZip({ 'a.yaml': configMapYaml('a') + '#\n'.repeat(lines) })
  expect(await readArchive('a.zip', zip)).toMatchObject({ objectCount: 1, problems: [] })
  // Overwrite the CRC-32 in the central directory.
  zip.writeUInt32LE(1, zip.indexOf('PK\x01\x02') + 16)
  expect((await readArchive('a.zip', zip)).problems).toContainEqual(
    expect.stringMatching(/a.yaml.*checksum does not match/),
  )
})

it('suggests extracting a zip that uses bzip2', async () => {
  const zip = createZip(manifestFiles(2))
  // Set the compression method in the central directory to 12 (bzip2).
  zip.writeUInt16LE(12, zip.indexOf('PK\x01\x02') + 10)
  expect(await readArchive('a.zip', zip)).toMatchObject({
    objectCount: 1,
    problems: [expect.stringMatching(/n0.yaml.*unsupported compression method. Extract/)],
  })
})

it('enforces the limits on a small nested archive without an extension', async () => {
  expect(
    (await readArchive('a.tar', await createTar({ inner: await createTar(manifestFiles(7)) }))).problems,
  ).toEqual([expect.stringContaining('more than 6 files. The rest were skipped.')])
  const large = await createTgz({ 'a.bin': Buffer.alloc(2_000_000) })
  expect((await readArchive('a.tar', await createTar({ inner: large }))).problems).toEqual([
    expect.stringContaining('GB. The rest was skipped.'),
  ])
})

/** Files that together exceed the 1 MB test limit, which the error message rounds to "0 GB". */
const oversizedFiles = (name: string): ArchiveFiles => ({
  ...manifestFiles(1),
  [`a/${name}`]: Buffer.alloc(600_000, '\n'),
  [`b/${name}`]: Buffer.alloc(600_000, '\n'),
})

it.each([
  ['a.bin', createTgz],
  ['a.yaml', createZip],
  ['a.yaml', createTar],
  ['pod/logs.txt', createZip],
])(
  'rejects an archive whose %s entries declare sizes above the limit (case %#)',
  async (name, createArchive) => {
    expect(await readArchive('a', await createArchive(oversizedFiles(name)))).toMatchObject(
      limitExceeded('0 GB'),
    )
  },
)

it.each([
  ['a.bin', createTar],
  ['a.log', createZip],
])('does not count the size of %s, which is never decompressed', async (name, createArchive) => {
  expect(await readArchive('a', await createArchive(oversizedFiles(name)))).toMatchObject({
    objectCount: 1,
    problems: [],
  })
})

it.each([
  ['tar', (bytes: Buffer) => bytes],
  ['tgz', gzipSync],
])('reports a %s truncated between two files and keeps the earlier files', async (type, compress) => {
  const firstTwo = (await createTar(manifestFiles(3))).subarray(0, 2048)
  expect(await readArchive(`a.${type}`, compress(firstTwo))).toMatchObject({
    objectCount: 2,
    problems: [expect.stringContaining('the archive is truncated')],
  })
})

it('reads the size of a file from its pax header', async () => {
  const archive = pack()
  archive.entry({ name: 'a.yaml', pax: { size: String(20 * 2 ** 30) } }, '')
  archive.finalize()
  expect(await readArchive('a.tar', await buffer(archive as AsyncIterable<Buffer>))).toMatchObject(
    limitExceeded('0 GB'),
  )
})
