/** Archives with too many files or too much content, built from repeated blocks or headers alone. */
import { truncate, writeFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { pack } from 'tar-stream'
import { createTar, createZip } from '../support/snapshotReader.ts'
import { configMap } from './oversizedInputs.ts'

const gigabyte = 2 ** 30
const repeat = (block: Buffer, times: number): Buffer => Buffer.concat(Array<Buffer>(times).fill(block))
const createRecord = <T>(count: number, entry: (index: number) => [string, T]): Record<string, T> =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => entry(index)))

/** 1,000 ConfigMaps, without the end marker of a tar. */
async function tarBlock(): Promise<Buffer> {
  const files = createRecord(1000, index => [
    `${index}.yaml`,
    configMap.replace('name: a', `name: a${index}`),
  ])
  return (await createTar(files)).subarray(0, -1024)
}

/** Like `tarBlock`, with a pax header before each file, which doubles the size. */
async function paxBlock(): Promise<Buffer> {
  const archive = pack()
  for (let index = 0; index < 1000; index++)
    archive.entry({ name: `${index}.yaml`, pax: { mtime: '1767225600.5' } }, configMap)
  archive.finalize()
  return (await buffer(archive as AsyncIterable<Buffer>)).subarray(0, -1024)
}

/** A zip64 file whose entries all point to one ConfigMap, and declare `size` bytes if that is given. */
function repeatedZip(count: number, size = configMap.length): Buffer {
  const single = createZip({ 'a.yaml': configMap })
  const start = single.indexOf('PK\x01\x02')
  // A central directory entry, followed by a zip64 extra field with the uncompressed size.
  const entry = Buffer.concat([single.subarray(start, -22), Buffer.from([1, 0, 8, 0]), Buffer.alloc(8)])
  entry.writeUInt32LE(0xffffffff, 24)
  entry.writeUInt16LE(12, 30)
  entry.writeBigUInt64LE(BigInt(size), entry.length - 8)
  // The zip64 end record (56 bytes), its locator (20) and the end of central directory record (22).
  const end = Buffer.alloc(98)
  end.write('PK\x06\x06')
  end.writeUInt32LE(count, 32)
  end.writeUInt32LE(start, 48)
  end.write('PK\x06\x07', 56)
  end.writeUInt32LE(start + count * entry.length, 64)
  end.write('PK\x05\x06', 76)
  end.writeUInt16LE(0xffff, 86)
  return Buffer.concat([single.subarray(0, start), repeat(entry, count), end])
}

async function tarHeader(size: number, name = 'a.log'): Promise<Buffer> {
  const archive = pack()
  archive.entry({ name, size })
  for await (const chunk of archive) return chunk as Buffer
  throw new Error('tar-stream wrote no header.')
}

const fileWriter = (make: () => Buffer | Promise<Buffer>) => async (file: string) =>
  writeFile(file, await make())
const sparseFileWriter = (make: () => Buffer | Promise<Buffer>) => async (file: string) => {
  await writeFile(file, await make())
  await truncate(file, 20 * gigabyte)
}
const tgz = async (thousands: number): Promise<Buffer> => repeat(gzipSync(await tarBlock()), thousands)
const copies = (count: number, type: string, content: Buffer): Record<string, Buffer> =>
  createRecord(count, index => [`${index}.${type}`, content])

const tooManyFiles = /more than 500,000 files/
const tooLarge = /more than 16 GB/

export const archives: Readonly<
  Record<string, readonly [write: (file: string) => Promise<void>, message: RegExp]>
> = {
  'tar-files': [fileWriter(async () => repeat(await tarBlock(), 501)), tooManyFiles],
  'tgz-files': [fileWriter(() => tgz(501)), tooManyFiles],
  'pax-tgz-files': [fileWriter(async () => repeat(gzipSync(await paxBlock()), 501)), tooManyFiles],
  'zip-files': [fileWriter(() => repeatedZip(500_001)), tooManyFiles],
  'tgz-in-zip-files': [fileWriter(async () => createZip(copies(101, 'tgz', await tgz(5)))), tooManyFiles],
  'unnamed-tgz-in-tar-files': [fileWriter(async () => createTar({ inner: await tgz(501) })), tooManyFiles],
  'zip-in-tar-files': [fileWriter(() => createTar(copies(11, 'zip', repeatedZip(50_000)))), tooManyFiles],
  'tgz-declared-bytes': [fileWriter(async () => gzipSync(await tarHeader(17 * gigabyte))), tooLarge],
  'tar-declared-bytes': [sparseFileWriter(() => tarHeader(17 * gigabyte, 'a.yaml')), tooLarge],
  'tgz-stored-bytes': [sparseFileWriter(() => tgz(1)), tooLarge],
  'zip-declared-bytes': [fileWriter(() => repeatedZip(17, gigabyte)), tooLarge],
  'zip64-declared-bytes': [fileWriter(() => repeatedZip(1, 17 * gigabyte)), tooLarge],
  'sparse-file': [
    sparseFileWriter(() => Buffer.from(configMap.padEnd(5000, '\n'))),
    /without a readable object/,
  ],
}
