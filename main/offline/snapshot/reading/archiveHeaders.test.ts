import { text } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { createTar, createZip } from '#test/support/snapshotReader.ts'
import { readTarHeaders, readZipHeaders, SequentialReader } from './archiveHeaders.ts'
import { isHiddenEntry } from './classifyFile.ts'

const tarSizeOffset = 124
const zipSizeOffset = 24
const zipExtraLengthOffset = 30
const zipEndRecordLength = 22

/**
 * The name lengths exercise plain, prefixed and pax tar headers. There are enough files that the zip's central
 * directory takes several reads.
 */
const files = Object.fromEntries(
  Array.from({ length: 900 }, (_, index) => [
    `${'folder/'.repeat(index % 50)}${index}.yaml`,
    String(index).repeat(index % 300),
  ]),
)

function createReader(bytes: Buffer, chunkSize = bytes.length) {
  const chunks = []
  for (let offset = 0; offset < bytes.length; offset += chunkSize)
    chunks.push(bytes.subarray(offset, offset + chunkSize))
  return new SequentialReader(chunks.values())
}

const centralDirectoryOf = (zip: Buffer) => zip.subarray(zip.indexOf('PK\x01\x02'))

async function collectNamesAndSizes(batches: ReturnType<typeof readZipHeaders>) {
  const sizes = []
  for await (const batch of batches) sizes.push(...batch.map(({ name, size }) => [name, size]))
  return sizes
}

describe.each([333, 512, 70_001, 10_000_000])('in chunks of %i bytes', chunkSize => {
  it('finds the name and content of each file in a tar', async () => {
    const reader = createReader(await createTar(files), chunkSize)
    const entries = []
    for await (const batch of readTarHeaders(reader))
      for (const { name, size, offset, isFile } of batch)
        if (isFile) entries.push([name, await text(reader.range(offset, size))])
    expect(entries).toEqual(Object.entries(files))
  })

  it('finds the name and size of each file in a zip', async () => {
    expect(
      await collectNamesAndSizes(
        readZipHeaders(createReader(centralDirectoryOf(createZip(files)), chunkSize)),
      ),
    ).toEqual(Object.entries(files).map(([name, content]) => [name, content.length]))
  })
})

it.each([
  ['00000000017\0', [['a', 15]]],
  ['         17 ', [['a', 15]]],
  ['777777777777', [['a', 2 ** 36 - 1]]],
  ['\x80\0\0\0\0\0\0\x05\0\0\0\0', [['a', 5 * 2 ** 32]]],
  ['-0000000017\0', []],
])('reads the tar size field %j', async (field, expected) => {
  const tar = await createTar({ a: '' })
  tar.write(field, tarSizeOffset, 'latin1')
  expect(await collectNamesAndSizes(readTarHeaders(createReader(tar)))).toEqual(expected)
})

it('finds a zip64 size after another extra field', async () => {
  // An extended timestamp field, followed by a zip64 field that holds the size.
  const extra = Buffer.from('5554010000' + '010008000700000005000000', 'hex')
  const entry = Buffer.concat([
    centralDirectoryOf(createZip({ a: '' })).subarray(0, -zipEndRecordLength),
    extra,
  ])
  entry.writeUInt32LE(0xffffffff, zipSizeOffset)
  entry.writeUInt16LE(extra.length, zipExtraLengthOffset)
  expect(await collectNamesAndSizes(readZipHeaders(createReader(entry)))).toEqual([['a', 5 * 2 ** 32 + 7]])
})

it('recognizes hidden entries by any segment of their path', () => {
  const hidden = ['.a', 'a/.git/b', './._a', 'a/..data/b', '...', '__MACOSX/a', 'a/__MACOSX']
  const visible = ['a.yaml', './a', '../a', 'a/./b', 'a/..', '__MACOSX2/a', 'a__MACOSX/b']
  expect([...hidden, ...visible].filter(isHiddenEntry)).toEqual(hidden)
})
