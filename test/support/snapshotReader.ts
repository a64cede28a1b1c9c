import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { crc32, deflateRawSync, gzipSync } from 'node:zlib'
import { pack } from 'tar-stream'
import { afterEach, beforeEach } from 'vitest'
import type { Limits } from '#main/offline/snapshot/reading/limits.ts'
import { Problems } from '#main/offline/snapshot/reading/problems.ts'
import { type ReadSnapshotResult, readSnapshot } from '#main/offline/snapshot/reading/readSnapshot.ts'
import type { KubeObject } from '#shared/kube/index.ts'

export interface TestReadResult extends ReadSnapshotResult {
  /** `FILE:LINE MESSAGE` for each problem, with paths relative to the temp folder. */
  readonly problems: readonly string[]
  /** `GROUP/VERSION/RESOURCE NAMESPACE/NAME` of every object, in order. */
  readonly objectKeys: readonly string[]
  object(name: string): KubeObject
}

/** Creates a temp folder before each test and removes it afterward. */
export function setUpTempFolder() {
  const current = { path: '' }
  beforeEach(async () => {
    current.path = await mkdtemp(path.join(tmpdir(), 'gatehouse-snapshot-'))
  })
  afterEach(() => rm(current.path, { recursive: true, force: true }))
  return {
    get path(): string {
      return current.path
    },
    async write(name: string, content: string | Uint8Array): Promise<string> {
      const file = path.join(current.path, name)
      await mkdir(path.dirname(file), { recursive: true })
      await writeFile(file, content)
      return file
    },
    async read(paths: readonly string[], limits?: Limits): Promise<TestReadResult> {
      const problems = new Problems()
      const snapshot = await readSnapshot({ paths, ...(limits === undefined ? {} : { limits }) }, problems)
      const stored = snapshot.store.all()
      return {
        ...snapshot,
        problems: problems.items.map(
          ({ file, line, message }) =>
            `${path.relative(current.path, file).replaceAll(path.sep, '/')}${line === undefined ? '' : `:${line}`} ${message}`,
        ),
        objectKeys: stored.map(
          ({ resource, object }) => `${resource} ${object.metadata.namespace ?? ''}/${object.metadata.name}`,
        ),
        object: name => {
          const found = stored.find(({ object }) => object.metadata.name === name)
          if (found === undefined) throw new Error(`No object named ${name}`)
          return found.object
        },
      }
    },
  }
}

export const configMap = (name: string, overrides: Readonly<Record<string, unknown>> = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'a', uid: createHash('md5').update(name).digest('hex'), resourceVersion: '7' },
  ...overrides,
})

export const configMapYaml = (name: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: a\n`

export type ArchiveFiles = Readonly<Record<string, string | Uint8Array>>

export async function createTar(files: ArchiveFiles): Promise<Buffer> {
  const archive = pack()
  for (const [name, content] of Object.entries(files))
    archive.entry({ name, type: name.endsWith('/') ? 'directory' : 'file' }, Buffer.from(content))
  archive.finalize()
  const chunks: Uint8Array[] = []
  for await (const chunk of archive) chunks.push(chunk as Uint8Array)
  return Buffer.concat(chunks)
}

export async function createTgz(files: ArchiveFiles): Promise<Buffer> {
  return gzipSync(await createTar(files))
}

/** Builds a deflated zip with sizes in its headers. See PKWARE APPNOTE.TXT, section 4.3. */
export function createZip(files: ArchiveFiles, flags = 0): Buffer {
  const localEntries: Buffer[] = []
  const centralEntries: Buffer[] = []
  let offset = 0
  for (const [name, content] of Object.entries(files)) {
    const raw = Buffer.from(content)
    const compressed = deflateRawSync(raw)
    const nameBytes = Buffer.from(name)
    const sharedHeader = Buffer.alloc(26)
    sharedHeader.writeUInt16LE(20, 0)
    sharedHeader.writeUInt16LE(flags, 2)
    sharedHeader.writeUInt16LE(8, 4)
    sharedHeader.writeUInt32LE(crc32(raw), 10)
    sharedHeader.writeUInt32LE(compressed.length, 14)
    sharedHeader.writeUInt32LE(raw.length, 18)
    sharedHeader.writeUInt16LE(nameBytes.length, 22)
    const local = Buffer.concat([Buffer.from('PK\x03\x04'), sharedHeader, nameBytes, compressed])
    const centralFields = Buffer.alloc(14)
    centralFields.writeUInt32LE(offset, 10)
    centralEntries.push(
      Buffer.concat([
        Buffer.from('PK\x01\x02'),
        Buffer.from([20, 0]),
        sharedHeader,
        centralFields,
        nameBytes,
      ]),
    )
    localEntries.push(local)
    offset += local.length
  }
  const directory = Buffer.concat(centralEntries)
  const endRecord = Buffer.alloc(18)
  endRecord.writeUInt16LE(centralEntries.length, 4)
  endRecord.writeUInt16LE(centralEntries.length, 6)
  endRecord.writeUInt32LE(directory.length, 8)
  endRecord.writeUInt32LE(offset, 12)
  return Buffer.concat([...localEntries, directory, Buffer.from('PK\x05\x06'), endRecord])
}
